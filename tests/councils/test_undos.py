"""A step of a proposal or of a meeting is undone; both agree afterwards, and whoever was told of it is told again."""

from datetime import date, time, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from councils.agenda.candidates import candidates
from councils.agenda.services.agenda import give_number, put_on_agenda, remove_agenda_item
from councils.agenda.services.carry_overs import waiting_items
from councils.follow_ups.services import (
    answer_followup,
    create_followup,
    drop_followup,
    reopen_followup,
    undo_followup_answer,
)
from councils.meetings.discrepancies import discrepancies
from councils.meetings.services import meetings
from councils.meetings.services.attendance import call_members, record_all_present, record_presence
from councils.meetings.services.meeting_undos import reopen_meeting, undo_cancellation, undo_opening
from councils.meetings.services.outcomes import MovedOn, settle_items, undo_outcome
from councils.meetings.tasks import MeetingsToCorrect
from councils.minutes.services.minutes import (
    begin_minutes,
    publish_minutes,
    refresh_minutes,
    return_minutes,
    send_minutes,
    settle_minutes,
)
from councils.models import Answer, BlockKind, FollowUpKind, Meeting, Outcome, Result, Vote
from councils.papers.services import add_paper
from councils.upgrading import mark_dropped_items
from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from registry.records.models import Proposal
from registry.records.proposals.services import steps
from registry.records.proposals.services.settling import decide_proposal
from registry.records.proposals.services.undoing import undo_acceptance, undo_decision, undo_withdrawal
from registry.records.sheets.kinds import OUT_OF_PURPOSE
from tests.councils.factories import AppointmentFactory, TermFactory, meeting_of
from tests.councils.sittings import consulted, sitting, told
from tests.home.dashboards import groups
from tests.organization.factories import person
from tests.records.cast import REASON
from tests.records.factories import COUNCIL_DATE, accepted, carry_on, edited, the_record
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db
HOURS = {"starts_at": time(10), "ends_at": time(12), "actor": SYSTEM}


def build():
    seed_layouts(SYSTEM)
    proposal = accepted()
    people = {role: person(role, proposal.department) for role in (Role.CLERK, Role.OFFICE, Role.SECRETARIAT)}
    return sitting(members=3, present=3), proposal, *people.values()


_rows, ward = shared(build)


def state(row):
    return type(row).objects.get(pk=row.pk).status


def last_notice(user):
    """But for those that say whether a proposal is on an agenda."""
    return Notice.objects.filter(user=user).exclude(text__contains="会議の議題").first().text


def settle(meeting, item, result=Result.APPROVED, actor=SYSTEM, **values):
    return settle_items(meeting, [item], result=result, method="none", actor=actor, **values)[0]


def test_a_result_is_undone_on_both_sides_from_either_and_the_department_is_told(ward):
    meeting, proposal, clerk, office, secretary = ward
    use = accepted(OUT_OF_PURPOSE, department=proposal.department)
    asked, heard = consulted(meeting, proposal), told(meeting, proposal=use)
    for item, result in [(asked, Result.APPROVED), (asked, Result.REJECTED), (heard, Result.REPORTED)]:
        for side in ("meeting", "proposal"):
            with rolled_back((result, side)):
                outcome = settle(meeting, item, result, secretary)
                if side == "meeting":
                    undo_outcome(outcome, reason=REASON, actor=office)
                else:
                    undo_decision(item.proposal, reason=REASON, actor=office)
                    assert "案件のページで取り消されました" in last_notice(secretary)
                assert (Outcome.objects.get().is_undone, state(item.proposal)) == (True, "scheduled")
                assert not Vote.objects.filter(is_removed=False).exists()
                assert last_notice(clerk).endswith(f"結果が取り消されました。\n{Notice.QUOTE}理由：{REASON}")


def test_a_result_entered_by_hand_is_contradicted_by_no_other_at_the_meeting(ward):
    meeting, proposal, *_ = ward
    item = consulted(meeting, proposal, number=8)
    decide_proposal(proposal, council_date=COUNCIL_DATE, consultation_number="8", actor=SYSTEM)
    for values in ({"result": Result.CONTINUED}, {"result": Result.CONDITIONAL, "conditions": "報告すること"}):
        with refused(DomainError, "結果を待っていません"):
            settle(meeting, item, **values)


