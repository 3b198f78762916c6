"""Stores what a department's further report has shown, as the office confirms that it has read it."""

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
    """`review_new_facts`, and `edit_incident` for the `values` that have changed."""
    incident = review_new_facts(incident, seen=seen, actor=actor)
    if not values:
        return incident
    return edit_incident(incident, values=values, lock=lock, on=on, actor=actor)
