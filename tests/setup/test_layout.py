"""One subject, one folder (docs/architecture.md), and the imports that go with it."""

import ast
import re
import tomllib
from functools import cache
from graphlib import CycleError, TopologicalSorter
from pathlib import Path

import pytest
from django.apps import apps
from django.conf import settings

from tests.layers import PLAIN_PACKAGES, ranks

APPS = ("records", "disclosures", "councils", "incidents")
DJANGOS = {"models", "migrations", "management", "templatetags"}
AT_THE_ROOT = {
    *("__init__", "apps", "admin", "urls", "tasks", "masters", "consistency_rules", "search", "shares"),
    *("keeping", "disposing", "upgrading", "strike_outs", "features", "agenda_matters"),
    *("states", "kinds", "ditto", "occurrence"),  # the models import them
}


@cache
def modules():
    """The path of each module of the project, tests included."""
    root = settings.BASE_DIR
    paths = (path for init in root.glob("*/__init__.py") for path in init.parent.rglob("*.py"))
    return {".".join(path.relative_to(root).with_suffix("").parts).removesuffix(".__init__"): path for path in paths}


def imported(nodes, known):
    """The modules that these statements name, where `known` says which dotted paths are modules."""
    for node in nodes:
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            for alias in node.names:
                yield path if (path := f"{node.module}.{alias.name}") in known else node.module


def cycle_in(sources):
    graph = {name: set(imported(ast.walk(ast.parse(text)), sources)) - {name} for name, text in sources.items()}
    try:
        TopologicalSorter(graph).prepare()
    except CycleError as error:
        return error.args[1]
    return []


@pytest.mark.parametrize("app", APPS)
def test_an_app_is_a_list_of_subjects_that_say_what_they_hold(app):
    folder = Path(apps.get_app_config(app).path)
    assert {path.stem for path in folder.glob("*.py")} <= AT_THE_ROOT
    subjects = {path.parent.name: path for path in folder.glob("*/__init__.py") if path.parent.name not in DJANGOS}
    assert not {"forms", "services", "views"} & set(subjects)
    assert [name for name, path in subjects.items() if "Start at `" not in path.read_text()] == []


def test_no_modules_import_each_other_not_even_inside_a_function_or_for_a_type():
    assert cycle_in({"a": "import b", "b": "from c import d", "c.d": "def late():\n    from a import name", "c": ""})
    sources = {name: path for name, path in modules().items() if not re.search(r"^tests\b|\.migrations\.", name)}
    assert cycle_in({name: path.read_text() for name, path in sources.items()}) == []


def test_the_imports_against_the_order_of_the_records_subjects_only_get_fewer():
    project = tomllib.loads((settings.BASE_DIR / "pyproject.toml").read_text())
    contracts = project["tool"]["importlinter"]["contracts"]
    [contract] = [contract for contract in contracts if contract.get("containers") == ["registry.records"]]
    exceptions = [line for line in contract["ignored_imports"] if not re.search(r"\*\.(views|presenting)\b", line)]
    assert [line for line in exceptions if "*" in line] == []
    assert len(exceptions) == 89  # lower this with each import that goes, and never raise it


def apps_looked_up(text):
    """The apps whose models a source gets by a literal name, which import-linter cannot see."""
    return set(re.findall(r"""get_(?:model|app_config)\(\s*["'](\w+)""", text))


def apps_above(app):
    """Those of the layers above, and those beside it in its own."""
    rank = ranks()
    return {other for other in rank if other != app and rank[other] >= rank[app]}


def test_no_module_reaches_past_the_layers_by_a_models_name():
    assert apps_looked_up('apps.get_model("councils", "Meeting")') & apps_above("incidents") == {"councils"}
    found = {
        name: above
        for name, path in modules().items()
        if ".migrations." not in name
        and (named := apps_looked_up(path.read_text()))
        and (app := apps.get_containing_app_config(name))
        and (above := named & apps_above(app.label))
    }
    assert found == {}


def test_a_plain_package_looks_up_no_model_by_name():
    sources = {name: path.read_text() for name, path in modules().items() if name.startswith(tuple(PLAIN_PACKAGES))}
    assert "registry.filing.timeline" in sources
    assert [name for name, text in sources.items() if apps_looked_up(text)] == []