def test_published_minutes_need_correction_while_a_result_differs_from_what_they_say(ward, client):
    meeting, proposal, _, office, secretary = ward
    item = consulted(meeting, proposal)
    settle(meeting, item)
    meeting = meetings.close_meeting(meeting, **HOURS)

    def publish(minutes):
        return publish_minutes(settle_minutes(send_minutes(minutes, actor=SYSTEM), actor=SYSTEM), actor=SYSTEM)

    def tasks():
        source = MeetingsToCorrect(secretary, timezone.localdate(), {})
        return source.read(source.own_rows())

    minutes = publish(begin_minutes(meeting, actor=SYSTEM))
    undo_decision(proposal, reason=REASON, actor=office)
    client.force_login(secretary)
    for row in (meeting, minutes):
        assert "会議要録の訂正が必要です" in client.get(row.get_absolute_url()).text
    assert "記録を訂正" in client.get(reverse("home")).text
    with refused(DomainError, "会議要録を公開しています"):
        reopen_meeting(meeting, reason=REASON, actor=secretary)
    with rolled_back():
        settle(meeting, item)
        assert tasks() == []
    settle(meeting, item, Result.REJECTED)
    assert tasks() == [meeting]
    publish(refresh_minutes(return_minutes(minutes, reason=REASON, actor=SYSTEM), actor=SYSTEM))
    assert "不承認" in minutes.utterances.filter(is_removed=False).last().text
    assert tasks() == []


def test_a_deferred_proposal_is_revised_and_comes_back_under_its_number(ward, client):
    meeting, proposal, clerk, office, secretary = ward
    outcome = settle(meeting, consulted(meeting, proposal, number=8), Result.CONTINUED, secretary)
    assert "継続審議となりました" in last_notice(clerk)
    client.force_login(clerk)
    assert "修正を開始" in client.get(proposal.get_absolute_url()).text
    with rolled_back():
        assert steps.return_proposal(proposal, reason=REASON, actor=office).status == "draft"
    with rolled_back():
        undo_outcome(outcome, reason=REASON, actor=secretary)
        assert Proposal.objects.values_list("status", "deferred_on").get() == ("scheduled", None)
        assert "継続審議（持越し）が取り消されました" in last_notice(clerk)
    steps.reopen_proposal(proposal, reason=REASON, actor=clerk)
    edited(the_record(proposal), purpose="見直した目的")
    with refused(MovedOn):
        undo_outcome(outcome, reason=REASON, actor=secretary)
    later = sitting(term=meeting.term, members=0, held_on=COUNCIL_DATE + timedelta(days=30))
    item = put_on_agenda(later, carry_on(proposal, "accepted"), kind=BlockKind.CONSULTATION, actor=SYSTEM)
    give_number(item, actor=SYSTEM)
    settle(later, item)
    assert (the_record(proposal).consultation_number, the_record(proposal).purpose) == ("8", "見直した目的")


def test_an_undone_acceptance_leaves_no_item_waiting(ward):
    meeting, proposal, _, office, secretary = ward
    item = consulted(meeting, proposal)
    with rolled_back():
        undo_acceptance(proposal, reason=REASON, actor=office)
        assert (state(proposal), meeting.items.get().is_removed) == ("submitted", True)
        assert "受理が取り消された" in last_notice(secretary)
    settle(meeting, item)
    meeting = meetings.close_meeting(meeting, **HOURS)
    undo_decision(proposal, reason=REASON, actor=office)
    undo_acceptance(proposal, reason=REASON, actor=office)
    assert (Outcome.objects.get().result, meeting.items.get().is_removed) == ("withdrawn", False)
    assert discrepancies(meeting) == []
    assert carry_on(proposal, "accepted") in candidates(BlockKind.CONSULTATION)


def test_an_undone_withdrawal_follows_the_agenda_as_it_is_now(ward):
    meeting, proposal, clerk, *_ = ward
    item = consulted(meeting, proposal)
    steps.withdraw_proposal(proposal, reason=REASON, actor=clerk)
    with rolled_back():
        settle(meeting, item, Result.WITHDRAWN)
        assert undo_withdrawal(proposal, reason=REASON, actor=clerk).status == "scheduled"
        assert Outcome.objects.get().is_undone
    remove_agenda_item(item, reason=REASON, actor=SYSTEM)
    assert undo_withdrawal(proposal, reason=REASON, actor=clerk).status == "accepted"


