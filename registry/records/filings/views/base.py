"""The base view and URL helpers for the pages that edit one cell of a sheet."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.contrib import messages
from django.forms import BaseForm
from django.http import HttpResponse
from django.urls import reverse

from nerima_core.common.views import htmx_redirect
from nerima_core.history import conflicts
from nerima_core.history.errors import StaleEdit
from nerima_core.organization import rules
from nerima_core.organization.models import User
from registry.filing.views.cells import CellView
from registry.records.filings.forms import CellForm
from registry.records.filings.links import question_url
from registry.records.linked_contracts.sheets import paired_among
from registry.records.models import Partner, Proposal, RecordVersion
from registry.records.review.services.remarks import successor_grounds
from registry.records.sheets.kinds import kind_of
from registry.records.sheets.stale import in_words_of


def filing_url(user: User, proposal: Proposal) -> str:
    """Return the URL of the page where `user` checks a draft proposal before handing it on (回答の確認).

    A department head reads a clerk's draft on that page too.
    """
    route = "request_approval" if rules.may_on(user, "request_approval", proposal) else "submit_proposal"
    return reverse(route, args=[proposal.pk])


def cell_url(user: User, proposal: Proposal, number: int, cell: str) -> str:
    anchor = f"cell-{cell}" if cell else "unprinted"
    return f"{filing_url(user, proposal)}?sheet={number}#{anchor}"


class RecordCellView(CellView[RecordVersion]):
    """Base view for the form that edits one cell of a record."""

    template_name = "records/filings/question.html"
    context_object_name = "record"
    question: CellForm

    @contextmanager
    def refusals_in(self, form: BaseForm) -> Iterator[None]:
        with super().refusals_in(form):
            try:
                yield
            except StaleEdit as stale:
                self.differences = self.list_conflicts(form, stale.current)
                conflicts.add_stale_edit_error(form, stale)

    def list_conflicts(self, form: BaseForm, saved: object) -> list[conflicts.Difference]:
        """Return the fields to show side by side after an edit conflict with the `saved` record."""
        return conflicts.conflicts(form, saved, self.question.values, in_words_of(self.object))

    def url_after_saving(self, draft: RecordVersion, records: list[RecordVersion]) -> str:
        """Return the URL of the cell that was just saved on the record's sheet.

        If the clerk said that the data items also change on the contract or system linkage for the same service, return
        the URL of that record's data items question instead.
        """
        pair = self.question.pair
        if pair.is_wanted and pair.is_about_items and (other := paired_among(draft, records)):
            return question_url(other, cell="items")
        return cell_url(self.user, draft.proposal, records.index(draft) + 1, self.question.topic.cell)

    def succeed(self, result: object) -> HttpResponse:
        """Redirect to the saved cell, or to the top of its page if there are messages besides "saved".

        Scrolling to the cell would move those messages out of view.
        """
        url = self.finish(result)
        has_warnings = len(messages.get_messages(self.request)) > 1
        return htmx_redirect(self.request, url.partition("#")[0] if has_warnings else url)

    def page_context(self, form: BaseForm) -> dict[str, object]:
        names = self.question.page.names
        return super().page_context(form) | {
            "kind": kind_of(self.object),
            "asked": self.question.page,
            "successors": successor_grounds(self.object) if "grounds" in names else [],
            "pair": self.question.pair,
            "partners": Partner.objects.values_list("name", flat=True) if "partner_name" in names else (),
        }
