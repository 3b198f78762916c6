"""期限の方針: how many days the ward has for a request of a kind, a row for each period (domain §3.6)."""

from datetime import date
from typing import Self

from django.core.exceptions import ValidationError
from django.core.validators import MinValueValidator
from django.db import models
from django.db.models import F, Q
from django.utils.functional import cached_property

from disclosures.kinds import ACT_BEGINS, KINDS, RequestKind
from disclosures.models.ordinances import ClosedDay, closed_days
from nerima_core.common.municipality import localize_lazy
from nerima_core.common.regime import Regime
from nerima_core.history.errors import DomainError
from nerima_core.history.models import TrackedModel
from nerima_core.history.periods import PeriodQuerySet, period_is_not_empty

_REGIMES = [(regime.value, regime.label) for regime in KINDS]
_DAYS = (
    "days", "extension_days", "mass_days", "objection_days", "application_days", "after_disclosure_days",
)  # fmt: skip


STATUTORY_DAYS = 30
STATUTORY_WAIT = 14
# An ordinance may only shorten the body's own terms, and not the person's (法第108条): field, limit, article.
_AT_MOST = (
    ("days", STATUTORY_DAYS, "法第83条第1項、第94条第1項、第102条第1項"),
    ("extension_days", 30, "法第83条第2項、第94条第2項、第102条第2項"),
    ("mass_days", 60, "法第84条"),
)
_AT_LEAST = (
    ("objection_days", STATUTORY_WAIT, "法第86条第3項"),
    ("application_days", 30, "法第87条第4項"),
    ("after_disclosure_days", 90, "法第90条第3項、第98条第3項"),
)


class TermPolicyQuerySet(PeriodQuerySet):
    """Reads of the policies."""

    def at_statutory_maximum(self) -> Self:
        """Those of which `TermPolicy.is_statutory_maximum` holds."""
        return self.filter(regime=Regime.ACT, is_confirmed=False, days=STATUTORY_DAYS)

    def of(self, kind: RequestKind, day: date) -> TermPolicy:
        """The policy for a request of `kind` received on `day`. Raises DomainError."""
        row: TermPolicy | None = self.as_of(day).filter(kind=kind).first()
        if row is None:
            raise DomainError(
                f"{day.isoformat()}の「{kind.label}」の期限の方針がありません。マスタ管理で、日数と根拠を登録してください。"
            )
        return row


