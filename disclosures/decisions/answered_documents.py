"""A snapshot of the documents as a department reported them in its answer, since the office later edits those rows."""

import json
from dataclasses import asdict, dataclass

from disclosures.models import Referral, Withholding


@dataclass(frozen=True)
class ShownPart:
    part: str
    reason: str
    article: str


@dataclass(frozen=True)
class AnsweredDocument:
    pk: int
    title: str
    pages: int | None
    colour_pages: int | None
    discs: int | None
    purpose: str
    withheld: list[ShownPart]


def copy_of_documents(referral: Referral) -> str:
    """Return a JSON snapshot of the documents and withheld parts that a department reported for a disclosure request.

    It is for the referral's `answered_documents` column.
    """
    documents = list(referral.documents.standing())
    parts: dict[int, list[ShownPart]] = {}
    for row in Withholding.objects.standing().filter(document__in=documents).select_related("ground"):
        row.case = referral.case
        article = row.ground.article if row.ground else ""
        parts.setdefault(row.document_id, []).append(ShownPart(row.opened("part"), row.opened("reason"), article))
    copies = []
    for document in documents:
        document.case = referral.case
        copy = AnsweredDocument(
            pk=document.pk,
            title=document.opened("title"),
            pages=document.pages,
            colour_pages=document.colour_pages,
            discs=document.discs,
            purpose=document.opened("purpose"),
            withheld=parts.get(document.pk, []),
        )
        copies.append(asdict(copy))
    return json.dumps(copies)


def answered_documents(referral: Referral) -> list[AnsweredDocument] | None:
    """Return the documents as the department reported them in its answer, or None if that is unknown.

    It is unknown if there is no current answer, the answer is from an earlier release, or the request was erased.
    """
    if not (referral.answered_on and referral.answered_documents) or referral.case.erased_on:
        return None
    documents = []
    for stored in json.loads(referral.opened("answered_documents")):
        parts = [ShownPart(**part) for part in stored.pop("withheld")]
        documents.append(AnsweredDocument(**stored, withheld=parts))
    return documents
