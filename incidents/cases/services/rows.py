"""事故の部分の書き込み: the case under its lock, its 所管 and its 件数・人数, row by row."""

from collections.abc import Sequence
from typing import Any

from django.utils import timezone

from incidents.cases.figure_type import Figure
from incidents.cases.figures import of
from incidents.cases.sharing import Shared
from incidents.cases.tying import tied
from incidents.models import Counted, Incident, IncidentDepartment, Quantity
from nerima_core.exchange.departments import DepartmentBook
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import Department


class RowGone(DomainError):
    """取り消された行: somebody took it out meanwhile."""

    default_message = "この行は、別の画面で取り消されています。"


def locked_row(row: Any, actor: Actor, action: str) -> Any:
    """A line of a case (an event, a telling, a measure) as it stands, its case under lock. Raises RowGone."""
    incident = lock_and_authorize(row.incident, actor, action)
    found = type(row).objects.in_use().select_related("incident").filter(pk=row.pk, incident=incident).first()
    if found is None:
        raise RowGone
    return found


def name_departments(
    incident: Incident,
    shared: Sequence[Shared],
    actor: Actor,
    action: str,
    reason: str = "",
    own: Department | None = None,
) -> list[IncidentDepartment]:
    """Exactly these 所管 in this order, each tied to the department of that name where there is one.

    `own`: the department that reported the case; its name means none other that bears it.
    """
    before = {row.name: row for row in incident.departments.filter(is_removed=False)}
    named = {one.name for one in shared}
    for row in before.values():
        if row.name not in named:
            row.is_removed = True
            row.save_as(actor, action=action, reason=reason)
    new = named - before.keys() - ({own.name} if own else set())
    known = tied(DepartmentBook(), new, incident.occurred_on, timezone.localdate()) if new else {}
    if own is not None:
        known[own.name] = own
    rows = []
    for place, one in enumerate(shared):
        row = before.get(one.name) or IncidentDepartment(
            incident=incident, name=one.name, department=known.get(one.name)
        )
        rows.append(row)
        if row.pk is None or (row.position, row.part) != (place, one.part):
            row.store_as(actor, action=action, reason=reason, position=place, part=one.part)
    return rows


def count(
    incident: Incident, figures: Sequence[Figure], counted: Counted, actor: Actor, action: str, reason: str = ""
) -> None:
    """Exactly these figures in this order; what stands already is not written again."""
    before = list(incident.quantities.filter(is_removed=False, counted=counted))
    if [_as_printed(of(row)) for row in before] == [_as_printed(figure) for figure in figures]:
        return
    for row in before:
        row.is_removed = True
        row.save_as(actor, action=action, reason=reason)
    for place, figure in enumerate(figures):
        row = Quantity(incident=incident, counted=counted, position=place, **figure._asdict())
        row.store_as(actor, action=action, reason=reason)


def _as_printed(figure: Figure) -> Figure:
    """A text does not say of a figure that it is no breakdown, so the same text sent again changes nothing."""
    return figure._replace(is_breakdown=bool(figure.is_breakdown))
