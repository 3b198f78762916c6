"""The packet of a meeting that is over and an accepted 起案文 keep the days and names of their own day."""

from datetime import timedelta
from types import SimpleNamespace

import pytest
from django.urls import reverse
from django.utils import timezone

from councils.meetings.historical_data import as_held
from councils.meetings.services.pending_items import add_missing_filing_papers
from councils.models import MeetingStatus
from nerima_core.common.wareki import format_date
from nerima_core.history.result_cache import ResultCache
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.models import Proposal
from registry.records.proposals.services.documents import add_retention
from registry.records.proposals.services.settling import accept_proposal
from registry.records.proposals.services.undoing import undo_acceptance
from registry.records.states import Route
from tests.councils.sittings import adjourned, sitting, told
from tests.dispatches.desk import browser
from tests.ending import end_transaction
from tests.organization.factories import person
from tests.papers.markers import readable
from tests.papers.rows import stored
from tests.printing.papers import text_of
from tests.records import factories as made
from tests.records.paper_factories import paper_draft
from tests.registry.test_plans import end, replan
from tests.reverses.running import clock
from tests.seeds import seed_layouts
from tests.wards import shared

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines]
TODAY = timezone.localdate()
APRIL = TODAY + timedelta(days=90)
OCTOBER = TODAY + timedelta(days=270)


def build():
    seed_layouts(SYSTEM)
    proposal = made.draft(linked_on=format_date(APRIL))
    writer = person(Role.CLERK, proposal.department, name="見本 旧姓")
    paper = paper_draft(stored(Proposal.objects.get(), written_by=writer))
    proposal = made.accepted_under_the_act(proposal)
    meeting = sitting(members=1, held_on=TODAY)
    told(meeting, proposal=proposal)
    (meeting_paper,) = add_missing_filing_papers(meeting, actor=SYSTEM)
    return SimpleNamespace(
        proposal=Proposal.objects.get(),
        paper=paper,
        meeting=meeting,
        meeting_paper=meeting_paper,
        clerk=writer,
        head=person(Role.HEAD, proposal.department),
        office=person(Role.OFFICE),
    )


_rows, case = shared(build)


def get(case, route, row, **query):
    response = browser(case.office).get(reverse(route, args=[row.pk]), query)
    assert response.status_code == 200
    return response


def move_to(case, day):
    replan(case, made.the_record(case.proposal), APRIL, day)


def rename_everything(case):
    stored(case.proposal.department, name="改称後の課")
    stored(case.clerk, name="見本 改称後")
    stored(case.meeting.body, name="改称後の審議会")
    stored(case.paper, title="改称後の資料")
    stored(case.paper.sections.get(key="partner"), text="改称後の会社")
    stored(made.the_record(case.proposal), partner_name="改称後の会社")


def start_as_heard(case):
    with as_held(case.meeting):
        return made.the_record(case.proposal).linked_on.start


def test_the_packet_of_a_closed_meeting_keeps_the_start_and_the_names_that_the_council_heard(case):
    adjourned(case.meeting)
    move_to(case, OCTOBER)
    rename_everything(case)
    packet = get(case, "print_packet", case.meeting, member=case.meeting.attendances.get().pk)
    for response in (packet, get(case, "print_meeting_paper", case.meeting_paper)):
        text = readable(text_of(response.content))
        assert format_date(APRIL) in text
        assert format_date(OCTOBER) not in text
        assert "改称後" not in text
    assert made.the_record(case.proposal).linked_on.start == OCTOBER


def test_the_packet_lacks_what_the_meeting_itself_wrote_on_the_sheets(case):
    case.meeting.save_as(SYSTEM, action="open_meeting")
    stored(made.the_record(case.proposal), consultation_number="2")
    with as_held(adjourned(case.meeting)):
        assert not made.the_record(case.proposal).consultation_number


def test_a_meeting_under_way_gets_the_new_start(case):
    move_to(case, OCTOBER)
    assert start_as_heard(case) == OCTOBER


def test_reopening_a_meeting_to_correct_it_brings_no_later_facts_in(case):
    adjourned(case.meeting)
    move_to(case, OCTOBER)
    adjourned(stored(case.meeting, status=MeetingStatus.OPEN))
    assert start_as_heard(case) == APRIL


def test_a_closing_that_is_entered_late_counts_from_the_day_of_the_meeting(case, monkeypatch):
    monkeypatch.setattr(timezone, "now", clock(TODAY + timedelta(days=5)))
    move_to(case, OCTOBER)
    adjourned(case.meeting)
    assert start_as_heard(case) == APRIL


def test_a_sheet_that_was_withdrawn_afterwards_stays_in_the_packet_without_a_mark(case):
    adjourned(case.meeting)
    heard = text_of(get(case, "print_packet", case.meeting).content)
    stored(made.the_record(case.proposal), status="withdrawn", valid_from=None)
    assert text_of(get(case, "print_packet", case.meeting).content) == heard


def test_what_is_read_of_the_past_is_not_remembered_as_the_present(case):
    adjourned(case.meeting)
    end_transaction()
    stored(case.proposal, title="改称後の案件")
    end_transaction()
    memo = ResultCache()

    def title():
        return memo.get("title", lambda: Proposal.objects.get().title)

    with as_held(case.meeting):
        assert title() == "収納課の案件"
    assert title() == "改称後の案件"


def test_an_accepted_filing_text_takes_nothing_later_but_its_number_and_retention(case):
    accepted = get(case, "export_filing_text", case.proposal).text
    assert all(words in accepted for words in (format_date(APRIL), "見本 旧姓", "(1) 報告"))
    move_to(case, OCTOBER)
    rename_everything(case)
    assert get(case, "export_filing_text", case.proposal).text == accepted
    stored(case.proposal, document_number="見本第9号", retention=add_retention(name="30年", years=30, actor=SYSTEM))
    page = get(case, "filing_text", case.proposal).text
    assert all(words in page for words in ("見本第9号", "保存年限　30年", "受理した時点の内容です"))


def test_a_filing_text_follows_the_last_acceptance(case):
    proposal = made.accepted_under_the_act(made.draft(activity_name="別の業務", linked_on=format_date(APRIL)))
    proposal = undo_acceptance(proposal, reason="誤りのため", actor=case.office)
    record = stored(made.the_record(proposal), partner_name="正しい会社")
    accept_proposal(proposal, routes={record: Route.NOTIFICATION}, actor=SYSTEM)
    text = get(case, "export_filing_text", proposal).text
    assert all(words in text for words in ("正しい会社", "(1) 届出"))


def test_a_filing_text_is_whole_although_the_clock_was_set_back_before_its_acceptance(case, monkeypatch):
    proposal = made.draft(activity_name="別の業務", linked_on=format_date(APRIL))
    monkeypatch.setattr(timezone, "now", clock(TODAY - timedelta(days=5)))
    made.accepted_under_the_act(proposal)
    end_transaction()
    assert proposal.department.full_name in get(case, "export_filing_text", proposal).text


def test_the_filing_text_of_an_end_stays_when_the_end_is_called_off(case):
    proposal = made.draft(department=case.proposal.department, activity_name="別の業務", linked_on="令和5年4月3日")
    record = made.the_record(made.accepted_under_the_act(proposal, Route.NOTIFICATION))
    ending = end(case, record, APRIL).proposal
    replan(case, record, APRIL, None)
    assert made.the_record(ending).is_called_off
    assert "翌日から効力がなくなります" in get(case, "export_filing_text", ending).text
