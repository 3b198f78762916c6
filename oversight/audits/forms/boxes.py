"""入力らんの部品 of audits and trainings."""

from datetime import date

from django.db.models import Q, QuerySet
from django.utils import timezone

from nerima_core.organization.models import Department


def sections_today() -> QuerySet[Department]:
    """The 課 of today, in the order of the ward."""
    today = timezone.localdate()
    return sections_during(today, today)


def sections_during(first: date, last: date) -> QuerySet[Department]:
    """The 課 that exist on any of these days."""
    exists = (Q(valid_from=None) | Q(valid_from__lte=last)) & (Q(valid_to=None) | Q(valid_to__gt=first))
    rows = Department.objects.sections().filter(exists).select_related("parent")
    return rows.order_by("parent__name", "name", "pk")
