"""報告義務: what the office answered to each head of the law, and the ward's own part of it (domain §3.5)."""

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import F, Q

from incidents.models.incidents import Incident
from nerima_core.common import breach_rules
from nerima_core.common.municipality import localize_lazy
from nerima_core.common.validators import reason_text
from nerima_core.history.models import TrackedModel
from nerima_core.history.periods import PeriodQuerySet, period_is_not_empty


class Policy(TrackedModel):
    """区の方針: a period of validity and what it rests on."""

    valid_from = models.DateField("適用開始日", null=True, blank=True, help_text="空欄の場合は、開始日を限定しません。")
    valid_to = models.DateField("適用終了日の翌日", null=True, blank=True)  # first day no longer in force
    basis = models.CharField("根拠", max_length=300, help_text="要綱、決裁などの名称")

    objects = PeriodQuerySet.as_manager()

    class Meta:
        abstract = True
        ordering = [F("valid_from").asc(nulls_first=True)]
        constraints = [
            period_is_not_empty("%(class)s"),
            models.UniqueConstraint(
                name="%(class)s_one_per_start",
                fields=["valid_from"],
                violation_error_message="適用開始日が同じ方針が既にあります。",
            ),
        ]

    def __str__(self) -> str:
        return self.basis

    def clean(self) -> None:
        """Periods must not overlap (ValidationError)."""
        if type(self).objects.overlapping(self).exists():
            raise ValidationError({"valid_from": "他の方針と、適用する期間が重なっています。"})


class LeakPolicy(Policy):
    """漏えい等報告の方針: whether an ordinance of the ward names 条例要配慮個人情報 (規則第43条第5号)."""

    names_ordinance_care = models.BooleanField("条例要配慮個人情報を条例で定めている", default=False)

    class Meta(Policy.Meta):
        verbose_name = "漏えい等報告の方針"
        verbose_name_plural = "漏えい等報告の方針"


class ResponsePolicy(Policy):
    """事故の初動: what a department does as soon as it has reported, and which number it calls."""

    telephone = models.CharField(
        "連絡先の電話番号", max_length=100, help_text="内線、夜間・休日の連絡先も入力できます。"
    )
    steps = models.TextField("直ちに行うこと", validators=[reason_text], help_text="1行に1つ入力します。")

    class Meta(Policy.Meta):
        verbose_name = "事故の初動"
        verbose_name_plural = "事故の初動"


class PublicationPolicy(Policy):
    """公表の基準: which cases are published at once, and every how many months the others together."""

    at_once_heads = models.CharField(
        "直ちに公表する号", max_length=120, blank=True, help_text="カンマで区切ります。例：rule43-1,rule43-2"
    )
    by_decision = models.BooleanField(localize_lazy("区長の判断で直ちに公表できる"), default=True)
    batch_months = models.PositiveSmallIntegerField(
        "まとめて公表する月数", default=6, help_text="6なら上期と下期です。"
    )
    exceptions = models.TextField("公表しない場合", blank=True, validators=[reason_text])

    class Meta(Policy.Meta):
        verbose_name = "公表の基準"
        verbose_name_plural = "公表の基準"
        constraints = [
            *Policy.Meta.constraints,
            models.CheckConstraint(
                name="publicationpolicy_months_divide_a_year",
                condition=Q(batch_months__in=[1, 2, 3, 4, 6, 12]),
                violation_error_message="月数は1、2、3、4、6、12のいずれかです。",
            ),
        ]

    @property
    def head_codes(self) -> list[str]:
        """`at_once_heads` one by one."""
        return [code.strip() for code in self.at_once_heads.split(",") if code.strip()]

    def names(self, head: breach_rules.ReportCriterion) -> bool:
        """Whether `head` has a case published at once; a clinic's head goes with the same head of 規則第43条."""
        return not {head.code, head.counterpart}.isdisjoint(self.head_codes)

    def clean(self) -> None:
        """Only heads that there are (ValidationError)."""
        super().clean()
        if unknown := [code for code in self.head_codes if code not in breach_rules.BY_CODE]:
            raise ValidationError({"at_once_heads": f"「{'、'.join(unknown)}」という号はありません。"})


class DutyReply(models.TextChoices):
    """号にあたるか."""

    YES = "yes", "該当"
    NO = "no", "非該当"
    UNKNOWN = "unknown", "確認中"


class DutyAnswer(TrackedModel):
    """号の判断: whether a case falls under one head of the law, and why; both laws may apply."""

    SHOWN_AT_CREATION = ("reply", "reason")
    BOOKKEEPING = ("answered_on", "suggested", "judged_items", "judged_additions")

    incident = models.ForeignKey(Incident, models.PROTECT, related_name="duty_answers", verbose_name="事故")
    head = models.CharField("号", max_length=16)
    reply = models.CharField("判定", max_length=8, choices=DutyReply)
    reason = models.TextField("理由", blank=True, validators=[reason_text])
    answered_on = models.DateField("判定日")
    # What the facts said then: an answer against them was given knowingly, one that they left is answered anew.
    suggested = models.CharField("判定時の判定（参考）", max_length=8, choices=DutyReply, blank=True)
    judged_items = models.TextField("判定時の個人情報の項目", blank=True, editable=False)
    # The incident's `item_additions` then. Null counts as 0, and the upgrade sets -1 where one was added since.
    judged_additions = models.IntegerField("判定時の項目の追加回数", null=True, blank=True, editable=False)

    class Meta:
        verbose_name = "報告義務の判定"
        verbose_name_plural = "報告義務の判定"
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(
                name="dutyanswer_once_a_head",
                fields=["incident", "head"],
                violation_error_message="この号は判定済みです。",
            ),
            models.CheckConstraint(
                name="dutyanswer_no_has_reason",
                condition=~Q(reply="no") | ~Q(reason=""),
                violation_error_message="「非該当」には、その理由が必要です。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.article}：{self.get_reply_display()}"

    @property
    def article(self) -> str:
        return breach_rules.BY_CODE[self.head].article

    def clean(self) -> None:
        """A head that there is (ValidationError)."""
        if self.head not in breach_rules.BY_CODE:
            raise ValidationError({"head": f"「{self.head}」という号はありません。"})
