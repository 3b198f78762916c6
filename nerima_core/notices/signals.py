"""Sent by the tasks when the worker reaches them, and received in `notices.receivers`.

Jobs and the nightly run enqueue their own tasks, so the tasks cannot import them.
"""

from django.dispatch import Signal

job_due = Signal()  # job_pk
night_due = Signal()
hour_due = Signal()
chore_due = Signal()  # name
