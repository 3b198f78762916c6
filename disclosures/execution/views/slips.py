"""Views that serve the cost notice and the payment receipt as PDFs. Both name the requester, so access is logged."""

from django.contrib import messages
from django.http import Http404, HttpResponse
from django.utils import timezone
from django.views.decorators.http import require_GET

from disclosures.cases.views.answering import find_request, row_of
from disclosures.execution.handover_plans import HandoverPlan
from disclosures.execution.sheets import NOTICE, RECEIPT
from disclosures.models import Outcome, Payment, PaymentKind
from disclosures.requesters.services.people import look_at_requester
from disclosures.requesters.views.guarding import confidential
from nerima_core.common.views import htmx_redirect
from nerima_core.organization.http import SignedInRequest
from nerima_core.web.sheets import sheet_pdf


@confidential
@require_GET
def print_cost_notice(request: SignedInRequest, pk: int, row: int) -> HttpResponse:
    case = find_request(request, "print_cost_notice", pk)
    outcome = row_of(case.outcomes.standing(), row)
    plan = HandoverPlan(outcome, timezone.localdate())
    is_enclosed = plan.letter is not None and plan.decision.discloses and not case.lapsed_on
    if not ((plan.is_offered or is_enclosed) and plan.unpaid):
        messages.error(request, "お知らせする額がありません。額が未定のときは、申出の登録で費用を入力してください。")
        return htmx_redirect(request, case)
    return _print(request, NOTICE, outcome, "費用のお知らせの印刷")


@confidential
@require_GET
def print_receipt(request: SignedInRequest, pk: int, row: int) -> HttpResponse:
    case = find_request(request, "print_receipt", pk)
    if case.erased_on:
        raise Http404
    payment = row_of(case.payments.standing().filter(kind=PaymentKind.RECEIVED), row)
    return _print(request, RECEIPT, payment, "領収書の印刷")


def _print(request: SignedInRequest, code: str, row: Outcome | Payment, purpose: str) -> HttpResponse:
    case = row.case
    case.opened_person = look_at_requester(case, purpose=purpose, actor=request.user)
    return sheet_pdf(request, code, row, f"{code}-{case.fiscal_year}-{case.serial}", back=case.get_absolute_url())
