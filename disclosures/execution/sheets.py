"""The printed cost notice for the requester's copies, and the receipt for a payment."""

from datetime import date

from django.db.models import Q
from django.utils import timezone

from disclosures.execution.handover_plans import HandoverPlan
from disclosures.execution.receipts import paid_for
from disclosures.letters.facts import senders
from disclosures.models import Application, DisclosureRequest, Method, Outcome, Payment, PaymentKind
from nerima_core.common.wareki import format_date
from nerima_core.printing.sheets import Issued, Layout, Sheet, Values, register

NOTICE = "cost-notice"
RECEIPT = "cost-receipt"
_TEMPLATE = "disclosures/_sheet_cost.html"


def _yen(amount: int | None) -> str:
    return f"{amount:,}円" if amount else ""


def _head(case: DisclosureRequest, day: date) -> dict[str, str]:
    """Return the header values of a cost notice or receipt.

    The requester's name is included only if the caller has logged the access and set `opened_person`.
    """
    sender = senders(None, day)
    telephone = sender["ward_telephone"] and f"電話　{sender['ward_telephone']}"
    return {
        "contact": "\n".join(filter(None, [sender["office"], sender["ward_address"], telephone])),
        "day": format_date(day),
        "name": getattr(case, "opened_person", {}).get("name", ""),
        "sender": f"{sender['ward']}　{sender['office']}",
        "number": case.number,
    }


def _notice_values(outcome: Outcome) -> Values:
    plan = HandoverPlan(outcome, timezone.localdate())
    postage = plan.postage(plan.method)
    person = getattr(outcome.case, "opened_person", {})
    return _head(outcome.case, plan.today) | {
        "postcode": person.get("postcode", ""),
        "address": person.get("address", ""),
        "method": Method(plan.method).label if plan.method else "",
        "copies": str(plan.quantity(plan.due_documents)),
        "copy_cost": _yen(plan.cost and plan.cost - (postage or 0)),
        "postage": _yen(postage),
        "credit": _yen(plan.account.credit),
        "amount": "" if plan.unpaid is None else f"{plan.unpaid:,}円",
        "payment": plan.schedule.payment if plan.schedule else "",
    }


def _receipt_values(payment: Payment) -> Values:
    copies, postage = paid_for(payment)
    amount = _yen(payment.amount) + (f"（うち送付の費用{_yen(postage)}）" if postage else "")
    return _head(payment.case, payment.paid_on) | {"copies": str(copies), "amount": amount}


def _context(values: Values, layout: Layout, baseline: Values | None = None) -> dict[str, object]:
    wording = layout["wording"]
    # A JSON column may not keep the order of its keys.
    names = ("number", "method", "copies", "copy_cost", "postage", "credit", "amount", "payment")
    rows = [(name, wording["labels"][name], values[name]) for name in names if values.get(name)]
    return {"sheet": layout, "head": values, "lead": wording["phrases"]["lead"], "rows": rows}


def _sample(layout: Layout) -> Values:
    return dict.fromkeys(layout["wording"]["labels"], "（見本）") | {"day": "令和○年○月○日", "name": "見本　花子"}


def register_cost_sheets() -> None:
    applied = Application.objects.standing().filter(case__erased_on=None).values("outcome")
    register(
        Sheet(
            code=NOTICE,
            title="費用のお知らせ",
            template=_TEMPLATE,
            queryset=Outcome.objects.filter(pk__in=applied).all,
            values=_notice_values,
            context=_context,
            form_date=lambda outcome: None,
            label=str,
            sample=_sample,
        )
    )
    register(
        Sheet(
            code=RECEIPT,
            title="領収書",
            template=_TEMPLATE,
            queryset=Payment.objects.standing().filter(kind=PaymentKind.RECEIVED).all,
            values=_receipt_values,
            context=_context,
            form_date=lambda payment: payment.paid_on,
            label=str,
            sample=_sample,
            issued=Issued(Payment, Q()),
        )
    )
