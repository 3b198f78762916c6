"""No decision without quorum at its time; what is not reached goes on; a written meeting counts its replies."""

from datetime import datetime, time, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from councils.agenda.candidates import candidates
from councils.agenda.services.agenda import add_block, add_item, give_number, remove_agenda_item
from councils.agenda.services.carry_overs import add_carried_items, carried_over
from councils.agenda.tasks import CarriedItems
from councils.meetings.discrepancies import discrepancies
from councils.meetings.services import meetings
from councils.meetings.services.attendance import call_members, record_presence
from councils.meetings.services.convening import preview_convocation
from councils.meetings.services.meeting_undos import reopen_meeting, undo_cancellation
from councils.meetings.services.outcomes import MovedOn, TimeNeeded, begin_items, settle_items, undo_outcome
from councils.minutes.services.minutes import begin_minutes, publish_minutes, send_minutes, settle_minutes
from councils.models import BlockKind, Meeting, Outcome, Result, Vote
from councils.papers.services import add_paper, attach
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.sheets.kinds import OUT_OF_PURPOSE
from tests.councils.factories import meeting_of
from tests.councils.sittings import consulted, sitting, told
from tests.files.conftest import pdf
from tests.organization.factories import person
from tests.records.cast import REASON
from tests.records.factories import COUNCIL_DATE, accepted
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db
HOURS = {"starts_at": time(10), "ends_at": time(12), "actor": SYSTEM}


def build():
    seed_layouts(SYSTEM)
    meeting, proposal = sitting(members=3, present=3), accepted()
    meeting.starts_at = time(10)
    meeting.save_as(SYSTEM, action="edit_meeting")
    return meeting, consulted(meeting, proposal), person(Role.SECRETARIAT)


_rows, ward = shared(build)


def two_leave(meeting):
    for row in meeting.attendances.all()[:2]:
        record_presence(row, came=True, stretches=[(None, time(10, 40))], actor=SYSTEM)


def settle(meeting, item, result=Result.APPROVED, **values):
    return settle_items(meeting, [item], result=result, **{"method": "none", "actor": SYSTEM} | values)[0]


def set_clock(monkeypatch, *clock):
    now = timezone.make_aware(datetime.combine(COUNCIL_DATE, time(*clock)))
    monkeypatch.setattr(timezone, "now", lambda: now)


def test_while_the_meeting_runs_a_result_has_the_time_of_the_clock(ward, monkeypatch):
    meeting, item, _ = ward
    two_leave(meeting)
    set_clock(monkeypatch, 11)
    with refused(DomainError, "1名で"):
        settle(meeting, item)
    set_clock(monkeypatch, 10, 30)
    outcome = settle(meeting, item)
    assert (outcome.taken_at, outcome.vote.taken_at, outcome.vote.present) == (time(10, 30), time(10, 30), 3)


def test_while_the_meeting_runs_a_time_still_to_come_is_refused(ward, client, monkeypatch):
    meeting, item, secretary = ward
    set_clock(monkeypatch, 10, 30)
    client.force_login(secretary)
    given = {"items": item.pk, "method": "none", "result": "approved"}
    for page, field in [("begin_items", "at"), ("run_meeting", "taken_at")]:
        url = reverse(page, args=[meeting.pk])
        assert "現在の時刻（10:30）より後です" in client.post(url, given | {field: "10:31"}).text
        assert client.post(url, given | {field: "10:30"}).status_code == 303


def test_results_entered_later_on_the_day_do_not_keep_the_meeting_from_its_true_end(ward, monkeypatch):
    meeting, item, _ = ward
    set_clock(monkeypatch, 15)
    settle(meeting, item)
    meetings.close_meeting(meeting, **HOURS)
    assert (Outcome.objects.get().taken_at, Vote.objects.get().taken_at) == (None, None)


def test_afterwards_the_time_is_asked_for_when_the_attendance_varied(ward, client):
    meeting, item, secretary = ward
    two_leave(meeting)
    client.force_login(secretary)
    url, given = reverse("run_meeting", args=[meeting.pk]), {"items": item.pk, "method": "none", "result": "approved"}
    assert list(client.post(url, given).context["settle"].errors) == ["taken_at"]
    begin_items(meeting, [item], at=time(10, 5), actor=SYSTEM)
    with refused(TimeNeeded):
        settle(meeting, meeting.items.get())
    assert [client.post(url, given | {"taken_at": at}).status_code for at in ("11:00", "10:30")] == [422, 303]


