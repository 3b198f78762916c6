"""研修: who was taught about the protection of personal information, when, and how many came."""

from datetime import date
from typing import Self

from django.db import models
from django.db.models import F, Q

from incidents.models import Measure
from nerima_core.common.detail_urls import HasPage
from nerima_core.common.validators import reason_text
from nerima_core.files.models import StoredFile
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel, TrackedQuerySet
from nerima_core.history.periods import PeriodQuerySet, period_is_not_empty
from nerima_core.organization.models import Department
from nerima_core.organization.scoping import DepartmentScoped
from registry.records.models import Partner


class TrainingKind(TrackedModel):
    """研修の種別: 異動者, 昇任時, 節目, 課内, 受託者; the ward's own division."""

    name = models.CharField("研修の種別", max_length=40)
    position = models.PositiveSmallIntegerField("順")
    valid_from = models.DateField("適用開始日", null=True, blank=True, help_text="空欄の場合は、開始日を限定しません。")
    valid_to = models.DateField("適用終了日の翌日", null=True, blank=True)  # first day no longer in force
    source_note = models.CharField("出典・注記", max_length=300, blank=True)

    objects = PeriodQuerySet.as_manager()

    class Meta:
        verbose_name = "研修の種別"
        verbose_name_plural = "研修の種別"
        ordering = ["position", "pk"]
        constraints = [
            models.UniqueConstraint(
                name="trainingkind_name_once",
                fields=["name"],
                condition=Q(valid_to=None),
                violation_error_message="この種別は登録済みです。",
            ),
            period_is_not_empty("trainingkind"),
        ]

    def __str__(self) -> str:
        return self.name


class TrainingQuerySet(TrackedQuerySet):
    """Reads of the trainings."""

    def standing(self) -> Self:
        """取り消していないもの."""
        return self.filter(cancel_reason="")

    def held_between(self, first: date, last: date) -> Self:
        """期間に行った研修, both days included."""
        return self.standing().filter(held_on__range=(first, last))

    def as_of(self, day: date) -> Self:
        """基準日: the trainings that had been held by `day`."""
        return self.standing().filter(held_on__lte=day)


class Training(CountedSaves, DepartmentScoped, TrackedModel, HasPage):
    """研修: held by a department for its people, or for those of a partner that works for the ward."""

    title = models.CharField("件名", max_length=200)
    kind = models.ForeignKey(TrainingKind, models.PROTECT, related_name="trainings", verbose_name="種別")
    held_on = models.DateField("実施日")
    department = models.ForeignKey(
        Department, models.PROTECT, null=True, blank=True, related_name="trainings", verbose_name="課"
    )
    partner = models.ForeignKey(
        Partner, models.PROTECT, null=True, blank=True, related_name="trainings", verbose_name="相手方"
    )
    attended = models.PositiveIntegerField("参加した人数", null=True, blank=True)
    invited = models.PositiveIntegerField("対象の人数", null=True, blank=True)
    content = models.TextField("内容", blank=True, validators=[reason_text])
    material = models.ForeignKey(
        StoredFile, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="資料"
    )
    # What an incident led to: the training is its 再発防止策.
    measure = models.ForeignKey(
        Measure, models.PROTECT, null=True, blank=True, related_name="trainings", verbose_name="事故の再発防止策"
    )
    cancel_reason = models.TextField("取消しの理由", blank=True, validators=[reason_text])
    lock = models.PositiveIntegerField("保存回数", default=0)
    token = models.UUIDField("送信票", unique=True, editable=False)

    objects = TrainingQuerySet.as_manager()

    class Meta:
        verbose_name = "研修"
        verbose_name_plural = "研修"
        ordering = ["-held_on", "-pk"]
        constraints = [
            models.CheckConstraint(
                name="training_of_somebody",
                condition=Q(department__isnull=False) | Q(partner__isnull=False),
                violation_error_message="課または相手方を選択してください。",
            ),
            models.CheckConstraint(
                name="training_attended_of_invited",
                condition=Q(attended__isnull=True) | Q(invited__isnull=True) | Q(attended__lte=F("invited")),
                violation_error_message="参加した人数が、対象の人数より多くなっています。",
            ),
        ]

    def __str__(self) -> str:
        return self.title

    @property
    def whom(self) -> str:
        """「区民部 収納課」, 「株式会社○○」, or both."""
        names = [self.department.full_name if self.department else "", str(self.partner or "")]
        return "　".join(filter(None, names))

    @property
    def turnout(self) -> str:
        """「18人（対象20人）」; empty where nobody counted."""
        if self.attended is None:
            return f"対象{self.invited:,}人" if self.invited is not None else ""
        return f"{self.attended:,}人" + (f"（対象{self.invited:,}人）" if self.invited is not None else "")
