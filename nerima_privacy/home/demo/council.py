"""A sample council term (期) with its members and three meetings: a closed one, one to open and an upcoming one."""

from collections.abc import Sequence
from datetime import date, time

from councils.agenda.lawful import GROUNDS
from councils.agenda.services import agenda
from councils.meetings.services import attendance, meetings, outcomes
from councils.members.services import members
from councils.models import (
    AgendaItem,
    Answer,
    Appointment,
    Attendance,
    BlockKind,
    Body,
    Meeting,
    Member,
    Office,
    Result,
    Subject,
    Term,
)
from councils.papers import services as papers
from councils.papers.proposal_papers import add_filing_papers
from nerima_core.common import fiscal_year
from nerima_core.common.working_days import working_day_on_or_after
from nerima_core.history.bulk import create_all_as, save_all_as
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.demo import SAMPLE
from nerima_privacy.home.demo.scenario import ACTION, Scenario, placeholder_letter
from registry.activities.demo import MARK
from registry.records.models import Proposal

# A source names only one term. The samples count two-year terms onward from it.
KNOWN_TERM, KNOWN_YEAR, TERM_YEARS = 7, 2012, 2
OPENS_AT, CLOSES_AT = time(14), time(15, 30)
DAYS_AHEAD = 24
PAPERS_DUE_IN_DAYS = 2  # soon enough for the upcoming meeting to be a row on the secretariat's home page
PAPERS_DUE_DAYS_AGO = 21  # before any pending item arose, so that all are left for the upcoming meeting


def load_council(scenario: Scenario, proposals: Sequence[Proposal]) -> None:
    """Create the sample council term, members and meetings, with `proposals` as reports at the upcoming meeting."""
    _end_known_term()
    term = _term(scenario)
    _held_meeting(scenario, term)
    _meeting_to_open(scenario, term)
    _coming_meeting(scenario, term, proposals)
    term.body.store_as(SYSTEM, action=ACTION, hears_activities_from=scenario.ago(90))


def _end_known_term() -> None:
    """Give the one real council term an invented end date.

    No source says when it ended, and without an end its real members would sit on today's council.
    """
    term = Term.objects.get(body__key="council", number=KNOWN_TERM)
    term.ends_on = fiscal_year.last_day(KNOWN_YEAR + TERM_YEARS - 1)
    term.source_note += f"。{SAMPLE}：期の終期"
    term.store_as(SYSTEM, action=ACTION)


def _term(scenario: Scenario) -> Term:
    passed = (scenario.year - KNOWN_YEAR) // TERM_YEARS
    first = KNOWN_YEAR + passed * TERM_YEARS
    # In late March the upcoming meeting falls in the next fiscal year, and the term must still cover it.
    last = max(first + TERM_YEARS - 1, fiscal_year.of(scenario.ahead(DAYS_AHEAD)))
    term = Term(
        body=Body.objects.get(key="council"),
        number=KNOWN_TERM + passed,
        starts_on=fiscal_year.first_day(first),
        ends_on=fiscal_year.last_day(last),
        source_note=f"{SAMPLE}：期の番号、期間および委員",
    )
    term.store_as(SYSTEM, action=ACTION)
    categories = [category for category, count in scenario.data["members"].items() for _ in range(count)]
    people = [
        Member(body=term.body, surname=f"見本{placeholder_letter(n)}", source_note=SAMPLE)
        for n in range(len(categories))
    ]
    create_all_as(people, SYSTEM, action=ACTION)
    seats = [
        Appointment(member=member, term=term, category=categories[place], position=place, source_note=SAMPLE)
        for place, member in enumerate(people)
    ]
    create_all_as(seats, SYSTEM, action=ACTION)
    for seat, office in zip(seats, (Office.CHAIR, Office.VICE_CHAIR), strict=False):
        members.hold_office(seat, office=office, actor=SYSTEM)
    return term


def _held_meeting(scenario: Scenario, term: Term) -> None:
    meeting = _meeting(term, scenario.ago(14), None)
    block = agenda.add_block(meeting, kind=BlockKind.REPORT, actor=SYSTEM)
    item = agenda.add_item(block, title=f"{MARK}個人情報保護に関する研修の実施状況について", actor=SYSTEM)
    _add_paper(item, "研修の実施状況を報告する。")
    meeting = meetings.open_meeting(meeting, actor=SYSTEM)
    for row in meeting.attendances.all():
        attendance.record_presence(row, came=row.position != 4, actor=SYSTEM)
    attendance.take_chair(meeting, office=Office.CHAIR, actor=SYSTEM)
    outcomes.record_outcome(item, result=Result.REPORTED, actor=SYSTEM)
    meetings.close_meeting(meeting, starts_at=OPENS_AT, ends_at=CLOSES_AT, actor=SYSTEM, observers=0)


def _meeting_to_open(scenario: Scenario, term: Term) -> None:
    """Create a sample council meeting that is ready to be opened, with its agenda and the members' replies.

    On a holiday it is dated the last working day, because a meeting cannot be opened before its day. Until the fiscal
    year has had a working day, it is dated the first one.
    """
    meeting = _meeting(term, working_day_on_or_after(scenario.ago(0)), scenario.before(PAPERS_DUE_DAYS_AGO))
    block = agenda.add_block(meeting, kind=BlockKind.REPORT, actor=SYSTEM)
    office = scenario.departments["disclosure"]
    for report in scenario.data["reports_of_today"]:
        item = agenda.add_item(block, title=f"{MARK}{report['title']}", departments=[office], actor=SYSTEM)
        _add_paper(item, report["text"])
    _record_attendance_replies(attendance.call_members(meeting, actor=SYSTEM))


def _coming_meeting(scenario: Scenario, term: Term, proposals: Sequence[Proposal]) -> None:
    meeting = _meeting(term, scenario.ahead(DAYS_AHEAD), scenario.ahead(PAPERS_DUE_IN_DAYS))
    block = agenda.add_block(meeting, kind=BlockKind.CONSULTATION, actor=SYSTEM)
    office = scenario.departments["disclosure"]
    item = agenda.add_item(block, title=f"{MARK}安全管理措置の基準の見直しについて", departments=[office], actor=SYSTEM)
    agenda.give_number(item, ground=GROUNDS[Subject.AUDIT], actor=SYSTEM)
    _add_paper(item, "書類の持出しと廃棄に関する基準の見直しについて、意見を求める。")
    for proposal in proposals:
        add_filing_papers(agenda.put_on_agenda(meeting, proposal, kind=BlockKind.REPORT, actor=SYSTEM), actor=SYSTEM)
    _record_attendance_replies(attendance.call_members(meeting, actor=SYSTEM)[:-3])


def _record_attendance_replies(answered: list[Attendance]) -> None:
    for row in answered:
        row.answer = Answer.ABSENT if row.position == 6 else Answer.COMING
    save_all_as(answered, SYSTEM, action=ACTION)


def _meeting(term: Term, held_on: date, papers_due_on: date | None) -> Meeting:
    return meetings.create_meeting(
        body=term.body,
        term=term,
        held_on=held_on,
        starts_at=OPENS_AT,
        place="区役所の会議室（見本）",
        papers_due_on=papers_due_on,
        actor=SYSTEM,
        source_note=SAMPLE,
    )


def _add_paper(item: AgendaItem, text: str) -> None:
    papers.add_paper(item, title=item.title, text=text, is_ready=True, actor=SYSTEM)
