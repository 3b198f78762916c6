"""評価の読み取り: what other reports say of the assessments."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from django.db.models import QuerySet

from nerima_core.common import fiscal_year
from oversight.assessments.models import Assessment


@dataclass(frozen=True)
class Reviewed:
    """第三者点検の一件: one line of the tables of the 運用状況, in the words of the paper."""

    kind: str  # 全項目再評価
    name: str
    departments: Sequence[str]
    reviewed_on: date


def reviewed_in(year: int) -> list[Reviewed]:
    """第三者点検 of a fiscal year, as the tables print them: 全項目 before 重点項目, in each by day."""
    rows = reviews_of(year).select_related("work").order_by("-level", "reviewed_on", "pk")
    return [
        Reviewed(row.kind_words, row.printed_name or row.work.name, _departments(row), row.reviewed_on) for row in rows
    ]


def review_bodies(year: int) -> list[str]:
    """The bodies that did the 第三者点検 of a fiscal year."""
    return sorted(set(reviews_of(year).values_list("review_body", flat=True)))


def reviews_of(year: int) -> QuerySet[Assessment]:
    """The assessments whose 第三者点検 was in a fiscal year."""
    days = (fiscal_year.first_day(year), fiscal_year.last_day(year))
    return Assessment.objects.standing().filter(reviewed_on__range=days)


def _departments(row: Assessment) -> Sequence[str]:
    """A past assessment may have been entered without the names to print."""
    return row.department_names or list(row.work.departments.standing().values_list("name", flat=True))


def has_reviews_by(day: date) -> bool:
    """Whether any 第三者点検 up to `day` is registered; else nobody can say that a year had none."""
    return Assessment.objects.standing().filter(reviewed_on__lte=day).exists()
