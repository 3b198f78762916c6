"""A module that has moved is still imported under its released path (common/old_paths.tsv)."""

import subprocess
import sys
from importlib import import_module

import pytest
from django.conf import settings

from common.old_paths import table

pytestmark = pytest.mark.filterwarnings("ignore::common.old_paths.OldPathWarning")


def test_an_old_path_gives_the_module_itself_or_all_its_names():
    for old, new in table().items():
        module = import_module(old)
        if len(new) == 1 and not new[0].startswith(f"{old}."):
            assert module is import_module(new[0])
            assert module.__spec__.name == new[0]
        elif len(new) == 1:
            own = vars(import_module(new[0]))
            names = [name for name, value in own.items() if getattr(value, "__module__", "") == new[0]]
            assert names
            assert [name for name in names if getattr(module, name) is not own[name]] == []


def test_a_package_that_is_gone_still_has_its_modules_and_names():
    from records.sheets.forms.by_kind import FORMS

    assert import_module("records.forms").FORMS is FORMS
    assert import_module("records.forms").LinkageForm is FORMS["linkage"]
    assert import_module("records.services").settling is import_module("records.proposals.services.settling")
    assert not hasattr(import_module("records.services"), "nothing")
    with pytest.raises(ModuleNotFoundError):
        import_module("records.services.nothing")


def test_each_app_of_the_table_installs_the_hook():
    for app in {old.partition(".")[0] for old in table()}:
        assert "\nimport common.old_paths" in "\n" + (settings.BASE_DIR / app / "__init__.py").read_text()


def test_a_program_is_warned_at_its_own_line_and_loads_only_what_it_asks_for():
    program = """import sys
from councils import marks
assert marks.__name__ == "councils.minutes.marks"
assert not [name for name in sys.modules if name.startswith("councils.meetings")]
"""
    done = subprocess.run([sys.executable, "-c", program], cwd=settings.BASE_DIR, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    assert "<string>:2: OldPathWarning: councils.marks has moved to councils.minutes.marks" in done.stderr
