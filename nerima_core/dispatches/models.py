"""Models for the municipality's approval policy, and for each document's approval, issue and sending (`Dispatch`)."""

from collections.abc import Iterable
from datetime import date
from typing import Any, ClassVar, Protocol, Self

from django.conf import settings
from django.db import models
from django.db.models import Q

from nerima_core.common import municipality
from nerima_core.common.request_cache import request_cached
from nerima_core.common.validators import reason_text
from nerima_core.common.wareki import format_date
from nerima_core.history.casekeys import CaseKey
from nerima_core.history.models import TrackedModel, TrackedQuerySet
from nerima_core.history.optional_encryption import SealableCharField, SealableRow, SealableTextField
from nerima_core.organization.models import Department
from nerima_core.organization.scoping import DepartmentScoped

# The values of `PaperKind.desk`, which says whose approval a kind of document needs.
OFFICE = "office"
COUNCIL = "council"
AUDIT = "audit"


class RegisteredKind(Protocol):
    """The part of `dispatches.kinds.PaperKind` that the model itself needs."""

    desk: str

    def url(self, dispatch: Dispatch) -> str: ...


REGISTERED_KINDS: dict[str, RegisteredKind] = {}  # kind code → kind; filled by `dispatches.kinds.register`


class Mode(models.TextChoices):
    """The approval modes (決裁の方法): approve in this application, record an outside approval, or track none."""

    IN_APPLICATION = "in_application", "このシステムで決裁する"
    RECORDED = "recorded", "紙や文書管理システムで決裁し、決裁日と決裁者を記録する"
    NONE = "none", "このシステムでは決裁を扱わない"


class ApprovalPolicy(TrackedModel):
    """The municipality's choice of approval mode (決裁の方法), stored as a single row.

    An upgrade creates the row with an empty `mode`, which gives the office a task to choose one.
    """

    only = models.BooleanField(default=True, unique=True, editable=False)
    mode = models.CharField(
        "決裁の方法",
        max_length=16,
        choices=Mode,
        help_text="通知書等、事故の書類、監査の資料、開催通知、運用状況および会議要録の公開に適用します。",
    )

    class Meta:
        verbose_name = "決裁の方法"
        verbose_name_plural = "決裁の方法"

    def __str__(self) -> str:
        return self.get_mode_display() or "未選択"


@request_cached
def approval_mode() -> Mode:
    """Return the municipality's approval mode, which is `Mode.NONE` until one has been chosen.

    A municipality with a single officer always gets `Mode.RECORDED`, because no other user could approve.
    """
    if municipality.last_read().has_one_officer:
        return Mode.RECORDED
    return Mode(ApprovalPolicy.objects.values_list("mode", flat=True).first() or Mode.NONE)


class Status(models.TextChoices):
    """The status of an outgoing document: draft, dropped, issued but unsent, sent, replaced or cancelled."""

    DRAFT = "draft", "下書き"
    DROPPED = "dropped", "取りやめ"
    ISSUED = "issued", "未送付"
    SENT = "sent", "送付済"
    REPLACED = "replaced", "訂正済"
    CANCELLED = "cancelled", "取消し"


class Approval(models.TextChoices):
    """The state of a document's approval (決裁).

    `Dispatch.approval` is empty if no approval was requested, or if it was withdrawn or voided.
    """

    REQUESTED = "requested", "決裁待ち"
    RETURNED = "returned", "差戻し"
    APPROVED = "approved", "決裁済"
    RECORDED = "recorded", "決裁済（記録）"
    OWED = "owed", "事後決裁の記録待ち"


class Way(models.TextChoices):
    """The methods of sending a document (送付の方法), such as post, email or hand delivery."""

    LETTER = "letter", "郵送"
    REGISTERED = "registered", "簡易書留"
    RESTRICTED = "restricted", "本人限定受取"
    VISIT = "visit", "手渡し・訪問"
    MAIL = "mail", "電子メール"
    FORM = "form", "報告フォーム"
    WEB = "web", "ホームページ"
    MEETING = "meeting", "会議での配付"
    PHONE = "phone", "電話"
    PUBLIC = "public", "公示送達"
    OTHER = "other", "その他"


