"""The cases that lead to an incident, such as a complaint. Their dates may show that the incident was known earlier."""

from dataclasses import dataclass
from datetime import date
from typing import Any, NamedTuple

from django.db.models import OuterRef, QuerySet, Subquery

from incidents.duties.asking import knowing
from incidents.models import Incident, SpreadAnswer
from nerima_core.common.wareki import format_date


@dataclass(frozen=True)
class Origin:
    """A kind of case that can lead to an incident, such as a complaint.

    `day_field` is that case's date. `knowing_field` is the incident's "date known" field that the date can correct.
    """

    rows: QuerySet[Any]
    incident_field: str
    day_field: str
    day_label: str
    knowing_field: str

    @property
    def view_action(self) -> str:
        return f"view_{self.rows.model._meta.model_name}"

    @property
    def annotation(self) -> str:
        return f"first_{self.rows.model._meta.model_name}_on"

    def of(self, incident: Incident | OuterRef) -> QuerySet[Any]:
        return self.rows.filter(**{self.incident_field: incident}).order_by(self.day_field)


# Higher-level apps append their own kinds at startup.
ORIGINS = [Origin(SpreadAnswer.objects.all(), "found", "answered_on", "横展開の回答日", "department_knew_on")]


class EarlierDay(NamedTuple):
    origin: Origin
    day: date
    counted_from: date

    def __str__(self) -> str:
        return (
            f"{self.origin.day_label}（{format_date(self.day)}）は、"
            f"この事故を知った日（{format_date(self.counted_from)}）より前です。"
        )


def with_origin_days(incidents: QuerySet[Incident]) -> QuerySet[Incident]:
    """Annotate the incidents with the earliest date of each kind of source case, which saves a query per kind."""
    days = {origin.annotation: Subquery(origin.of(OuterRef("pk")).values(origin.day_field)[:1]) for origin in ORIGINS}
    annotated: QuerySet[Incident] = incidents.annotate(**days)
    return annotated


def first_day(incident: Incident, origin: Origin) -> date | None:
    day: date | None
    if hasattr(incident, origin.annotation):
        day = getattr(incident, origin.annotation)
    else:
        day = origin.of(incident).values_list(origin.day_field, flat=True).first()
    return day


def earlier_day(incident: Incident) -> EarlierDay | None:
    """Return the earliest date of a case that led to the incident, if it precedes the incident's "date known".

    Such a case is a complaint, for example. Dates that the office has dismissed are ignored. Return None if there is
    none.
    """
    counted_from = knowing(incident).day
    found = []
    for origin in ORIGINS:
        day = first_day(incident, origin)
        if day and incident.dismissed_knowing_on:
            day = _first_undismissed_day(incident, origin)
        if day and counted_from and day < counted_from:
            found.append(EarlierDay(origin, day, counted_from))
    return min(found, key=lambda earlier: earlier.day, default=None)


def _first_undismissed_day(incident: Incident, origin: Origin) -> date | None:
    """Return the earliest date of the cases of this kind, such as complaints, that led to the incident, or None.

    Dates that the office has ever dismissed as the day on which it knew of the incident are skipped. The incident
    stores only the last of those, so the others are read from its history.
    """
    dismissed = Incident.history.filter(id=incident.pk, dismissed_knowing_on__isnull=False)
    rows = origin.of(incident).exclude(**{f"{origin.day_field}__in": dismissed.values("dismissed_knowing_on")})
    day: date | None = rows.values_list(origin.day_field, flat=True).first()
    return day
