"""対象文書と決定のページ."""

from typing import Any

from django.contrib import messages

from common.wareki import format_date
from disclosures.forms.deciding import DecideRequestForm, WithdrawRequestForm
from disclosures.forms.documents import EditDocumentsForm
from disclosures.forms.parts import RemovalForm
from disclosures.services import deciding as services
from disclosures.services import documents
from disclosures.views.answering import RequestFormView
from disclosures.views.reading import documents_shown
from disclosures.views.rows import DayFormView, RowFormView


class EditDocumentsView(RequestFormView):
    form_class = EditDocumentsForm
    form_takes = {"case": "object"}
    service = documents.edit_documents
    heading = "対象文書"
    template_name = "disclosures/edit_documents.html"
    context_object_name = "case"


class DecideRequestView(RequestFormView):
    form_class = DecideRequestForm
    form_takes = {"case": "object", "on": "today"}
    service = services.decide_request
    heading = "決定"
    submit_label = "決定する"
    template_name = "disclosures/decide_request.html"
    context_object_name = "case"

    def perform(self, form: Any) -> Any:
        outcome, due_on = super().perform(form), self.object.due_on
        if due_on is not None and outcome.decided_on > due_on:
            messages.warning(self.request, f"決定の期限（{format_date(due_on)}）を過ぎた決定です。")
        return outcome

    def page_context(self, form: Any) -> dict[str, Any]:
        return {
            "waits": services.waits(self.object, self.today),
            "documents": documents_shown(self.object, documents.undecided(self.object), reads=True),
        }


class WithdrawRequestView(RequestFormView):
    form_class = WithdrawRequestForm
    form_takes = {"case": "object", "on": "today"}
    service = services.withdraw_request
    heading = "取下げ"
    submit_label = "取下げにする"


class NotifyOutcomeView(DayFormView):
    service = services.notify_outcome
    heading = "決定の通知"
    rows = "outcomes"
    day_field = ("notified_on", "通知した日")


class RemoveOutcomeView(RowFormView):
    form_class = RemovalForm
    service = services.remove_outcome
    heading = "決定の取消し"
    submit_label = "取り消す"
    rows = "outcomes"