def test_an_attendance_that_no_longer_bears_a_decision_is_marked_and_stops_the_close(ward):
    meeting, item, _ = ward
    for at, is_doubtful in [(time(10, 30), False), (time(11), True), (None, True)]:
        with rolled_back(at):
            settle(meeting, item, taken_at=at)
            two_leave(meeting)
            assert bool(discrepancies(meeting)) == is_doubtful
            if is_doubtful:
                with refused(DomainError, "結果の時点の定足数"):
                    meetings.close_meeting(meeting, **HOURS)


def test_without_quorum_an_item_is_put_off_but_not_voted_on(ward):
    meeting, item, _ = ward
    two_leave(meeting)
    with refused(DomainError, "定足数"):
        settle(meeting, item, Result.CONTINUED, method="hands", in_favour=1, taken_at=time(11))
    for at in (None, time(11)):
        with rolled_back(at):
            assert settle(meeting, item, Result.CONTINUED, taken_at=at).vote is None
            assert meetings.close_meeting(meeting, **HOURS).status == "closed"


def test_a_meeting_without_quorum_ends_as_such_and_can_be_taken_up_again(ward, client):
    meeting, item, secretary = ward
    with refused(DomainError, match="定足数を欠いていないため"):
        meetings.abandon_meeting(meeting, actor=SYSTEM)
    two_leave(meeting)
    client.force_login(secretary)
    url = reverse("abandon_meeting", args=[meeting.pk])
    assert url in client.get(reverse("run_meeting", args=[meeting.pk])).text
    assert client.get(client.post(url)["Location"]).context["meeting"].shown_state.label == "流会"
    assert list(candidates(BlockKind.CONSULTATION)) == [item.proposal]
    minutes = begin_minutes(Meeting.objects.get(), actor=SYSTEM)
    assert ("流会" in minutes.when, "流会のため次回へ持越し" in minutes.utterances.last().text) == (True, True)
    meeting = reopen_meeting(meeting, reason=REASON, actor=secretary)
    assert (meeting.shown_state.label, list(candidates(BlockKind.CONSULTATION))) == ("開催中", [])


def test_what_was_not_reached_goes_to_the_next_meeting(ward):
    meeting, item, secretary = ward
    use = accepted(OUT_OF_PURPOSE)
    clerk, free = person(Role.CLERK, use.department), add_item(item.block, title="制度の在り方", actor=SYSTEM)
    number = give_number(free, actor=SYSTEM)
    told(meeting)
    outcome = settle(meeting, told(meeting, "適用の報告", use), Result.CONTINUED, actor=secretary)
    assert (outcome.phrase, outcome.vote, list(candidates(BlockKind.REPORT))) == ("次回へ持越し", None, [use])
    assert "持ち越されました" in clerk.notices.get().text
    meetings.close_meeting(meeting, carry_over=True, **HOURS)
    later = meeting_of(meeting.term, COUNCIL_DATE + timedelta(days=90))
    added = add_carried_items(later, actor=secretary)
    assert [(one.title, one.consultation) for one in added] == [("制度の在り方", number), ("監査について", None)]
    assert not carried_over(later).exists()
    with refused(MovedOn):
        undo_outcome(Outcome.objects.get(item=free), reason=REASON, actor=SYSTEM)


