"""請求の終了と消去のページ."""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.views.decorators.http import require_GET

from disclosures.cases import related_rows
from disclosures.cases.forms.closing import CloseForm, EraseForm
from disclosures.cases.open_points import refusals
from disclosures.cases.services import closing, erasing
from disclosures.cases.sheets.erasure import CODE
from disclosures.cases.views.answering import RequestFormView, find_request
from disclosures.models import DisclosureRequest, Erasure
from web.forms import ReasonForm
from web.sheets import sheet_pdf


class CloseRequestView(RequestFormView):
    form_class = CloseForm
    service = closing.close_request
    heading = "開示等請求の終了"
    submit_label = "終了"
    template_name = "disclosures/close_request.html"
    is_confidential = False

    def get_initial(self) -> dict[str, Any]:
        """The years as the ward kept the request closed last."""
        last = DisclosureRequest.objects.filter(closed_on__isnull=False).order_by("-closed_on", "-pk").first()
        return {"retention_years": self.object.retention_years or (last.retention_years if last else None)}

    def page_context(self, form: Any) -> dict[str, Any]:
        related_rows.prefetch([self.object], "outcomes", "appeals")
        return {"refusals": [*refusals(self.object), *closing.unfinished(self.object, self.today)]}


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
