"""会議の進行のページ: the secretariat records what came of the items; what is refused stays in the form."""

from datetime import time, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from councils.meetings.services.attendance import call_members
from councils.meetings.services.outcomes import record_outcome
from councils.minutes.services.minutes import begin_minutes
from councils.models import Outcome, Result
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.models import Proposal
from tests.councils import letters
from tests.councils.factories import AppointmentFactory, TermFactory, meeting_of
from tests.councils.sittings import consulted, sitting, told
from tests.organization.factories import person
from tests.records.factories import accepted
from tests.seeds import seed_layouts
from tests.visiting import Visitor, words_of
from tests.wards import shared

pytestmark = pytest.mark.django_db

_meeting, meeting = shared(sitting)
_file, proposal = shared(accepted)


_people, staff = shared(lambda: person(Role.SECRETARIAT))


@pytest.fixture
def secretary(client, staff):
    client.force_login(staff)
    return client


def test_an_outcome_is_recorded_and_taken_back_on_the_pages(secretary, meeting, proposal):
    item = consulted(meeting, proposal, number=8)
    page = reverse("run_meeting", args=[meeting.pk])
    assert (
        secretary.post(reverse("begin_items", args=[meeting.pk]), {"items": [item.pk], "at": "10:05"}).status_code
        == 303
    )
    assert "審議中" in secretary.get(page).content.decode()
    given = {"items": [item.pk], "method": "none", "result": "approved", "phrase": "原案通り承認といたします。"}
    assert secretary.post(page, given).status_code == 303
    assert "原案通り承認といたします。" in secretary.get(page).content.decode()
    assert Proposal.objects.get().status == "decided"
    undo = reverse("undo_outcome", args=[Outcome.objects.get().pk])
    assert secretary.get(undo).status_code == 200
    assert secretary.post(undo, {"reason": ""}).status_code == 422
    assert secretary.post(undo, {"reason": "記入の誤り"}).status_code == 303
    assert Proposal.objects.get().status == "scheduled"


def test_one_press_records_the_reports_that_the_page_showed_without_a_result(staff, meeting):
    deferred, *heard = (told(meeting, title) for title in ("持越し", "監査", "研修"))
    record_outcome(deferred, result=Result.CONTINUED, actor=SYSTEM)
    letters.asked(meeting)
    visitor = Visitor(staff)
    page = visitor.open(reverse("run_meeting", args=[meeting.pk]))
    told(meeting, "後から追加した報告")
    (button,) = (one for one in page.buttons() if words_of(one) == "未記録の報告2件を「報告（了承）」で記録")
    assert "未記録の報告1件" in visitor.press(page, button).response.text
    results = dict(Outcome.objects.values_list("item", "result"))
    assert results == {deferred.pk: Result.CONTINUED} | {item.pk: Result.REPORTED for item in heard}


def test_an_undone_result_comes_back_in_the_form_and_its_page_names_the_public_opinion(secretary, meeting):
    seed_layouts(SYSTEM)
    told(meeting)
    item = letters.published(letters.opinion_draft(meeting)).item
    undo = reverse("undo_outcome", args=[item.outcome.pk])
    assert "公表ページから外れます" in secretary.get(undo).text
    form = secretary.get(secretary.post(undo, {"reason": "誤記"})["Location"]).context["settle"]
    shown = [form[name].value() for name in ("items", "result", "conditions", "phrase")]
    assert shown == [[item.pk], Result.CONDITIONAL, letters.CONDITIONS, None]


def test_what_is_refused_is_said_at_its_field_and_what_was_typed_stays(secretary, meeting, proposal):
    item = consulted(meeting, proposal)
    given = {
        "items": [item.pk], "method": "hands", "extent": "unanimous", "against": "1", "result": Result.APPROVED,
        "phrase": "それでは、承認といたします。",
    }  # fmt: skip
    answer = secretary.post(reverse("run_meeting", args=[meeting.pk]), given)
    assert answer.status_code == 422
    assert "全員一致にはできません" in answer.content.decode()
    assert "それでは、承認といたします。" in answer.content.decode()
    assert not Outcome.objects.exists()


