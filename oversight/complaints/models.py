"""Models for complaints (苦情).

All free text is encrypted with the complaint's own key, as for disclosure requests (docs/decisions/0017).
"""

from typing import ClassVar, Self

from django.db import models
from django.db.models import F, Q

from incidents.models import Incident, IncidentStatus
from nerima_core.common import fiscal_year
from nerima_core.common.detail_urls import HasPage
from nerima_core.history.casekeys import CaseKey
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel
from nerima_core.history.sealed import HoldsSealed, SealedField
from nerima_core.history.soft_delete import SoftDeleteQuerySet
from nerima_core.organization.models import Department
from nerima_core.organization.scoping import DepartmentScoped
from registry.records.models.proposals import ShownState

LONGEST = 10_000
PERSON = ("name", "address", "phone")


class Channel(models.TextChoices):
    """The channel through which a complaint was received (受付方法)."""

    COUNTER = "counter", "窓口"
    PHONE = "phone", "電話"
    LETTER = "letter", "文書"
    ONLINE = "online", "メール・フォーム"
    OTHER = "other", "その他"


class Topic(models.TextChoices):
    """The category of a complaint (区分)."""

    COLLECTION = "collection", "取得"
    USE = "use", "利用・提供"
    SECURITY = "security", "安全管理・漏えい"
    CONTRACTOR = "contractor", "委託先"
    REQUEST = "request", "開示等請求"
    OTHER = "other", "その他"


class Result(models.TextChoices):
    """The outcome of handling a complaint."""

    EXPLAINED = "explained", "説明"
    CORRECTED = "corrected", "取扱いを改善"
    REFERRED = "referred", "他の機関・手続を案内"
    UNANSWERED = "unanswered", "回答なし（匿名、取下げなど）"


class ComplaintStatus(models.TextChoices):
    OPEN = "open", "対応中"
    ANSWERED = "answered", "対応済"
    CANCELLED = "cancelled", "取消し"
    ERASED = "erased", "消去済"


_LOOKS = {"open": "waiting", "answered": "decided", "cancelled": "withdrawn", "erased": "ended"}


ACTIVE_STATUSES = (ComplaintStatus.OPEN, ComplaintStatus.ANSWERED)
# Matches a complaint that may indicate a leak, and is neither reported as an incident nor dismissed.
OPEN_LEAK = Q(
    Q(incident=None) | Q(incident__status=IncidentStatus.CANCELLED),
    topic=Topic.SECURITY,
    is_no_leak=False,
    is_closed_early=False,
    status__in=ACTIVE_STATUSES,
)


class Complaint(CountedSaves, HoldsSealed, TrackedModel, HasPage):
    """A complaint (苦情) about the handling of personal data.

    Its number, dates and choice fields remain readable after its encryption key is erased.
    """

    fiscal_year = models.PositiveSmallIntegerField("受付年度", editable=False)
    serial = models.PositiveIntegerField("受付番号", editable=False)
    key = models.OneToOneField(CaseKey, models.PROTECT, related_name="+", editable=False, verbose_name="鍵")
    status = models.CharField("状態", max_length=10, choices=ComplaintStatus, default=ComplaintStatus.OPEN)
    received_on = models.DateField("受付日")
    channel = models.CharField("受付方法", max_length=8, choices=Channel)
    topic = models.CharField("区分", max_length=12, choices=Topic)
    department = models.ForeignKey(
        Department, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="所管課"
    )
    name = SealedField("申出者の氏名", blank=True)
    address = SealedField("住所・メールアドレス", blank=True, longest=400)
    phone = SealedField("電話番号", blank=True)
    text = SealedField("苦情の内容", longest=LONGEST)
    closed_on = models.DateField("回答・終了した日", null=True, blank=True)
    result = models.CharField("結果", max_length=12, choices=Result, blank=True)
    answer = SealedField("回答の内容", blank=True, longest=LONGEST)
    incident = models.ForeignKey(Incident, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="事故")
    is_no_leak = models.BooleanField("報告不要", default=False)
    # True if answered in a release that required neither a referral nor a decision on a leak. It then needs neither.
    is_closed_early = models.BooleanField("以前の版で対応済み", default=False, editable=False)
    lock = models.PositiveIntegerField("保存回数", default=0)
    token = models.UUIDField("送信票", unique=True, editable=False)

    class Meta:
        verbose_name = "苦情"
        verbose_name_plural = "苦情"
        constraints = [
            models.UniqueConstraint(name="complaint_number_once", fields=["fiscal_year", "serial"]),
            models.CheckConstraint(
                name="complaint_closed_after_receipt",
                condition=Q(status="open", closed_on=None)
                | ~Q(status="open") & Q(closed_on__isnull=False, closed_on__gte=F("received_on")),
                violation_error_message="回答した日は、受付日以後の日にしてください。",
            ),
        ]

    def __str__(self) -> str:
        return f"苦情 {self.number}"

    @property
    def number(self) -> str:
        """The complaint's number with its fiscal year, such as 「令和8年度第3号」."""
        return f"{fiscal_year.label(self.fiscal_year)}第{self.serial}号"

    @property
    def case_key(self) -> CaseKey:
        return self.key

    @property
    def shown_state(self) -> ShownState:
        """The complaint's status label and its display style."""
        return ShownState(_LOOKS[self.status], self.get_status_display())

    @property
    def active_incident(self) -> Incident | None:
        """The incident linked to the complaint, or None if there is none or it was cancelled."""
        return self.incident if self.incident and self.incident.status != IncidentStatus.CANCELLED else None

    @property
    def has_open_leak(self) -> bool:
        """Whether the stored complaint may indicate a leak that is neither reported nor dismissed. Runs one query."""
        return Complaint.objects.filter(OPEN_LEAK, pk=self.pk).exists()


