"""Signals sent inside the transaction that undoes a proposal's step, so that the meetings can be updated to match.

Each has the arguments `proposal`, `actor`, `action` and `reason`.
"""

from django.dispatch import Signal

result_undone = Signal()  # also has the argument `routes`
acceptance_undone = Signal()
withdrawal_undone = Signal()
