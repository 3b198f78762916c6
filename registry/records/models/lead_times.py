"""Lead times (提出期限の定め): how long before a record's start the office wants its proposal."""

from typing import ClassVar

from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models

from nerima_core.history.models import TrackedModel
from nerima_core.history.periods import PeriodQuerySet, period_is_not_empty
from registry.records.models.endings import MOST_DAYS

_KINDS = {"outsourcing": "外部委託", "linkage": "電算結合", "out-of-purpose": "目的外利用", "provision": "外部提供"}


class LeadTime(TrackedModel):
    """A municipality's rule on how many days before the start a proposal must be submitted.

    There is no default. If several rules apply, the longest lead time is used.
    """

    days = models.PositiveSmallIntegerField(
        "開始日の何日前",
        validators=[MinValueValidator(1), MaxValueValidator(MOST_DAYS)],
        help_text="休日を含む日数です。期限が休日に当たる場合は、その前の開庁日を表示します。",
    )
    kind = models.CharField(
        "記録票の種類",
        max_length=16,
        choices=_KINDS,
        blank=True,
        help_text="未選択の場合は、すべての種類に適用します。",
    )
    basis = models.CharField("根拠", max_length=200, help_text="要綱、通知などの名称")
    valid_from = models.DateField("適用開始日", null=True, blank=True, help_text="空欄の場合は、開始日を限定しません。")
    valid_to = models.DateField("適用終了日の翌日", null=True, blank=True)

    objects: ClassVar = PeriodQuerySet.as_manager()

    class Meta:
        verbose_name = "提出期限の定め"
        verbose_name_plural = "提出期限の定め"
        ordering = ["-days", "pk"]
        constraints = [period_is_not_empty("leadtime")]

    def __str__(self) -> str:
        return f"{self.get_kind_display() or '記録票'}は開始日の{self.days}日前まで"
