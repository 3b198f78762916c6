"""Keep each execution's fee and day of payment in line with the payments of its decision."""

from datetime import date

from disclosures.cases.services.entries import write
from disclosures.execution.payment_balances import Account
from disclosures.models import Execution, Outcome, Payment
from nerima_core.history.write_context import Actor


def pay_rest(execution: Execution, kind: str, paid_on: date, actor: Actor, action: str) -> None:
    """Record what an execution of a locked request still owes as received or waived."""
    if owed := Account(execution.outcome).settlements[execution].owed:
        values = {"execution": execution, "kind": kind, "amount": owed, "paid_on": paid_on}
        write(Payment(case=execution.case, outcome=execution.outcome), actor, action, values, {})


def settle(outcome: Outcome, actor: Actor, action: str, reason: str = "") -> Account:
    """Store the account's result in its executions, from which lists, tasks and the yearly figures read it."""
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
