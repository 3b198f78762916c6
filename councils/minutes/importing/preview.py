"""Previews a minutes import: matches the file against existing data, and lists what prevents the import."""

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
from councils.minutes.importing.subheadings import suspicious_name_issues
from councils.models import Appointment, Body, Consultation, Meeting, MeetingStatus, Restart, Term
from nerima_core.common.wareki import format_date
from nerima_core.files.kinds import MEGABYTE
from nerima_core.history.errors import DomainError
from registry.records.models import Paper, Proposal
from registry.records.sheets.kinds import KINDS


class UnknownBody(DomainError):
    """Raised when minutes are imported while no council body (審議体) is registered at all.

    If other bodies exist, its message is used in a question instead.
    """

    def __init__(self, name: str) -> None:
        super().__init__(
            f"「{name}」は審議体として登録されていません。会議の一覧の「審議体を登録」で登録してください。"
        )


@dataclass
class Plan:
    """The preview of a minutes import: the parsed file and its matches in the database.

    in_file          the text of each line before any correction
    present, absent  (name as printed, its appointment in the roster or None) for each member
    proposals        by consultation number (諮問番号): the existing proposal that the item is about
    papers           by paper number (資料番号): that proposal's paper
    refusals         the errors found without a trial import; `services.importing.refusals_of` may find more
    matched          the issues raised while matching the file with existing data

    The council body is matched first. Nothing else is matched until it and the date are known.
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
        """The names in the file that match no member of the roster."""
        return [name for name, seat in [*self.present, *self.absent] if seat is None]

    @cached_property
    def doubts(self) -> list[ImportIssue]:
        """The import's notes and unanswered questions, in file order."""
        found = with_columns([*self.text.doubts, *self.findings.doubts, *self.matched], self.text.lines)
        return [
            doubt
            for doubt in found
            if doubt.weight in (Severity.NOTE, Severity.MISSING)
            or not self.answers.accepted & {doubt.key, str(doubt.line), doubt.column, "all"}
        ]

    def questions(self, least: Severity = Severity.OPEN) -> list[ImportIssue]:
        """Return the unanswered import issues whose severity is `least` or higher."""
        return [doubt for doubt in self.doubts if doubt.weight >= least]


def plan_of(content: bytes, answers: Answers | None = None) -> Plan:
    """Parse a minutes file and match it against existing data, without saving anything.

    Raises UnreadableFileError, DomainError, UnknownBody.
    """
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
            plan.matched += suspicious_name_issues(names, plan.unknown, texts)
        plan.refusals += _duplicate_errors(plan, body, text.held_on)
    except (NoBodyRule, AmbiguousTermError) as refusal:
        plan.refusals.append(str(refusal))
    return plan


def _body(plan: Plan) -> Body | None:
    """Return the council body named in the minutes' title, or add a question and return a guess or None.

    In 「…会議録」, 会議 may or may not be part of the body's name. Raises UnknownBody if no body is registered.
    """
    name, bodies = plan.text.body, list(Body.objects.all())
    if not bodies:
        raise UnknownBody(name or plan.text.title)
    for spelling in (name, f"{name}会議", name.removesuffix("会議")):
        if name and (body := body_named(spelling, bodies)):
            return body
    guess = bodies[0] if len(bodies) == 1 and not name else None
    if guess:
        question = f"標題に審議体の名称がありません。「{guess.name}」の会議としました。"
        weight = Severity.RISKY
    else:
        question = f"{UnknownBody(name)}登録済みの場合は、" if name else ""
        weight = Severity.MISSING
        question += "審議体を選択してください。"
    plan.matched.append(ImportIssue(0, name or plan.text.title, question, weight, column=Value.BODY.label))
    return guess


def _find_term(plan: Plan, body: Body, day: date) -> None:
    """Set the council's term of office and meeting number series on a minutes import's `plan`, or add an error.

    Uses the term in the minutes' title or, if the council restarts its numbers each term, the term that includes `day`.
    """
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
    """Match each attendee and absentee to an appointment on the meeting's date, and store the result in `plan`."""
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
    """Return the council appointments in `roster` whose member matches a name in the imported minutes.

    Also matches when one side has the surname and given name as one word, and the other only the surname.
    """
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
    """Return a dict from consultation number to the existing proposal that the agenda item is about.

    Matches by the meeting date and number on a record, or else by exact title if the proposal has no consultation
    number yet.
    """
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
    """Return whether the proposal already belongs to a consultation (諮問), or a record of it has a consultation
    number.

    A matching title alone is then not enough to link it.
    """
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


def _duplicate_errors(plan: Plan, body: Body, day: date) -> list[str]:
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
