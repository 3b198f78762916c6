"""The queues of the setting TASKS."""

DEFAULT = "default"  # long work, and all that earlier releases have queued
MAIL = "mail"
INTERACTIVE = "interactive"  # somebody waits at the screen, as for a print

# `db_worker` serves all queues itself, and starts one more process for each of these.
RESERVED = (MAIL, INTERACTIVE)