def test_a_result_entered_by_hand_for_another_day_is_not_that_of_the_meeting(ward):
    meeting, proposal, *_ = ward
    item = consulted(meeting, proposal, number=8)
    decide_proposal(proposal, council_date=COUNCIL_DATE + timedelta(days=1), consultation_number="8", actor=SYSTEM)
    with refused(DomainError, "結果を待っていません"):
        settle(meeting, item)


def test_an_undone_deferral_takes_the_proposal_off_the_later_agenda_unless_that_has_dealt_with_it(ward):
    meeting, proposal, *_ = ward
    outcome = settle(meeting, consulted(meeting, proposal), Result.CONTINUED)
    later = sitting(term=meeting.term, members=0, held_on=COUNCIL_DATE + timedelta(days=30))
    again = put_on_agenda(later, proposal, kind=BlockKind.CONSULTATION, actor=SYSTEM)
    with rolled_back():
        settle(later, again, Result.CONTINUED)
        with refused(MovedOn):
            undo_outcome(outcome, reason=REASON, actor=SYSTEM)
    undo_outcome(outcome, reason=REASON, actor=ward[3])
    assert (later.items.get().is_removed, state(proposal)) == (True, "scheduled")
    assert "次第から削除されました" in last_notice(ward[4])


def test_the_last_deferral_is_undone_even_if_its_item_is_the_older(ward):
    held, proposal, *_ = ward
    meeting = meeting_of(held.term, COUNCIL_DATE + timedelta(days=30))
    item = put_on_agenda(meeting, proposal, kind=BlockKind.CONSULTATION, actor=SYSTEM)
    meetings.cancel_meeting(meeting, reason=REASON, actor=SYSTEM)
    settle(held, put_on_agenda(held, proposal, kind=BlockKind.CONSULTATION, actor=SYSTEM), Result.CONTINUED)
    undo_cancellation(meeting, reason=REASON, actor=SYSTEM)
    outcome = settle(meetings.open_meeting(meeting, actor=SYSTEM), item, Result.CONTINUED)
    assert undo_outcome(outcome, reason=REASON, actor=SYSTEM).is_undone


def test_an_item_is_not_opened_again_for_a_proposal_that_is_not_accepted(ward):
    meeting, proposal, *_ = ward
    settle(meeting, consulted(meeting, proposal))
    meetings.close_meeting(meeting, **HOURS)
    undo_acceptance(undo_decision(proposal, reason=REASON, actor=SYSTEM), reason=REASON, actor=SYSTEM)
    with refused(MovedOn):
        undo_outcome(Outcome.objects.get(), reason=REASON, actor=SYSTEM)


def test_an_abandoned_meeting_that_has_got_a_result_is_open_after_the_undo(ward):
    meeting = meeting_of(ward[0].term, COUNCIL_DATE)
    item = told(meeting)
    meeting = meetings.abandon_meeting(meeting, actor=SYSTEM)
    undo_outcome(Outcome.objects.get(), reason=REASON, actor=SYSTEM)
    settle(meeting, item, Result.CONTINUED)
    assert reopen_meeting(meeting, reason=REASON, actor=SYSTEM).status == "open"


def test_an_attendance_that_loses_a_closed_meeting_its_quorum_is_a_task(ward):
    meeting, proposal, *_, secretary = ward
    settle(meeting, consulted(meeting, proposal))
    meetings.close_meeting(meeting, **HOURS)
    for row in meeting.attendances.all()[:2]:
        assert groups(secretary, only="meetings_to_correct") == []
        record_presence(row, came=False, actor=secretary)
    (group,) = groups(secretary, only="meetings_to_correct")
    assert "定足数" in group.rows[0].detail


def test_an_undone_opening_frees_the_meeting_to_be_postponed(ward):
    held, proposal, *_, secretary = ward
    settle(held, consulted(held, proposal))
    with refused(DomainError, "結果が記録された議題"):
        undo_opening(held, reason=REASON, actor=secretary)
    meeting = meetings.open_meeting(meeting_of(held.term, timezone.localdate()), actor=SYSTEM)
    record_all_present(meeting, actor=SYSTEM)
    with refused(ReasonRequired):
        undo_opening(meeting, reason="", actor=secretary)
    meeting = undo_opening(meeting, reason=REASON, actor=secretary)
    assert (meeting.status, meeting.starts_at) == ("preparing", None)
    assert {row.came for row in meeting.attendances.all()} == {True}
    meetings.cancel_meeting(meeting, reason=REASON, actor=secretary)
    assert {row.came for row in meeting.attendances.all()} == {None}


