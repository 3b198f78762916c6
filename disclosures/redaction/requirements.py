"""Decide whether a document needs a copy made in the application: for redaction, or for electronic delivery."""

from disclosures.appeals.rules import overturns
from disclosures.cases import prefetches
from disclosures.models import CopyState, Document, Method
from disclosures.redaction.copy_status import RedactionState
from disclosures.redaction.withheld_parts import basis_of


def needs_redaction(document: Document) -> bool:
    """Return whether the decision in force on this document withholds anything, from it or from another document.

    Before there is a decision, the withheld parts entered so far count.
    """
    case = document.case
    documents = {
        row.pk: row for row in prefetches.active_rows(case, "documents") if row.outcome_id == document.outcome_id
    }
    if any(map(overturns, prefetches.active_rows(case, "appeals"))):
        return any(basis_of(row).parts for row in documents.values())
    # Without a ruling nothing has to be decrypted, which matters in lists of requests.
    return any(part.document_id in documents for part in prefetches.active_rows(case, "withholdings"))


def needs_copy(draft: RedactionState) -> bool:
    """Return whether a copy has to be made of the document's original, or has been begun.

    Work under an overturned decision does not count, unless an unapproved copy still bars the handover.
    """
    if needs_redaction(draft.document) or is_delivered_as_file(draft.document):
        return True
    if draft.basis.appeal is None:
        return draft.is_begun
    return draft.copy is not None or (draft.latest is not None and draft.latest.state != CopyState.APPROVED)


def is_delivered_as_file(document: Document) -> bool:
    """Return whether the requester wants electronic data, which requires a copy made from the original.

    The latest application (申出) for the document's decision counts. Without one, the method wished for in the request
    counts.
    """
    rows = prefetches.active_rows(document.case, "applications") if document.outcome_id else []
    applications = [row for row in rows if row.outcome_id == document.outcome_id]
    return bool((applications[-1].method if applications else document.case.wished_method) == Method.ONLINE)
