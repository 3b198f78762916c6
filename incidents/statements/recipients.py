"""To how many persons a 本人通知 goes."""

from django.utils import timezone

from dispatches import kinds
from dispatches.services.rows import of_draft
from incidents.duties.facts import persons_of
from incidents.duties.standing import duties_of
from incidents.models import Statement


def notice_recipients(statement: Statement) -> int | None:
    """Those who are still owed one; None while the count is not exact."""
    counted = persons_of(statement.incident.quantities.filter(is_removed=False))
    if not counted or counted.least != counted.most:
        return None
    left = duties_of(statement.incident, timezone.localdate()).notice.gap.persons
    if replaced := of_draft(kinds.get(Statement.PAPER_KIND), statement).replaces:
        left = replaced.options.get("persons") or left  # a correction goes to those who had the paper
    return left or counted.least
