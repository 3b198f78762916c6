"""The names of the task queues in the TASKS setting."""

DEFAULT = "default"  # long work, and all that earlier releases have queued
MAIL = "mail"
INTERACTIVE = "interactive"  # a user is waiting for the result, as for a print

# `db_worker` serves all queues itself, and starts one more process for each of these.
RESERVED = (MAIL, INTERACTIVE)
