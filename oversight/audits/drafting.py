"""監査の資料の下書き: the texts of the paper, from the layout's words and from what the audits of the year found."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from nerima_core.common import municipality
from nerima_core.common.wareki import format_date
from nerima_core.printing.prose.paste_cleanup import BAR, clean
from nerima_core.printing.prose.placeholders import TO_FILL
from oversight.audits.models import Audit, AuditFinding, AuditItem, AuditStatus, FindingStatus

Wording = Mapping[str, Any]


def overview(wording: Wording, items: Iterable[AuditItem]) -> str:
    """実施概要: purpose and standards as the ward words them, and the items."""
    given = {"{ward}": municipality.current().name, "{items}": "\n".join(map(str, items))}
    text = str(wording["texts"]["overview"])
    for mark, words in given.items():
        text = text.replace(mark, words)
    return text


def results(wording: Wording, audits: Sequence[Audit]) -> str:
    """結果概要: the table 監査対象 | 監査実施日 | 指摘事項, then the 所見. What is not settled is to be filled in."""
    # Until a department has done something, every finding is simply as it was found.
    states = {finding.status for audit in audits for finding in audit.findings.all()}
    with_states = bool(states & {FindingStatus.REPORTED, FindingStatus.DONE})
    rows = [BAR.join(wording["texts"]["columns"])]
    rows += [line for audit in audits for line in _lines(audit, wording, with_states)]
    said = [audit for audit in audits if audit.remarks and audit.status == AuditStatus.SETTLED]
    remarks = [f"【{audit.name}に対する所見】\n{audit.remarks}" for audit in said]
    return "\n\n".join(["\n".join(rows), *remarks])


def table_differences(drafted: str, edited: str) -> tuple[list[str], list[str]]:
    """Return the table rows that only `drafted` has, and those that only `edited` has, in whatever order they are."""
    before = _table_rows(drafted)
    after = _table_rows(edited)
    return [row for row in before if row not in after], [row for row in after if row not in before]


def _table_rows(text: str) -> list[str]:
    """Return the rows of the text's tables. A further finding gets the department and day of the row above."""
    rows: list[str] = []
    above: list[str] = []
    for cells in (line.split(BAR) for line in clean(text).splitlines() if BAR in line):
        if any(cells[:2]):
            above = cells[:2]
        rows.append(BAR.join([*above, *cells[2:]]))
    return rows


def outcome(audit: Audit, nothing: str, *, with_states: bool = False) -> list[str]:
    """指摘事項 of an audit, each a line; `nothing` where its result stands without any."""
    if audit.status != AuditStatus.SETTLED:
        return [TO_FILL]
    findings = [finding for finding in audit.findings.all() if finding.status != "withdrawn"]
    found = [_with_state(finding) if with_states else finding.text for finding in findings]
    return found or [nothing]


def _with_state(finding: AuditFinding) -> str:
    """A finding counts as mended only once the auditor has confirmed it."""
    if finding.status == FindingStatus.DONE and finding.improved_on:
        return f"{finding.text}（{format_date(finding.improved_on)}改善済）"
    if finding.status == FindingStatus.REPORTED:
        return f"{finding.text}（改善の報告を確認中）"
    return f"{finding.text}（改善待ち）"


def _lines(audit: Audit, wording: Wording, with_states: bool) -> list[str]:
    """A row of the table; a further finding goes on in a line without its first cells."""
    day = format_date(audit.held_on, "wide").partition("年")[2] if audit.held_on else TO_FILL
    texts = outcome(audit, wording["texts"]["nothing"], with_states=with_states)
    first, *more = [" ".join(text.replace(BAR, "／").split()) for text in texts]
    return [BAR.join([audit.name, day, first]), *(BAR.join(["", "", text]) for text in more)]
