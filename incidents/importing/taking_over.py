"""事故の引き継ぎ: cases that come from a printed table, closed as the office closed them; new, or corrected."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from incidents.cases.figure_type import Figure
from incidents.cases.services.items import ItemChange, count_item_change
from incidents.cases.services.rows import count, name_departments
from incidents.cases.sharing import Shared
from incidents.models import CauseCertainty, Counted, Incident, IncidentDepartment, IncidentStatus, Quantity
from nerima_core.exchange.lives import ACTION
from nerima_core.history.bulk import create_all_as
from nerima_core.history.write_context import Actor
from nerima_core.organization.models import Department


@dataclass(frozen=True)
class TableCase:
    """表の事故: what is written for one row; nothing of it is saved yet."""

    incident: Incident
    shares: Sequence[IncidentDepartment]
    quantities: Sequence[Quantity]


def closed_case(
    *,
    shared: Sequence[Shared],
    figures: Iterable[Figure],
    known: Mapping[str, Department],
    token: UUID,
    **values: Any,
) -> TableCase:
    """終了した事故 of a table: `values` are fields of Incident, kind among them.

    `known`: the departments by the names as printed; of the others only the name is kept.
    """
    incident = Incident(
        title=title_of(str(values["kind"]), shared),
        department=known.get(shared[0].name),
        status=IncidentStatus.CLOSED,
        cause_certainty=CauseCertainty.UNKNOWN if values.get("cause") == "不明" else CauseCertainty.CONFIRMED,
        token=token,
        **values,
    )
    shares = [
        IncidentDepartment(
            incident=incident, name=one.name, part=one.part, department=known.get(one.name), position=place
        )
        for place, one in enumerate(shared)
    ]
    quantities = [
        Quantity(incident=incident, position=place, **figure._asdict()) for place, figure in enumerate(figures)
    ]
    return TableCase(incident, shares, quantities)


def title_of(kind: str, shared: Sequence[Shared]) -> str:
    """件名 of a case whose table has none: 「紛失（石神井保健相談所）」."""
    return f"{kind}（{shared[0].name}）" if shared else kind


def take_over(cases: Sequence[TableCase], *, actor: Actor, reason: str) -> None:
    """Write new cases with their parts, in the present transaction; they were cleaned by whoever read them."""
    create_all_as([case.incident for case in cases], actor, action=ACTION, reason=reason)
    create_all_as([row for case in cases for row in case.shares], actor, action=ACTION, reason=reason)
    create_all_as([row for case in cases for row in case.quantities], actor, action=ACTION, reason=reason)


def correct(
    incident: Incident, *, shared: Sequence[Shared], figures: Sequence[Figure], actor: Actor, reason: str
) -> None:
    """訂正 of a closed case whose changed fields stand in `incident`, not saved yet. Raises ValidationError.

    A case that no department reported belongs to the first of its 所管, also after these were put right.
    """
    incident.check_lock(incident.lock)
    stored = Incident.objects.get(pk=incident.pk)
    # A file cannot say what its change did, so the duties are judged again.
    count_item_change(incident, stored.data_items, ItemChange.ADDED)
    shares = name_departments(incident, shared, actor, ACTION, reason)
    if not Incident.history.filter(id=incident.pk, action="report_incident").exists():
        incident.department = shares[0].department
    count(incident, figures, Counted.AFFECTED, actor, ACTION, reason)
    incident.store_as(actor, action=ACTION, reason=reason)
