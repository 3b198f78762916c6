"""Stores the facts from a department's follow-up report when the office confirms that it has read the report."""

from collections.abc import Mapping
from datetime import date

from django.db import transaction

from incidents.cases.services.reporting import edit_incident
from incidents.models import Incident
from incidents.timeline.services import review_new_facts
from nerima_core.history.write_context import Actor


@transaction.atomic
def adopt_new_facts(
    incident: Incident, *, values: Mapping[str, object], seen: int, lock: int, on: date, actor: Actor
) -> Incident:
    """Mark the department's new facts as reviewed, and save the changed `values` on the incident."""
    incident = review_new_facts(incident, seen=seen, actor=actor)
    if not values:
        return incident
    return edit_incident(incident, values=values, lock=lock, on=on, actor=actor)