POSTAL_WAYS = {way.value: way.label for way in (Way.LETTER, Way.REGISTERED, Way.RESTRICTED)}
IN_FORCE = (Status.ISSUED, Status.SENT)
ISSUED_STATUSES = (*IN_FORCE, Status.REPLACED, Status.CANCELLED)
# The stage of a document that came back undelivered (返戻). Its status is ISSUED again, so it counts as unsent.
UNDELIVERED = "undelivered"
IS_UNDELIVERED = Q(status=Status.ISSUED) & ~Q(returns=[])
SUBMITTED = (Approval.REQUESTED, Approval.APPROVED)
# The stage of a submitted draft whose addressee or content has changed, until it is submitted again.
LAPSED = "lapsed"
HAS_LAPSED = Q(status=Status.DRAFT, approval="") & ~Q(digest="")


class DispatchQuerySet(TrackedQuerySet):
    def of(self, kind: str, row: Any) -> Self:
        """Filter to the dispatches of one document, newest first.

        There can be several, because a meeting notice (開催通知) and minutes can be issued more than once.
        """
        return self.filter(kind=kind, row=row).order_by("-pk")

    def submitted(self) -> Self:
        """Filter to the drafts whose approval is requested or given, excluding those of erased cases."""
        return self.filter(status=Status.DRAFT, approval__in=SUBMITTED, key__erased_at=None)

    def to_approve(self) -> Self:
        """Filter to the outgoing documents that await approval.

        That includes those issued before their approval, such as an incident's prompt report (速報).
        """
        return self.filter(approval=Approval.REQUESTED, status__in=(Status.DRAFT, *IN_FORCE))


