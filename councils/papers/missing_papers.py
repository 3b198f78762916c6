"""The agenda items that lack a paper."""

from django.db.models import Count, Exists, OuterRef, Q, QuerySet
from django.db.models.functions import Coalesce

from councils.models import AgendaItem, BlockKind, MeetingPaper
from councils.papers.readiness import UNDER_WAY


def items_without_paper() -> Count:
    """Count them in a query of meetings. An oral report needs none."""
    papers = MeetingPaper.objects.filter(item=OuterRef("items__pk"), is_removed=False)
    needs_paper = Q(items__is_oral=False) | Q(items__block__kind=BlockKind.CONSULTATION)
    return Count("items", filter=Q(needs_paper, ~Exists(papers), items__is_removed=False))


def coming_items_without_paper() -> QuerySet:
    """Return those that are still to be heard, the nearest first, with `due_on`: the 資料の期限, or else the day."""
    papers = MeetingPaper.objects.filter(item=OuterRef("pk"), is_removed=False)
    needs_paper = Q(is_oral=False) | Q(block__kind=BlockKind.CONSULTATION)
    items = AgendaItem.objects.filter(needs_paper, ~Exists(papers), is_removed=False, meeting__status__in=UNDER_WAY)
    items = items.exclude(outcome__is_undone=False).order_by("meeting__held_on")
    return items.annotate(due_on=Coalesce("meeting__papers_due_on", "meeting__held_on"))
