"""暗号化した文の表示: sealed texts for whoever works on a request; others see that something stands there."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from typing import Any

from disclosures.appeals.current_decision import DecryptedPart, ruled_parts
from disclosures.cases import prefetches
from disclosures.decisions.answered_documents import ShownPart
from disclosures.execution.copy_prices import Quantity, quantity_of
from disclosures.kinds import RequestKind
from disclosures.models import DisclosureRequest, Document, Outcome, OutcomeKind, RequestStatus, Withholding
from nerima_core.history.casekeys import CaseKeyErased
from nerima_core.organization import rules
from nerima_core.organization.models import User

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
class ShownDocument:
    """対象文書 as a page shows it; `title` is empty for who does not read it."""

    number: int
    title: str
    quantity: Quantity
    outcome: Outcome | None
    withheld: list[ShownPart]
    url: str = ""  # of its originals, for who may open them
    has_originals: bool = False
    note: str = ""  # what a ruling or a withdrawal has made of it
    before_ruling: ShownDocument | None = None
    purpose: str = ""


def documents_shown(
    case: DisclosureRequest, documents: Iterable[Document], *, reads: bool, user: User | None = None
) -> list[ShownDocument]:
    """対象文書 with the 不開示部分 of the decision in force. With `user`, only those that they may open are linked."""
    if not (rows := list(documents)):
        return []
    own = Document.objects.filter(case=case).values_list("pk", flat=True)
    opens = set(rules.permitted(own, user, "view_document")) if user else {row.pk for row in rows}
    attached = {one.document_id for one in prefetches.active_rows(case, "originals")}
    parts: dict[int, list[ShownPart]] = {}
    for one in prefetches.active_rows(case, "withholdings"):
        parts.setdefault(one.document_id, []).append(_part(one, reads=reads))
    for row in rows:
        row.has_originals, row.may_open = row.pk in attached, row.pk in opens
    ruled = {} if case.erased_on else ruled_parts(case)
    shown = [_document(case, row, number, parts.get(row.pk, []), reads=reads) for number, row in enumerate(rows, 1)]
    return [
        _ruled(one, *ruled[row], reads=reads) if row in ruled else one for row, one in zip(rows, shown, strict=True)
    ]


def _ruled(shown: ShownDocument, parts: Iterable[DecryptedPart], note: str, *, reads: bool) -> ShownDocument:
    withheld = [
        ShownPart(one.part if reads else "", one.reason if reads else "", one.ground.article if one.ground else "")
        for one in parts
    ]
    return replace(shown, withheld=withheld, note=note, before_ruling=shown)


def _part(row: Withholding, *, reads: bool) -> ShownPart:
    texts = [opened(row, name, reads=reads) for name in ("part", "reason")]
    return ShownPart(*texts, article=row.ground.article if row.ground else "")


def _document(
    case: DisclosureRequest, row: Any, number: int, withheld: Iterable[ShownPart], *, reads: bool
) -> ShownDocument:
    row.case = case
    takes_originals = case.status in (RequestStatus.OPEN, RequestStatus.DECIDED)
    has_page = case.kind == RequestKind.DISCLOSURE and not case.erased_on and (row.has_originals or takes_originals)
    url = row.get_absolute_url() if reads and has_page and row.may_open else ""
    title = opened(row, "title", reads=reads)
    is_withdrawn = row.outcome is not None and row.outcome.kind == OutcomeKind.WITHDRAWN
    note = "取下げにより、請求の対象外です。" if is_withdrawn else ""
    quantity = quantity_of(row, row.pages)
    purpose = "" if case.erased_on else opened(row, "purpose", reads=reads)
    return ShownDocument(
        number, title, quantity, row.outcome, list(withheld), url, row.has_originals, note, purpose=purpose
    )