def test_a_condition_without_its_words_is_said_in_words(secretary, meeting, proposal):
    given = {"items": [consulted(meeting, proposal).pk], "method": "none", "result": "conditional"}
    answer = secretary.post(reverse("run_meeting", args=[meeting.pk]), given)
    assert (answer.status_code, "付された条件が必要です" in answer.content.decode()) == (422, True)


def test_a_clerk_does_not_open_the_page(client, meeting):
    told(meeting)
    client.force_login(person(Role.CLERK))
    assert client.get(reverse("run_meeting", args=[meeting.pk])).status_code == 403


def test_everybody_is_present_but_those_who_said_otherwise_and_then_the_exceptions(secretary):
    term = TermFactory()
    AppointmentFactory.create_batch(4, term=term)
    meeting = meeting_of(term)
    away, late, leaves, _ = call_members(meeting, actor=SYSTEM)
    for row, answer in ((away, "absent"), (late, "late")):
        row.answer = answer
        row.save_as(SYSTEM, action="record_presence")
    assert "2人を除き出席で開会" in secretary.get(meeting.get_absolute_url()).text
    opened = secretary.post(reverse("open_meeting", args=[meeting.pk]), {"everyone": "1"})
    board = secretary.get(opened.headers["Location"])
    assert [row.came for row in meeting.attendances.all()] == [False, None, True, True]
    assert f"2人を出席としました。欠席と回答した{away}は" in board.content.decode()
    exception = reverse("record_exception", args=[meeting.pk])
    refused = secretary.post(exception, {"attendance": leaves.pk, "came": "no", "when": "10:20から"})
    assert (refused.status_code, "10:20から" in refused.content.decode()) == (422, True)
    secretary.post(exception, {"attendance": leaves.pk, "came": "no"})
    secretary.post(exception, {"attendance": late.pk, "came": "yes", "when": "10:20から"})
    secretary.post(reverse("record_all_present", args=[meeting.pk]))
    assert [row.came for row in meeting.attendances.all()] == [False, True, False, True]
    assert late.presences.get().arrived_at == time(10, 20)
    assert secretary.get(meeting.get_absolute_url()).context["away"] == [f"{late.member}（10:20から）"]


def test_closing_leads_to_the_minutes_and_gives_an_earlier_draft_its_end(secretary, meeting):
    minutes = begin_minutes(meeting, actor=SYSTEM)
    given = {"starts_at": "10:00", "ends_at": "11:30", "observers": "2"}
    answer = secretary.post(f"{reverse('close_meeting', args=[meeting.pk])}?then=minutes", given)
    minutes.refresh_from_db()
    assert answer.headers["Location"] == minutes.get_absolute_url()
    assert (minutes.when.endswith("午前10時から11時30分まで"), minutes.observers) == (True, "2名")


def test_opening_on_the_day_records_the_time_that_closing_asks_for(secretary):
    term, today = TermFactory(), timezone.localdate()
    meetings = [meeting_of(term, today), meeting_of(term, today, starts_at=time(10)), meeting_of(term)]
    for meeting in meetings:
        secretary.post(reverse("open_meeting", args=[meeting.pk]))
        meeting.refresh_from_db()
    untimed, timed, past = (meeting.starts_at for meeting in meetings)
    assert (untimed is not None, timed, past) == (True, time(10), None)


def test_an_absence_alone_is_no_lack_of_quorum(secretary):
    meeting = sitting(held_on=timezone.localdate() + timedelta(days=1))
    meeting.attendances.first().store_as(SYSTEM, action="record_presence", came=False)
    page = secretary.get(reverse("run_meeting", args=[meeting.pk]))
    assert ("定足数に不足" in page.text, page.context["lacks_quorum"]) == (False, False)
