"""Models for self-checks (自己点検): the items, each department's yearly sheet, and its answers with their remedies."""

from collections.abc import Iterable
from typing import ClassVar, Self

from django.db import models
from django.db.models import Q
from django.utils.text import Truncator

from nerima_core.common.detail_urls import HasPage
from nerima_core.common.validators import reason_text
from nerima_core.files.models import StoredFile
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel, TrackedQuerySet
from nerima_core.history.periods import PeriodQuerySet, period_is_not_empty
from nerima_core.organization.models import Department
from nerima_core.organization.scoping import DepartmentScoped
from oversight.audits.models import FindingStatus, Register
from oversight.safeguards.models.plans import Duty, SafeguardPlan
from registry.records.models.proposals import ShownState

# An audit checks these registers of a department, but its self-check does not.
AUDITED_ONLY = (Register.SELF_CHECKS, Register.LOG_REVIEWS, Register.LEAK_REPORTS)
_SOURCES = [
    *(choice for choice in Register.choices if choice[0] not in AUDITED_ONLY),
    *((duty.value, f"安全管理措置（{duty.label}）") for duty in Duty if duty != Duty.SELF_CHECK),
]


class SelfCheckItem(TrackedModel):
    """A question in the departments' yearly self-check (自己点検の項目).

    `register` names the register or security duty whose current status is shown beside it.
    """

    text = models.TextField("点検項目", validators=[reason_text])
    register = models.CharField("参考に表示する台帳", max_length=12, choices=_SOURCES, blank=True)
    position = models.PositiveSmallIntegerField("順")
    valid_from = models.DateField("適用開始日", null=True, blank=True, help_text="空欄の場合は、開始日を限定しません。")
    valid_to = models.DateField("適用終了日の翌日", null=True, blank=True)
    source_note = models.CharField("出典・注記", max_length=300, blank=True)

    objects: ClassVar = PeriodQuerySet.as_manager()

    class Meta:
        verbose_name = "自己点検の項目"
        verbose_name_plural = "自己点検の項目"
        ordering = ["position", "pk"]
        constraints = [period_is_not_empty("selfcheckitem")]

    def __str__(self) -> str:
        return self.text


class CheckStatus(models.TextChoices):
    """The status of a self-check."""

    DRAFT = "draft", "未提出"
    AWAITING_HEAD = "awaiting_head", "課長の承認待ち"
    SUBMITTED = "submitted", "提出済"


class SelfCheck(CountedSaves, DepartmentScoped, TrackedModel, HasPage):
    """One department's self-check for a fiscal year (自己点検票). The department head's approval submits it."""

    plan = models.ForeignKey(SafeguardPlan, models.PROTECT, related_name="sheets", verbose_name="計画")
    department = models.ForeignKey(Department, models.PROTECT, related_name="+", verbose_name="所管課")
    status = models.CharField("状態", max_length=14, choices=CheckStatus, default=CheckStatus.DRAFT)
    submitted_on = models.DateField("承認日", null=True, blank=True)
    approver = models.CharField("承認者", max_length=100, blank=True)
    return_reason = models.TextField("差戻しの理由", blank=True, validators=[reason_text])
    lock = models.PositiveIntegerField("保存回数", default=0)

    class Meta:
        verbose_name = "自己点検票"
        verbose_name_plural = "自己点検票"
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(name="selfcheck_once", fields=["plan", "department"])]

    def __str__(self) -> str:
        return f"{self.plan.year_label}の自己点検（{self.department.name}）"

    @property
    def shown_state(self) -> ShownState:
        """The self-check's status label and display style, for its status chip."""
        if self.return_reason:
            return ShownState("returned", "差戻し")
        return ShownState("decided" if self.submitted_on else self.status, self.get_status_display())


class CheckReply(models.TextChoices):
    """The possible replies to a self-check item: met (適), unmet (否) or not applicable."""

    MET = "met", "適"
    UNMET = "unmet", "否"
    NOT_APPLICABLE = "none", "該当なし"


class SelfCheckAnswerQuerySet(TrackedQuerySet):
    def unmet(self) -> Self:
        """Filter to the unmet (否) answers of submitted self-checks."""
        return self.filter(reply=CheckReply.UNMET, sheet__status=CheckStatus.SUBMITTED)


class SelfCheckAnswer(CountedSaves, DepartmentScoped, TrackedModel, HasPage):
    """A department's answer to one self-check item.

    An unmet (否) answer gets a `status` when the department head approves, and is then followed up like an audit
    finding.
    """

    sheet = models.ForeignKey(SelfCheck, models.PROTECT, related_name="answers", verbose_name="自己点検票")
    item = models.ForeignKey(SelfCheckItem, models.PROTECT, related_name="+", verbose_name="自己点検の項目")
    text = models.TextField("点検項目")  # the item's wording when it was answered
    reply = models.CharField("回答", max_length=6, choices=CheckReply, blank=True)
    measure = models.TextField("改善策", blank=True, validators=[reason_text])
    due_on = models.DateField("改善の期限", null=True, blank=True)
    status = models.CharField("状態", max_length=10, choices=FindingStatus.choices[:3], blank=True)
    improvement = models.TextField("改善の内容", blank=True, validators=[reason_text])
    improved_on = models.DateField("改善した日", null=True, blank=True)
    proof = models.ForeignKey(
        StoredFile, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="改善を示す資料"
    )
    return_reason = models.TextField("差戻しの理由", blank=True, validators=[reason_text])
    lock = models.PositiveIntegerField("保存回数", default=0)

    objects: ClassVar = SelfCheckAnswerQuerySet.as_manager()

    class Meta:
        verbose_name = "自己点検の回答"
        verbose_name_plural = "自己点検の回答"
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(name="selfcheckanswer_once", fields=["sheet", "item"])]

    def __str__(self) -> str:
        return Truncator(self.text).chars(60)

    @classmethod
    def owned_by(cls, departments: Iterable[int]) -> Q:
        """Return a Q object for the answers whose self-check belongs to one of `departments`."""
        return Q(sheet__department__in=departments)

    @property
    def department(self) -> Department:
        return self.sheet.department

    @property
    def shown_state(self) -> ShownState:
        """The status label and display style for the department's fix of this unmet self-check item."""
        if self.return_reason:
            return ShownState("returned", "差戻し")
        look = {"reported": "submitted", "done": "decided"}.get(self.status, "waiting")
        return ShownState(look, self.get_status_display())
