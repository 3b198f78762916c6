"""Finds the incidents whose report a coming meeting waits for."""

from collections.abc import Callable

from django.db.models import Exists, OuterRef, QuerySet, Subquery

from incidents.models import Statement, StatementKind

_SOURCES: dict[str, Callable[[], QuerySet]] = {}


def register_agenda_items(without_paper: Callable[[], QuerySet]) -> None:
    """The councils import this app, so they supply their open items, each with its `incident` and `due_on`."""
    _SOURCES["items"] = without_paper


def items_without_report() -> QuerySet:
    """Return the outer incident's agenda items that have neither a paper nor an issued report, the nearest first."""
    issued = Statement.objects.issued().filter(incident=OuterRef("incident"), kind=StatementKind.COUNCIL_REPORT)
    return _SOURCES["items"]().filter(~Exists(issued), incident=OuterRef("pk"))


def report_due_on() -> Subquery:
    """Select that meeting's 資料の期限, or else its day. It is null for an incident that owes no report."""
    return Subquery(items_without_report().values("due_on")[:1])
