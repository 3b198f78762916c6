"""Stores a count that was first entered with the questions about the duties."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from django.db import transaction

from incidents.cases.figures import Figure
from incidents.cases.services.reporting import edit_incident
from incidents.duties.services.duties import settle_duties
from incidents.models import Incident
from nerima_core.history.writing import Actor


@transaction.atomic
def count_and_settle_duties(
    incident: Incident,
    *,
    figures: Sequence[Figure],
    handled: Sequence[Figure],
    lock: int,
    on: date,
    actor: Actor,
    **answers: Any,
) -> Incident:
    """Store the figures, and then call `settle_duties` with `answers`."""
    incident = edit_incident(
        incident,
        values={},
        figures=figures,
        handled=handled,
        lock=lock,
        on=on,
        actor=actor,
    )
    return settle_duties(incident, lock=incident.lock, on=on, actor=actor, **answers)
