"""Adds the Commission's findings to the year's evidence of safeguards (安全管理措置)."""

from collections.abc import Iterator

from django.db.models import Q

from nerima_core.common import fiscal_year
from nerima_privacy.reports.models import VisitFinding
from oversight.safeguards.board.scopes import Scope
from oversight.safeguards.board.tables import Table, day_cell


def finding_tables(scope: Scope) -> Iterator[Table]:
    """Yield a table of the Commission's findings that were open in the scope's year, if there are any.

    It covers the matters received by `scope.day`, and the findings for the scope's departments or for no single
    department.
    """
    found = VisitFinding.objects.filter(
        Q(department=None) | Q(department__in=scope.departments), is_removed=False, matter__received_on__lte=scope.day
    ).exclude(improved_on__lt=fiscal_year.first_day(scope.year))
    rows = [
        [
            one.place,
            one.text,
            day_cell(one.due_on),
            f"{one.improvement}（{day_cell(one.improved_on)}）" if one.improved_on else "未改善",
        ]
        for one in found.select_related("department__parent")
    ]
    if rows:
        yield Table("個人情報保護委員会の指摘事項と改善", ["所管課*", "指摘事項", "期限*", "改善の状況"], rows)
