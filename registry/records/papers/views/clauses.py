"""Views that attach and remove a contract's special clauses (特記事項), then return to the record's editor."""

from typing import Any

from nerima_core.files.errors import FileRefused
from nerima_core.web.service_views import ActionView
from registry.records.filings.links import sheet_url
from registry.records.papers import clauses
from registry.records.papers.forms.clauses import ClausesForm
from registry.records.papers.services import clauses as services
from registry.records.proposals.views.base import RecordFormView, records_of


class AttachClausesView(RecordFormView):
    form_class = ClausesForm
    service = services.attach_clauses
    template_name = "records/attach_clauses.html"
    heading = "特記事項の添付"
    explanation = "契約に付す特記事項（案を含む）を、案件に添付します。WordのファイルはPDFにしてから添付してください。"
    submit_label = "添付"
    success_message = "特記事項を添付しました。"
    error_fields = {FileRefused: "upload"}

    def get_back_url(self) -> str:
        return sheet_url(self.object)

    def page_context(self, form: Any) -> dict[str, Any]:
        return {"proposal": self.object.proposal, "clauses_id": clauses.attached_to(self.object.proposal)}


class RemoveClausesView(ActionView):
    service = services.remove_clauses
    success_message = "特記事項の添付を削除しました。"

    def get_object(self) -> Any:
        return self.find(records_of(self.kwargs["kind"]))

    def get_back_url(self) -> str:
        return sheet_url(self.object)
