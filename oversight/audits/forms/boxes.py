"""入力らんの部品 of audits and trainings."""

from django.db.models import QuerySet
from django.utils import timezone

from nerima_core.organization.models import Department


def sections_today() -> QuerySet[Department]:
    """The 課 of today, in the order of the ward."""
    rows = Department.objects.sections().as_of(timezone.localdate()).select_related("parent")
    return rows.order_by("parent__name", "name", "pk")
