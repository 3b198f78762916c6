"""What the pages of a cell's question share."""

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.urls import reverse

from nerima_core.common.views import go_to
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.web.sheet_margins import read_sheet
from registry.records.filings.forms import CellForm
from registry.records.filings.links import question_url
from registry.records.models import Partner, Proposal, RecordVersion
from registry.records.pairs.sheets import paired_among
from registry.records.review.services.remarks import successor_grounds
from registry.records.sheets.kinds import kind_of


def filing_url(user: User, proposal: Proposal) -> str:
    """Return 回答の確認 of a draft that `user` may edit. A head reads a clerk's draft there too."""
    route = "request_approval" if rules.may_on(user, "request_approval", proposal) else "submit_proposal"
    return reverse(route, args=[proposal.pk])


def cell_url(user: User, proposal: Proposal, number: int, cell: str) -> str:
    anchor = f"cell-{cell}" if cell else "unprinted"
    return f"{filing_url(user, proposal)}?sheet={number}#{anchor}"


def go_to_cell(request: HttpRequest, url: str) -> HttpResponse:
    """Stay at the top where it says more than "saved", since the cell would scroll that out of view."""
    has_warnings = len(messages.get_messages(request)) > 1
    return go_to(request, url.partition("#")[0] if has_warnings else url)


def next_url(user: User, asked: CellForm, draft: RecordVersion, records: list[RecordVersion]) -> str:
    """Return the saved cell, or the other sheet's items where the clerk has said that they change too."""
    if asked.pair.is_wanted and asked.pair.is_about_items and (other := paired_among(draft, records)):
        return question_url(other, cell="items")
    return cell_url(user, draft.proposal, records.index(draft) + 1, asked.topic.cell)


def question_context(asked: CellForm) -> dict[str, object]:
    """Return what records/filings/question.html shows of the form."""
    record = asked.record
    label = asked.topic.label
    if not label:
        labels = {cell.key: cell.label for cell in read_sheet(kind_of(record).sheet_code, record).cells}
        label = labels.get(asked.topic.cell, kind_of(record).label)
    return {
        "record": record,
        "kind": kind_of(record),
        "entry_kind": kind_of(record).label,
        "entry_name": record.shown_title,
        "label": label,
        "asked": asked.page,
        "successors": successor_grounds(record) if "grounds" in asked.page.names else [],
        "form": asked.form,
        "pair": asked.pair,
        "partners": Partner.objects.values_list("name", flat=True) if "partner_name" in asked.page.names else (),
    }
