"""The page of an open 案件 leads to the sheets that its reader may open, and to no others."""

import pytest
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.proposals.services import steps
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE
from registry.records.states import Status
from tests.organization.factories import person
from tests.records import factories as files
from tests.seeds import seed_layouts

pytestmark = pytest.mark.django_db


def test_a_sheet_is_seen_as_its_file_is(client):
    seed_layouts(SYSTEM)
    people = {role: person(role) for role in (Role.IT, Role.SECRETARIAT)}
    proposal = files.draft()
    urls = [reverse("view_proposal", args=[proposal.pk]), files.the_record(proposal).get_absolute_url()]

    def answers(role):
        client.force_login(people[role])
        return {client.get(url).status_code for url in urls}

    assert answers(Role.IT) == {404}
    steps.request_approval(proposal, actor=SYSTEM)
    assert answers(Role.IT) == {404}
    steps.approve_proposal(proposal, actor=SYSTEM, on=files.SUBMITTED_ON)
    assert (answers(Role.IT), answers(Role.SECRETARIAT)) == ({200}, {404})
    files.carry_on(proposal, Status.ACCEPTED)
    assert answers(Role.SECRETARIAT) == {200}


def test_a_sheet_taken_out_of_the_draft_never_left_its_department(client):
    proposal = files.draft()
    removed = files.add_sheet(proposal, LINKAGE)
    removed.status = Status.WITHDRAWN
    removed.save_as(SYSTEM, action="remove_record")
    files.carry_on(proposal, Status.SUBMITTED)
    client.force_login(person(Role.IT))
    assert client.get(removed.get_absolute_url()).status_code == 404


def test_who_shall_provide_is_led_to_that_sheet_alone(client):
    proposal = files.draft(OUT_OF_PURPOSE)
    use, other = files.the_record(proposal), files.add_sheet(proposal, LINKAGE)
    files.carry_on(proposal, Status.SUBMITTED)
    client.force_login(person(Role.HEAD, use.providing_department))
    page = client.get(reverse("view_proposal", args=[proposal.pk])).text
    assert use.get_absolute_url() in page
    assert other.get_absolute_url() not in page
    assert page.count("様式をPDF出力") == 1
