"""The text by which a follow-up document refers to the earlier one: its date, and the parts or values that changed."""

from collections.abc import Collection, Iterator
from dataclasses import replace
from datetime import date

from incidents.duties.standing import duties_of
from incidents.follow_up_notices.sent_notices import AUDIENCE_OF, Message, MessageLog, logs_of
from incidents.follow_up_notices.snapshots import Change, compare, was_printed
from incidents.follow_up_notices.updates import explanation_given
from incidents.models import Audience, Incident, Reach, Statement, StatementKind
from incidents.models.quantities import total_persons
from incidents.models.statements import NOT_STATED, PROMPT_MARK, SEQUEL_MARK
from incidents.public_explanation.audience_texts import differences
from incidents.public_explanation.facts import FIGURES, MEASURES
from incidents.public_explanation.status import explanation_status
from incidents.public_explanation.versions import PublicExplanation, public_actor
from incidents.statements.date_wording import occurred_words
from incidents.statements.facts import facts_of, quantities_of
from nerima_core.common.breach_rules import REPORT_CRITERIA
from nerima_core.common.request_cache import request_cached
from nerima_core.printing.prose.placeholders import alphanumerics

REPORT_HEADING = "前回の報告からの追加・変更"


def last_paper(statement: Statement, incident: Incident) -> Message | None:
    """Return the last document sent to the statement's audience, as `MessageLog.last_to` chooses it.

    Return None if there is none, or if it was sent after the statement's date. Calls and visits do not count, so a
    letter that follows one is still the first.
    """
    if statement.kind not in AUDIENCE_OF:
        return None
    last = _papers(incident).last_to(AUDIENCE_OF[statement.kind], statement.law)
    return last if last and last.day <= statement.paper_day else None


def earlier_days(paper: Statement, incident: Incident) -> list[date]:
    """Return the dates of the earlier letters or press release that this document follows up.

    Return an empty list if there is none, or if some of the affected persons have had no letter.
    """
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
    """Return the labels of the explanation's parts that differ from the last letters or press release.

    Only the counts are given with their old and new values.
    """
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
            # Do not quote the old counts if the office has since removed one of their labels, which may have named a
            # person.
            keeps_labels = all(label in change.after for label in version.count_labels.values())
            is_quoted = change.label == FIGURES and change.before and change.after and keeps_labels
            parts.append(f"{FIGURES}（前回：{change.before}、今回：{change.after}）" if is_quoted else change.label)
    return list(dict.fromkeys(parts))


def sequel_readers(log: MessageLog, incident: Incident) -> list[tuple[Message, int]]:
    """Return the earlier notices that a follow-up letter refers to, each with its number of persons.

    Notices that already gave the current public explanation are left out, unless all of them did.
    """
    standing = explanation_status(incident)
    notices = log.last_notices()
    now = standing.account or PublicExplanation()
    behind = [
        (notice, size)
        for notice, size in notices
        if differences(explanation_given(incident, notice, standing) or now, now, Audience.PERSONS)
    ]
    return behind or notices


def _papers(incident: Incident) -> MessageLog:
    messages = logs_of((incident.pk,))[incident.pk].messages
    return MessageLog([message for message in messages if message.paper or message.reach == Reach.UNDELIVERED])


def is_interim(report: Statement) -> bool:
    """Return whether a new report is titled as a follow-up (続報): a prompt report that comes after an earlier report.

    A final report (確報) is not, because its own name already distinguishes it.
    """
    return report.kind == StatementKind.PROMPT and last_paper(report, report.incident) is not None


def sequel_title(title: str) -> str:
    return title.removesuffix(PROMPT_MARK)[:196] + SEQUEL_MARK


def sequel_text(report: Statement, incident: Incident) -> str:
    """Return the text that lists each fact that is new or changed since the last report, or "" if there was no report.

    Facts that a user unchecked in an earlier release are left out.
    """
    last = last_paper(report, incident)
    if last is None:
        return ""
    now = logs_of((incident.pk,))[incident.pk].present_snapshot(incident)
    ticks = report.change_rows or {}
    lines = []
    for change in (*_criteria_change(report, last), *compare(last.snapshot, now, with_new=True)):
        printed = replace(change, after=occurred_words(incident)) if change.name == "occurred" else change
        if ticks.get(f"{incident.pk}-{change.name}", True):
            lines.append(f"・{_line(printed, last)}")
    return "\n".join([*lines, *_measure_lines(report, last)])


def _measure_lines(report: Statement, last: Message) -> Iterator[str]:
    """Yield a line for the measures that were added, replaced or dropped since the last report, if it recorded them.

    A former measure is free text, so it is not quoted.
    """
    if "measures" not in last.record.facts:
        return
    before = {alphanumerics(text) for text in last.record.facts["measures"]}
    now = {alphanumerics(row.text): row.text for row in facts_of(report.incident, report.paper_day).measures}
    new = "　".join(line for key, text in now.items() if key not in before for line in text.splitlines())
    is_dropped = bool(before - now.keys())
    if new:
        yield f"・{MEASURES}：{new}{'（前回の措置を変更）' if is_dropped else ''}"
    elif is_dropped:
        yield f"・{MEASURES}：前回の措置{'の一部' if now else ''}を取りやめ"


def _criteria_change(report: Statement, last: Message) -> Iterator[Change]:
    before = _articles(last.snapshot.coverage.heads, report.law)
    after = _articles([head.code for head in facts_of(report.incident, report.paper_day).heads], report.law)
    if before != after:
        is_open = duties_of(report.incident, report.paper_day).is_unsettled_under(report.law)
        yield Change("該当する事態", before, after or ("未判定" if is_open else "該当なし"), name="heads")


def _articles(codes: Collection[str], law: str) -> str:
    return "、".join(head.article for head in REPORT_CRITERIA if head.code in codes and head.law == law)


def _line(change: Change, last: Message) -> str:
    after = public_actor(change.after)
    line = f"{change.label}：{'　'.join(after.splitlines()) or NOT_STATED}"
    return f"{line}（前回：{change.before}）" if _may_be_quoted(change, last) else line


def _may_be_quoted(change: Change, last: Message) -> bool:
    """Return whether a follow-up report may quote the old value: it is not free text, and the last document printed it.

    The office may have edited a value out of that document, and old free text may have named a person.
    """
    if change.is_prose or not (change.before and last.paper):
        return False
    if change.name == "heads":  # a report prints each article with its description, so look for them one by one
        return all(alphanumerics(article) in _printed(last.paper) for article in change.before.split("、"))
    if not was_printed(change.name, last.snapshot):
        return False
    return bool(alphanumerics(change.before) in _printed(last.paper))


@request_cached
def _printed(paper: Statement) -> str:
    return str(alphanumerics("".join(section.text for section in paper.sections.filter(is_removed=False))))
