"""Decide whether a document needs a copy made in the application: for redaction, or for electronic delivery."""

from disclosures.cases import prefetches
from disclosures.models import Document, Method


def needs_redaction(document: Document) -> bool:
    """Return whether the decision that covers this document withholds anything, from it or from another document.

    Before there is a decision, the withheld parts entered so far count.
    """
    case = document.case
    documents = {row.pk for row in prefetches.active_rows(case, "documents") if row.outcome_id == document.outcome_id}
    parts = prefetches.active_rows(case, "withholdings")
    if any(appeal.new_kind for appeal in prefetches.active_rows(case, "appeals")):
        parts = [*parts, *prefetches.active_rows(case, "new_withholdings")]
    return any(part.document_id in documents for part in parts)


def is_delivered_as_file(document: Document) -> bool:
    """Return whether the requester wants electronic data, which requires a copy made from the original.

    The latest application (申出) for the document's decision counts. Without one, the method wished for in the request
    counts.
    """
    rows = prefetches.active_rows(document.case, "applications") if document.outcome_id else []
    applications = [row for row in rows if row.outcome_id == document.outcome_id]
    return bool((applications[-1].method if applications else document.case.wished_method) == Method.ONLINE)
