"""Declares that in a reorganization an open finding keeps its department's name, and passes to the successor to fix."""

from collections.abc import Collection
from datetime import date

from django.db.models import QuerySet

from nerima_core.organization.reassignment import Share, Way
from nerima_privacy.reports.models import VisitFinding


def _open(departments: Collection[int], on: date) -> QuerySet:
    return VisitFinding.objects.filter(department__in=departments, is_removed=False, improved_on=None)


OPEN_FINDINGS = Share("department", "改善待ちの委員会の指摘事項", Way.FOLLOWS, _open, "view_visitfinding", str)
