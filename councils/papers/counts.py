"""Counts of a meeting's items, for a query of meetings."""

from django.db.models import Count, Exists, OuterRef, Q

from councils.models import BlockKind, MeetingPaper


def items_without_paper() -> Count:
    """An oral report needs none."""
    papers = MeetingPaper.objects.filter(item=OuterRef("items__pk"), is_removed=False)
    needs_paper = Q(items__is_oral=False) | Q(items__block__kind=BlockKind.CONSULTATION)
    return Count("items", filter=Q(needs_paper, ~Exists(papers), items__is_removed=False))
