"""監査項目: what an audit looks at, ア to ク, as the ward words it on a day (domain §1.13)."""

from django.core.exceptions import ValidationError
from django.db import models

from nerima_core.common.validators import reason_text
from nerima_core.history.models import TrackedModel
from nerima_core.history.periods import PeriodQuerySet, period_is_not_empty


class Register(models.TextChoices):
    """事前点検の台帳: which of the ward's own registers answers an item beforehand (audits.precheck)."""

    ACTIVITIES = "activities", "業務登録"
    FILES = "files", "個人情報ファイル"
    OUTSOURCINGS = "outsourcings", "外部委託"
    USES = "uses", "目的外利用"
    PROVISIONS = "provisions", "外部提供"
    SURVEYS = "surveys", "状況調査"
    LINKAGES = "linkages", "電算結合"
    TRAININGS = "trainings", "研修"
    SELF_CHECKS = "self_checks", "自己点検"
    LOG_REVIEWS = "log_reviews", "ログの点検"
    LEAK_REPORTS = "leak_reports", "漏えい等の報告"


class AuditItem(TrackedModel):
    """監査項目: its mark, its words, and the register that says something about it."""

    mark = models.CharField("記号", max_length=4, help_text="例：ア")
    text = models.TextField("監査項目", validators=[reason_text])
    register = models.CharField("事前点検の台帳", max_length=12, choices=Register, blank=True)
    position = models.PositiveSmallIntegerField("順")
    valid_from = models.DateField("適用開始日", null=True, blank=True, help_text="空欄の場合は、開始日を限定しません。")
    valid_to = models.DateField("適用終了日の翌日", null=True, blank=True)  # first day no longer in force
    source_note = models.CharField("出典・注記", max_length=300, blank=True)

    objects = PeriodQuerySet.as_manager()

    class Meta:
        verbose_name = "監査項目"
        verbose_name_plural = "監査項目"
        ordering = ["position", "pk"]
        constraints = [period_is_not_empty("audititem")]

    def __str__(self) -> str:
        return f"{self.mark} {self.text}"

    def clean(self) -> None:
        """One item of a mark on each day (ValidationError)."""
        if AuditItem.objects.overlapping(self).filter(mark=self.mark).exists():
            raise ValidationError({"mark": "この記号の監査項目と、適用する期間が重複しています。"})
