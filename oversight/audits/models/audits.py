"""監査: one department of a year's plan, who audits it, and what was found for each item."""

from collections.abc import Iterable
from datetime import date
from typing import Self

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import F, Q

from nerima_core.common import fiscal_year
from nerima_core.common.detail_urls import HasPage
from nerima_core.common.municipality import localize_lazy
from nerima_core.common.validators import long_text, reason_text
from nerima_core.common.wareki import format_date
from nerima_core.files.models import StoredFile
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel, TrackedQuerySet
from nerima_core.history.soft_delete import InUseQuerySet
from nerima_core.organization.models import Department, User
from nerima_core.organization.scoping import DepartmentScoped
from oversight.audits.models.items import AuditItem
from registry.records.models.proposals import ShownState

WRITING_UP = "結果の整理中"


class AuditStatus(models.TextChoices):
    """監査の状態."""

    PLANNED = "planned", "予定"
    SETTLED = "settled", "結果確定"
    DROPPED = "dropped", "取りやめ"


class AuditKind(models.TextChoices):
    """監査の方法: who goes."""

    OFFICE = "office", localize_lazy("情報公開課による監査")
    AUDIT_UNIT = "auditor", "監査担当部署による監査"
    EXTERNAL = "external", "外部の専門家による監査"
    MUTUAL = "mutual", "相互監査"


class AuditQuerySet(TrackedQuerySet):
    """Reads of the audits."""

    def standing(self) -> Self:
        """取りやめていないもの."""
        return self.exclude(status=AuditStatus.DROPPED)

    def in_fiscal_year(self, year: int) -> Self:
        """年度の計画にある監査, in the order in which they were or will be held."""
        rows = self.standing().filter(fiscal_year=year)
        return rows.order_by(F("held_on").asc(nulls_last=True), F("planned_on").asc(nulls_last=True), "pk")

    def as_of(self, day: date) -> Self:
        """基準日: the audits whose result stood, held by `day`."""
        return self.filter(status=AuditStatus.SETTLED, held_on__lte=day)


