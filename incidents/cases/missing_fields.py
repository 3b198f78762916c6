"""Finds the fields that must be filled in before an incident can be closed, so that a short form can ask
only for them.
"""

from incidents.cases.services.reporting import missing_facts
from incidents.duties.standing import Duties
from incidents.models import Incident

CLOSING = "closing"
_FIELDS = {"原因": "cause", "件数・人数": "quantities", "所管": "departments", "発覚日": "noticed_on"}


def for_closing(incident: Incident, duties: Duties) -> dict[str, str]:
    """Return a dict from field name to label for the fields that are still needed to close the incident.

    `incident` must have the `counts` and `shares` attributes loaded.
    """
    parts = {"has_figures": bool(incident.counts), "has_departments": bool(incident.shares)}  # type: ignore[attr-defined]
    labels = missing_facts(incident, **parts) + (["発覚日"] if duties.lacks_the_day else [])
    return {_FIELDS[label]: label for label in labels}
