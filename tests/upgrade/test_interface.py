"""Programs keep working: what a release offered (RELEASE-interface.json) is still there."""

import json
from importlib import import_module
from pathlib import Path

import pytest

from tests.upgrade import interface
from tests.wards import copy_ward

RELEASES = sorted(Path(__file__).parent.glob("*-interface.json"))


def released(section):
    lines = {line for path in RELEASES for line in json.loads(path.read_text())[section]}
    assert lines
    return lines


def members(lines):
    return {(owner, name) for owner, names in (line.split(": ") for line in lines) for name in names.split()}


def test_every_released_route_has_its_name_and_pattern():
    assert released("routes") - set(interface.routes()) == set()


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


@pytest.mark.django_db
def test_every_released_json_key_is_answered():
    copy_ward("nerima")
    assert released("json") - set(interface.json_keys()) == set()