class Audit(CountedSaves, DepartmentScoped, TrackedModel, HasPage):
    """個人情報保護に関する監査: planned for a year, held on a day, settled with its findings."""

    # Annotated for the task.
    is_by_own_people: bool
    has_team: bool
    has_users: bool

    fiscal_year = models.PositiveSmallIntegerField("年度")
    # Never changed: whoever audits was measured against it. Another department is another audit.
    department = models.ForeignKey(Department, models.PROTECT, related_name="audits", verbose_name="監査対象")
    name = models.CharField("監査対象（印字どおり）", max_length=200)
    status = models.CharField("状態", max_length=8, choices=AuditStatus, default=AuditStatus.PLANNED)
    kind = models.CharField("方法", max_length=8, choices=AuditKind)
    with_security = models.BooleanField("セキュリティ監査と併せて実施", default=False)
    planned_on = models.DateField("監査予定日", null=True, blank=True)
    held_on = models.DateField("監査実施日", null=True, blank=True)
    remarks = models.TextField("所見", blank=True, validators=[long_text])
    drop_reason = models.TextField("取りやめた理由", blank=True, validators=[reason_text])
    lock = models.PositiveIntegerField("保存回数", default=0)
    token = models.UUIDField("送信票", unique=True, editable=False)
    source_note = models.CharField("出典・注記", max_length=300, blank=True)

    objects = AuditQuerySet.as_manager()

    class Meta:
        verbose_name = "監査"
        verbose_name_plural = "監査"
        ordering = ["-fiscal_year", "pk"]
        constraints = [
            models.CheckConstraint(
                name="audit_settled_was_held",
                condition=~Q(status="settled") | Q(held_on__isnull=False),
                violation_error_message="結果を確定した監査には、監査実施日が必要です。",
            ),
            models.CheckConstraint(
                name="audit_dropped_has_reason",
                condition=~Q(status="dropped") | ~Q(drop_reason=""),
                violation_error_message="取りやめには、その理由が必要です。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.name}の監査（{fiscal_year.label(self.fiscal_year)}）"

    @classmethod
    def shared_with(cls, departments: Iterable[int]) -> Q:
        """The departments whose people audit see what they audit."""
        named = Auditor.objects.in_use().filter(department__in=departments)
        return Q(pk__in=named.values("audit"))

    @classmethod
    def addressed_to(cls, departments: Iterable[int]) -> Q:
        """The audits that people of `departments` carry out."""
        return cls.shared_with(departments)

    @property
    def year_label(self) -> str:
        """「平成24年度」."""
        return fiscal_year.label(self.fiscal_year)

    @property
    def day(self) -> date | None:
        """The day on which it was held, else the planned one."""
        return self.held_on or self.planned_on

    @property
    def shown_state(self) -> ShownState:
        """The state as pages show it: between the day and the result, it is being written up."""
        if self.status == AuditStatus.PLANNED and self.held_on:
            return ShownState("submitted", WRITING_UP)
        codes = {AuditStatus.PLANNED: "scheduled", AuditStatus.SETTLED: "decided", AuditStatus.DROPPED: "withdrawn"}
        return ShownState(codes[AuditStatus(self.status)], self.get_status_display())

    def clean(self) -> None:
        """Both days lie in the year of the plan (ValidationError)."""
        wrong = {
            name: f"{format_date(day)}は、{self.year_label}の日ではありません。"
            for name, day in (("planned_on", self.planned_on), ("held_on", self.held_on))
            if day and fiscal_year.of(day) != self.fiscal_year
        }
        if wrong:
            raise ValidationError(wrong)


class Auditor(TrackedModel):
    """監査員: somebody of another department, with or without an account, or an expert from outside."""

    audit = models.ForeignKey(Audit, models.PROTECT, related_name="auditors", verbose_name="監査")
    # A copy of the audit's: that nobody audits the own department is a rule of one table.
    auditee = models.ForeignKey(Department, models.PROTECT, related_name="+", verbose_name="監査対象")
    user = models.ForeignKey(
        User, models.PROTECT, null=True, blank=True, related_name="audits_to_hold", verbose_name="利用者"
    )
    # Null: an expert from outside the ward.
    department = models.ForeignKey(
        Department, models.PROTECT, null=True, blank=True, related_name="audits_to_hold", verbose_name="所属"
    )
    name = models.CharField("監査員", max_length=120, help_text="職名または事業者の名称")
    is_removed = models.BooleanField("取消し", default=False)

    objects = InUseQuerySet.as_manager()

    class Meta:
        verbose_name = "監査員"
        verbose_name_plural = "監査員"
        ordering = ["pk"]
        constraints = [
            models.CheckConstraint(
                name="auditor_of_another_department",
                condition=Q(department__isnull=True) | ~Q(department=F("auditee")),
                violation_error_message="監査対象の課の職員は、監査員になれません。",
            ),
            models.CheckConstraint(
                name="auditor_with_account_has_department",
                condition=Q(user__isnull=True) | Q(department__isnull=False),
                violation_error_message="利用者である監査員には、所属が必要です。",
            ),
            models.UniqueConstraint(
                name="auditor_once",
                fields=["audit", "name"],
                condition=Q(is_removed=False),
                violation_error_message="この監査員は指名済みです。",
            ),
        ]

    def __str__(self) -> str:
        return self.name

    @property
    def place(self) -> str:
        """「総務部 情報公開課」, or that the person is from outside."""
        return self.department.full_name if self.department else "外部の専門家"


class Reply(models.TextChoices):
    """監査項目の結果."""

    MET = "met", "行っている"
    UNMET = "unmet", "行っていない"
    NOT_APPLICABLE = "none", "該当なし"


class AuditAnswer(TrackedModel):
    """監査項目の結果: the answer to one item, and on what it rests."""

    audit = models.ForeignKey(Audit, models.PROTECT, related_name="answers", verbose_name="監査")
    item = models.ForeignKey(AuditItem, models.PROTECT, related_name="answers", verbose_name="監査項目")
    reply = models.CharField("結果", max_length=8, choices=Reply, blank=True)
    evidence = models.TextField("確認資料", blank=True, validators=[reason_text])
    file = models.ForeignKey(
        StoredFile, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="確認資料の写し"
    )

    class Meta:
        verbose_name = "監査項目の結果"
        verbose_name_plural = "監査項目の結果"
        ordering = ["item__position", "pk"]
        constraints = [
            models.UniqueConstraint(
                name="auditanswer_once",
                fields=["audit", "item"],
                violation_error_message="この監査項目の結果は登録済みです。",
            ),
            models.CheckConstraint(
                name="auditanswer_has_evidence",
                condition=Q(reply__in=["", "none"]) | ~Q(evidence=""),
                violation_error_message="「行っている」「行っていない」には、確認資料が必要です。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.item.mark}：{self.get_reply_display() or '未記入'}"
