"""Papers that share one 決裁. Their kind says which belong together; submitting ties them to the first (`lead`)."""

from django.db.models import Exists, Model, OuterRef
from django.template.loader import render_to_string
from django.utils.safestring import SafeString

from nerima_core.dispatches import kinds
from nerima_core.dispatches.models import Dispatch, Status
from nerima_core.dispatches.services.locks import dispatch_for_draft

# A first paper whose request was withdrawn has no task that could stand for another.
_LEADS = Dispatch.objects.filter(status=Status.DRAFT).exclude(approval="", digest="")
# Such a paper has no task of its own while it is at the same stage as the first one.
FOLLOWS_LEAD = Exists(_LEADS.filter(pk=OuterRef("lead"), approval=OuterRef("approval")))


def submitted_with(dispatch: Dispatch, row: Model) -> list[tuple[Dispatch, Model]]:
    """Return the paper and those that were submitted with it and are still at its stage, in their order."""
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
