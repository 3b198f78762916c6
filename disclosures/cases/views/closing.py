"""請求の終了と消去のページ."""

from typing import Any

from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse
from django.views.decorators.http import require_GET

from disclosures.cases import prefetches
from disclosures.cases.closing_on_sending import close_if_finished, default_retention_years, years_field
from disclosures.cases.forms.closing import CloseForm, EraseForm
from disclosures.cases.open_points import refusals
from disclosures.cases.services import closing, erasing
from disclosures.cases.sheets.erasure import CODE
from disclosures.cases.views.answering import RequestFormView, find_request
from disclosures.execution.handovers import documents_left
from disclosures.execution.payment_balances import accounts_of
from disclosures.models import Erasure, Execution, Outcome, Payment
from nerima_core.common.wareki import format_date
from nerima_core.web.forms import ReasonForm, StepForm, textarea_field
from nerima_core.web.sheets import sheet_pdf

Entry = Outcome | Execution | Payment


class ClosingMixin(RequestFormView):
    """A step that leaves nothing to do closes the request too."""

    closing_words = ""

    def ends_request(self, form: StepForm) -> bool:
        raise NotImplementedError

    def get_form(self, form_class: object = None) -> StepForm:
        form: StepForm = super().get_form()
        if self.ends_request(form):
            form.fields["retention_years"] = years_field(self.subject)
        return form

    @transaction.atomic
    def perform(self, form: StepForm) -> Entry:
        years = form.cleaned_data.pop("retention_years", None)
        entry: Entry = super().perform(form)
        self.closing_words = close_if_finished(entry, years, self.today, self.user)
        return entry

    def get_success_message(self, result: Entry) -> str:
        return super().get_success_message(result) + self.closing_words


class CloseRequestView(RequestFormView):
    form_class = CloseForm
    service = closing.close_request
    heading = "開示等請求の終了"
    submit_label = "終了"
    template_name = "disclosures/close_request.html"

    def get_form(self, form_class: object = None) -> CloseForm:
        """With the reason for the documents that are left."""
        form: CloseForm = super().get_form()
        prefetches.prefetch([self.object])
        if left := documents_left(self.object):
            awaited = closing.awaited_executions(self.object)
            lapsed = [one.apply_by for one in awaited if one.apply_by and not one.is_due(self.today)]
            is_lapsed = lapsed and len(lapsed) == len(awaited) and not self.object.executions.standing().exists()
            form.fields["undelivered_reason"] = textarea_field(
                f"{'、'.join(one.name for one in left)}を交付しない理由",
                2,
                initial=f"申出の期限（{format_date(max(lapsed))}）を経過したため" if is_lapsed else "",
                help_text="例：請求者から不要との申出があったため。暗号化して保存します。",
            )
        return form

    def get_initial(self) -> dict[str, Any]:
        return {"retention_years": default_retention_years(self.object)}

    def page_context(self, form: Any) -> dict[str, Any]:
        return {
            "refusals": [*refusals(self.object), *closing.unfinished(self.object, self.today)],
            "overpaid": [account for account in accounts_of(self.object) if account.refundable],
        }


class ReopenRequestView(RequestFormView):
    form_class = ReasonForm
    service = closing.reopen_request
    heading = "終了の取消し"
    submit_label = "終了の取消し"
    is_confidential = False


class EraseRequestView(RequestFormView):
    form_class = EraseForm
    service = erasing.erase_request
    heading = "開示等請求の消去"
    submit_label = "消去"
    is_confidential = False


@require_GET
def print_erasure(request: HttpRequest, pk: int) -> HttpResponse:
    """消去証明の印刷."""
    case = find_request(request, "print_erasure", pk)
    row = Erasure.objects.select_related("case").filter(case=case).first()
    if row is None:
        raise Http404
    return sheet_pdf(request, CODE, row, f"erasure-{case.fiscal_year}-{case.serial}", back=case.get_absolute_url())
