"""組織改正と事故: a case keeps the department that had it; the successor sees it and goes on with it."""

from collections.abc import Collection
from datetime import date

from django.db.models import QuerySet

from incidents.models import Incident, IncidentDepartment, IncidentStatus, Measure, SpreadAnswer
from nerima_core.organization import reassignment
from nerima_core.organization.reassignment import Share, Way

_UNDER_WAY = [IncidentStatus.REPORTED, IncidentStatus.OPEN]


def register_shares() -> None:
    """Called when the application starts."""
    reassignment.register(
        Incident,
        Share("department", "対応中の事故", Way.FOLLOWS, _under_way, "view_incident", str, needs_successor=True),
        Share("department", "終了した事故", Way.FOLLOWS, _over, "view_incident", str),
    )
    reassignment.register(
        IncidentDepartment,
        Share("department", "所管に入っている事故", Way.FOLLOWS, _shared, "view_incident", _title),
    )
    reassignment.register(
        Measure,
        Share("department", "未完了の再発防止策", Way.FOLLOWS, _promised, "view_measure", str, needs_successor=True),
    )
    reassignment.register(
        SpreadAnswer,
        Share(
            "department", "回答を待っている横展開の照会", Way.FOLLOWS, _asked, "view_spreadanswer", _asked_title,
            needs_successor=True,
        ),
        Share("department", "横展開への回答", Way.FOLLOWS, _answered, "view_spreadanswer", _asked_title),
    )  # fmt: skip


def _under_way(departments: Collection[int], on: date) -> QuerySet:
    return Incident.objects.filter(department__in=departments, status__in=_UNDER_WAY).order_by("pk")


def _over(departments: Collection[int], on: date) -> QuerySet:
    return Incident.objects.filter(department__in=departments).exclude(status__in=_UNDER_WAY).order_by("pk")


def _shared(departments: Collection[int], on: date) -> QuerySet:
    rows = IncidentDepartment.objects.filter(department__in=departments, is_removed=False)
    return rows.exclude(incident__department__in=departments).select_related("incident").order_by("pk")


def _promised(departments: Collection[int], on: date) -> QuerySet:
    return Measure.objects.promised().filter(Measure.owned_by(departments)).order_by("pk")


def _title(row: IncidentDepartment) -> str:
    return str(row.incident)


def _asked(departments: Collection[int], on: date) -> QuerySet:
    return _answers(departments).waiting()


def _answered(departments: Collection[int], on: date) -> QuerySet:
    """What was answered, and what was left without an answer when it was closed."""
    rows = _answers(departments)
    return rows.exclude(pk__in=rows.waiting().values("pk"))


def _answers(departments: Collection[int]) -> QuerySet:
    return SpreadAnswer.objects.filter(department__in=departments).select_related("spread").order_by("pk")


def _asked_title(row: SpreadAnswer) -> str:
    return str(row.spread)
