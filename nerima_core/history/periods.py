"""Helpers for rows that are valid from `valid_from` until the day before `valid_to`; an empty date sets no limit."""

from datetime import date
from typing import Protocol, Self

from django.db import models
from django.db.models import F, Q

from nerima_core.history.models import TrackedQuerySet


class Period(Protocol):
    """A row that is valid from `valid_from` until the day before `valid_to`."""

    pk: int

    @property
    def valid_from(self) -> date | None: ...

    @property
    def valid_to(self) -> date | None: ...


class PeriodQuerySet(TrackedQuerySet):
    """A QuerySet of rows with a validity period, from `valid_from` to `valid_to`."""

    def as_of(self, day: date | models.OuterRef | models.Func) -> Self:
        """Filter to the rows in force on `day` (基準日)."""
        return self.filter(Q(valid_from=None) | Q(valid_from__lte=day), Q(valid_to=None) | Q(valid_to__gt=day))

    def overlapping(self, row: Period) -> Self:
        """Filter to the other rows whose period shares a day with that of `row`, which need not be saved."""
        later = Q(valid_from=None) | Q(valid_from__lt=row.valid_to) if row.valid_to else Q()
        earlier = Q(valid_to=None) | Q(valid_to__gt=row.valid_from) if row.valid_from else Q()
        return self.filter(later, earlier).exclude(pk=row.pk)


def in_force(row: Period, day: date) -> bool:
    """Return whether `day` lies in the row's validity period. It is the in-memory equivalent of `as_of`."""
    return (row.valid_from is None or row.valid_from <= day) and (row.valid_to is None or day < row.valid_to)


def period_is_not_empty(
    model: str, message: str = "適用終了日は適用開始日より後の日にしてください。"
) -> models.CheckConstraint:
    """Return the check constraint `<model>_period_is_not_empty`: `valid_to` is after `valid_from` if both are set."""
    return models.CheckConstraint(
        name=f"{model}_period_is_not_empty",
        condition=Q(valid_from=None) | Q(valid_to=None) | Q(valid_to__gt=F("valid_from")),
        violation_error_message=message,
    )
