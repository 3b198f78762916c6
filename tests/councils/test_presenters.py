"""The 説明担当課 of an item is a link to departments, which decides who hears its result and reads it when closed."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from councils.agenda.changes import agenda_changes
from councils.agenda.presenters import departments_among, presenters_of
from councils.agenda.services.agenda import add_block, add_item, put_on_agenda, refresh_agenda
from councils.agenda.services.carry_overs import add_carried_items
from councils.meetings.services.meetings import cancel_meeting
from councils.meetings.services.outcomes import record_outcome
from councils.minutes.forms.attending_officials import WardSpeakersForm
from councils.models import AgendaItem, Presenter, Result
from councils.upgrading import link_presenters
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization import rules
from nerima_core.organization.models import Role, Succession
from tests.councils.factories import TermFactory, meeting_of
from tests.councils.sittings import consulted, presented_by, sitting, told
from tests.organization.factories import DepartmentFactory, person
from tests.records.factories import COUNCIL_DATE, accepted, section

pytestmark = pytest.mark.django_db

CLOSED = {"is_public": False, "closed_ground": "個人の事案のため"}


def item_of(meeting, **values):
    return add_item(add_block(meeting, kind="report", actor=SYSTEM), title="見本の報告", actor=SYSTEM, **values)


def reads(department, item):
    return rules.may_on(person(Role.CLERK, department), "read_speech", item)


def offered_heads(meeting):
    return WardSpeakersForm(meeting=meeting).offered


def succeed(departments, name, on):
    heir = DepartmentFactory(name=name, parent=departments[0].parent, valid_from=on)
    for department in departments:
        department.valid_to = on
        department.save_as(SYSTEM, action="reorganize", reason="組織改正")
        Succession(before=department, after=heir, on=on).save_as(SYSTEM, action="reorganize", reason="組織改正")
    return heir


def test_chosen_departments_read_a_closed_item_until_they_are_unticked_and_their_namesake_never_does(client):
    first, second, namesake = section("保健予防課"), section("健康推進課"), section("保健予防課")
    meeting = sitting(members=0)
    client.force_login(person(Role.SECRETARIAT))
    sent = {"title": "見本の報告", "is_closed": "on", "closed_ground": "人事", "department": first.pk}
    sent |= {"block": "report", "subject": "free", "outside_body": "見本協会"}
    client.post(reverse("add_agenda_item", args=[meeting.pk]), sent | {"more_departments": [second.pk]})
    item = meeting.items.get()
    assert item.presenter == "保健予防課・健康推進課・見本協会"
    assert [reads(department, item) for department in (first, second, namesake)] == [True, True, False]
    assert offered_heads(meeting) == ["保健予防課長", "健康推進課長"]

    edit = reverse("edit_agenda_item", args=[item.pk])
    assert client.get(edit).context["form"]["more_departments"].value() == [second.pk]
    assert client.post(edit, sent | {"lock": item.lock}).status_code == 303
    assert [reads(department, item) for department in (first, second)] == [True, False]


@pytest.mark.parametrize("words", ["区民部 戸籍住民課", "保健予防課，戸籍住民課"])
def test_a_department_that_is_typed_as_an_outside_body_is_refused(client, words):
    section("戸籍住民課")
    meeting = sitting(members=0)
    client.force_login(person(Role.SECRETARIAT))
    sent = {"block": "report", "subject": "free", "title": "見本の報告", "outside_body": words}
    refused = client.post(reverse("add_agenda_item", args=[meeting.pk]), sent)
    assert (refused.status_code, "「戸籍住民課」は、入力せずに" in refused.text) == (422, True)


def test_typed_words_give_no_access_even_after_an_upgrade_and_the_agenda_says_that_nobody_is_notified(client):
    meeting = meeting_of(TermFactory(), timezone.localdate())
    item = item_of(meeting, outside_body="税務課", **CLOSED)
    department = section("税務課")
    link_presenters()
    assert not reads(department, item)
    client.force_login(person(Role.SECRETARIAT))
    page = reverse("view_agenda", args=[meeting.pk])
    assert "お知らせは届きません" in client.get(page).text
    presented_by(item, department)
    assert "お知らせは届きません" not in client.get(page).text


@pytest.mark.parametrize("values", [{}, CLOSED])
def test_everybody_in_a_presenting_department_hears_the_result(values):
    department, secretary = section("監査事務局"), person(Role.SECRETARIAT)
    staff = {person(role, department).pk for role in (Role.AUDITOR, Role.ADMIN, Role.SECRETARIAT, Role.IT)}
    person(Role.AUDITOR, section("監査事務局"))
    item = item_of(sitting(), departments=[department], **values)
    record_outcome(item, result=Result.REPORTED, actor=secretary)
    assert set(Notice.objects.filter(text__contains="の結果").values_list("user", flat=True)) == staff


def test_a_department_that_presents_anothers_proposal_hears_the_result_and_the_owner_hears_it_once():
    proposal, partner = accepted(), section("保育課")
    users = [person(Role.CLERK, proposal.department), person(Role.CLERK, partner)]
    item = presented_by(consulted(sitting(), proposal), proposal.department, partner)
    record_outcome(item, result=Result.APPROVED, actor=person(Role.SECRETARIAT))
    assert [Notice.objects.filter(user=user).count() for user in users] == [1, 1]


def test_the_successor_of_merged_departments_is_printed_offered_and_reads_the_item():
    today = timezone.localdate()
    merged = [section("収納課"), section("税務課")]
    meeting = meeting_of(TermFactory(), today + timedelta(7))
    item = item_of(meeting, departments=merged, **CLOSED)
    heir = succeed(merged, "納税課", today)
    assert (reads(heir, item), offered_heads(meeting)) == (True, ["納税課長"])
    refresh_agenda(meeting, actor=SYSTEM)
    assert (meeting.items.get().presenter, agenda_changes(meeting)) == ("納税課", [])


def test_a_proposal_and_a_carried_item_bring_their_departments_along():
    proposal, department = accepted(), section("保育課")
    meeting = meeting_of(TermFactory(), COUNCIL_DATE)
    filed = put_on_agenda(meeting, proposal, kind="consultation", actor=SYSTEM)
    assert departments_among(presenters_of(filed)) == [proposal.department]
    item_of(meeting, departments=[department], **CLOSED)
    cancel_meeting(meeting, reason="台風のため", actor=SYSTEM)
    (copy,) = add_carried_items(meeting_of(meeting.term, meeting.held_on + timedelta(7)), actor=SYSTEM)
    assert (copy.presenter, reads(department, copy)) == ("保育課", True)


def test_the_presenter_of_a_proposal_moves_with_it_to_another_department():
    proposal, other = accepted(), section("保育課")
    meeting = meeting_of(TermFactory(), COUNCIL_DATE)
    item = put_on_agenda(meeting, proposal, kind="consultation", actor=SYSTEM)
    proposal.refresh_from_db()
    proposal.department = other
    proposal.save_as(SYSTEM, action="edit_proposal")
    refresh_agenda(meeting, actor=SYSTEM)
    assert (meeting.items.get().presenter, departments_among(presenters_of(item))) == ("保育課", [other])


@pytest.mark.both_engines
def test_the_upgrade_keeps_the_printed_line_and_the_access_of_successors():
    today = timezone.localdate()
    renamed, namesakes = section("収納課"), [section("庶務課"), section("庶務課")]
    typed = "収納課、庶務課・見本協会"
    item = told(sitting(members=0)).store_as(SYSTEM, action="edit_agenda_item", presenter=typed, **CLOSED)
    heirs = [succeed([renamed], "納税課", today), succeed(namesakes, "総務課", today)]
    link_presenters()
    link_presenters()
    assert [row.name for row in Presenter.objects.all()] == ["収納課", "庶務課", "見本協会"]
    assert [reads(heir, item) for heir in heirs] == [True, True]
    assert AgendaItem.objects.get().presenter == typed
