"""Works out which copies and postage a payment covers.

There is no rule for splitting a partial payment between them.
"""

from collections.abc import Sequence
from dataclasses import asdict
from datetime import date

from disclosures.execution.copy_prices import Quantity, handed_quantity
from disclosures.execution.handover_plans import HandoverPlan
from disclosures.letters.defaults import notified_postage
from disclosures.models import Execution, Method, Outcome, Payment


def receipt_values(outcome: Outcome, amount: int, paid_on: date) -> dict[str, int]:
    """Return the copy counts and postage to store on a new payment, so that they stay fixed on its receipt."""
    plan = HandoverPlan(outcome, paid_on)
    unpaid = [row for row, settlement in plan.account.settlements.items() if settlement.owed]
    quantity, postage = _covered(plan, amount, unpaid)
    return asdict(quantity) | {"postage": postage}


def paid_for(payment: Payment) -> tuple[Quantity, int]:
    """Return the quantity of copies and the postage that a disclosure requester's payment covers.

    If the payment has not stored them, they are worked out from the decision's charges and payments.
    """
    if payment.postage is not None:
        return Quantity(payment.sheets or 0, payment.colour_sheets or 0, payment.discs or 0), payment.postage
    plan = HandoverPlan(payment.outcome, payment.paid_on)
    executions = plan.account.paid_for.get(payment, [])
    if payment.execution and not payment.execution.is_removed:
        executions = [payment.execution]
    return _covered(plan, payment.amount, executions)


def _covered(plan: HandoverPlan, amount: int, executions: Sequence[Execution]) -> tuple[Quantity, int]:
    if len(executions) == 1:
        execution = executions[0]
        postage = execution.application.postage if execution.application else notified_postage(execution.outcome) or 0
        charge = execution.fee if execution.charge is None else execution.charge
        covers_postage = execution.method == Method.SENDING and postage <= amount == charge
        return handed_quantity(execution), postage if covers_postage else 0
    if not executions and amount == plan.cost:
        return plan.quantity(plan.due_documents), plan.postage(plan.method) or 0
    return Quantity(), 0
