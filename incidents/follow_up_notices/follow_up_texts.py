"""What a later paper says of the earlier one: its day, and to the Commission the changed values."""

from collections.abc import Collection, Iterator
from dataclasses import replace
from datetime import date

from incidents.duties.standing import duties_of
from incidents.follow_up_notices.sent_notices import AUDIENCE_OF, Log, Message, logs_of
from incidents.follow_up_notices.snapshots import Change, compare, was_printed
from incidents.models import Audience, Incident, Reach, Statement, StatementKind
from incidents.models.quantities import total_persons
from incidents.models.statements import NOT_STATED, PROMPT_MARK, SEQUEL_MARK
from incidents.public_explanation.audience_texts import differences
from incidents.public_explanation.facts import FIGURES
from incidents.public_explanation.status import explanation_status
from incidents.public_explanation.versions import PublicExplanation, public_actor
from incidents.statements.date_wording import occurred_words
from incidents.statements.facts import facts_of, quantities_of
from nerima_core.common.breach_rules import HEADS
from nerima_core.common.request_cache import request_cached
from nerima_core.printing.prose.placeholders import alphanumerics

REPORT_HEADING = "前回の報告からの追加・変更"


def last_paper(statement: Statement, incident: Incident) -> Message | None:
    """Return the last one to the same audience. After a call or a visit, a letter is still the first."""
    if statement.kind not in AUDIENCE_OF:
        return None
    last = _papers(incident).last_to(AUDIENCE_OF[statement.kind], statement.law)
    return last if last and last.day <= statement.paper_day else None


def earlier_days(paper: Statement, incident: Incident) -> list[date]:
    """Return the days of the letters or of the release that this one follows, if all its readers have had one."""
    last = last_paper(paper, incident)
    if last is None:
        return []
    if last.audience != Audience.PERSONS:
        return [last.day]
    letters = _papers(incident)
    persons = total_persons(quantities_of(incident))
    if not letters.has_reached(persons.value or 0 if persons else 0):
        return []
    return sorted({notice.paper.paper_day for notice, _ in sequel_readers(letters, incident) if notice.paper})


def updated_parts(paper: Statement, incident: Incident, account: PublicExplanation) -> list[str]:
    """Name the parts that read otherwise than in the last letters or release. Only the figures are quoted."""
    last = last_paper(paper, incident)
    if last is None:
        return []
    earlier = (
        [notice for notice, _ in _papers(incident).last_notices()] if last.audience == Audience.PERSONS else [last]
    )
    keys = {message.version for message in earlier}
    parts = []
    for version in (row for row in explanation_status(incident).rows if row.pk in keys):
        for change in differences(PublicExplanation.of(version), account, last.audience):
            # A label that the office has taken out may have named somebody.
            keeps_labels = all(label in change.after for label in version.count_labels.values())
            is_quoted = change.label == FIGURES and change.before and change.after and keeps_labels
            parts.append(f"{FIGURES}（前回：{change.before}、今回：{change.after}）" if is_quoted else change.label)
    return list(dict.fromkeys(parts))


def sequel_readers(log: Log, incident: Incident) -> list[tuple[Message, int]]:
    """Return the notices that a further letter follows, each with its number of persons.

    Whoever has the present account is left out, unless that is everybody.
    """
    standing = explanation_status(incident)
    notices = log.last_notices()
    now = standing.account or PublicExplanation()
    behind = [
        (notice, size)
        for notice, size in notices
        if differences(standing.held(notice.record.account_version_id), now, Audience.PERSONS)
    ]
    return behind or notices


def _papers(incident: Incident) -> Log:
    messages = logs_of((incident.pk,))[incident.pk].messages
    return Log([message for message in messages if message.paper or message.reach == Reach.UNDELIVERED])


def is_interim(report: Statement) -> bool:
    """Return whether a new report is titled 続報. Its own name tells a 確報 from the report before it."""
    return report.kind == StatementKind.PROMPT and last_paper(report, report.incident) is not None


def sequel_title(title: str) -> str:
    return title.removesuffix(PROMPT_MARK)[:196] + SEQUEL_MARK


def sequel_text(report: Statement, incident: Incident) -> str:
    """Return a line for each value that is new or differs, unless it was unticked in an earlier release."""
    last = last_paper(report, incident)
    if last is None:
        return ""
    now = logs_of((incident.pk,))[incident.pk].present_snapshot(incident)
    ticks = report.change_rows or {}
    lines = []
    for change in (*_heads_change(report, last), *compare(last.snapshot, now, with_new=True)):
        printed = replace(change, after=occurred_words(incident)) if change.name == "occurred" else change
        if ticks.get(f"{incident.pk}-{change.name}", True):
            lines.append(f"・{_line(printed, last)}")
    return "\n".join(lines)


def _heads_change(report: Statement, last: Message) -> Iterator[Change]:
    before = _articles(last.snapshot.coverage.heads, report.law)
    after = _articles([head.code for head in facts_of(report.incident, report.paper_day).heads], report.law)
    if before != after:
        is_open = duties_of(report.incident, report.paper_day).is_unsettled_under(report.law)
        yield Change("該当する事態", before, after or ("未判定" if is_open else "該当なし"), name="heads")


def _articles(codes: Collection[str], law: str) -> str:
    return "、".join(head.article for head in HEADS if head.code in codes and head.law == law)


def _line(change: Change, last: Message) -> str:
    after = public_actor(change.after)
    line = f"{change.label}：{'　'.join(after.splitlines()) or NOT_STATED}"
    return f"{line}（前回：{change.before}）" if _may_be_quoted(change, last) else line


def _may_be_quoted(change: Change, last: Message) -> bool:
    """The office may have edited a value out of that paper, and an old text may have named somebody."""
    if change.is_prose or not (change.before and last.paper):
        return False
    if change.name == "heads":  # a report prints each with its words
        return all(alphanumerics(article) in _printed(last.paper) for article in change.before.split("、"))
    if not was_printed(change.name, last.snapshot):
        return False
    return bool(alphanumerics(change.before) in _printed(last.paper))


@request_cached
def _printed(paper: Statement) -> str:
    return str(alphanumerics("".join(section.text for section in paper.sections.filter(is_removed=False))))
