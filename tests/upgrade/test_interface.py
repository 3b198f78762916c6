"""Programs keep working: what a release offered (RELEASE-interface.json) is still there."""

import json
import re
from importlib import import_module
from pathlib import Path
from pkgutil import resolve_name

import pytest
from django.conf import settings

from tests.upgrade import interface, signatures
from tests.wards import copy_ward

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")  # a released path may warn that it has moved


def released(section, kind="interface"):
    files = Path(__file__).parent.glob(f"*-{kind}.json")
    lines = {line for path in files for line in json.loads(path.read_text())[section]}
    assert lines
    return lines


def members(lines):
    return {(owner, name) for owner, names in (line.split(": ") for line in lines) for name in names.split()}


def for_each_app(routes):
    """The admin joins its apps into one pattern, in the order in which they register: a route for each."""
    for route in routes:
        apps = re.search(r"(?<=<app_label>)[\w|]+", route)
        yield from (route.replace(apps[0], app) for app in apps[0].split("|")) if apps else [route]


def test_every_released_route_has_its_name_and_pattern():
    assert set(for_each_app(released("routes"))) - set(for_each_app(interface.routes())) == set()


def test_every_released_command_has_its_flags():
    assert released("commands") - set(interface.commands()) == set()


def test_every_released_model_has_its_fields():
    assert members(released("models")) - members(interface.models()) == set()


def test_every_released_service_can_be_imported_from_where_it_was():
    lost = {
        (module, name)
        for module, name in members(released("services"))
        if not callable(getattr(import_module(module), name, None))
    }
    assert lost == set()


def found(name):
    try:
        return resolve_name(name)
    except (ImportError, AttributeError):
        return None


def test_every_dotted_path_of_released_settings_can_be_imported():
    """But the WSGI application, whose import starts a server's process: tests/setup/test_serve.py loads that."""
    paths = set(released("settings", "signatures")) - {settings.WSGI_APPLICATION}
    assert {path for path in paths if found(path) is None} == set()


def test_every_released_function_takes_the_calls_that_it_took():
    calls = (line.removesuffix(")").split("(") for line in released("signatures", "signatures"))
    assert [(name, old) for name, old in calls if not (found(name) and signatures.accepts(found(name), old))] == []


@pytest.mark.parametrize("changed", [lambda c, a, b=0: 0, lambda b=0, a=0: 0, lambda c, b=0: 0, lambda a, b: 0])
def test_a_new_required_moved_or_renamed_parameter_is_noticed(changed):
    assert signatures.accepts(lambda a, b=0, c=0: 0, "a, b=...")
    assert not signatures.accepts(changed, "a, b=...")


@pytest.mark.django_db
def test_every_released_json_key_is_answered():
    copy_ward("nerima")
    assert released("json") - set(interface.json_keys()) == set()
