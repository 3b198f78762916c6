"""Models for log reviews (ログの点検) and the systems that they cover. The logs themselves are not collected."""

from collections.abc import Iterable
from typing import ClassVar, Self

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import Q
from django.urls import reverse

from incidents.models import Incident, IncidentStatus
from nerima_core.common.detail_urls import HasPage
from nerima_core.common.validators import reason_text
from nerima_core.common.wareki import format_date
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel
from nerima_core.history.periods import PeriodQuerySet, period_is_not_empty
from nerima_core.history.soft_delete import SoftDeleteQuerySet
from nerima_core.organization.models import Department, DepartmentKind
from nerima_core.organization.scoping import DepartmentScoped

_CYCLES = [(1, "毎月"), (3, "四半期ごと"), (6, "半年ごと"), (12, "年1回"), (0, "なし（他の課が点検する場合など）")]


class LoggedSystem(DepartmentScoped, TrackedModel):
    """A system whose logs must be reviewed. Its review periods are counted from April 1."""

    name = models.CharField("システムの名称", max_length=100)
    department = models.ForeignKey(
        Department,
        models.PROTECT,
        related_name="+",
        verbose_name="所管課",
        limit_choices_to={"kind": DepartmentKind.SECTION},
    )
    has_my_number = models.BooleanField("特定個人情報を取り扱う", default=True)
    months = models.PositiveSmallIntegerField("点検の周期", choices=_CYCLES, default=1)
    valid_from = models.DateField("適用開始日", help_text="この日以後のログが、点検の対象になります。")
    valid_to = models.DateField("適用終了日の翌日", null=True, blank=True)

    objects: ClassVar = PeriodQuerySet.as_manager()

    class Meta:
        verbose_name = "ログを点検するシステム"
        verbose_name_plural = "ログを点検するシステム"
        ordering = ["name", "pk"]
        constraints = [
            period_is_not_empty("loggedsystem"),
            models.UniqueConstraint(
                name="loggedsystem_once",
                fields=["department", "name"],
                condition=Q(valid_to=None),
                violation_error_message="このシステムは、この課に登録済みです。",
            ),
        ]

    def __str__(self) -> str:
        return self.name

    def get_absolute_url(self) -> str:
        """Return the URL of the list of log review periods."""
        return reverse("log_period_list")


class LogReviewQuerySet(SoftDeleteQuerySet):
    def with_open_anomaly(self) -> Self:
        """Filter to the uncancelled reviews with an anomaly that is neither reported as an incident nor dismissed."""
        unreported = Q(incident=None) | Q(incident__status=IncidentStatus.CANCELLED)
        return self.standing().filter(unreported, dismissal_reason="").exclude(anomalies="")


class LogReview(CountedSaves, DepartmentScoped, TrackedModel, HasPage):
    """The record of one review of a system's logs (ログの点検の記録).

    Its period includes both the first and the last day.
    """

    system = models.ForeignKey(LoggedSystem, models.PROTECT, related_name="reviews", verbose_name="システム")
    first_day = models.DateField("対象期間の初日")
    last_day = models.DateField("対象期間の末日")
    reviewed_on = models.DateField("点検した日")
    reviewer = models.CharField("点検者", max_length=80)
    method = models.CharField("点検の方法", max_length=200, help_text="例：操作ログと申請書の突合")
    anomalies = models.TextField(
        "異常の内容",
        blank=True,
        validators=[reason_text],
        help_text="異常がない場合は空欄にします。本人の氏名や個人番号は入力しないでください。",
    )
    action_taken = models.TextField("対応", blank=True, validators=[reason_text])
    incident = models.ForeignKey(Incident, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="事故")
    dismissal_reason = models.TextField("報告不要の理由", blank=True, validators=[reason_text])
    is_removed = models.BooleanField("取消し", default=False)
    token = models.UUIDField("送信票", unique=True, editable=False)
    lock = models.PositiveIntegerField("保存回数", default=0)

    objects: ClassVar = LogReviewQuerySet.as_manager()

    class Meta:
        verbose_name = "ログの点検の記録"
        verbose_name_plural = "ログの点検の記録"
        ordering = ["-last_day", "-pk"]

    def __str__(self) -> str:
        return f"{self.system}（{self.period}）"

    @classmethod
    def owned_by(cls, departments: Iterable[int]) -> Q:
        """Return a Q object for the reviews of systems that belong to `departments`."""
        return Q(system__department__in=departments)

    @property
    def period(self) -> str:
        """The reviewed date range as text, such as 「R8.4.1～R8.4.30」."""
        return f"{format_date(self.first_day, 'short')}～{format_date(self.last_day, 'short')}"

    @property
    def has_open_anomaly(self) -> bool:
        """Whether the stored review has an anomaly that is neither reported nor dismissed. Runs one query."""
        return bool(LogReview.objects.with_open_anomaly().filter(pk=self.pk).exists())

    def clean(self) -> None:
        """Validate that the period ends by the review date, and that an anomaly has an action taken.

        A review that is linked to an incident must describe its anomaly.
        """
        if self.last_day < self.first_day:
            raise ValidationError({"last_day": "対象期間の末日は、初日以後の日にしてください。"})
        if self.reviewed_on < self.last_day:
            raise ValidationError({"last_day": "対象期間の末日は、点検した日以前の日にしてください。"})
        if self.anomalies and not self.action_taken:
            raise ValidationError({"action_taken": "異常があった場合は、対応を入力してください。"})
        if self.incident_id and not self.anomalies:
            raise ValidationError({"anomalies": "事故として報告済みです。異常の内容を入力してください。"})
