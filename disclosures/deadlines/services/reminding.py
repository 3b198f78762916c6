"""期限の通知 of the requests alone, for `send_request_reminders`. The worker sends it with all other reminders."""

from datetime import date

from nerima_core.history.write_context import SYSTEM, Actor
from nerima_core.organization import rules
from nerima_core.web.tasks import reminders


def remind_request_ends(day: date, *, actor: Actor = SYSTEM) -> int:
    """Returns of how many requests somebody was reminded. Nobody is reminded twice."""
    rules.require_action(actor, "remind_request_ends")
    return reminders.send_deadlines(day, lambda source: source.code == "requests")
