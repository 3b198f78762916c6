"""Converts a proposal's check results into one list of findings, each linked to the lines where it can be fixed."""

from collections.abc import Iterator, Sequence

from registry.filing.sheets.lines import Finding, FindingSpot, Level
from registry.records.filings.question_groups import column_of
from registry.records.models import Paper, RecordVersion
from registry.records.review.checks.places import notes, places
from registry.records.review.checks.running import Checked, Checks

_MISSING = "F1"  # not marked on the sheet, where an empty cell already shows it


def findings_of(checks: Checks, parts: Sequence[RecordVersion | Paper]) -> list[Finding]:
    """Return the Findings for a proposal's review page: what its checks found, and answers left as "unconfirmed".

    If the proposal changes a record, warnings and unconfirmed (未確認) answers that the record already had are omitted.
    So are the optional questions that were left open. `parts` are the proposal's records and papers in tab order.
    """
    found = [_finding(result, checks, parts) for result in checks.found]
    return found + [Finding(answer.label, "", Level.UNCONFIRMED, url=answer.url) for answer in checks.newly_unconfirmed]


def _finding(result: Checked, checks: Checks, parts: Sequence[RecordVersion | Paper]) -> Finding:
    if result.answer:
        changed = "（その後に変更あり）" if result.changed_after else ""
        return Finding(result.rule.name, f"{result.words}\n回答{changed}：{result.answer.reason}", Level.ANSWERED)
    mends = places(result, checks.reading, may_edit=True)
    return Finding(
        result.rule.name,
        "\n".join(_message_lines(result)),
        Level[result.rule.level.name],
        tuple(_spots(result, checks, parts)) if mends and not result.rule.reads_papers else (),
        mends[0].url if mends else "",
    )


def _message_lines(result: Checked) -> Iterator[str]:
    yield result.words
    if finding := result.finding:
        yield from finding.lines
        if finding.parts:
            yield f"{result.rule.parts_label}：{'、'.join(finding.part_labels)}"


def _spots(result: Checked, checks: Checks, parts: Sequence[RecordVersion | Paper]) -> Iterator[FindingSpot]:
    for note in notes(result, checks.reading):
        if result.rule.code != _MISSING:
            tab = str(parts.index(note.row) + 1)
            is_sentence = bool(note.lines) and all(line.endswith("。") for line in note.lines)
            words = "\n".join(note.lines if is_sentence else [note.words, *note.lines])
            yield FindingSpot(tab, column_of(note.field), words, note.place(may_edit=True).url)
