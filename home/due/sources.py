"""期限の出どころ: what of each register is open and has a day; one function a sort, one or two statements each."""

from collections.abc import Callable, Iterator
from datetime import date, timedelta
from typing import Any

from django.db.models import F, Prefetch

from assessments.models import AssessedWork
from assessments.standing import standings
from audits.models import Audit, AuditFinding, AuditStatus, FindingStatus
from councils.models import FollowUp, FollowUpStatus, Meeting, MeetingStatus
from disclosures.models import DisclosureRequest, Referral
from disclosures.terms import STATUTORY_MAXIMUM
from history.memo import Memo
from home.due.items import SORTS, Due
from incidents.duties.standing import owing
from incidents.models import Incident, Spread, SpreadAnswer, SpreadStatus
from organization import rules
from organization.models import Role, User
from records.inspections import next_inspections
from records.kinds import KINDS
from records.models import OutsourcingVersion, Proposal, Survey, SurveySheet, SurveyStatus
from records.services.endings import ending
from reports.models import CommissionMatter

AHEAD = 366  # days to come in which the end of a record's period is told
# Every outsourcing in force has one, and they seldom change.
_INSPECTIONS: Memo[list[Due]] = Memo()


def dues(user: User, today: date) -> list[Due]:
    """Everything that is open on `today` and has a day, in the order of the days."""
    order = list(SORTS)
    found = [due for source in _SOURCES for due in source(user, today)]
    return sorted(found, key=lambda due: (due.day, order.index(due.sort), due.title))


def _incidents(user: User, today: date) -> Iterator[Due]:
    """速報 and 確報: the office's clocks, also while it is not yet judged whether they are owed."""
    if Role.OFFICE not in user.roles_today:
        return
    cases = rules.permitted(Incident.objects.unfinished(), user, "view_incident").select_related("department__parent")
    for case, duties in owing(list(cases), today):
        judged = "" if duties.running else "（判定待ち）"
        for deadline in duties.awaited:
            title = f"{deadline.label}{judged}：{case}"
            yield Due(
                deadline.last,
                "incidents",
                title,
                case.get_absolute_url(),
                _of(case),
                part=f"{deadline.law} {deadline.kind}",
            )


def _requests(user: User, today: date) -> Iterator[Due]:
    """The office's; a department that was asked about one has its own day."""
    if not rules.may(user, "receive_request"):
        return
    rows = rules.permitted(DisclosureRequest.objects.running(), user, "view_disclosurerequest")
    asked = Prefetch("referrals", Referral.objects.standing().select_related("department__parent"), to_attr="asked")
    for case in rows.exclude(due_on=None).with_statutory_maximum().prefetch_related(asked):
        departments = sorted({one.department.full_name for one in case.asked})
        title = f"{case}（{STATUTORY_MAXIMUM}）" if case.is_statutory_maximum else str(case)
        yield Due(case.due_on, "requests", title, case.get_absolute_url(), departments)


def _matters(user: User, today: date) -> Iterator[Due]:
    if not rules.may(user, "answer_matter"):
        return
    for matter in CommissionMatter.objects.waiting().exclude(due_on=None):
        yield Due(matter.due_on, "matters", matter.subject, matter.get_absolute_url())


def _meetings(user: User, today: date) -> Iterator[Due]:
    ahead = [MeetingStatus.PREPARING, MeetingStatus.CONVENED, MeetingStatus.OPEN]
    rows = rules.permitted(Meeting.objects.filter(status__in=ahead), user, "view_meeting").select_related("body")
    for meeting in rows.annotate(reply_by=F("convocation__reply_by")):
        url = meeting.get_absolute_url()
        yield Due(meeting.held_on, "meetings", str(meeting), url, is_event=True)
        # Never late here: whether papers or answers are still missing, the meeting's own page says.
        for words, day in (("資料の提出期限", meeting.papers_due_on), ("出欠の回答期限", meeting.reply_by)):
            if day is not None:
                yield Due(day, "meetings", f"{words}：{meeting}", url, is_event=True, part=words)


def _papers(user: User, today: date) -> Iterator[Due]:
    """Of a department those requested of it; of the secretariat and the office all."""
    rows = rules.permitted(Proposal.objects.exclude(paper_due_on=None), user, "supplement_paper")
    for one in rows.select_related("department__parent"):
        yield Due(one.paper_due_on, "papers", f"資料の提出：{one}", one.get_absolute_url(), _of(one), part="paper")


def _follow_ups(user: User, today: date) -> Iterator[Due]:
    rows = FollowUp.objects.filter(status=FollowUpStatus.OPEN).exclude(due_on=None)
    for one in rules.permitted(rows, user, "view_followup").select_related("department__parent"):
        yield Due(one.due_on, "follow_ups", one.task, one.get_absolute_url(), _of(one))


