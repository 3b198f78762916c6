"""Models for a municipality's own rules on requests: closed days, fees, and defaults for carrying out disclosure."""

from datetime import date

from django.core.exceptions import ValidationError
from django.core.validators import MaxValueValidator
from django.db import models

from disclosures.models.dated import Dated
from nerima_core.common.request_cache import request_cached
from nerima_core.history.models import TrackedModel
from nerima_core.history.periods import in_force

_LEAP_YEAR = 2024


class ClosedDay(Dated):
    """An annual date on which the municipality's holiday ordinance (休日条例) differs from the national calendar.

    See 地方自治法第4条の2.
    """

    name = models.CharField("名称", max_length=80)
    month = models.PositiveSmallIntegerField("月")
    day = models.PositiveSmallIntegerField("日")
    is_open = models.BooleanField(
        "休日としない", default=False, help_text="12月29日から1月3日までのうち、条例が休日としていない日に選択します。"
    )

    class Meta(Dated.Meta):
        verbose_name = "条例の休日"
        verbose_name_plural = "条例の休日"

    def __str__(self) -> str:
        return f"{self.name}（{self.month}月{self.day}日）"

    def falls_on(self, day: date) -> bool:
        """Return whether this rule's month and day match `day`, and the rule is in force then."""
        return (self.month, self.day) == (day.month, day.day) and in_force(self, day)

    def clean(self) -> None:
        """Raise ValidationError for an impossible date, or for an open day outside December 29 to January 3."""
        if self.month is None or self.day is None:
            return
        try:
            date(_LEAP_YEAR, self.month, self.day)
        except ValueError, OverflowError:
            raise ValidationError({"day": "暦にない月日です。月と日を確認してください。"}) from None
        if self.is_open and (1, 3) < (self.month, self.day) < (12, 29):
            raise ValidationError({"is_open": "選択できるのは、12月29日から1月3日までの日です。"})


@request_cached
def closed_days() -> list[ClosedDay]:
    """Return all ClosedDay rows, whether or not they are currently in force."""
    return list(ClosedDay.objects.all())


class FeeSchedule(Dated):
    """The fee for a disclosure request and the prices of copies (手数料と費用, 法第89条第2項).

    If several rows are in force, the one that began last applies.
    """

    request_fee = models.PositiveIntegerField(
        "開示請求の手数料（円）", default=0, help_text="1件当たりの額です。無料のときは0にします。"
    )
    sheet_cost = models.PositiveIntegerField("写し1枚の費用（円）")
    colour_cost = models.PositiveIntegerField("カラーの写し1枚の費用（円）", null=True, blank=True)
    disc_cost = models.PositiveIntegerField("光ディスク1枚の費用（円）", null=True, blank=True)
    other_costs = models.CharField(
        "その他の写しの費用", max_length=200, blank=True, help_text="通知書に記載されます。計算には含みません。"
    )
    payment = models.CharField("納付方法", max_length=200, help_text="通知書に記載されます。")
    reduction = models.CharField("減免の要件と手続", max_length=200, blank=True, help_text="通知書に記載されます。")

    class Meta(Dated.Meta):
        verbose_name = "手数料と費用"
        verbose_name_plural = "手数料と費用"
        ordering = [models.F("valid_from").asc(nulls_first=True), "pk"]

    def __str__(self) -> str:
        return f"手数料{self.request_fee:,}円、写し1枚{self.sheet_cost:,}円"


class ExecutionPolicy(TrackedModel):
    """The default dates, hours, place and postage that disclosure notices offer (開示の実施の設定, 令第24条第1項).

    Only one row is used. The case page prompts for a value that is empty and has no fallback.
    """

    MOST_DAYS, USUAL_SHEETS = 365, 10

    first_day = models.PositiveSmallIntegerField(
        "実施できる最初の日（書類の日付からの日数）", null=True, blank=True, validators=[MaxValueValidator(MOST_DAYS)]
    )
    last_day = models.PositiveSmallIntegerField(
        "実施できる最後の日（書類の日付からの日数）", null=True, blank=True, validators=[MaxValueValidator(MOST_DAYS)]
    )
    opens = models.CharField("開始の時刻", max_length=10, blank=True, help_text="例：8時30分")
    closes = models.CharField("終了の時刻", max_length=10, blank=True, help_text="例：17時")
    place = models.CharField("場所", max_length=200, blank=True, help_text="空欄の場合は、庁舎と担当課の名称です。")
    preparation_days = models.PositiveSmallIntegerField("写しの送付の準備に要する日数", null=True, blank=True)
    postage = models.PositiveIntegerField("写しの送付に要する費用（円）", null=True, blank=True)
    postage_sheets = models.PositiveSmallIntegerField(
        "その費用で送付できる枚数",
        null=True,
        blank=True,
        help_text=f"空欄の場合は{USUAL_SHEETS}枚です。これを超える請求では、費用をその都度入力します。",
    )

    class Meta:
        verbose_name = "開示の実施の設定"
        verbose_name_plural = "開示の実施の設定"

    def __str__(self) -> str:
        return "開示の実施の設定"
