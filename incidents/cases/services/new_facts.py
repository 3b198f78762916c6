"""Stores the facts from a department's follow-up report when the office confirms that it has read the report."""

from collections.abc import Mapping, Sequence
from datetime import date

from django.db import transaction

from incidents.cases.figure_type import Figure
from incidents.cases.services.reporting import edit_incident
from incidents.models import Incident
from incidents.timeline.services import review_new_facts
from nerima_core.history.write_context import Actor


@transaction.atomic
def adopt_new_facts(
    incident: Incident,
    *,
    values: Mapping[str, object],
    seen: int,
    lock: int,
    on: date,
    actor: Actor,
    figures: Sequence[Figure] | None = None,
    handled: Sequence[Figure] | None = None,
) -> Incident:
    """Mark the department's new facts as reviewed, and save the changed `values` and any new counts on the incident."""
    incident = review_new_facts(incident, seen=seen, actor=actor)
    if not values and figures is None:
        return incident
    return edit_incident(incident, values=values, figures=figures, handled=handled, lock=lock, on=on, actor=actor)
