"""A page that is sent twice makes one row; with other values it is neither lost nor taken for the first."""

import ast
from datetime import date
from importlib import import_module
from uuid import uuid4

import pytest
from django.urls import reverse

from nerima_core.history.once import AlreadySent
from nerima_core.history.writing import SYSTEM
from nerima_core.organization.models import Role
from nerima_privacy.reports.services.matters import record_matter
from registry.activities.services import create_activity
from registry.file_register.services import create_personal_file
from registry.records.models import Proposal
from registry.records.proposals.services.copying import copy_proposal
from registry.records.register.services.amending import revise_record
from registry.records.register.services.record_ends import end_record
from tests.organization.factories import person
from tests.records.factories import decided, section, the_record
from tests.registry.factories import registered_activity
from tests.upgrade import sources
from tests.writes import nothing_written, refused, rolled_back

_ADDS = "other values are stored too, and who is entered already is counted as such"
# The functions that take a token and are not decorated with `once`, with the reason.
NOT_ONCE = {
    "add_missing_sheet": "takes no words, and adds a sheet of another kind through `add_records`",
    "add_records": "each sheet has a token of its own, so another activity is added too",
    "begin_left_report": "takes the draft that exists, and a new one comes from `draft_statement`",
    "begin_record": "a part of `add_records` and `start_proposal`",
    "build": "saves nothing",
    "designate_staff": _ADDS,
    "record_attendance": _ADDS,
    "save_minutes": "its edits carry locks; the token is of the pasted text alone, and `_insert` is decorated",
    "started_with": "only reads",
}


def functions_with_a_token():
    """Every public function with that parameter that is in a services module, or that has an actor."""
    for module, path in sources.modules().items():
        text = path.read_text(encoding="utf-8")
        for node in ast.parse(text).body if "token" in text else ():
            if isinstance(node, ast.FunctionDef) and not node.name.startswith("_"):
                names = {one.arg for one in ast.walk(node.args) if isinstance(one, ast.arg)}
                if "token" in names and ("actor" in names or sources.is_service(module)):
                    yield getattr(import_module(module), node.name)


def test_every_service_that_takes_a_token_goes_through_once():
    found = list(functions_with_a_token())
    assert "receive_request" in [one.__name__ for one in found]
    assert sorted(one.__name__ for one in found if not getattr(one, "is_once", False)) == sorted(NOT_ONCE)


@pytest.mark.django_db
@pytest.mark.usefixtures("module_layouts")
def test_any_other_argument_is_asked_about_and_the_same_give_the_same_row():
    record = the_record(decided())
    department, day = record.proposal.department, date(2024, 3, 31)
    activity, clerk = registered_activity(department).activity, person(Role.CLERK, department)
    named, titled = {"department": department, "values": {"name": "見本"}}, {"title": "見本", "reason": "見本"}
    matter = {"kind": "other", "subject": "見本", "received_on": day}
    for service, given, other in [
        (create_activity, named, {"values": {"name": "見本その2"}}),
        (create_activity, named, {"department": section("税務課")}),
        (create_personal_file, named, {"activities": iter([activity])}),
        (revise_record, titled | {"record": record}, {"reason": "別の理由"}),
        (end_record, titled | {"record": record, "ends_on": day}, {"ends_on": date(2024, 3, 30)}),
        (
            copy_proposal,
            titled | {"proposal": record.proposal, "department": department, "as_change": False, "actor": clerk},
            {"as_change": True},
        ),
        (record_matter, {"values": matter, "on": day}, {"values": matter | {"received_on": date(2024, 3, 1)}}),
    ]:
        with rolled_back((service.__name__, other)):
            given = {"token": uuid4(), "actor": SYSTEM} | given
            first = service(**given)
            with nothing_written():
                assert service(**given) == first
            with refused(AlreadySent, match=f"既に「{first}」"):
                service(**given | other)


@pytest.mark.django_db
@pytest.mark.usefixtures("module_layouts")
def test_the_interview_asks_about_other_answers_and_then_stores_them(client):
    department = section("収納課")
    client.force_login(person(Role.CLERK, department))
    url = reverse("find_procedures", query={"started": uuid4(), "kind": "linkage"})
    first = {"activity": registered_activity(department).pk, "purpose": "一件目の目的", "makes_file": "no"}
    second = first | {"purpose": "二件目の目的"}
    client.post(url, first)
    asked = client.post(url, second)
    token = asked.context["form"].data["token"]
    assert all(words in asked.text for words in ("この画面からは、既に", "二件目の目的", f'value="{token}"'))
    for _ in range(2):
        assert client.post(url, second | {"token": token}).status_code == 303
    assert {the_record(one).purpose for one in Proposal.objects.all()} == {"一件目の目的", "二件目の目的"}
    assert Proposal.objects.count() == 2
