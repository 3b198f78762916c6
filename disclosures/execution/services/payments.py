"""Record and revoke payments for copies, record that the cost was notified, and revoke executions."""

from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from disclosures.appeals.current_decision import decision_in_force, first_notified_on
from disclosures.cases.services.entries import take_back, write
from disclosures.cases.services.rows import locked_row, require_day
from disclosures.execution.handover_plans import HandoverPlan
from disclosures.execution.payment_balances import Account, is_self_paid
from disclosures.execution.receipts import receipt_values
from disclosures.execution.services.settlements import settle
from disclosures.models import Execution, Outcome, Payment, PaymentKind
from nerima_core.history.errors import DomainError, StalePage
from nerima_core.history.write_context import Actor


@transaction.atomic
def record_payment(
    outcome: Outcome,
    *,
    amount: int,
    paid_on: date,
    on: date,
    actor: Actor,
    kind: str = PaymentKind.RECEIVED,
    seen: int,
) -> Payment:
    """Record money received, waived or refunded for a decision's copies.

    `seen` is the number of payments that the page showed, and detects a stale page.
    """
    outcome = locked_row(outcome, actor, "record_payment")
    account = Account(outcome)
    label = PaymentKind(kind).label
    if seen != len(account.payments):
        raise DomainError(
            "画面を開いた後に、費用の登録が変わりました。請求のページで確認してから、開き直してください。"
        )
    if amount < 1:
        raise ValidationError({"amount": "1円以上の額を入力してください。"})
    if kind == PaymentKind.REFUNDED:
        if amount > account.refundable:
            raise ValidationError({"amount": f"還付できるのは、実施に充てていない{account.refundable:,}円までです。"})
        if paid_on < min(row.paid_on for row in account.payments if row.kind == PaymentKind.RECEIVED):
            raise ValidationError({"paid_on": "還付した日が、費用の受領日より前です。"})
    elif not (account.owed or (decision_in_force(outcome).discloses and first_notified_on(outcome))):
        raise DomainError(f"費用の{label}は、開示する決定を通知した後に登録してください。")
    require_day(outcome.case, f"{label}した日", paid_on, on)
    values = {"outcome": outcome, "kind": kind, "amount": amount, "paid_on": paid_on}
    if kind == PaymentKind.RECEIVED:
        values |= receipt_values(outcome, amount, paid_on)
    payment: Payment = write(Payment(case=outcome.case), actor, "record_payment", values, {})
    settle(outcome, actor, "record_payment")
    return payment


@transaction.atomic
def tell_cost(outcome: Outcome, *, on: date, actor: Actor, seen: str) -> Outcome:
    """Record that the requester was notified of the current cost of the copies.

    Raises DomainError if there is no amount to notify, and StalePage if `seen`, the cost that the page showed, is out
    of date.
    """
    outcome = locked_row(outcome, actor, "tell_cost")
    plan = HandoverPlan(outcome, on)
    if not (plan.is_offered and plan.unpaid):
        raise DomainError("お知らせする額がありません。額が未定のときは、申出の登録で費用を入力してください。")
    if seen != str(plan.cost):
        raise StalePage
    write(outcome.case, actor, "tell_cost", {"told_cost": plan.cost}, {})
    return outcome


@transaction.atomic
def remove_payment(payment: Payment, *, reason: str, actor: Actor) -> Payment:
    payment = take_back(locked_row(payment, actor, "remove_payment"), actor, "remove_payment", reason)
    account = settle(payment.outcome, actor, "remove_payment", reason)
    if account.total(PaymentKind.REFUNDED) > account.total(PaymentKind.RECEIVED):
        raise DomainError("この受領について、還付が登録されています。先に還付を取り消してください。")
    return payment


@transaction.atomic
def remove_execution(execution: Execution, *, reason: str, actor: Actor, keeps_payment: bool) -> Execution:
    """Revoke the record that documents were disclosed (開示の実施). Separately recorded payments remain.

    A fee that was entered as paid on that record itself is kept, as a new Payment, only if `keeps_payment` is true.
    """
    action = "remove_execution"
    execution = take_back(locked_row(execution, actor, action), actor, action, reason)
    if keeps_payment and is_self_paid(execution):
        values = {"kind": PaymentKind.RECEIVED, "amount": execution.fee, "paid_on": execution.paid_on}
        write(Payment(case=execution.case, outcome=execution.outcome), actor, "record_payment", values, {})
    settle(execution.outcome, actor, action, reason)
    return execution
