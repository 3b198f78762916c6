"""暗号化した文の表示: sealed texts for whoever works on a request; others see that something stands there."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from django.db.models import QuerySet

from disclosures.models import DisclosureRequest, Outcome, Withholding
from history.casekeys import CaseKeyErased

ERASED = "（消去済）"


def opened(row: Any, name: str, *, reads: bool) -> str:
    """What the sealed column says; nothing for who does not read, and a word where the key is destroyed."""
    if not reads:
        return ""
    try:
        return row.opened(name)
    except CaseKeyErased:
        return ERASED


@dataclass(frozen=True)
class ShownPart:
    """不開示部分 as a page shows it."""

    part: str
    reason: str
    article: str


@dataclass(frozen=True)
class ShownDocument:
    """対象文書 as a page shows it; `title` is empty for who does not read it."""

    number: int
    title: str
    pages: int | None
    outcome: Outcome | None
    withheld: list[ShownPart]


def documents_shown(case: DisclosureRequest, documents: QuerySet, *, reads: bool) -> list[ShownDocument]:
    """対象文書 with their 不開示部分; two statements."""
    rows = list(documents.select_related("outcome"))
    parts: dict[int, list[ShownPart]] = {}
    for one in Withholding.objects.standing().filter(document__in=rows).select_related("ground"):
        one.case = case
        parts.setdefault(one.document_id, []).append(_part(one, reads=reads))
    return [
        _document(case, row, number, parts.get(row.pk, []), reads=reads) for number, row in enumerate(rows, start=1)
    ]


def _part(row: Withholding, *, reads: bool) -> ShownPart:
    texts = [opened(row, name, reads=reads) for name in ("part", "reason")]
    return ShownPart(*texts, article=row.ground.article if row.ground else "")


def _document(
    case: DisclosureRequest, row: Any, number: int, withheld: Iterable[ShownPart], *, reads: bool
) -> ShownDocument:
    row.case = case
    return ShownDocument(number, opened(row, "title", reads=reads), row.pages, row.outcome, list(withheld))