def _referrals(user: User, today: date) -> Iterator[Due]:
    rows = rules.permitted(Referral.objects.standing().filter(answered_on=None), user, "answer_referral")
    for one in rows.select_related("case", "department__parent"):
        yield Due(one.due_on, "referrals", str(one.case), one.get_absolute_url(), _of(one))


def _surveys(user: User, today: date) -> Iterator[Due]:
    """The office's surveys; of a department the sheets that it has to answer."""
    for survey in rules.permitted(Survey.objects.filter(status=SurveyStatus.OPEN), user, "close_survey"):
        yield Due(survey.due_on, "surveys", f"{survey}の締切り", survey.get_absolute_url())
    sheets = rules.permitted(SurveySheet.objects.all(), user, "answer_survey")
    for sheet in sheets.select_related("survey", "department__parent"):
        title = f"{sheet.survey.year_label}の状況調査の回答"
        yield Due(sheet.survey.due_on, "surveys", title, sheet.get_absolute_url(), _of(sheet))


def _spreads(user: User, today: date) -> Iterator[Due]:
    for spread in rules.permitted(Spread.objects.filter(status=SpreadStatus.OPEN), user, "close_spread"):
        yield Due(spread.due_on, "spreads", f"{spread.title}の締切り", spread.get_absolute_url())
    answers = rules.permitted(SpreadAnswer.objects.waiting(), user, "answer_spread")
    for answer in answers.select_related("spread", "department__parent"):
        yield Due(answer.spread.due_on, "spreads", answer.spread.title, answer.get_absolute_url(), _of(answer))


def _findings(user: User, today: date) -> Iterator[Due]:
    rows = AuditFinding.objects.followed_up().filter(status=FindingStatus.OPEN).exclude(due_on=None)
    for one in rules.permitted(rows, user, "view_auditfinding").select_related("audit__department__parent"):
        yield Due(one.due_on, "findings", str(one), one.get_absolute_url(), _of(one.audit))


def _audits(user: User, today: date) -> Iterator[Due]:
    rows = Audit.objects.filter(status=AuditStatus.PLANNED, held_on=None).exclude(planned_on=None)
    for audit in rules.permitted(rows, user, "view_audit").select_related("department__parent"):
        yield Due(audit.planned_on, "audits", str(audit), audit.get_absolute_url(), _of(audit), is_event=True)


def _assessments(user: User, today: date) -> Iterator[Due]:
    if not rules.may(user, "view_assessedwork"):
        return
    works = rules.permitted(AssessedWork.objects.as_of(today), user, "view_assessedwork")
    for standing in standings(works, today):
        sharing = [name for share in standing.work.shares for name in _of(share) or [share.name]]
        for point in standing.points:
            if point.last is not None:
                title = f"{standing.work.name}：{point.words}"
                yield Due(
                    point.last,
                    "assessments",
                    title,
                    standing.work.get_absolute_url(),
                    sharing,
                    part=f"{point.kind} {point.action}",
                )


def _inspections(user: User, today: date) -> Iterator[Due]:
    """Of a department its own, of the office all."""
    if rules.may(user, "add_supervision"):
        yield from _INSPECTIONS.get((today, rules.reach(user)), lambda: list(_next_inspections(user, today)))


def _next_inspections(user: User, today: date) -> Iterator[Due]:
    for one in next_inspections(rules.permitted(OutsourcingVersion.objects.all(), user, "add_supervision"), today):
        yield Due(one.due_on, "inspections", f"実地検査：{one.title}（{one.partner}）", one.url, [one.department])


def _endings(user: User, today: date) -> Iterator[Due]:
    """Of a department its own, of the office all: as the first page tells them, but for a year."""
    action = "correct_record" if rules.may(user, "correct_record") else "revise_record"
    if not rules.may(user, action):
        return
    for kind in KINDS.values():
        rows = rules.permitted(ending(kind, today, AHEAD), user, action)
        for record in rows.select_related("proposal__department__parent").defer("purpose", *kind.long_texts):
            title, last = f"{kind.short}：{record}", record.valid_to - timedelta(days=1)
            yield Due(last, "endings", title, record.get_absolute_url(), _of(record.proposal))


def _of(row: Any) -> list[str]:
    return [row.department.full_name] if row.department else []


_SOURCES: list[Callable[[User, date], Iterator[Due]]] = [
    _incidents, _requests, _matters, _meetings, _papers, _follow_ups, _referrals, _surveys, _spreads, _findings,
    _audits, _assessments, _inspections, _endings,
]  # fmt: skip
