"""Queries for the agenda items that lack a meeting paper."""

from django.db.models import Count, Exists, OuterRef, Q, QuerySet
from django.db.models.functions import Coalesce

from councils.models import AgendaItem, BlockKind, MeetingPaper
from councils.papers.consultation_letters import is_consultation_letter
from councils.papers.readiness import UNDER_WAY


def items_without_paper() -> Count:
    """Return a Meeting annotation that counts the agenda items lacking a paper. Oral reports need none."""
    papers = MeetingPaper.objects.filter(~is_consultation_letter(), item=OuterRef("items__pk"), is_removed=False)
    needs_paper = Q(items__is_oral=False) | Q(items__block__kind=BlockKind.CONSULTATION)
    return Count("items", filter=Q(needs_paper, ~Exists(papers), items__is_removed=False))


def coming_items_without_paper() -> QuerySet:
    """Return the upcoming agenda items that lack a required paper, earliest meeting first.

    Each is annotated with `due_on`: the deadline for papers (資料の期限), or else the meeting date.
    """
    papers = MeetingPaper.objects.filter(~is_consultation_letter(), item=OuterRef("pk"), is_removed=False)
    needs_paper = Q(is_oral=False) | Q(block__kind=BlockKind.CONSULTATION)
    items = AgendaItem.objects.filter(needs_paper, ~Exists(papers), is_removed=False, meeting__status__in=UNDER_WAY)
    items = items.exclude(outcome__is_undone=False).order_by("meeting__held_on")
    return items.annotate(due_on=Coalesce("meeting__papers_due_on", "meeting__held_on"))