def test_a_written_meeting_goes_from_its_notice_to_its_public_minutes(ward, client):
    held, _, secretary = ward
    client.force_login(secretary)
    given = {
        "body": held.body_id,
        "term": held.term_id,
        "held_on": "R4.3.10",
        "is_written": "on",
    }
    for due, status in [("", 422), ("R4.3.11", 422), ("R4.3.8", 303)]:
        assert client.post(reverse("create_meeting"), given | {"replies_due_on": due}).status_code == status
    meeting = Meeting.objects.get(place="書面開催")
    item = add_item(add_block(meeting, kind="consultation", actor=SYSTEM), title="制度の在り方", actor=SYSTEM)
    give_number(item, actor=SYSTEM)
    notice = preview_convocation(meeting)
    assert all(words in notice for words in ("書面開催", "令和4年3月8日（火）", "書面回答書", "□　賛成"))
    assert "出席" not in notice
    first, second, _ = call_members(meeting, actor=SYSTEM)
    with refused(DomainError, match="出席を記録できません"):
        record_presence(first, came=True, actor=SYSTEM)

    def reply(day):
        typed = {f"day-{first.pk}": "R4.3.7", f"day-{second.pk}": day, f"reply-{second.pk}": "1件目に賛成"}
        lock = Meeting.objects.get(pk=meeting.pk).lock
        sent = client.post(reverse("record_replies", args=[meeting.pk]), typed | {"lock": lock})
        return (client.get(sent["Location"]) if sent.status_code == 303 else sent).text

    assert "回答日を入力してください" in reply("")
    assert "期限後の回答" in reply("R4.3.9")
    meeting = meetings.open_meeting(meeting, actor=SYSTEM)
    assert "期限内の回答が、定足数に足りません" in client.get(reverse("run_meeting", args=[meeting.pk])).text
    with refused(DomainError, "定足数"):
        settle(meeting, item)
    reply("R4.3.8")
    vote = settle(meeting, item, in_favour=2, against=0).vote
    assert (vote.method, vote.present) == ("written", 2)
    client.post(f"{reverse('close_meeting', args=[meeting.pk])}?then=minutes")
    minutes = Meeting.objects.get(pk=meeting.pk).minutes
    publish_minutes(settle_minutes(send_minutes(minutes, actor=SYSTEM), actor=SYSTEM), actor=SYSTEM)
    page = client.get(reverse("public_minutes", args=[meeting.token])).text
    for words in ("書面開催（回答期限　令和4年3月8日）", "（書面による回答）", "採決：書面、賛成２名、反対０名"):
        assert words in page
    client.force_login(person(Role.CLERK))
    assert "1件目に賛成" not in client.get(reverse("meeting_attendance", args=[meeting.pk])).text


def test_the_board_names_those_who_have_left(ward, client, monkeypatch):
    meeting, item, secretary = ward
    set_clock(monkeypatch, 11)
    begin_items(meeting, [item], at=time(10, 30), actor=SYSTEM)
    two_leave(meeting)
    client.force_login(secretary)
    shown = client.get(reverse("run_meeting", args=[meeting.pk])).context
    assert (shown["present"], len(shown["away"])) == (1, 2)


def test_a_typed_item_waits_with_its_paper_however_its_meetings_end(ward):
    held, _, secretary = ward
    first, second, third, fourth = (meeting_of(held.term, COUNCIL_DATE + timedelta(days)) for days in (9, 5, 20, 30))
    block = add_block(first, kind="consultation", actor=SYSTEM)
    item, unwanted = (add_item(block, title=title, actor=SYSTEM) for title in ("基準の見直し", "誤り"))
    number = give_number(item, actor=SYSTEM)
    paper = add_paper(item, title="基準案", text="本文", actor=SYSTEM)
    attach(paper, name="別紙", content=pdf(), file_name="別紙.pdf", actor=SYSTEM)
    remove_agenda_item(unwanted, actor=SYSTEM)

    def listed():
        source = CarriedItems(secretary, COUNCIL_DATE, {})
        return [source.task(row).title for row in source.read(source.own_rows())]

    for cancelled, following in [(first, second), (second, third)]:
        meetings.cancel_meeting(cancelled, reason=REASON, actor=SYSTEM)
        assert listed() == [item.title]
        (taken,) = add_carried_items(following, actor=secretary)
        add_paper(taken, title="追加", text="本文", actor=SYSTEM)
        assert (taken.consultation, listed()) == (number, [])
    assert undo_cancellation(first, reason=REASON, number=99, actor=SYSTEM) == [item]
    meetings.abandon_meeting(third, actor=SYSTEM)
    assert listed() == [item.title]
    (taken,) = add_carried_items(fourth, actor=secretary)
    papers = [(one.title, one.attachments.count()) for one in taken.papers.all()]
    assert papers == [("基準案", 1), ("追加", 0), ("追加", 0)]
    remove_agenda_item(taken, actor=SYSTEM)
    assert listed() == [item.title]
