"""Helpers for bundles: documents that are approved together in one approval (決裁).

The document kind decides which documents belong together. Submitting links them to the first one, the `lead`.
"""

from django.db.models import Exists, Model, OuterRef
from django.template.loader import render_to_string
from django.utils.safestring import SafeString

from nerima_core.dispatches import kinds
from nerima_core.dispatches.models import Dispatch, Status
from nerima_core.dispatches.services.locks import dispatch_for_draft

# Exclude a lead whose request was withdrawn: it has no task that could represent the other documents.
_LEADS = Dispatch.objects.filter(status=Status.DRAFT).exclude(approval="", digest="")
# Matches a document that is at the same approval stage as its lead, and so gets no task of its own.
FOLLOWS_LEAD = Exists(_LEADS.filter(pk=OuterRef("lead"), approval=OuterRef("approval")))


def submitted_with(dispatch: Dispatch, row: Model) -> list[tuple[Dispatch, Model]]:
    """Return (Dispatch, document) pairs for this document and the others submitted with it, in bundle order.

    Only documents that are still at the same approval stage are included.
    """
    if dispatch.status != Status.DRAFT or not dispatch.approval:
        return [(dispatch, row)]
    kind = kinds.of(dispatch)
    papers = [
        (dispatch, row) if paper == row else (dispatch_for_draft(kind, paper), paper) for paper in kind.bundle(row)
    ]
    first = dispatch.lead_id or dispatch.pk
    return [
        (other, paper)
        for other, paper in papers
        if (other.lead_id or other.pk) == first and other.approval == dispatch.approval
    ]


def pages_of(papers: list[tuple[Dispatch, Model]]) -> list[str]:
    return [kinds.of(dispatch).page(row, dispatch.options) for dispatch, row in papers]


def sheets_html(pages: list[str]) -> SafeString:
    if len(pages) == 1:
        return SafeString(pages[0])
    return render_to_string("dispatches/_bundle_sheets.html", {"pages": pages})