class Dispatch(DepartmentScoped, SealableRow):
    """The record of the approval, issue and sending (決裁・発出の記録) of one document, identified by `kind` and `row`.

    With a case's `key`, the sealable fields, such as the approver's comment, are encrypted. `title` and `number` are
    not.
    """

    kind = models.CharField("種類", max_length=20)
    row = models.PositiveBigIntegerField("書類の番号")
    case = models.PositiveBigIntegerField("対象の番号", null=True, blank=True)
    title = models.CharField("件名", max_length=300)
    status = models.CharField("状態", max_length=10, choices=Status, default=Status.DRAFT)
    organ = models.CharField("実施機関", max_length=130)
    paper_day = models.DateField("書類の日付")
    number = models.CharField("文書番号", max_length=60, blank=True)
    private_number = SealableCharField("文書番号（暗号化）", max_length=60, blank=True)
    # Input from the issue page that is printed on the document or needed when it is sent. Never personal data.
    options = models.JSONField("発出時の入力", default=dict, blank=True)
    # A `history.fact_snapshots.Snapshot` of the draft's facts. If the document has a key, it contains keyed digests.
    made_from = models.JSONField("作成時の内容", default=dict, blank=True, editable=False)

    approval = models.CharField("決裁", max_length=10, choices=Approval, blank=True)
    department = models.ForeignKey(
        Department, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="起案した課"
    )
    requested_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="起案者"
    )
    lead = models.ForeignKey(
        "self", models.PROTECT, null=True, blank=True, related_name="+", verbose_name="併せて決裁する書類"
    )
    digest = models.CharField("決裁の対象のハッシュ値", max_length=128, blank=True)
    approved_on = models.DateField("決裁日", null=True, blank=True)
    # The day on which a recorded approval was entered, if that was later than the approval date.
    approval_typed_on = models.DateField("決裁を事後入力した日", null=True, blank=True, editable=False)
    approved_by = models.CharField("決裁者", max_length=300, blank=True)
    recorded_approver = SealableCharField("決裁者（記録）", max_length=100, blank=True)
    comment = SealableTextField("決裁者のコメント", blank=True, validators=[reason_text])

    issued_on = models.DateField("発出日", null=True, blank=True)
    sent_on = models.DateField("送付日", null=True, blank=True)
    way = models.CharField("送付の方法", max_length=10, choices=Way, blank=True)
    tracking_number = SealableCharField("追跡番号", max_length=40, blank=True, default="")
    # Each sending that came back undelivered, oldest first, with `sent_on`, `way` and `returned_on`.
    returns = models.JSONField("返戻", default=list, blank=True, editable=False)
    replaces = models.ForeignKey(
        "self", models.PROTECT, null=True, blank=True, related_name="corrections", verbose_name="訂正する書類"
    )
    cancelled_on = models.DateField("取り消した日", null=True, blank=True)
    reason = SealableTextField("取消しの理由", blank=True, validators=[reason_text])
    key = models.ForeignKey(
        CaseKey, models.PROTECT, null=True, blank=True, editable=False, related_name="+", verbose_name="鍵"
    )

    objects: ClassVar = DispatchQuerySet.as_manager()

    class Meta:
        verbose_name = "決裁・発出の記録"
        verbose_name_plural = "決裁・発出の記録"
        indexes = [
            models.Index(fields=["kind", "row"], name="dispatch_of_paper"),
            models.Index(fields=["status", "approval"], name="dispatch_by_status"),
            models.Index(fields=["paper_day"], name="dispatch_by_day"),
        ]
        constraints = [
            models.UniqueConstraint(
                name="dispatch_one_draft",
                fields=["kind", "row"],
                condition=Q(status="draft"),
                violation_error_message="この書類は、決裁の手続中です。",
            ),
        ]

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        """Return the URL of the document's own page."""
        return REGISTERED_KINDS[self.kind].url(self)

    @property
    def sealing_key(self) -> CaseKey | None:
        """The case key that encrypts this row's texts, or None if the row has no key or nothing to encrypt.

        A row without such texts can thus still be saved after its case has been erased.
        """
        return self.key if self.key_id and (self.sealed or any(map(vars(self).get, self._sealable()))) else None

    @property
    def shown_number(self) -> str:
        """The document number (文書番号), from the plain field or else the encrypted one."""
        return self.number or self.private_number

    @property
    def approver(self) -> str:
        """The approver (決裁者), whether the approval was given in the application or recorded from elsewhere."""
        return self.approved_by or self.recorded_approver

    @property
    def citation(self) -> str:
        """The date and number by which another document cites this one, as in 「令和6年7月1日付け6総第1号」."""
        return f"{format_date(self.paper_day)}付け{self.shown_number}"

    @property
    def effective_sent_on(self) -> date | None:
        """The date from which the document counts as sent; None if it is unsent or was cancelled."""
        return None if self.status == Status.CANCELLED else self.sent_on

    @property
    def returned_days(self) -> list[tuple[date, date]]:
        """The (date sent, date returned) pair of each sending that came back undelivered."""
        return [(date.fromisoformat(one["sent_on"]), date.fromisoformat(one["returned_on"])) for one in self.returns]

    @property
    def return_note(self) -> str:
        """A Japanese text that lists the dates on which the document was sent and came back undelivered."""
        return "、".join(f"{format_date(out)}送付、{format_date(back)}返戻" for out, back in self.returned_days)

    @property
    def is_returned(self) -> bool:
        """Whether the document's latest sending came back undelivered, even if it has since been replaced."""
        return bool(self.returns) and self.sent_on is None

    @property
    def stage(self) -> str:
        """The document's workflow stage: the approval state of a draft that has one, and otherwise the status.

        It is LAPSED for a draft whose approval was voided, and UNDELIVERED for a document that came back.
        """
        if self.status == Status.DRAFT and self.digest and not self.approval:
            return LAPSED
        if self.status == Status.ISSUED and self.returns:
            return UNDELIVERED
        return (self.approval or self.status) if self.status == Status.DRAFT else self.status

    @property
    def is_in_force(self) -> bool:
        """Whether the document is issued, and has been neither replaced nor cancelled."""
        return self.status in IN_FORCE

    @classmethod
    def owned_by(cls, departments: Iterable[int]) -> Q:
        """Return a Q for the dispatches of these departments, except audit documents, which no department approves."""
        return Q(department__in=departments) & ~cls.approval_group_filter(AUDIT)

    @classmethod
    def approval_group_filter(cls, desk: str) -> Q:
        """Return a Q for the dispatches whose kind has this approval group (`desk`): OFFICE, COUNCIL or AUDIT."""
        return Q(kind__in=[code for code, kind in REGISTERED_KINDS.items() if kind.desk == desk])
