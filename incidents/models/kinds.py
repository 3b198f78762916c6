"""事故の種別と原因の分類: the ward's own divisions, rows with a period."""

from django.db import models
from django.db.models import Q

from nerima_core.history.models import TrackedModel
from nerima_core.history.periods import PeriodQuerySet, period_is_not_empty


class IncidentKind(TrackedModel):
    """種別: 誤交付, 誤送付, …, その他; the ward's own division, in the order of its yearly table."""

    name = models.CharField("種別", max_length=40)
    position = models.PositiveSmallIntegerField("表での順")
    is_attack = models.BooleanField("不正アクセス等（個人情報に係る事務処理ミスに数えない）", default=False)
    valid_from = models.DateField("適用開始日", null=True, blank=True, help_text="空欄の場合は、開始日を限定しません。")
    valid_to = models.DateField("適用終了日の翌日", null=True, blank=True)  # first day no longer in force
    source_note = models.CharField("出典・注記", max_length=300, blank=True)

    objects = PeriodQuerySet.as_manager()

    class Meta:
        verbose_name = "事故の種別"
        verbose_name_plural = "事故の種別"
        ordering = ["position", "pk"]
        constraints = [
            models.UniqueConstraint(
                name="incidentkind_name_once",
                fields=["name", "valid_from"],
                violation_error_message="この種別は既にあります。",
            ),
            models.UniqueConstraint(
                name="incidentkind_one_first",
                fields=["name"],
                condition=Q(valid_from=None),
                violation_error_message="この種別は既にあります。",
            ),
            period_is_not_empty("incidentkind"),
        ]

    def __str__(self) -> str:
        return self.name


class CauseCode(TrackedModel):
    """原因の分類: 送付物の確認不足, BCCとCCの取りちがえ, …; cases are counted and compared by it."""

    name = models.CharField("原因の分類", max_length=60)
    position = models.PositiveSmallIntegerField("順")
    valid_from = models.DateField("適用開始日", null=True, blank=True, help_text="空欄の場合は、開始日を限定しません。")
    valid_to = models.DateField("適用終了日の翌日", null=True, blank=True)  # first day no longer in force
    source_note = models.CharField("出典・注記", max_length=300, blank=True)

    objects = PeriodQuerySet.as_manager()

    class Meta:
        verbose_name = "原因の分類"
        verbose_name_plural = "原因の分類"
        ordering = ["position", "pk"]
        constraints = [
            models.UniqueConstraint(
                name="causecode_name_once",
                fields=["name", "valid_from"],
                violation_error_message="この分類は既にあります。",
            ),
            models.UniqueConstraint(
                name="causecode_one_first",
                fields=["name"],
                condition=Q(valid_from=None),
                violation_error_message="この分類は既にあります。",
            ),
            period_is_not_empty("causecode"),
        ]

    def __str__(self) -> str:
        return self.name
