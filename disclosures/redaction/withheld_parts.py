"""Look up the parts of a document that the decision in force withholds.

A mark refers to its part by a digest of the part's wording and ground, not by a foreign key. It therefore stays
attached to an unchanged part when the list is re-entered or a ruling is made, and must be reviewed again if the part
changes.
"""

from collections.abc import Iterable
from typing import NamedTuple

from disclosures.appeals import current_decision
from disclosures.appeals.rules import overturns
from disclosures.cases import prefetches
from disclosures.decisions.outcomes import SHOWING
from disclosures.kinds import RequestKind
from disclosures.models import Appeal, Document, Ground, OutcomeKind
from disclosures.redaction.marks import keyed_digest

NOT_DISCLOSED = "この文書は開示しないため、写しは作成できません。"
_NO_NEW_DECISION = "裁決に基づく決定と、その開示しない部分を入力すると、新しい版の写しを作成できます。"


class WithheldPart(NamedTuple):
    """A withheld part (不開示部分) of a document, decrypted.

    `row` is the id of its `Withholding`, or None if the part was looked up through an appeal's ruling.
    """

    key: int
    number: int
    text: str
    ground: Ground | None
    reason: str
    row: int | None = None


class RedactionBasis(NamedTuple):
    """The items of information (不開示部分) that are to be blacked out in a document.

    `appeal` is the appeal whose ruling last changed the decision. `obstacle` is a message if no copy can be made.
    """

    parts: list[WithheldPart]
    appeal: Appeal | None = None
    obstacle: str = ""


def part_key(document: Document, text: str, ground: Ground | None) -> int:
    """Return the key by which redaction boxes refer to a withheld item: a hash of its document, text and
    legal ground.
    """
    return keyed_digest(document.case.key, "part", document.pk, text, ground and ground.pk)


def basis_of(document: Document) -> RedactionBasis:
    """Return the document's withheld parts under the decision in force or, before a decision, as entered so far."""
    if document.case.kind != RequestKind.DISCLOSURE:
        return RedactionBasis([], obstacle=NOT_DISCLOSED)
    appeal = _last_ruling(document)
    if appeal is None:
        is_shown = document.outcome is None or document.outcome.kind in SHOWING
        return RedactionBasis(first_decision_parts(document), obstacle="" if is_shown else NOT_DISCLOSED)
    # a draft decision's letter cites the pages of its marks
    kind = appeal.new_kind or current_decision.new_kind_of(appeal)
    if not kind or (kind == OutcomeKind.PARTIAL and not appeal.new_kind):  # a letter alone defines no withheld parts
        return RedactionBasis(_of(document, current_decision.parts_before(appeal)), appeal, _NO_NEW_DECISION)
    return RedactionBasis(
        _of(document, current_decision.parts_after(appeal)), appeal, "" if kind in SHOWING else NOT_DISCLOSED
    )


def same_parts(document: Document, others: Iterable[Document]) -> dict[int, int]:
    """Return a dict that maps withheld items (不開示部分) of `others` to the identical ones of `document`, by key.

    Items are identical if they have the same description and legal ground.
    """
    parts = basis_of(document).parts
    return {part_key(other, one.text, one.ground): one.key for other in others for one in parts}


def first_decision_parts(document: Document) -> list[WithheldPart]:
    """Return the document's withheld parts as entered for the first decision, ignoring rulings."""
    found = []
    for number, row in enumerate(prefetches.of(document, "withholdings"), 1):
        text = row.opened("part")
        found.append(
            WithheldPart(part_key(document, text, row.ground), number, text, row.ground, row.opened("reason"), row.pk)
        )
    return found


def former_wordings(document: Document) -> dict[int, str]:
    """Return {`part_key`: description} for every item of information ever entered as withheld from the document."""
    case = document.case
    rows = [*case.withholdings.model.history.filter(document=document.pk)]
    rows += case.new_withholdings.filter(document=document)
    texts = [(case.key.decrypt(row.part), row.ground) for row in rows]
    return {part_key(document, text, ground): text for text, ground in texts}


def _of(document: Document, parts: list[current_decision.DecryptedPart]) -> list[WithheldPart]:
    own = [one for one in parts if one.document == document]
    return [
        WithheldPart(part_key(document, one.part, one.ground), number, one.part, one.ground, one.reason)
        for number, one in enumerate(own, 1)
    ]


def _last_ruling(document: Document) -> Appeal | None:
    """Return the appeal with the latest ruling that overturned the decision on this document, or None.

    In a shared decision, each organ (実施機関) has its own rulings.
    """
    if document.outcome_id is None:
        return None
    rows = [one for one in prefetches.active_rows(document.case, "appeals") if one.outcome_id == document.outcome_id]
    rulings = [one for one in rows if overturns(one) and document in current_decision.documents_of(one)]
    return max(rulings, key=lambda one: (one.ruled_on, one.pk), default=None)
