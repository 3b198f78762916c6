"""法129条: what the council may be asked before and after 2023-04-01."""

from datetime import date

import pytest
from django.urls import reverse

from councils.agenda.lawful import OnlyReported
from councils.agenda.services.agenda import add_block, add_item, give_number, put_on_agenda
from councils.meetings.pending_items import proposal_key
from councils.meetings.services.meetings import EDITABLE, edit_meeting
from councils.meetings.services.outcomes import record_outcome
from councils.models import BlockKind, Result, Subject
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.councils.factories import TermFactory, internal_meeting, meeting_of
from tests.councils.sittings import sitting
from tests.organization.factories import person
from tests.records.factories import accepted, the_record
from tests.wards import shared

pytestmark = pytest.mark.django_db

_term, term = shared(TermFactory)
_people, staff = shared(lambda: person(Role.SECRETARIAT))
_file, proposal = shared(accepted)


LAST, FIRST = date(2023, 3, 31), date(2023, 4, 1)


def test_a_file_is_a_consultation_until_the_last_day_of_the_ordinance_and_not_after(term, proposal):
    put_on_agenda(meeting_of(term, held_on=LAST), proposal, kind=BlockKind.CONSULTATION, actor=SYSTEM)
    with pytest.raises(OnlyReported, match="個人情報の保護に関する法律第129条"):
        put_on_agenda(meeting_of(term, held_on=FIRST), accepted(), kind=BlockKind.CONSULTATION, actor=SYSTEM)


@pytest.mark.parametrize("subject", [Subject.AMENDMENT, Subject.ASSESSMENT, Subject.FREE])
def test_systems_ordinances_and_assessments_are_still_asked_about(subject, term):
    meeting = meeting_of(term, held_on=FIRST)
    block = add_block(meeting, kind=BlockKind.CONSULTATION, actor=SYSTEM)
    item = add_item(block, title="安全管理の考え方について", subject=subject, actor=SYSTEM)
    assert give_number(item, actor=SYSTEM).number == 1


def test_an_internal_meeting_goes_on_as_its_ward_has_it():
    meeting = meeting_of(TermFactory(body=internal_meeting()), held_on=FIRST)
    put_on_agenda(meeting, accepted(), kind=BlockKind.CONSULTATION, actor=SYSTEM)


def test_a_meeting_with_consultations_on_files_does_not_move_over_the_day(term, proposal):
    meeting = meeting_of(term, held_on=LAST)
    put_on_agenda(meeting, proposal, kind=BlockKind.CONSULTATION, actor=SYSTEM)
    meeting.refresh_from_db()
    values = {name: getattr(meeting, name) for name in EDITABLE}
    with pytest.raises(OnlyReported):
        edit_meeting(meeting, values=values | {"held_on": FIRST}, lock=meeting.lock, actor=SYSTEM)


def test_a_file_that_can_no_longer_be_asked_about_is_reported_and_takes_effect(client, staff, term, proposal):
    client.force_login(staff)
    meeting = sitting(members=1, held_on=FIRST, term=term)
    board = client.get(reverse("view_agenda", args=[meeting.pk])).text
    page = reverse("put_on_agenda", args=[meeting.pk])
    assert page in board
    assert "諮問として受理" in board
    client.post(page, {"waiting": proposal_key(proposal.pk)})
    record = the_record(proposal)
    assert (record.status, record.route, record.valid_from) == ("scheduled", "report", date(2022, 6, 1))
    record_outcome(meeting.items.get(), result=Result.REPORTED, actor=SYSTEM)
    assert (the_record(proposal).status, the_record(proposal).reported_on) == ("reported", FIRST)


def test_a_file_that_an_internal_meeting_will_be_asked_about_is_not_reported_to_the_council(term):
    internal_meeting()
    with pytest.raises(DomainError, match="を待つ記録票がありません"):
        put_on_agenda(meeting_of(term, held_on=FIRST), accepted(), kind=BlockKind.REPORT, actor=SYSTEM)


def test_what_may_still_be_asked_carries_its_article(client, term, staff):
    client.force_login(staff)
    meeting = meeting_of(term, held_on=FIRST)
    block = add_block(meeting, kind=BlockKind.CONSULTATION, actor=SYSTEM)
    item = add_item(block, title="安全管理の考え方について", subject=Subject.FREE, actor=SYSTEM)
    page = reverse("number_consultation", args=[item.pk])
    form = client.get(page).context["form"]
    assert form["ground"].value() is None
    chosen = "安全管理の考え方（個人情報の保護に関する法律第129条）"
    assert client.post(page, {"number": "", "ground": "何か"}).status_code == 422
    assert client.post(page, {"number": "", "ground": chosen}).status_code == 303
    board = client.get(reverse("view_agenda", args=[meeting.pk])).content.decode()
    assert f"根拠：{chosen}" in board


def test_under_the_ordinance_no_ground_is_asked(client, term, staff, proposal):
    client.force_login(staff)
    meeting = meeting_of(term, held_on=LAST)
    item = put_on_agenda(meeting, proposal, kind=BlockKind.CONSULTATION, actor=SYSTEM)
    assert "ground" not in client.get(reverse("number_consultation", args=[item.pk])).context["form"].fields
    assert give_number(item, actor=SYSTEM).ground == ""
