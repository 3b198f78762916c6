"""監査の資料の下書き: the texts of the paper, from the layout's words and from what the audits of the year found."""

from collections.abc import Iterable, Mapping
from typing import Any

from audits.models import Audit, AuditItem, AuditStatus
from common import municipality
from common.wareki import format_date
from printing.prose.cleaning import BAR
from printing.prose.filling import TO_FILL

Wording = Mapping[str, Any]


def overview(wording: Wording, items: Iterable[AuditItem]) -> str:
    """実施概要: purpose and standards as the ward words them, and the items."""
    given = {"{ward}": municipality.current().name, "{items}": "\n".join(map(str, items))}
    text = str(wording["texts"]["overview"])
    for mark, words in given.items():
        text = text.replace(mark, words)
    return text


def results(wording: Wording, audits: Iterable[Audit]) -> str:
    """結果概要: the table 監査対象 | 監査実施日 | 指摘事項, then the 所見. What is not settled is to be filled in."""
    audits = list(audits)
    rows = [BAR.join(wording["texts"]["columns"]), *(line for audit in audits for line in _lines(audit, wording))]
    said = [audit for audit in audits if audit.remarks]
    remarks = [f"【{audit.name}に対する所見】\n{audit.remarks}" if len(said) > 1 else audit.remarks for audit in said]
    return "\n\n".join(["\n".join(rows), *remarks])


def outcome(audit: Audit, nothing: str) -> list[str]:
    """指摘事項 of an audit, each a line; `nothing` where its result stands without any."""
    if audit.status != AuditStatus.SETTLED:
        return [TO_FILL]
    found = [finding.text for finding in audit.findings.all() if finding.status != "withdrawn"]
    return found or [nothing]


def _lines(audit: Audit, wording: Wording) -> list[str]:
    """A row of the table; a further finding goes on in a line without its first cells."""
    day = format_date(audit.held_on, "wide").partition("年")[2] if audit.held_on else TO_FILL
    first, *more = [" ".join(text.replace(BAR, "／").split()) for text in outcome(audit, wording["texts"]["nothing"])]
    return [BAR.join([audit.name, day, first]), *(BAR.join(["", "", text]) for text in more)]
