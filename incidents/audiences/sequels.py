"""What a later paper says of the earlier one: its day, and the changed values that the office has ticked."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace

from incidents.audiences.accounts import Change, compare, was_printed
from incidents.audiences.messages import AUDIENCE_OF, Log, Message, logs_of
from incidents.duties.standing import duties_of
from incidents.models import Audience, Incident, Reach, Statement, StatementKind
from incidents.models.quantities import PERSONS
from incidents.models.statements import CHANGES, NOT_STATED, PROMPT_MARK, SEQUEL_MARK
from incidents.publication.polite_style import polite
from incidents.publication.wording import public_actor, public_title
from incidents.statements.facts import facts_of
from incidents.statements.particulars import occurred_words
from nerima_core.common.leaks import HEADS
from nerima_core.common.repeated_reads import read_once
from nerima_core.common.wareki import format_date
from nerima_core.printing.prose.filling import letters

SECTION = CHANGES
REPORT_HEADING = "前回の報告からの追加・変更"


@dataclass(frozen=True)
class ChangeRow:
    """A value that is new or differs. `key` names it in `Statement.change_rows`."""

    key: str
    change: Change
    line: str
    is_ticked: bool


def last_paper(statement: Statement, incident: Incident) -> Message | None:
    """Return the last one to the same audience. After a call or a visit, a letter is still the first."""
    if statement.kind not in AUDIENCE_OF:
        return None
    last = _papers(incident).last_to(AUDIENCE_OF[statement.kind], statement.law)
    return last if last and last.day <= statement.paper_day else None


def earlier_paper(statement: Statement, incident: Incident) -> Message | None:
    """Return the last paper, if all readers of this one have had it."""
    last = last_paper(statement, incident)
    if last is None or last.audience != Audience.PERSONS:
        return last
    persons = logs_of((incident.pk,))[incident.pk].present_account(incident).coverage.counts.get(PERSONS, 0)
    return last if _papers(incident).has_reached(persons) else None


def _papers(incident: Incident) -> Log:
    messages = logs_of((incident.pk,))[incident.pk].messages
    return Log([message for message in messages if message.paper or message.reach == Reach.UNDELIVERED])


def is_sequel(statement: Statement) -> bool:
    """Return whether a new paper is titled 続報. Its own name tells a 確報 from the report before it."""
    return statement.kind != StatementKind.FINAL and earlier_paper(statement, statement.incident) is not None


def sequel_title(title: str) -> str:
    return title.removesuffix(PROMPT_MARK)[:196] + SEQUEL_MARK


def sequel_text(statement: Statement, incidents: Sequence[Incident], *, is_correction: bool = False) -> str:
    """A report names the earlier one in its 報告種別, and a correction in its first sentence."""
    parts = []
    for incident in incidents:
        rows = change_rows(statement, incident, is_correction=is_correction)
        lines = [f"・{row.line}" for row in rows if row.is_ticked]
        if lines and not statement.law:
            lines.insert(0, "【前回からの追加・変更】")
        if lines and statement.kind == StatementKind.PRESS_RELEASE and not incidents[1:]:
            lines.append("【事故の概要】")  # the lead that follows has no heading of its own
        if not (statement.law or is_correction) and (last := earlier_paper(statement, incident)):
            lines.insert(0, _reference(last, incident))
        if lines and incidents[1:]:
            lines.insert(0, f"「{public_title(incident)}」について")
        parts += lines
    return "\n".join(parts)


def change_rows(statement: Statement, incident: Incident, *, is_correction: bool = False) -> list[ChangeRow]:
    """Until the office has chosen, a report has them all and any other paper has none."""
    last = last_paper(statement, incident) if is_correction else earlier_paper(statement, incident)
    if last is None:
        return []
    now = logs_of((incident.pk,))[incident.pk].present_account(incident)
    ticks = statement.change_rows or {}
    rows = []
    for change in (*_heads_change(statement, last), *compare(last.account, now, last.audience, with_new=True)):
        key = f"{incident.pk}-{change.name}"
        printed = change
        if change.name == "occurred":
            printed = replace(change, after=occurred_words(incident))
        rows.append(ChangeRow(key, change, _line(printed, last), ticks.get(key, bool(statement.law))))
    return rows


def _reference(last: Message, incident: Incident) -> str:
    if last.audience != Audience.PERSONS:
        return f"この発表は、{format_date(last.day)}の発表の続報です。"
    now = logs_of((incident.pk,))[incident.pk].present_account(incident)
    days = {notice.paper.paper_day for notice, _ in _papers(incident).sequel_readers(now) if notice.paper}
    dated = "または".join(f"{format_date(day)}付け" for day in sorted(days))
    return f"この通知は、{dated}の通知の続報です。"


def _heads_change(report: Statement, last: Message) -> Iterator[Change]:
    if not report.law:
        return
    before = _articles(last.account.coverage.heads, report.law)
    after = _articles([head.code for head in facts_of(report.incident, report.paper_day).heads], report.law)
    if before != after:
        is_open = duties_of(report.incident, report.paper_day).is_unsettled_under(report.law)
        yield Change("該当する事態", before, after or ("未判定" if is_open else "該当なし"), name="heads")


def _articles(codes: Collection[str], law: str) -> str:
    return "、".join(head.article for head in HEADS if head.code in codes and head.law == law)


def _line(change: Change, last: Message) -> str:
    after = public_actor(change.after)
    if change.is_prose and last.audience != Audience.STATE:
        after = polite(after)
    line = f"{change.label}：{'　'.join(after.splitlines()) or NOT_STATED}"
    return f"{line}（前回：{change.before}）" if _may_be_quoted(change, last) else line


def _may_be_quoted(change: Change, last: Message) -> bool:
    """The office may have edited a value out of that paper, and an old text may have named somebody."""
    if change.is_prose or not (change.before and last.paper):
        return False
    if change.name == "heads":  # a report prints each with its words
        return all(letters(article) in _printed(last.paper) for article in change.before.split("、"))
    if not was_printed(change.name, last.account, last.audience):
        return False
    return bool(letters(change.before) in _printed(last.paper))


@read_once
def _printed(paper: Statement) -> str:
    return str(letters("".join(section.text for section in paper.sections.filter(is_removed=False))))
