"""再発回数: how often the same happened in the months up to a case — 「BCCの設定誤り：24か月で4回目」."""

from calendar import monthrange
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta

from django.db.models import Count, Q

from incidents.cases.similar import shared_by
from incidents.models import Incident, IncidentDepartment, IncidentStatus, Part
from nerima_core.history.writing import Actor
from nerima_core.organization import rules

MONTHS = 24
MOST_MONTHS = 120


@dataclass(frozen=True)
class Repeat:
    """回数: what happened again, and the how manieth time in the months this case is."""

    what: str
    times: int
    months: int

    def __str__(self) -> str:
        """「BCCの設定誤り：24か月で4回目」."""
        return f"{self.what}：{self.months}か月で{self.times}回目"


def repeats(
    incident: Incident, shares: Sequence[IncidentDepartment], actor: Actor, months: int = MONTHS
) -> list[Repeat]:
    """The same cause, and the same kind in the same 所管 (`shares`), among the standing cases in sight of `actor`.

    Counted are those that occurred in the `months` up to and including when `incident` did, itself among them: what is
    known only as a month lies in it as a whole. Nothing for a case that was cancelled. One statement.
    """
    begun, ended = incident.occurred_on.start, incident.occurred_on.end or incident.occurred_on.start
    if incident.status == IncidentStatus.CANCELLED or begun is None or ended is None:
        return []
    asked = _asked(incident, shares)
    since = months_before(ended + timedelta(days=1), months)
    anything = Q(pk__in=[])
    for condition in asked.values():
        anything |= condition
    rows = rules.permitted(Incident.objects.standing(), actor, "view_incident").filter(anything)
    rows = rows.filter(occurred_on__start__range=(since.isoformat(), ended.isoformat()))
    counts = rows.aggregate(**{f"of_{at}": Count("pk", filter=one) for at, one in enumerate(asked.values())})
    return [Repeat(what, counts[f"of_{at}"], months) for at, what in enumerate(asked)]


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
        found[what] = Q(kind=incident.kind_id) & shared_by(where)
    return found
