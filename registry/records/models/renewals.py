"""Models for the yearly renewal (年度更新), in which a department's head approves its contract decisions
as one batch.
"""

from datetime import timedelta
from typing import cast

from django.db import models
from django.db.models import Exists, F, OuterRef, Q, QuerySet
from django.urls import reverse

from nerima_core.common import fiscal_year
from nerima_core.common.detail_urls import HasPage
from nerima_core.common.validators import reason_text
from nerima_core.history.deputies import with_deputy_note
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel
from nerima_core.organization.models import Department, User
from nerima_core.organization.scoping import DepartmentScoped
from registry.records.models.about import AboutRecord, exactly_one
from registry.records.models.linkages import LinkageVersion
from registry.records.models.outsourcings import OutsourcingVersion
from registry.records.models.proposals import Proposal, ShownState
from registry.records.models.record_versions import RecordVersion
from registry.records.states import Status

AHEAD = timedelta(days=120)  # so April's contracts are a task from December on


class BatchStatus(models.TextChoices):
    """The approval status of a yearly renewal batch (年度更新)."""

    DRAFT = "draft", "下書き"
    AWAITING_HEAD = "awaiting_head", "課長承認待ち"
    APPROVED = "approved", "承認済"
    WITHDRAWN = "withdrawn", "取下げ"


OPEN = (BatchStatus.DRAFT, BatchStatus.AWAITING_HEAD)


class RenewalChoice(models.TextChoices):
    """A department's decision on one contract in the yearly renewal."""

    NONE = "", "未選択"
    RENEW = "renew", "そのまま更新"
    CHANGE = "change", "変更"
    END = "end", "終了"


# A use or a provision that changes is extended from its own page.
SHEET_CHOICES = [(choice.value, choice.label) for choice in RenewalChoice if choice != RenewalChoice.CHANGE]


class RenewalBatch(CountedSaves, DepartmentScoped, TrackedModel, HasPage):
    """A department's yearly renewal (年度更新) of its contracts, approved as a whole.

    A department works on one at a time.
    """

    department = models.ForeignKey(Department, models.PROTECT, related_name="+", verbose_name="所管課")
    fiscal_year = models.PositiveSmallIntegerField("年度")  # the year in which most of the new terms begin
    status = models.CharField("状態", max_length=16, choices=BatchStatus, default=BatchStatus.DRAFT)
    written_by = models.ForeignKey(User, models.PROTECT, related_name="+", verbose_name="起案者")
    approved_by = models.ForeignKey(
        User, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="承認者"
    )
    approved_on = models.DateField("承認日", null=True, blank=True)
    return_reason = models.TextField("差戻しの理由", blank=True, validators=[reason_text])
    late_reason = models.TextField("事後届出の理由", blank=True, validators=[reason_text])
    lock = models.PositiveIntegerField("保存回数", default=0)

    class Meta:
        verbose_name = "年度更新"
        verbose_name_plural = "年度更新"

    def __str__(self) -> str:
        return f"{fiscal_year.label(self.fiscal_year)}の年度更新"

    @property
    def approver_name(self) -> str:
        """The name of the user who approved the batch, and whom a deputy stood in for. Costs a query."""
        approvals = self.history.filter(action="approve_renewal", history_user_id=self.approved_by_id)
        role = approvals.order_by("history_id").values_list("actor_role", flat=True).last() or ""
        return with_deputy_note(self.approved_by.name, role) if self.approved_by else ""

    @property
    def table_url(self) -> str:
        """The URL of the renewal table of the batch's department."""
        return table_url(self.department)

    @property
    def shown_state(self) -> ShownState:
        """The batch's status for display. A draft that the department head returned is shown as returned (差戻し)."""
        if self.status == BatchStatus.DRAFT and self.return_reason:
            return ShownState("returned", "差戻し")
        return ShownState("decided" if self.status == BatchStatus.APPROVED else self.status, self.get_status_display())


def table_url(department: Department) -> str:
    """Return the URL of the department's contract renewal table."""
    return reverse("renew_contracts", query={"department": department.pk})


