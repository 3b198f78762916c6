"""Helpers for an event that affects the data of several organs (実施機関).

Each organ has its own incident, with its own reports and deadlines.
"""

from collections.abc import Sequence

from django.db.models import Q, QuerySet
from django.utils import timezone

from incidents.cases.sharing import Shared
from incidents.cases.tying import tied
from incidents.duties.responsible_organs import holders_of, organ_key
from incidents.models import Incident, Part
from nerima_core.exchange.departments import DepartmentBook
from nerima_core.organization.models import Department


def organ_of(department: Department) -> str:
    return organ_key(department.lineage[-1].name)


def organs_of(incident: Incident) -> list[str]:
    """Return the names of the organs (実施機関) that hold the incident's data.

    The first usually signs its documents.
    """
    return list(dict.fromkeys(holder.organ for holder in holders_of([incident.pk])[incident.pk] if holder.organ))


def added_from_other_organ(incident: Incident, shared: Sequence[Shared]) -> Department | None:
    """Return the first department in `shared` that would add another organ (実施機関) to the incident, or None.

    Moving the whole incident to one other organ does not count as adding.
    """
    names = [share.name for share in shared if share.part != Part.SUPERVISES]
    if len(names) < 2:
        return None
    departments = tied(DepartmentBook(), names, incident.occurred_on, timezone.localdate()).values()
    present = organs_of(incident)
    added = [department for department in departments if organ_of(department) not in present]
    is_replaced = len(added) == len(names) and len({organ_of(department) for department in added}) == 1
    return added[0] if added and present and not is_replaced else None


def related_incidents(incident: Incident) -> QuerySet[Incident]:
    keys = [key for key in (incident.pk, incident.related_to_id) if key]
    return Incident.objects.standing().filter(Q(pk__in=keys) | Q(related_to__in=keys)).exclude(pk=incident.pk)
