"""Balances the payments for a decision against the charges of its executions.

An execution that was stored with its own `paid_on` and no `charge` counts as paid, and is left out.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date

from disclosures.cases import prefetches
from disclosures.models import DisclosureRequest, Execution, Outcome, Payment, PaymentKind, Revision


@dataclass
class Settlement:
    charge: int
    owed: int
    waived: int = 0
    last_paid_on: date | None = None


class Account:
    """The balance of a requester's payments and the charges for copies under one disclosure decision.

    A decision shares its account with those that it replaced, so that no payment is lost.
    """

    def __init__(self, outcome: Outcome) -> None:
        self.outcome = outcome
        case = outcome.case
        outcomes = {row.pk: row for row in prefetches.all_rows(case, "outcomes")}
        self.key = _first_key(outcome, outcomes)
        keys = {key for key, row in outcomes.items() if _first_key(row, outcomes) == self.key}
        self.payments = [row for row in prefetches.active_rows(case, "payments") if row.outcome_id in keys]
        self.settlements: dict[Execution, Settlement] = {}
        for execution in prefetches.active_rows(case, "executions"):
            if execution.outcome_id in keys and not is_self_paid(execution):
                charge = execution.fee if execution.charge is None else execution.charge
                self.settlements[execution] = Settlement(charge, owed=charge)
        self.paid_for: dict[Payment, list[Execution]] = {payment: [] for payment in self.payments}
        self._unused = self._after_refunds()
        self._allocate()

    def total(self, kind: str) -> int:
        return sum(payment.amount for payment in self.payments if payment.kind == kind)

    @property
    def owed(self) -> int:
        """The amount in yen that the requester still owes for the disclosures carried out so far."""
        return sum(settlement.owed for settlement in self.settlements.values())

    @property
    def credit(self) -> int:
        """The amount in yen that was received or waived but not yet applied to the charge for any disclosure."""
        return sum(self._unused.values())

    @property
    def refundable(self) -> int:
        return sum(amount for payment, amount in self._unused.items() if payment.kind == PaymentKind.RECEIVED)

    def _after_refunds(self) -> dict[Payment, int]:
        """Return the amount of each waiver and receipt, with refunds deducted from the latest receipts.

        Waivers come first, so that they are used up first and any surplus is refundable money.
        """
        waivers = {row: row.amount for row in self.payments if row.kind == PaymentKind.WAIVED}
        receipts = {row: row.amount for row in self.payments if row.kind == PaymentKind.RECEIVED}
        refunded = self.total(PaymentKind.REFUNDED)
        for payment in reversed(receipts):
            part = min(refunded, receipts[payment])
            receipts[payment] -= part
            refunded -= part
        return waivers | receipts

    def _allocate(self) -> None:
        pairs = [(payment, execution) for payment in self._unused for execution in self.settlements]
        for payment, execution in sorted(pairs, key=lambda pair: pair[0].execution_id != pair[1].pk):
            settlement = self.settlements[execution]
            part = min(settlement.owed, self._unused[payment])
            settlement.owed -= part
            self._unused[payment] -= part
            if payment.kind == PaymentKind.WAIVED:
                settlement.waived += part
            elif part:
                self.paid_for[payment].append(execution)
                settlement.last_paid_on = max(payment.paid_on, settlement.last_paid_on or date.min)


def is_self_paid(execution: Execution) -> bool:
    return execution.charge is None and execution.paid_on is not None


def accounts_of(case: DisclosureRequest) -> list[Account]:
    accounts = [Account(outcome) for outcome in prefetches.active_rows(case, "outcomes")]
    return list({account.key: account for account in accounts}.values())


def _first_key(outcome: Outcome, outcomes: Mapping[int, Outcome]) -> int:
    while outcome.earlier_id and outcome.revision != Revision.SUPPLEMENT:
        outcome = outcomes[outcome.earlier_id]
    return int(outcome.pk)