class TermPolicy(TrackedModel):
    """期限の方針 of one kind of request: its days, from where they count, and the articles that say so.

    What no source says is null: then there is no such extension, no such wait, no such limit to count.
    """

    regime = models.CharField("制度", max_length=12, choices=_REGIMES)
    kind = models.CharField("請求の種類", max_length=16, choices=RequestKind)
    days = models.PositiveSmallIntegerField("決定までの日数", validators=[MinValueValidator(1)])
    article = models.CharField("期限の根拠", max_length=80)
    counts_first_day = models.BooleanField("請求のあった日を1日目に数える", default=False)
    rolls = models.BooleanField("末日が閉庁日のとき翌開庁日とする", default=False)
    extension_days = models.PositiveSmallIntegerField("延長できる日数", null=True, blank=True)
    extension_article = models.CharField("延長の根拠", max_length=80, blank=True)
    # 84条: a part within these days, the rest by a day that the notice names. 訂正 and 利用停止 have no such part.
    mass_days = models.PositiveSmallIntegerField("相当の部分の日数（著しく大量のとき）", null=True, blank=True)
    mass_article = models.CharField("期限の特例の根拠", max_length=80, blank=True)
    objection_days = models.PositiveSmallIntegerField(
        "第三者の反対があるとき、実施までに置く日数", null=True, blank=True
    )
    objection_article = models.CharField("実施までに置く日数の根拠", max_length=80, blank=True)
    application_days = models.PositiveSmallIntegerField("開示の実施の申出の日数", null=True, blank=True)
    application_article = models.CharField("申出の根拠", max_length=80, blank=True)
    after_disclosure_days = models.PositiveSmallIntegerField("開示を受けた日からの日数", null=True, blank=True)
    after_disclosure_article = models.CharField("開示を受けてからの期限の根拠", max_length=80, blank=True)
    is_confirmed = models.BooleanField(
        "日数を条例で確認済み",
        default=False,
        help_text="条例は30日より短い期限を定めることができます。確認するまで、期限には「法の上限」と表示されます。",
    )
    reminder_days = models.PositiveSmallIntegerField(
        "期限の事前通知（日前）",
        default=7,
        help_text=localize_lazy("情報公開課へのお知らせ。期限を経過したときは、再度通知します。"),
    )
    valid_from = models.DateField("適用開始日", null=True, blank=True, help_text="空欄の場合は、開始日を限定しません。")
    valid_to = models.DateField("適用終了日の翌日", null=True, blank=True)  # first day no longer in force
    basis = models.CharField("根拠", max_length=300, help_text="法律、条例、規則、決裁などの名称")
    source_note = models.CharField("出典・注記", max_length=300, blank=True)

    objects = TermPolicyQuerySet.as_manager()

    class Meta:
        verbose_name = "期限の方針"
        verbose_name_plural = "期限の方針"
        ordering = ["kind", F("valid_from").asc(nulls_first=True)]
        constraints = [
            period_is_not_empty("termpolicy"),
            models.CheckConstraint(
                name="termpolicy_days_are_positive",
                condition=Q(days__gt=0),
                violation_error_message="決定までの日数は1以上です。",
            ),
            models.UniqueConstraint(
                name="termpolicy_one_per_start",
                fields=["kind", "valid_from"],
                violation_error_message="この種類には、適用開始日が同じ方針が既にあります。",
            ),
            models.UniqueConstraint(
                name="termpolicy_one_first",
                fields=["kind"],
                condition=Q(valid_from=None),
                violation_error_message="この種類には、適用開始日が空欄の方針が既にあります。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.get_kind_display()}（{self.get_regime_display()}）"

    @cached_property
    def closed_days(self) -> list[ClosedDay]:
        """Those of the 休日条例, read only when a day has to be moved; none for a policy that is not stored."""
        return closed_days() if self.pk else []

    @property
    def is_statutory_maximum(self) -> bool:
        """Whether these are the Act's days, which nobody has compared with the municipality's ordinance yet."""
        return self.regime == Regime.ACT and not self.is_confirmed and self.days == STATUTORY_DAYS

    def beyond_the_act(self) -> dict[str, str]:
        """A message for each field whose days the Act does not allow, if the policy holds on any day under it."""
        if self.regime != Regime.ACT and self.valid_to is not None and self.valid_to <= ACT_BEGINS:
            return {}
        limits = [(*limit, 1, "以内") for limit in _AT_MOST] + [(*limit, -1, "以上") for limit in _AT_LEAST]
        return {
            name: f"「{self._meta.get_field(name).verbose_name}」は{limit}日{side}です（{article}）。"
            for name, limit, article, sign, side in limits
            if (days := getattr(self, name)) and (days - limit) * sign > 0
        }

    def _only_ends_sooner(self) -> bool:
        """A stored policy beyond the Act can still be ended, so that a lawful one can follow it."""
        stored = TermPolicy.objects.filter(pk=self.pk).first() if self.pk else None
        if stored is None or (self.valid_to or date.max) >= (stored.valid_to or date.max):
            return False
        return all(getattr(self, name) == getattr(stored, name) for name in (*_DAYS, "kind", "valid_from"))

    def clean(self) -> None:
        """A kind of the regime, days with their articles, and no two periods of a kind at once (ValidationError)."""
        wrong = {name: "日数は1以上です。" for name in _DAYS if getattr(self, name) == 0}
        if (beyond := self.beyond_the_act()) and not self._only_ends_sooner():
            wrong |= beyond
        if self.regime in KINDS and self.kind not in KINDS[Regime(self.regime)]:
            wrong["kind"] = f"{self.get_regime_display()}に、この請求はありません。"
        for name in ("extension", "objection", "application", "after_disclosure"):
            if getattr(self, f"{name}_days") and not getattr(self, f"{name}_article"):
                wrong[f"{name}_article"] = "日数の根拠を入力してください。"
        if self.mass_days and not self.mass_article:
            wrong["mass_article"] = "日数の根拠を入力してください。"
        if TermPolicy.objects.overlapping(self).filter(kind=self.kind).exists():
            wrong["valid_from"] = "この種類の他の方針と、適用する期間が重なっています。"
        if wrong:
            raise ValidationError(wrong)