class ReferralQuerySet(SoftDeleteQuerySet):
    def waiting(self) -> Self:
        """Filter to the active referrals that the department has not answered yet.

        They are included even if the office has already answered the complainant.
        """
        return self.standing().filter(answered_on=None, complaint__status__in=ACTIVE_STATUSES)


class ComplaintReferral(DepartmentScoped, HoldsSealed, TrackedModel, HasPage):
    """The referral of a complaint to a department (苦情の照会), with the department's answer.

    The department cannot open the complaint itself. The referral's text is checked for the complainant's name, address
    and phone number when it is sent.
    """

    STATUS_PATH = "complaint__status"

    complaint = models.ForeignKey(Complaint, models.PROTECT, related_name="referrals", verbose_name="苦情")
    department = models.ForeignKey(Department, models.PROTECT, related_name="+", verbose_name="照会先の課")
    text = SealedField("課に伝える内容", longest=LONGEST)
    due_on = models.DateField("回答期限")
    answer = SealedField("課の回答", blank=True, longest=LONGEST)
    answered_on = models.DateField("回答した日", null=True, blank=True)
    is_removed = models.BooleanField("取消し", default=False)

    objects: ClassVar = ReferralQuerySet.as_manager()

    class Meta:
        verbose_name = "苦情の照会"
        verbose_name_plural = "苦情の照会"
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.complaint}の照会"

    @property
    def case_key(self) -> CaseKey:
        return self.complaint.key

    @property
    def shown_state(self) -> ShownState:
        """The referral's status label and its display style."""
        if self.is_removed or self.complaint.status == ComplaintStatus.CANCELLED:
            return ShownState("withdrawn", "取消し")
        return ShownState("decided", "回答済") if self.answered_on else ShownState("submitted", "回答待ち")


class ComplaintNote(HoldsSealed, TrackedModel):
    """A progress note (経過) that says what was done about a complaint on a given day.

    The reasons for undoing a step are also stored as notes, so that they are encrypted.
    """

    complaint = models.ForeignKey(Complaint, models.PROTECT, related_name="notes", verbose_name="苦情")
    noted_on = models.DateField("対応した日")
    text = SealedField("経過", longest=LONGEST)
    is_removed = models.BooleanField("取消し", default=False)

    class Meta:
        verbose_name = "苦情の経過"
        verbose_name_plural = "苦情の経過"
        ordering = ["noted_on", "pk"]

    def __str__(self) -> str:
        return f"{self.complaint}の経過"

    @property
    def case_key(self) -> CaseKey:
        return self.complaint.key


class ComplaintLook(HoldsSealed, TrackedModel):
    """An access log entry (苦情の閲覧) that records who viewed the complainant's details, when and why.

    An entry without a purpose records that the user read the complaint's texts, once per day.
    """

    complaint = models.ForeignKey(Complaint, models.PROTECT, related_name="looks", verbose_name="苦情")
    user = models.ForeignKey(
        "organization.User", models.PROTECT, null=True, blank=True, related_name="+", verbose_name="閲覧者"
    )
    looked_at = models.DateTimeField("閲覧日時")
    purpose = SealedField("目的", blank=True)

    class Meta:
        verbose_name = "苦情の閲覧"
        verbose_name_plural = "苦情の閲覧"
        ordering = ["-looked_at", "-pk"]

    def __str__(self) -> str:
        return f"{self.complaint}（{self.what}）"

    @property
    def case_key(self) -> CaseKey:
        return self.complaint.key

    @property
    def what(self) -> str:
        """A label for what was viewed: the complainant, or the complaint's texts."""
        return "申出者" if self.purpose else "苦情の内容"
