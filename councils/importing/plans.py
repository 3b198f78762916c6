"""会議要録の取込みの下見: what a file says beside what is here already, and what stands against taking it over."""

from collections.abc import Iterable
from dataclasses import dataclass, field

from common.wareki import format_date
from councils.importing.findings import Findings, findings_of
from councils.importing.minutes import Doubt, Item, MinutesText, Name, NotMinutes, fold, read_minutes
from councils.importing.shapes import UnreadableFileError
from councils.importing.source import read_source
from councils.keeping import LIMIT
from councils.models import Appointment, Body, Consultation, Meeting, MeetingStatus, Restart, Term
from councils.naming import body_named, seats_named
from councils.numbering import rule_of, series_of
from councils.roster import roster_of
from files.kinds import MEGABYTE
from history.errors import DomainError
from records.kinds import KINDS
from records.models import Paper, Proposal


class UnknownBody(DomainError):
    """登録のない審議体."""

    def __init__(self, name: str) -> None:
        super().__init__(
            f"「{name}」は審議体として登録されていません。会議の一覧の「審議体を登録」で登録してください。"
        )


class UnreadableDay(DomainError):
    """読めない日付: the file names a day that is none."""

    def __init__(self, words: str) -> None:
        super().__init__(f"開催日を読み取れません。{words}")


@dataclass
class Plan:
    """取込みの下見.

    members    (name as printed, the seat in the roster or None) of those present, then of those absent
    proposals  by 諮問番号: the file here that the council decided on that day under that number
    papers     by 資料番号: the paper of that file
    refusals   what is seen to stand against it without trying; `services.importing.refusals_of` has everything
    matched    doubts about how the file was matched with what is registered
    """

    text: MinutesText
    findings: Findings
    encoding: str
    body: Body
    term: Term | None
    series: str
    present: list[tuple[Name, Appointment | None]]
    absent: list[tuple[Name, Appointment | None]]
    proposals: dict[int, Proposal]
    papers: dict[int, Paper]
    refusals: list[str] = field(default_factory=list)
    matched: list[Doubt] = field(default_factory=list)

    @property
    def unknown(self) -> list[Name]:
        """Members whom the roster does not have."""
        return [name for name, seat in [*self.present, *self.absent] if seat is None]

    @property
    def doubts(self) -> list[Doubt]:
        """Everything to look at, in the order of the file."""
        return sorted([*self.text.doubts, *self.findings.doubts, *self.matched], key=lambda doubt: doubt.line)


def plan_of(content: bytes) -> Plan:
    """Read the file and lay it beside what is here.

    Raises UnreadableFileError, NotMinutes, UnreadableDay, UnknownBody, NoBodyRule, AmbiguousTermError.
    """
    if len(content) > LIMIT:
        raise UnreadableFileError(f"ファイルが{LIMIT // MEGABYTE}MBを超えています。画像などを除いてください。")
    source = read_source(content)
    try:
        text = read_minutes(source)
    except ValueError as refusal:
        raise UnreadableDay(str(refusal)) from refusal
    body = _body(text.body)
    proposals = _proposals(text)
    plan = Plan(
        text=text,
        findings=findings_of(text),
        encoding=source.encoding,
        body=body,
        term=None,
        series="",
        present=[],
        absent=[],
        proposals=proposals,
        papers=_papers(text.items, proposals),
    )
    _find_term(plan)
    _find_members(plan)
    plan.matched += [
        Doubt(
            paper.line,
            paper.title,
            f"資料{paper.item.paper}は登録済みの案件の資料を使います。この本文は取り込みません。",
        )
        for paper in text.papers
        if paper.item.paper in plan.papers
    ]
    plan.refusals += _standing_against(plan)
    return plan


def _body(name: str) -> Body:
    """In 「…会議録」, 会議 may or may not be the end of the body's name."""
    bodies = list(Body.objects.all())
    for spelling in (name, f"{name}会議", name.removesuffix("会議")):
        if body := body_named(spelling, bodies):
            return body
    raise UnknownBody(name)


def _find_term(plan: Plan) -> None:
    """The term of the title; without one, that of the day where the body counts by terms."""
    text, rule = plan.text, rule_of(plan.body, plan.text.held_on)
    terms = list(plan.body.terms.all())
    if text.term:
        plan.term = next((term for term in terms if term.number == text.term), None)
        if plan.term is None:
            plan.refusals.append(f"第{text.term}期が登録されていません。マスタ管理で登録してください。")
            return
    elif Restart.TERM in (rule.session_restart, rule.consultation_restart):
        current = [term for term in terms if term.holds(text.held_on)]
        if len(current) != 1:
            plan.refusals.append(
                "標題に期がなく、開催日からも決められません。開催日を含む期とその期間を登録してください。"
            )
            return
        plan.term = current[0]
        plan.matched.append(Doubt(1, text.title, f"標題に期がないため、開催日から{plan.term}としました。"))
    plan.series = series_of(rule.session_restart, text.held_on, plan.term)


def _find_members(plan: Plan) -> None:
    """Each name's seat on the day of the meeting."""
    day = plan.text.held_on
    roster = roster_of(plan.body, day, plan.term) if plan.series else []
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
        plan.matched.append(Doubt(1, str(name), f"名簿の{seats[0]}として読みました。"))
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


def _papers(items: Iterable[Item], proposals: dict[int, Proposal]) -> dict[int, Paper]:
    found = {}
    for item in items:
        if item.paper and item.consultation in proposals:
            paper = proposals[item.consultation].papers.in_use().filter(title__contains=item.title[:20]).first()
            paper = paper or proposals[item.consultation].papers.in_use().first()
            if paper is not None:
                found[item.paper] = paper
    return found


def _standing_against(plan: Plan) -> list[str]:
    text = plan.text
    found = []
    if other := text.other_meeting:
        title = other.words.partition("\n")[0]
        found.append(f"{other.line}行目から別の会議（{title}）があります。1回の会議ごとにファイルを分けてください。")
    meetings = Meeting.objects.filter(body=plan.body, series=plan.series, number=text.session)
    if (meeting := meetings.exclude(status=MeetingStatus.CANCELLED).first()) is not None:
        found.append(f"{meeting}は、既に登録済みです。")
    numbers = [item.consultation for item in text.items if item.consultation]
    if plan.series:
        rule = rule_of(plan.body, text.held_on)
        series = series_of(rule.consultation_restart, text.held_on, plan.term)
        for used in Consultation.objects.filter(body=plan.body, series=series, number__in=numbers):
            if used.proposal_id is None or plan.proposals.get(used.number) != used.proposal:
                found.append(f"諮問第{used.number}号は、既に「{used.title}」に使われています。")
    for number in {number for number in numbers if numbers.count(number) > 1}:
        found.append(f"諮問第{number}号が、二つの議題にあります。")
    papers = [paper for item in text.items for paper in item.papers]
    for paper in {paper for paper in papers if papers.count(paper) > 1}:
        found.append(f"資料{paper[0]}が、二つの議題にあります。")
    return found


__all__ = ["NotMinutes", "Plan", "UnknownBody", "UnreadableDay", "plan_of"]