def test_the_form_of_an_undone_step_offers_what_was_typed(ward, client):
    meeting, *_, secretary = ward
    client.force_login(secretary)

    def offered(route, row, name):
        return client.get(reverse(route, args=[row.pk])).context["form"][name].value()

    item = told(meeting)
    assert offered("close_meeting", meeting, "ends_at") is None
    meetings.close_meeting(meeting, carry_over=True, **HOURS)
    reopen_meeting(meeting, reason=REASON, actor=secretary)
    assert 'value="12:00"' in client.get(reverse("close_meeting", args=[meeting.pk])).text
    settle(meeting, item, Result.REPORTED, taken_at=time(12, 30))
    assert offered("close_meeting", meeting, "ends_at") is None
    later = meeting_of(meeting.term, COUNCIL_DATE + timedelta(days=30))
    meetings.cancel_meeting(later, reason="台風のため", actor=secretary)
    undo_cancellation(later, reason=REASON, actor=secretary)
    assert offered("cancel_meeting", later, "reason") == "台風のため"
    row = create_followup(meeting, kind=FollowUpKind.values[0], task="確認する", actor=SYSTEM)
    answer_followup(row, answer="確認しました。", lock=row.lock, actor=SYSTEM)
    undo_followup_answer(row, reason=REASON, actor=SYSTEM)
    assert offered("answer_followup", row, "answer") == "確認しました。"


def test_no_minutes_are_settled_after_the_opening_was_undone(ward):
    meeting = ward[0]
    told(meeting)
    minutes = send_minutes(begin_minutes(meeting, actor=SYSTEM), actor=SYSTEM)
    undo_opening(meeting, reason=REASON, actor=SYSTEM)
    with refused(DomainError, "開会していない"):
        settle_minutes(minutes, reason=REASON, actor=SYSTEM)


def test_an_undone_close_opens_only_what_the_close_carried_over(ward):
    meeting, proposal, clerk, _, secretary = ward
    item, done = consulted(meeting, proposal), told(meeting)
    settle(meeting, done, Result.CONTINUED)
    meetings.close_meeting(meeting, carry_over=True, **HOURS)
    with rolled_back():
        later = meeting_of(meeting.term, COUNCIL_DATE + timedelta(days=30))
        put_on_agenda(later, proposal, kind=BlockKind.CONSULTATION, actor=SYSTEM)
        with refused(DomainError, "次第にあります"):
            reopen_meeting(meeting, reason=REASON, actor=secretary)
    meeting = reopen_meeting(meeting, reason=REASON, actor=secretary)
    assert (meeting.status, meeting.ends_at, state(proposal)) == ("open", None, "scheduled")
    assert dict(Outcome.objects.values_list("item", "is_undone")) == {item.pk: True, done.pk: False}
    assert "取り消されました" in last_notice(clerk)


def test_an_undone_cancellation_brings_back_what_the_cancellation_removed(ward, client):
    held, proposal, clerk, _, secretary = ward
    meeting = meeting_of(held.term, COUNCIL_DATE + timedelta(days=30))
    item, dropped = consulted(meeting, proposal), told(meeting)
    add_paper(item, title="資料", text="本文", actor=SYSTEM)
    remove_agenda_item(dropped, actor=SYSTEM)
    meetings.cancel_meeting(meeting, reason="台風のため", actor=secretary)
    assert "中止となりました" in last_notice(clerk)
    with rolled_back():
        assert undo_cancellation(meeting, reason=REASON, actor=secretary) == []
        assert list(meeting.items.filter(is_removed=False)) == [item]
        assert (state(meeting), state(proposal), item.papers.get().is_removed) == ("preparing", "scheduled", False)
        assert "中止は取り消されました" in last_notice(clerk)
    put_on_agenda(meeting_of(held.term, meeting.held_on), proposal, kind=BlockKind.CONSULTATION, actor=SYSTEM)
    client.force_login(secretary)
    url = reverse("undo_cancellation", args=[meeting.pk])
    assert "この回の会議は既にあります" in client.post(url, {"reason": REASON}).text
    assert "次第に戻していません" in client.get(client.post(url, {"reason": REASON, "number": "9"})["Location"]).text
    assert (Meeting.objects.get(pk=meeting.pk).number, meeting.items.filter(is_removed=False).count()) == (9, 0)


