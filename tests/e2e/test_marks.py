"""The marks of the browser tests: what is marked for `bin/test` is run by it."""

import pkgutil
from importlib import import_module

from tests import e2e


def marks_of(marked):
    marks = getattr(marked, "pytestmark", [])
    return {mark.name for mark in (marks if isinstance(marks, list) else [marks])}


def test_no_main_flow_is_a_sweep_which_ci_would_never_run():
    names = [one.name for one in pkgutil.iter_modules(e2e.__path__) if one.name.startswith("test_")]
    marks = {
        f"{module.__name__}.{name}": marks_of(module) | marks_of(test)
        for module in (import_module(f"tests.e2e.{name}") for name in names)
        for name, test in vars(module).items()
        if name.startswith("test_")
    }
    flows = [name for name in marks if "main_flow" in marks[name]]
    assert any("test_lead_incidents" in name for name in flows)
    assert [name for name in flows if "sweep" in marks[name]] == []
