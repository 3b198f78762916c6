"""Finds the incidents that are on the agenda of an upcoming council meeting and still need a report for it."""

from collections.abc import Callable

from django.db.models import Exists, OuterRef, QuerySet, Subquery

from incidents.models import Statement, StatementKind

_SOURCES: dict[str, Callable[[], QuerySet]] = {}


def register_agenda_items(without_paper: Callable[[], QuerySet]) -> None:
    """Register the function that returns the open agenda items with no meeting paper.

    Each item must have `incident` and `due_on`. The councils app imports this one, so it has to supply the function.
    """
    _SOURCES["items"] = without_paper


def items_without_report() -> QuerySet:
    """Return a subquery of the council agenda items that still need a report on an incident, nearest meeting first.

    The incident is the outer query's row. The items have no meeting paper, and no report to the council is issued.
    """
    issued = Statement.objects.issued().filter(incident=OuterRef("incident"), kind=StatementKind.COUNCIL_REPORT)
    return _SOURCES["items"]().filter(~Exists(issued), incident=OuterRef("pk"))


def report_due_on() -> Subquery:
    """Return a subquery for the date on which the outer incident's report to the council is due, or null if none is.

    This is the meeting's deadline for papers (資料の期限), or else the meeting date.
    """
    return Subquery(items_without_report().values("due_on")[:1])
