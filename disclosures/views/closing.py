"""請求の終了と消去のページ."""

from functools import partial

from django.http import Http404, HttpRequest, HttpResponse
from django.utils import timezone
from django.views.decorators.http import require_GET

from disclosures.forms.closing import CloseForm, EraseForm
from disclosures.models import DisclosureRequest, Erasure
from disclosures.open_points import refusals
from disclosures.services import closing, erasing
from disclosures.sheets.erasure import CODE
from disclosures.views.answering import answer_service, find_request
from printing import output, sheets
from printing.answering import answer_pdf
from web.forms import ReasonForm


def close_request(request: HttpRequest, pk: int) -> HttpResponse:
    """請求の終了, with what is left to do; the years as the ward kept the request closed last."""
    case = find_request(request, "close_request", pk)
    last = DisclosureRequest.objects.filter(closed_on__isnull=False).order_by("-closed_on", "-pk").first()
    years = case.retention_years or (last.retention_years if last else None)
    form = CloseForm(request.POST or None, initial={"retention_years": years})
    service = partial(closing.close_request, case, on=timezone.localdate())
    left = [*refusals(case), *closing.unfinished(case, timezone.localdate())]
    template, context = "disclosures/close_request.html", {"refusals": left}
    return answer_service(
        request, form, "開示等請求の終了", "終了にする", service, case, template=template, context=context
    )


def reopen_request(request: HttpRequest, pk: int) -> HttpResponse:
    """終了の取消し."""
    case = find_request(request, "reopen_request", pk)
    service = partial(closing.reopen_request, case)
    return answer_service(request, ReasonForm(request.POST or None), "終了の取消し", "終了を取り消す", service, case)


def erase_request(request: HttpRequest, pk: int) -> HttpResponse:
    """請求の消去."""
    case = find_request(request, "erase_request", pk)
    service = partial(erasing.erase_request, case, on=timezone.localdate())
    return answer_service(request, EraseForm(request.POST or None), "開示等請求の消去", "消去する", service, case)


@require_GET
def print_erasure(request: HttpRequest, pk: int) -> HttpResponse:
    """消去証明の印刷."""
    case = find_request(request, "print_erasure", pk)
    row = Erasure.objects.select_related("case").filter(case=case).first()
    if row is None:
        raise Http404
    return answer_pdf(
        request,
        partial(output.print_one, sheets.get(CODE), row, timezone.localdate()),
        name=f"erasure-{case.fiscal_year}-{case.serial}",
        record=row,
        back=case.get_absolute_url(),
    )
