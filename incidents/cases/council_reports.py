"""Finds the incidents whose report a coming meeting waits for."""

from django.apps import apps
from django.db.models import Exists, OuterRef, QuerySet, Subquery
from django.db.models.functions import Coalesce

from incidents.models import Statement, StatementKind

_COMING = ("preparing", "convened", "open")


def items_without_report() -> QuerySet:
    """Return the outer incident's agenda items that have neither a paper nor an issued report, the nearest first.

    The model is looked up by name, because the councils import this app.
    """
    items = apps.get_model("councils", "AgendaItem").objects.all()
    items = items.filter(incident=OuterRef("pk"), is_removed=False, meeting__status__in=_COMING)
    papers = apps.get_model("councils", "MeetingPaper").objects.filter(item=OuterRef("pk"), is_removed=False)
    issued = Statement.objects.issued().filter(incident=OuterRef("incident"), kind=StatementKind.COUNCIL_REPORT)
    owed: QuerySet = items.filter(~Exists(papers), ~Exists(issued)).exclude(outcome__is_undone=False)
    return owed.order_by("meeting__held_on")


def report_due_on() -> Subquery:
    """Select that meeting's 資料の期限, or else its day. It is null for an incident that owes no report."""
    items = items_without_report().annotate(due_on=Coalesce("meeting__papers_due_on", "meeting__held_on"))
    return Subquery(items.values("due_on")[:1])
