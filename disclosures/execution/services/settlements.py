"""Keep each execution's fee and payment date consistent with the payments recorded for its decision."""

from datetime import date

from disclosures.cases.services.entries import write
from disclosures.execution.payment_balances import Account
from disclosures.models import Execution, Outcome, Payment
from nerima_core.history.write_context import Actor


def pay_rest(execution: Execution, kind: str, paid_on: date, actor: Actor, action: str) -> None:
    """Record what is still owed for a disclosure that was carried out (開示の実施) as received or waived, by `kind`.

    The caller must have locked the disclosure request.
    """
    if owed := Account(execution.outcome).settlements[execution].owed:
        values = {"execution": execution, "kind": kind, "amount": owed, "paid_on": paid_on}
        write(Payment(case=execution.case, outcome=execution.outcome), actor, action, values, {})


def settle(outcome: Outcome, actor: Actor, action: str, reason: str = "") -> Account:
    """Update the fee and payment date of each disclosure carried out (開示の実施) under a decision, from its payments.

    Return the decision's Account of charges and payments. Lists, to-dos and the yearly figures read the stored values.
    """
    account = Account(outcome)
    for execution, settlement in account.settlements.items():
        fee = settlement.charge - settlement.waived
        paid_on = None if settlement.owed else settlement.last_paid_on
        if (fee, paid_on) != (execution.fee, execution.paid_on):
            waived = execution.fee + (execution.waived or 0) - fee
            charge = settlement.charge if paid_on or settlement.waived else None
            execution.store_as(
                actor, action=action, reason=reason, charge=charge, fee=fee, waived=waived or None, paid_on=paid_on
            )
    return account
