"""区の方針: what the ward has decided about its files, in force for a period."""

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import F

from nerima_core.history.models import TrackedModel
from nerima_core.history.periods import PeriodQuerySet, period_is_not_empty


class FilePolicy(TrackedModel):
    """個人情報ファイルの方針: whether small files are published too; items 10, 14 and 16 of the 単票."""

    valid_from = models.DateField("適用開始日", null=True, blank=True, help_text="空欄の場合は、開始日を限定しません。")
    valid_to = models.DateField("適用終了日の翌日", null=True, blank=True)  # first day no longer in force
    publishes_small = models.BooleanField(
        "1,000人に満たないファイルも公表する",
        null=True,
        blank=True,
        help_text="条例個人情報ファイル簿として公表する場合に選択します。",
    )
    basis = models.CharField("根拠", max_length=200, blank=True, help_text="条例、規則、要綱などの名称と条")
    request_office = models.TextField("開示請求等を受理する組織の名称および所在地（10）", blank=True)
    proposal_office = models.TextField("提案を受ける組織の名称および所在地（14）", blank=True)
    anonymised_office = models.TextField("作成後の提案を受ける組織の名称および所在地（16）", blank=True)

    objects = PeriodQuerySet.as_manager()

    class Meta:
        verbose_name = "個人情報ファイルの方針"
        verbose_name_plural = "個人情報ファイルの方針"
        ordering = [F("valid_from").asc(nulls_first=True)]
        constraints = [
            period_is_not_empty("filepolicy"),
            models.UniqueConstraint(
                name="filepolicy_one_per_start",
                fields=["valid_from"],
                violation_error_message="適用開始日が同じ方針が既にあります。",
            ),
        ]

    def __str__(self) -> str:
        return self.basis or "窓口の設定"

    def clean(self) -> None:
        """Periods must not overlap, and a decision on small files needs its basis (ValidationError)."""
        if self.publishes_small is not None and not self.basis:
            raise ValidationError({"basis": "根拠を入力してください。"})
        if FilePolicy.objects.overlapping(self).exists():
            raise ValidationError({"valid_from": "他の方針と適用期間が重複しています。"})