class RenewalLine(TrackedModel):
    """One contract in a department's yearly renewal (年度更新).

    With a blank `choice`, it is left out of the renewal.
    """

    batch = models.ForeignKey(RenewalBatch, models.PROTECT, related_name="lines", verbose_name="年度更新")
    record = models.ForeignKey(OutsourcingVersion, models.PROTECT, related_name="+", verbose_name="外部委託記録票")
    last_day = models.DateField("現在の契約の末日")
    choice = models.CharField("扱い", max_length=8, choices=RenewalChoice, blank=True)
    contract_number = models.CharField("新しい契約番号", max_length=100, blank=True)
    starts_on = models.DateField("新しい初日", null=True, blank=True)
    ends_on = models.DateField("新しい末日", null=True, blank=True)
    note = models.CharField("変更・終了の理由", max_length=200, blank=True)
    linkage = models.ForeignKey(
        LinkageVersion, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="併せて扱う電算結合記録票"
    )
    # Set for a change when it is saved, and for other lines on approval. Null for a contract that simply expires.
    proposal = models.ForeignKey(Proposal, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="案件")
    exclusion = models.CharField("対象外の理由", max_length=200, blank=True)
    draft: OutsourcingVersion | None = None  # set by `yearly_contracts.with_drafts`

    class Meta:
        verbose_name = "年度更新の契約"
        verbose_name_plural = "年度更新の契約"
        constraints = [
            models.UniqueConstraint(
                name="renewalline_one_a_record",
                fields=["batch", "record"],
                violation_error_message="この契約は、年度更新に既に含まれています。",
            )
        ]

    def __str__(self) -> str:
        return self.record.subject or str(self.record)

    @property
    def takes_linkage(self) -> bool:
        """Whether the contract's related system linkage record (電算結合) is renewed or ended together with it.

        A linkage that outlasts the contract needs no renewal, but does end with it.
        """
        if self.linkage is None:
            return False
        return self.choice == RenewalChoice.END or self.linkage.last_day == self.last_day


class RenewalSheetLine(AboutRecord, TrackedModel):
    """One yearly out-of-purpose use (目的外利用) or provision (外部提供) in a department's yearly renewal.

    With a blank `choice`, it is left out of the renewal.
    """

    batch = models.ForeignKey(RenewalBatch, models.PROTECT, related_name="sheet_lines", verbose_name="年度更新")
    last_day = models.DateField("現在の期間の末日")
    choice = models.CharField("扱い", max_length=8, choices=SHEET_CHOICES, blank=True)
    starts_on = models.DateField("新しい初日", null=True, blank=True)
    ends_on = models.DateField("新しい末日", null=True, blank=True)
    # The change that the approval filed. Null for a record that simply expires.
    proposal = models.ForeignKey(Proposal, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="案件")
    exclusion = models.CharField("対象外の理由", max_length=200, blank=True)

    class Meta:
        verbose_name = "年度更新の目的外利用・外部提供"
        verbose_name_plural = "年度更新の目的外利用・外部提供"
        constraints = [models.CheckConstraint(name="renewalsheetline_of_one_record", condition=exactly_one())]

    def __str__(self) -> str:
        return self.sheet.shown_title

    @property
    def sheet(self) -> RecordVersion:
        return cast(RecordVersion, self.record)


def lines_with_batch_drafts() -> QuerySet[RenewalLine]:
    """Return the contract lines of unfinished yearly renewals (年度更新) that have a draft proposal.

    Such a draft goes to the department head together with the renewal. One that was transferred to another department
    is excluded, and proceeds separately.
    """
    is_own = Q(proposal__department=F("batch__department")) | Q(proposal__transferred_to=F("batch__department"))
    return RenewalLine.objects.filter(is_own, batch__status__in=OPEN, proposal__status=Status.DRAFT)


def is_held() -> Q:
    """Return a filter for record versions whose draft proposal is part of an unfinished yearly renewal (年度更新)."""
    return Q(proposal__in=lines_with_batch_drafts().values("proposal"))


def has_change_or_end(model: type[RecordVersion]) -> Exists:
    """Return a filter for record versions that already have a change or an end filed.

    One that is only drafted within an unfinished yearly renewal (年度更新) does not count, nor does a cancelled,
    withdrawn or rejected one.
    """
    versions: QuerySet = model.objects.all()
    followers = versions.filter(~is_held(), replaces=OuterRef("pk"), is_called_off=False)
    return Exists(followers.exclude(status__in=[Status.WITHDRAWN, Status.REJECTED]))
