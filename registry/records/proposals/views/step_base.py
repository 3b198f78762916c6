"""Base views for a step on a proposal: a form beside the record sheets, bound to the proposal version shown."""

from typing import Any

from django.db.models import QuerySet
from django.utils.functional import cached_property

from nerima_core.common.municipality import localize
from nerima_core.web.forms import StepForm
from nerima_core.web.service_views import ServiceFormView
from registry.filing.timeline import merge_notes
from registry.records.filings.sheets import RecordSheet
from registry.records.models import Proposal, RecordVersion
from registry.records.proposals.forms.steps import ReasonForm
from registry.records.review.services import inquiries


class ProposalStep(ServiceFormView):
    """Base view for a workflow step on a proposal.

    `warns_of_inquiries`: whether the page lists unanswered inquiries (照会), which never block a step.
    """

    queryset: QuerySet = Proposal.objects.select_related("department__parent")
    form_class: type[StepForm] = ReasonForm
    context_object_name = "row"
    warns_of_inquiries = False

    @property
    def proposal(self) -> Proposal:
        """The proposal that the step acts on: the view's object, or the proposal that the object belongs to."""
        return self.object

    @cached_property
    def records(self) -> list[RecordVersion]:
        """The proposal's records that the page shows."""
        return self.proposal.records()

    def get_next_url(self, result: object) -> str:
        return self.proposal.get_absolute_url()

    def get_success_message(self, result: object) -> str:
        return localize(self.success_message)

    def page_context(self, form: StepForm) -> dict[str, Any]:
        return {
            "proposal": self.proposal,
            "warning": inquiries.warning(self.proposal) if self.warns_of_inquiries else "",
        }


class StepView(ProposalStep):
    """Base view for a step whose form is shown beside all of the proposal's record sheets."""

    template_name = "records/step.html"

    def get_sheets(self) -> list[RecordSheet]:
        return [RecordSheet(record, self.records) for record in self.records]

    def page_context(self, form: StepForm) -> dict[str, Any]:
        return super().page_context(form) | {"merges": list(merge_notes(self.records)), "sheets": self.get_sheets()}
