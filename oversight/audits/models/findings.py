"""指摘事項: what has to be put right, by when, and that it was."""

from collections.abc import Iterable
from typing import Self

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import Q

from nerima_core.common.detail_urls import HasPage
from nerima_core.common.validators import reason_text
from nerima_core.files.models import StoredFile
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel, TrackedQuerySet
from nerima_core.organization.models import Department
from nerima_core.organization.scoping import DepartmentScoped
from oversight.audits.models.audits import Audit, AuditStatus
from oversight.audits.models.items import AuditItem
from registry.records.models.proposals import ShownState


class FindingStatus(models.TextChoices):
    """指摘事項の状態."""

    OPEN = "open", "改善待ち"
    REPORTED = "reported", "改善の報告あり"
    DONE = "done", "改善済"
    WITHDRAWN = "withdrawn", "取消し"


def earlier_reports(row: TrackedModel, return_action: str) -> list[models.Model]:
    """Return the history rows of the returned reports of a finding or a self-check's remedy, oldest first.

    The last one is left out until the next report, because the page still shows it as the current report.
    """
    returns = list(row.history.filter(action=return_action).select_related("proof").order_by("history_id"))
    return returns[:-1] if row.return_reason else returns


class AuditFindingQuerySet(TrackedQuerySet):
    """Reads of the findings."""

    def standing(self) -> Self:
        """取り消していないもの."""
        return self.exclude(status=FindingStatus.WITHDRAWN)

    def followed_up(self) -> Self:
        """改善が済んでいないもの of audits whose result was settled."""
        return self.filter(status__in=[FindingStatus.OPEN, FindingStatus.REPORTED], audit__status=AuditStatus.SETTLED)


class AuditFinding(CountedSaves, DepartmentScoped, TrackedModel, HasPage):
    """指摘事項: told to the department, which says how and when it was put right, with the proof."""

    audit = models.ForeignKey(Audit, models.PROTECT, related_name="findings", verbose_name="監査")
    item = models.ForeignKey(
        AuditItem, models.PROTECT, null=True, blank=True, related_name="findings", verbose_name="監査項目"
    )
    text = models.TextField("指摘事項", validators=[reason_text])
    due_on = models.DateField("改善の期限", null=True, blank=True)
    status = models.CharField("状態", max_length=10, choices=FindingStatus, default=FindingStatus.OPEN)
    improvement = models.TextField("改善の内容", blank=True, validators=[reason_text])
    improved_on = models.DateField("改善した日", null=True, blank=True)
    proof = models.ForeignKey(
        StoredFile, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="改善を示す資料"
    )
    return_reason = models.TextField("差戻しの理由", blank=True, validators=[reason_text])
    withdraw_reason = models.TextField("取消しの理由", blank=True, validators=[reason_text])
    lock = models.PositiveIntegerField("保存回数", default=0)

    objects = AuditFindingQuerySet.as_manager()

    class Meta:
        verbose_name = "指摘事項"
        verbose_name_plural = "指摘事項"
        ordering = ["pk"]
        constraints = [
            models.CheckConstraint(
                name="auditfinding_improved_with_words",
                condition=~Q(status__in=["reported", "done"]) | Q(improved_on__isnull=False) & ~Q(improvement=""),
                violation_error_message="改善には、その日と内容が必要です。",
            ),
            models.CheckConstraint(
                name="auditfinding_withdrawn_has_reason",
                condition=~Q(status="withdrawn") | ~Q(withdraw_reason=""),
                violation_error_message="取消しには、その理由が必要です。",
            ),
        ]

    def __str__(self) -> str:
        return self.text if len(self.text) <= 80 else f"{self.text[:79]}…"

    @property
    def outside_name(self) -> str:
        """In mail and calendar files, without its text."""
        return str(self.audit)

    @classmethod
    def owned_by(cls, departments: Iterable[int]) -> Q:
        """A finding belongs to the department that was audited, once the result is settled."""
        return Q(audit__department__in=departments, audit__status=AuditStatus.SETTLED)

    @classmethod
    def shared_with(cls, departments: Iterable[int]) -> Q:
        """As its audit."""
        return Q(audit__in=Audit.objects.filter(Audit.shared_with(departments)))

    @classmethod
    def addressed_to(cls, departments: Iterable[int]) -> Q:
        """As its audit."""
        return cls.shared_with(departments)

    @property
    def department(self) -> Department | None:
        """The department that is told what becomes of the finding. Before the result is settled there is none."""
        return self.audit.department if self.audit.status == AuditStatus.SETTLED else None

    @property
    def has_lapsed(self) -> bool:
        """Return whether its audit was cancelled while it was unfinished, so that nobody has to act on it."""
        is_unfinished = self.status in (FindingStatus.OPEN, FindingStatus.REPORTED)
        return is_unfinished and self.audit.status == AuditStatus.DROPPED

    @property
    def shown_state(self) -> ShownState:
        """The state as pages show it: what came back says so."""
        if self.has_lapsed:
            return ShownState("withdrawn", "監査の取りやめ")
        if self.status == FindingStatus.OPEN and self.return_reason:
            return ShownState("returned", "差戻し")
        codes = {"open": "waiting", "reported": "submitted", "done": "decided", "withdrawn": "withdrawn"}
        return ShownState(codes[self.status], self.get_status_display())

    def entered_by(self) -> dict[str, str]:
        """Return who entered the present report, and who confirmed it, by label."""
        steps = {}
        if self.status in (FindingStatus.REPORTED, FindingStatus.DONE):
            steps["report_improvement"] = "報告の入力者"
        if self.status == FindingStatus.DONE:
            steps["confirm_improvement"] = "確認者"
        writes = self.history.filter(action__in=steps).order_by("history_id")
        return {steps[write.action]: f"{write.actor_department} {write.actor_name}".strip() for write in writes}

    def clean(self) -> None:
        """Nothing is due or put right before it was found (ValidationError)."""
        found_on = self.audit.held_on if self.audit_id else None
        if found_on is None:
            return
        wrong = {}
        if self.due_on and self.due_on < found_on:
            wrong["due_on"] = "改善の期限が、監査実施日より前です。"
        if self.improved_on and self.improved_on < found_on:
            wrong["improved_on"] = "改善した日が、監査実施日より前です。"
        if wrong:
            raise ValidationError(wrong)