def test_an_undone_cancellation_also_brings_back_the_item_of_a_proposal_withdrawn_before(ward):
    held, proposal, clerk, *_ = ward
    meeting = meeting_of(held.term, COUNCIL_DATE + timedelta(days=30))
    put_on_agenda(meeting, proposal, kind=BlockKind.CONSULTATION, actor=SYSTEM)
    steps.withdraw_proposal(proposal, reason=REASON, actor=clerk)
    meetings.cancel_meeting(meeting, reason=REASON, actor=SYSTEM)
    assert undo_cancellation(meeting, reason=REASON, actor=SYSTEM) == []
    assert (meeting.items.get().is_removed, state(proposal)) == (False, "withdrawn")


def test_an_item_that_was_removed_on_purpose_stays_removed_although_the_cancellation_gives_the_same_reason(ward):
    meeting = meeting_of(ward[0].term, COUNCIL_DATE + timedelta(days=30))
    remove_agenda_item(told(meeting, "不要な報告"), reason=REASON, actor=SYSTEM)
    dropped = told(meeting)
    meetings.cancel_meeting(meeting, reason=REASON, actor=SYSTEM)
    assert list(waiting_items(meeting.held_on)) == [dropped]
    undo_cancellation(meeting, reason=REASON, actor=SYSTEM)
    assert list(meeting.items.filter(is_removed=False)) == [dropped]


@pytest.mark.both_engines
def test_the_upgrade_marks_only_the_items_that_a_cancellation_removed(ward, client):
    meeting = meeting_of(ward[0].term, COUNCIL_DATE + timedelta(days=30))
    removed, dropped = told(meeting, "不要な報告"), told(meeting)
    client.force_login(ward[-1])
    client.post(reverse("remove_agenda_item", args=[removed.pk]), {"reason": REASON})
    client.post(reverse("cancel_meeting", args=[meeting.pk]), {"reason": REASON})
    dropped.refresh_from_db()
    dropped.store_as(SYSTEM, action="edit_agenda_item", is_dropped=False)  # as the migration leaves it
    mark_dropped_items()
    assert list(waiting_items(meeting.held_on)) == [dropped]


def test_postponing_asks_the_members_again_and_tells_the_departments(ward):
    _, proposal, clerk, _, secretary = ward
    term = TermFactory()
    AppointmentFactory(term=term)
    meeting = meeting_of(term, COUNCIL_DATE, starts_at=time(10))
    consulted(meeting, proposal)
    (row,) = call_members(meeting, actor=SYSTEM)
    row.answer = Answer.COMING
    row.save_as(SYSTEM, action="record_presence")
    for change, words in [
        ({"observers": 1}, ""),
        ({"place": "別室"}, "場所は、別室に変更されました"),
        ({"held_on": date(2022, 2, 8)}, "から令和4年2月8日（火）午前10時に変更されました"),
        ({"starts_at": time(14)}, "午後2時に変更されました"),
        ({"replies_due_on": COUNCIL_DATE}, "の書面開催に変更されました"),
    ]:
        with rolled_back(change):
            values = {name: getattr(meeting, name) for name in meetings.EDITABLE} | change
            meetings.edit_meeting(meeting, values=values, lock=meeting.lock, actor=secretary)
            assert meeting.attendances.get().answer == (
                Answer.NONE if words and "place" not in change else Answer.COMING
            )
            assert [words in one.text for one in clerk.notices.all()] == ([True] if words else [])


def test_a_dropped_follow_up_is_asked_of_its_department_again(ward):
    meeting, proposal, clerk, _, secretary = ward
    given = {"kind": "request", "task": "確認", "department": proposal.department}
    row = drop_followup(create_followup(meeting, actor=SYSTEM, **given), reason=REASON, actor=SYSTEM)
    row = reopen_followup(row, reason=REASON, actor=secretary)
    assert (row.status, row.drop_reason, "回答してください" in last_notice(clerk)) == ("open", "", True)
