"""期間のある基礎データ: what the ward has laid down about requests, each row in force for a period."""

from datetime import date
from typing import Any, Self

from django.db import models
from django.db.models import F, Q

from history.models import TrackedModel, TrackedQuerySet


def in_force(row: Any, day: date) -> bool:
    """Whether `day` lies in the period of a row that is at hand; `as_of` asks the database the same."""
    return (row.valid_from is None or row.valid_from <= day) and (row.valid_to is None or day < row.valid_to)


class DatedQuerySet(TrackedQuerySet):
    """Reads of dated rows."""

    def as_of(self, day: date) -> Self:
        """基準日: the rows in force on `day`."""
        return self.filter(Q(valid_from=None) | Q(valid_from__lte=day), Q(valid_to=None) | Q(valid_to__gt=day))


class Dated(TrackedModel):
    """A row of reference data in its own order, in force from a day up to another."""

    position = models.PositiveSmallIntegerField("並び順", default=0)
    valid_from = models.DateField("適用開始日", null=True, blank=True, help_text="空欄の場合は、開始日を限定しません。")
    valid_to = models.DateField("適用終了日の翌日", null=True, blank=True)  # first day no longer in force
    source_note = models.CharField("出典・注記", max_length=300, blank=True)

    objects = DatedQuerySet.as_manager()

    class Meta:
        abstract = True
        ordering = ["position", "pk"]
        constraints = [
            models.CheckConstraint(
                name="%(class)s_period_is_not_empty",
                condition=Q(valid_from=None) | Q(valid_to=None) | Q(valid_to__gt=F("valid_from")),
                violation_error_message="適用終了日は適用開始日より後の日にしてください。",
            ),
        ]
