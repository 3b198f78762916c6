"""期間のある基礎データ: what the ward has laid down about requests, each row in force for a period."""

from typing import ClassVar

from django.db import models

from nerima_core.history.models import TrackedModel
from nerima_core.history.periods import PeriodQuerySet, period_is_not_empty


class Dated(TrackedModel):
    """A row of reference data in its own order, in force from a day up to another."""

    position = models.PositiveSmallIntegerField("並び順", default=0)
    valid_from = models.DateField("適用開始日", null=True, blank=True, help_text="空欄の場合は、開始日を限定しません。")
    valid_to = models.DateField("適用終了日の翌日", null=True, blank=True)  # first day no longer in force
    source_note = models.CharField("出典・注記", max_length=300, blank=True)

    objects = PeriodQuerySet.as_manager()

    class Meta:
        abstract = True
        ordering: ClassVar[list[str | models.OrderBy]] = ["position", "pk"]
        constraints = [period_is_not_empty("%(class)s")]
