"""A document needs a redacted copy only where its decision withholds something."""

from disclosures.cases import prefetches
from disclosures.models import Document, Method


def needs_redaction(document: Document) -> bool:
    """Return whether its decision withholds a part of any document. Before the decision, the typed parts count."""
    case = document.case
    documents = {row.pk for row in prefetches.standing(case, "documents") if row.outcome_id == document.outcome_id}
    parts = prefetches.standing(case, "withholdings")
    if any(appeal.new_kind for appeal in prefetches.standing(case, "appeals")):
        parts = [*parts, *prefetches.standing(case, "new_withholdings")]
    return any(part.document_id in documents for part in parts)


def leaves_as_file(document: Document) -> bool:
    """Return whether the requester has asked for electronic data, for which a copy is made from the original."""
    applications = prefetches.standing(document.case, "applications") if document.outcome_id else []
    return bool((applications[-1].method if applications else document.case.wished_method) == Method.ONLINE)
