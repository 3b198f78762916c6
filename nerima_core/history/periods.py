"""Rows that hold from `valid_from` until the day before `valid_to`; an empty date sets no limit."""

from datetime import date
from typing import Protocol, Self

from django.db import models
from django.db.models import F, Q

from nerima_core.history.models import TrackedQuerySet


class Period(Protocol):
    """A row with the two dates."""

    pk: int

    @property
    def valid_from(self) -> date | None: ...

    @property
    def valid_to(self) -> date | None: ...


class PeriodQuerySet(TrackedQuerySet):
    """Reads of such rows."""

    def as_of(self, day: date | models.OuterRef) -> Self:
        """基準日: the rows in force on `day`."""
        return self.filter(Q(valid_from=None) | Q(valid_from__lte=day), Q(valid_to=None) | Q(valid_to__gt=day))

    def overlapping(self, row: Period) -> Self:
        """The other rows that share a day with `row`, which need not be saved."""
        later = Q(valid_from=None) | Q(valid_from__lt=row.valid_to) if row.valid_to else Q()
        earlier = Q(valid_to=None) | Q(valid_to__gt=row.valid_from) if row.valid_from else Q()
        return self.filter(later, earlier).exclude(pk=row.pk)


def in_force(row: Period, day: date) -> bool:
    """Whether `day` lies in the period of a row that is at hand; `as_of` asks the database the same."""
    return (row.valid_from is None or row.valid_from <= day) and (row.valid_to is None or day < row.valid_to)


def period_is_not_empty(
    model: str, message: str = "適用終了日は適用開始日より後の日にしてください。"
) -> models.CheckConstraint:
    """The constraint `<model>_period_is_not_empty`."""
    return models.CheckConstraint(
        name=f"{model}_period_is_not_empty",
        condition=Q(valid_from=None) | Q(valid_to=None) | Q(valid_to__gt=F("valid_from")),
        violation_error_message=message,
    )
