"""Sent inside the transaction that undoes a step of a proposal, so that the meetings agree with it.

Each has the arguments `proposal`, `actor`, `action` and `reason`.
"""

from django.dispatch import Signal

result_undone = Signal()  # also `routes`
acceptance_undone = Signal()
withdrawal_undone = Signal()
