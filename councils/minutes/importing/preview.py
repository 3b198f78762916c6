"""会議要録の取込みの下見: what a file says beside what is here already, and what stands against taking it over."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import date
from functools import cached_property

from councils.agenda.numbering import rule_of, series_of
from councils.keeping import LIMIT
from councils.meetings.errors import NoBodyRule
from councils.meetings.roster import AmbiguousTermError, roster_of
from councils.members.naming import body_named, seats_named
from councils.minutes.importing.datatypes import (
    ImportIssue,
    MinutesText,
    Name,
    ParsedAgendaItem,
    Severity,
    UnreadableFileError,
    fold,
)
from councils.minutes.importing.inferences import Findings, findings_of
from councils.minutes.importing.line_roles import Answers, Value
from councils.minutes.importing.parser import read_minutes, with_columns
from councils.minutes.importing.source import read_source
from councils.minutes.importing.subheadings import subheadings
from councils.models import Appointment, Body, Consultation, Meeting, MeetingStatus, Restart, Term
from nerima_core.common.wareki import format_date
from nerima_core.files.kinds import MEGABYTE
from nerima_core.history.errors import DomainError
from registry.records.models import Paper, Proposal
from registry.records.sheets.kinds import KINDS


class UnknownBody(DomainError):
    """登録のない審議体."""

    def __init__(self, name: str) -> None:
        super().__init__(
            f"「{name}」は審議体として登録されていません。会議の一覧の「審議体を登録」で登録してください。"
        )


@dataclass
class Plan:
    """取込みの下見.

    in_file    the text of each line before any correction
    members    (name as printed, the seat in the roster or None) of those present, then of those absent
    proposals  by 諮問番号: the file here that the council decided on that day under that number
    papers     by 資料番号: the paper of that file
    refusals   what is seen to stand against it without trying; `services.importing.refusals_of` has everything
    matched    doubts about how the file was matched with what is registered

    Until the day and the body are known, nothing is matched.
    """

    text: MinutesText
    findings: Findings
    encoding: str
    answers: Answers
    in_file: dict[int, str]
    body: Body | None = None
    term: Term | None = None
    series: str = ""
    present: list[tuple[Name, Appointment | None]] = field(default_factory=list)
    absent: list[tuple[Name, Appointment | None]] = field(default_factory=list)
    proposals: dict[int, Proposal] = field(default_factory=dict)
    papers: dict[int, Paper] = field(default_factory=dict)
    refusals: list[str] = field(default_factory=list)
    matched: list[ImportIssue] = field(default_factory=list)

    @property
    def unknown(self) -> list[Name]:
        """Members whom the roster does not have."""
        return [name for name, seat in [*self.present, *self.absent] if seat is None]

    @cached_property
    def doubts(self) -> list[ImportIssue]:
        """The notes and the questions that are not answered, in the order of the file."""
        found = with_columns([*self.text.doubts, *self.findings.doubts, *self.matched], self.text.lines)
        return [
            doubt
            for doubt in found
            if doubt.weight in (Severity.NOTE, Severity.MISSING)
            or not self.answers.accepted & {doubt.key, str(doubt.line), doubt.column, "all"}
        ]

    def questions(self, least: Severity = Severity.OPEN) -> list[ImportIssue]:
        """The doubts that wait for an answer."""
        return [doubt for doubt in self.doubts if doubt.weight >= least]


def plan_of(content: bytes, answers: Answers | None = None) -> Plan:
    """Read the file and lay it beside what is here. Raises UnreadableFileError, DomainError, UnknownBody."""
    if len(content) > LIMIT:
        raise UnreadableFileError(f"ファイルが{LIMIT // MEGABYTE}MBを超えています。画像などを除いてください。")
    source = read_source(content)
    text = read_minutes(source, answers)
    plan = Plan(text, findings_of(text), source.encoding, answers or Answers(), dict(source.lines))
    body = plan.body = _body(plan)
    if body is None or text.held_on is None:
        return plan
    plan.proposals = _proposals(text)
    plan.papers = _papers(text.items, plan.proposals)
    plan.matched += [
        ImportIssue(
            one.line, one.title, f"資料{one.item.paper}は登録済みの案件の資料を使います。この本文は取り込みません。"
        )
        for one in text.papers
        if one.item.paper in plan.papers
    ]
    try:
        _find_term(plan, body, text.held_on)
        _find_members(plan, body, text.held_on)
        texts = {line.number: line.value for line in text.lines}
        for names in (text.members, plan.findings.absent):
            plan.matched += subheadings(names, plan.unknown, texts)
        plan.refusals += _standing_against(plan, body, text.held_on)
    except (NoBodyRule, AmbiguousTermError) as refusal:
        plan.refusals.append(str(refusal))
    return plan


def _body(plan: Plan) -> Body | None:
    """In 「…会議録」, 会議 may or may not be the end of the body's name."""
    name, bodies = plan.text.body, list(Body.objects.all())
    if not bodies:
        raise UnknownBody(name or plan.text.title)
    for spelling in (name, f"{name}会議", name.removesuffix("会議")):
        if name and (body := body_named(spelling, bodies)):
            return body
    guess = bodies[0] if len(bodies) == 1 and not name else None
    if guess:
        question, weight = f"標題に審議体の名称がありません。「{guess.name}」の会議としました。", Severity.RISKY
    else:
        question, weight = f"{UnknownBody(name)}登録済みの場合は、" if name else "", Severity.MISSING
        question += "審議体を選択してください。"
    plan.matched.append(ImportIssue(0, name or plan.text.title, question, weight, column=Value.BODY.label))
    return guess


