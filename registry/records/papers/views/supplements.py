"""Views for requesting, adding and submitting papers after a proposal has been accepted."""

from nerima_core.web.service_views import ActionView
from registry.records.papers.forms.supplements import RequestPaperForm
from registry.records.papers.services import supplements as services
from registry.records.papers.views.papers import CreatePaperView
from registry.records.proposals.views.base import PROPOSALS, ProposalFormView


class RequestPaperView(ProposalFormView):
    form_class = RequestPaperForm
    service = services.request_paper
    heading = "資料の提出依頼"
    explanation = "所管課に通知します。所管課は、提出するまでの間、資料を追加・編集できます。記録票は変更できません。"
    submit_label = "依頼"
    success_message = "所管課に資料の提出を依頼しました。"
    error_fields = {services.DueInThePast: "due_on"}

    def get_initial(self) -> dict[str, object]:
        """Default the due date to the next paper deadline among the meetings that have the proposal on their agenda."""
        initial = super().get_initial()
        if initial["due_on"] is None:
            items = self.object.agenda_items.filter(is_removed=False, meeting__papers_due_on__gte=self.today)
            initial["due_on"] = min(items.values_list("meeting__papers_due_on", flat=True), default=None)
        return initial


class CancelPaperRequestView(ActionView):
    queryset = PROPOSALS
    service = services.cancel_paper_request
    success_message = "資料の提出依頼を取り消しました。"


class SupplementPaperView(CreatePaperView):
    service = services.supplement_paper  # type: ignore[assignment]


class SubmitPapersView(ActionView):
    queryset = PROPOSALS
    service = services.submit_papers
    success_message = "資料を提出しました。"
