"""再発回数: how often the same happened in the months up to a case — 「BCCの設定誤り：24か月で4回目」."""

from calendar import monthrange
from collections.abc import Sequence
from datetime import date, timedelta
from functools import reduce
from operator import or_
from typing import NamedTuple

from django.db.models import Count, Q

from incidents.models import Incident, IncidentDepartment, IncidentStatus, Part
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules

MONTHS = 24
_MOST_SHOWN = 5


class Repeats(NamedTuple):
    """A line for each thing that has happened again, and the latest of the other incidents that were counted."""

    lines: Sequence[str] = ()
    others: Sequence[Incident] = ()


def repeats(incident: Incident, shares: Sequence[IncidentDepartment], actor: Actor) -> Repeats:
    """The same cause, and the same kind in the same 所管 (`shares`), among the standing cases in sight of `actor`.

    Counted are those that occurred in the MONTHS up to and including when `incident` did, itself among them: what is
    known only as a month lies in it as a whole. Nothing for a case that was cancelled.
    """
    ended = incident.occurred_on.end or incident.occurred_on.start
    asked = _asked(incident, shares)
    if incident.status == IncidentStatus.CANCELLED or ended is None or not asked:
        return Repeats()
    since = months_before(ended + timedelta(days=1), MONTHS)
    rows = rules.permitted(Incident.objects.standing(), actor, "view_incident").filter(reduce(or_, asked.values()))
    rows = rows.filter(occurred_on__start__range=(since.isoformat(), ended.isoformat())).exclude(pk=incident.pk)
    counts = rows.aggregate(**{f"of_{at}": Count("pk", filter=one) for at, one in enumerate(asked.values())})
    before = dict(zip(asked, counts.values(), strict=True))
    lines = [f"{what}：{MONTHS}か月で{count + 1}回目" for what, count in before.items() if count]
    return Repeats(lines, list(rows.select_related("department").order_by("-occurred_on__start", "-pk")[:_MOST_SHOWN]))


def months_before(day: date, months: int) -> date:
    """The day `months` earlier; the last of its month where that has no such day."""
    year, month = divmod(day.year * 12 + day.month - 1 - months, 12)
    return date(year, month + 1, min(day.day, monthrange(year, month + 1)[1]))


def _asked(incident: Incident, shares: Sequence[IncidentDepartment]) -> dict[str, Q]:
    """By the words of what is counted, which cases count."""
    found = {}
    if incident.cause_code:
        found[incident.cause_code.name] = Q(cause_code=incident.cause_code_id)
    # Who only supervises or entrusted the work did not make the mistake again.
    where = [share for share in shares if share.part == Part.OCCURRED] or shares
    if where:
        what = f"{incident.kind.name}（{'、'.join(share.name for share in where)}）"
        same = IncidentDepartment.objects.filter(reduce(or_, map(_same_as, where)), is_removed=False)
        found[what] = Q(kind=incident.kind_id, pk__in=same.order_by().values("incident"))
    return found


def _same_as(share: IncidentDepartment) -> Q:
    """Two that bear one name at the same time are two; one that bears it after the other goes on with its work."""
    mine = share.department
    if mine is None:
        return Q(name=share.name)
    theirs = Q(department=None)
    if mine.valid_to is not None:
        theirs |= Q(department__valid_from__gte=mine.valid_to)
    if mine.valid_from is not None:
        theirs |= Q(department__valid_to__lte=mine.valid_from)
    return Q(department=mine) | Q(name=share.name) & theirs