def _find_term(plan: Plan, body: Body, day: date) -> None:
    """The term of the title; without one, that of the day where the body counts by terms."""
    text, rule = plan.text, rule_of(body, day)
    terms = list(body.terms.all())
    if text.term:
        plan.term = next((term for term in terms if term.number == text.term), None)
        if plan.term is None:
            plan.refusals.append(
                f"第{text.term}期が登録されていません。「委員」の「期の登録・取消し」で登録してください。"
            )
            return
    elif Restart.TERM in (rule.session_restart, rule.consultation_restart):
        current = [term for term in terms if term.holds(day)]
        if len(current) != 1:
            advice = "期を入力するか、開催日を含む期とその期間を登録してください。"
            plan.refusals.append(f"標題に期がなく、開催日からも決められません。{advice}")
            return
        plan.term = current[0]
        question = f"標題に期がないため、開催日から{plan.term}としました。"
        plan.matched.append(ImportIssue(0, text.title, question, column=Value.TERM.label))
    plan.series = series_of(rule.session_restart, day, plan.term)


def _find_members(plan: Plan, body: Body, day: date) -> None:
    """Each name's seat on the day of the meeting."""
    roster = roster_of(body, day, plan.term) if plan.series else []
    for seat in roster:
        seat.member = seat.member.named_on(day)
    others = list(plan.term.appointments.select_related("member")) if plan.term else []
    taken: dict[int, Name] = {}
    for names, found in ((plan.text.members, plan.present), (plan.findings.absent, plan.absent)):
        for name in names:
            seats = _seats_of(name, roster, plan)
            if len(seats) > 1:
                choices = "、".join(str(seat.member) for seat in seats)
                plan.refusals.append(
                    f"「{name}」がどの委員か分かりません（{choices}）。名か同姓の区別を書き加えてください。"
                )
            elif seats and taken.setdefault(seats[0].pk, name) != name:
                plan.refusals.append(
                    f"「{taken[seats[0].pk]}」と「{name}」が、名簿の同じ委員に当たります。名簿に名か同姓の区別を入力してください。"
                )
            elif not seats and (seats := seats_named(others, name.surname, name.given_name, name.distinction)):
                plan.refusals.append(
                    f"{seats[0]}は、{format_date(day)}には委嘱されていません。委嘱の期間を確認してください。"
                )
            found.append((name, seats[0] if seats else None))


def _seats_of(name: Name, roster: list[Appointment], plan: Plan) -> list[Appointment]:
    """Either side may have surname and given name in one word, and the other the surname alone."""
    if seats := seats_named(roster, name.surname, name.given_name, name.distinction):
        return seats
    for seat in roster:
        short, long = sorted((name.surname, seat.member.surname), key=len)
        has_more = name.given_name or name.distinction or seat.member.given_name
        if not has_more and 2 <= len(short) <= len(long) - 2 and long.startswith(short):
            seats.append(seat)
    if len(seats) == 1:
        plan.matched.append(
            ImportIssue(0, str(name), f"名簿の{seats[0]}として読みました。", column=Value.ATTENDEES.label)
        )
    return seats


def _proposals(text: MinutesText) -> dict[int, Proposal]:
    """The files that carry this day and number already, else those with the item's very title."""
    carrying: dict[int, int] = {}
    for kind in KINDS.values():
        records = kind.model.objects.filter(council_date__start=text.held_on)
        for printed, pk in records.values_list("consultation_number", "proposal"):
            if printed.isdigit():
                carrying.setdefault(int(printed), pk)
    files = Proposal.objects.select_related("department").in_bulk(carrying.values())
    found = {number: files[pk] for number, pk in carrying.items()}
    numbered = [item for item in text.items if item.consultation]
    titles = {fold(item.title): item.consultation for item in numbered if item.consultation not in found}
    for proposal in Proposal.objects.filter(title__in=[item.title for item in numbered]).select_related("department"):
        if (number := titles.get(fold(proposal.title))) is not None and not _decided_elsewhere(proposal):
            found.setdefault(number, proposal)
    return {item.consultation: found[item.consultation] for item in numbered if item.consultation in found}


def _decided_elsewhere(proposal: Proposal) -> bool:
    """A file that another 諮問 was about, or whose record has its number: the title alone makes it not this one."""
    if Consultation.objects.filter(proposal=proposal).exists():
        return True
    return any(record.consultation_number for record in proposal.records())


def _papers(items: Iterable[ParsedAgendaItem], proposals: dict[int, Proposal]) -> dict[int, Paper]:
    found = {}
    for item in items:
        if item.paper and item.consultation in proposals:
            paper = proposals[item.consultation].papers.in_use().filter(title__contains=item.title[:20]).first()
            paper = paper or proposals[item.consultation].papers.in_use().first()
            if paper is not None:
                found[item.paper] = paper
    return found


def _standing_against(plan: Plan, body: Body, day: date) -> list[str]:
    text = plan.text
    found = []
    meetings = Meeting.objects.filter(body=body, series=plan.series, number=text.session or 0)
    if (meeting := meetings.exclude(status=MeetingStatus.CANCELLED).first()) is not None:
        found.append(f"{meeting}は、既に登録済みです。")
    numbers = [item.consultation for item in text.items if item.consultation]
    if plan.series:
        series = series_of(rule_of(body, day).consultation_restart, day, plan.term)
        for used in Consultation.objects.filter(body=body, series=series, number__in=numbers):
            if used.proposal_id is None or plan.proposals.get(used.number) != used.proposal:
                found.append(f"諮問第{used.number}号は、既に「{used.title}」に使われています。")
    for number in {number for number in numbers if numbers.count(number) > 1}:
        found.append(f"諮問第{number}号が、二つの議題にあります。")
    papers = [paper for item in text.items for paper in item.papers]
    for paper in {paper for paper in papers if papers.count(paper) > 1}:
        found.append(f"資料{paper[0]}が、二つの議題にあります。")
    return found
