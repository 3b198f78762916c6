"""Signals that the background tasks send when the worker runs them; `notices.receivers` does the work.

Jobs and the nightly run enqueue their own tasks, so the tasks cannot import them.
"""

from django.dispatch import Signal

job_due = Signal()  # sent with `job_pk`
night_due = Signal()
hour_due = Signal()
chore_due = Signal()  # sent with the periodic job's `name`
