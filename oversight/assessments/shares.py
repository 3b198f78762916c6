"""組織改正と評価: a 事務 keeps the departments that had it; their successors see it and go on with it."""

from collections.abc import Collection
from datetime import date

from django.db.models import QuerySet

from nerima_core.organization.reassignment import Share, Way, WithActivity
from oversight.assessments.models import WorkDepartment
from oversight.assessments.services.activities import move_share, shares_of


def _works(departments: Collection[int], on: date) -> QuerySet:
    rows = WorkDepartment.objects.standing().filter(department__in=departments, work__is_removed=False)
    return rows.select_related("work").order_by("pk")


SHARE = Share(
    "department",
    "特定個人情報保護評価の対象の事務",
    Way.FOLLOWS,
    _works,
    "view_assessedwork",
    lambda row: str(row.work),
    with_activity=WithActivity(shares_of, move_share),
)
