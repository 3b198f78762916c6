"""Whom a notice reaches when it is issued."""

from incidents.duties.facts import persons_of
from incidents.models import Statement
from incidents.statements.recipients import checked_reach


def addressed_by(notice: Statement, recipients: int | None, reach: str) -> dict[str, object]:
    """Return its `coverage`: the group, and the number unless it goes to all."""
    counted = persons_of(notice.incident.quantities.filter(is_removed=False))
    reach = checked_reach(notice, reach, recipients)
    least = counted.least or counted.most if counted else None  # an upper bound has no least
    # Only the correction of an earlier release's notice has no group.
    is_for_all = not reach and least and recipients and recipients >= least
    return {"reach": reach, "recipients": None if is_for_all else recipients or None}
