"""対象文書と決定のページ."""

from typing import Any

from django.contrib import messages
from django.urls import reverse

from disclosures.cases.closing_on_sending import has_open_letters, is_last_notice
from disclosures.cases.forms.parts import RemovalForm
from disclosures.cases.views.answering import RequestFormView
from disclosures.cases.views.closing import ClosingMixin
from disclosures.cases.views.rows import DayFormView, RowFormView
from disclosures.decisions import decision_warnings
from disclosures.decisions.forms.deciding import (
    DecideRequestForm,
    RemoveOutcomeForm,
    ReviseOutcomeForm,
    WithdrawRequestForm,
)
from disclosures.decisions.forms.documents import EditDocumentsForm
from disclosures.decisions.outcomes import under_revision
from disclosures.decisions.services import deciding as services
from disclosures.decisions.services import documents, revisions
from disclosures.requesters.services import representation
from disclosures.requesters.views.reading import documents_shown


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
    heading = submit_label = "決定"
    template_name = "disclosures/decide_request.html"
    context_object_name = "case"

    def get_form(self, form_class: Any = None) -> Any:
        form = super().get_form(form_class)
        if not form.documents:
            form.fields.pop("checked_titles", None)
        return form

    def perform(self, form: Any) -> Any:
        outcome = super().perform(form)
        for words in decision_warnings.warnings_of(self.object, outcome.kind, outcome.decided_on):
            messages.warning(self.request, words)
        return outcome

    def page_context(self, form: Any) -> dict[str, Any]:
        return {
            "documents_url": reverse("edit_documents", args=[self.object.pk]),
            "earlier": under_revision(self.object),
            "waits": services.waits(self.object, self.today),
            "special_notes": decision_warnings.notes_on(self.object),
            "documents": documents_shown(self.object, documents.undecided(self.object), reads=True),
        }


class WithdrawRequestView(ClosingMixin):
    form_class = WithdrawRequestForm
    form_takes = {"case": "object", "on": "today"}
    service = services.withdraw_request
    heading = "取下げ"
    submit_label = "取下げを登録"

    def ends_request(self, form: object) -> bool:
        return not (self.object.fee_owed or self.object.outcomes.standing().exists() or has_open_letters(self.object))


class ReportAuthorityLossView(DayFormView):
    service = representation.report_authority_loss
    heading = "代理人の資格喪失の届出"
    explanation = (
        "開示を受ける前に書面で届出があると、開示請求は取り下げられたものとみなされます（令第22条第4項、第5項）。"
    )
    submit_label = "資格喪失の届出を登録"
    day_field = ("reported_on", "届出のあった日")


class RevokeAuthorityLossView(RequestFormView):
    form_class = RemovalForm
    service = representation.revoke_authority_loss
    heading = "代理人の資格喪失の届出の取消し"
    submit_label = "取消しを確定"


class NotifyOutcomeView(ClosingMixin, DayFormView, RowFormView):
    service = services.notify_outcome
    heading = "決定の通知"
    submit_label = "決定を通知した"
    rows = "outcomes"
    day_field = ("notified_on", "通知した日")

    def ends_request(self, form: object) -> bool:
        return is_last_notice(self.object) and not has_open_letters(self.subject)


class RemoveOutcomeView(RowFormView):
    form_class = RemoveOutcomeForm
    form_takes = {"outcome": "object"}
    service = services.remove_outcome
    heading = "決定の取消し"
    submit_label = "取消しを確定"
    template_name = "disclosures/remove_outcome.html"
    rows = "outcomes"

    def page_context(self, form: Any) -> dict[str, Any]:
        refusal = str(services.AlreadySent()) if services.is_sent(self.object) else ""
        return {"refusal": refusal, "may_be_revised": not revisions.why_not_revisable(self.object)}


class ReviseOutcomeView(RowFormView):
    form_class = ReviseOutcomeForm
    service = revisions.revise_outcome
    heading = "決定の見直し"
    explanation = (
        "通知した決定は記録に残したまま、新たな決定をして通知します。開始すると、照会と対象文書を再び入力できます。"
        "期限内に決定したかどうかと統計は、最初の決定のままです。"
    )
    submit_label = "見直しを開始"
    rows = "outcomes"


class AbandonRevisionView(RowFormView):
    form_class = RemovalForm
    service = revisions.abandon_revision
    heading = "決定の見直しの取りやめ"
    explanation = "先の決定が、そのまま残ります。対象文書と開示しない部分は、見直しを開始する前の内容に戻ります。"
    submit_label = "取りやめを確定"
    rows = "outcomes"
