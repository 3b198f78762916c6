"""Home page tasks for proposals, from the draft to the council's decision.

The task of accepting a proposal counts down to a meeting, so `councils.agenda.tasks` declares it.
"""

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime
from typing import TYPE_CHECKING, TypedDict, cast

from django.db.models import Q, QuerySet
from django.db.models.functions import Coalesce
from django.urls import reverse_lazy
from django.utils import timezone
from django.utils.text import Truncator

from nerima_core.common.wareki import format_date
from nerima_core.organization.charge_holders import staffed, unstaffed
from nerima_core.organization.models import Assignment, Department, Role
from nerima_core.organization.models.users import in_service
from nerima_core.web.tasks import Calendar, Drafts, Due, Priority, Task, TaskSource, register
from nerima_core.web.tasks.fallback_assignees import awaiting_account
from nerima_core.web.tasks.start_dates import local_day
from registry.records import models
from registry.records.models import Confirmation, Inquiry, Proposal
from registry.records.models.proposals import ProposalQuerySet
from registry.records.models.renewals import lines_with_batch_drafts
from registry.records.planning.draft_deadlines import upcoming_deadlines
from registry.records.review.inquiring import questions
from registry.records.states import Status

if TYPE_CHECKING:
    from django_stubs_ext import StrOrPromise, WithAnnotations


class _Question(TypedDict):
    first_text: str
    asked_at: datetime


class _Arrival(TypedDict):
    arrived_at: datetime | None


def proposal_list_url(status: Status) -> StrOrPromise:
    """Return the lazy URL of the proposal list filtered by `status`."""
    return reverse_lazy("proposal_list", query={"status": status})


class Proposals(TaskSource):
    """Base task source that lists the proposals on which a subclass's action can be taken, by submission
    date (提出日).
    """

    counted_in: str | None = "proposal_list"
    detail = "{row.owner.full_name}"
    related = ["department__parent", "transferred_to__parent"]
    due = "form_date"
    counts_down = False
    queryset: QuerySet = Proposal.objects.all()
    kept_with = "records"  # so that a step on a proposal does not invalidate the council's other cached tasks
    is_personal = False


@register
class ProvisionsToConfirm(TaskSource):
    code = "confirmations"
    title = "提供課としての確認"
    order = 60
    priority = Priority.REVIEW
    verb = "自課の個人情報を他の課が使ってよいか回答する"
    button = "回答"
    form = "confirm_provision"
    assumed_days = 7
    actions = ("confirm_provision",)
    counted_in = "proposal_list"
    due = "proposal__form_date"
    counts_down = False
    name = "{row.proposal.title}"
    page = "view_proposal"
    case_field = "proposal"
    detail = "{row.department_name}が「{row.activity_name}」に使う予定で、回答を待っています"
    related = ["proposal__department__parent"]
    can_return = True
    queryset = models.OutOfPurposeUseVersion.objects.filter(
        ~Q(providing_department=Coalesce("proposal__transferred_to", "proposal__department")),
        confirmation=Confirmation.PENDING,
        ends_on__isnull=True,
    )
    is_personal = False

    def task(self, row: models.OutOfPurposeUseVersion) -> Task:
        return self.line(row, state=(row.status, row.get_confirmation_display()))

    def acting_department(self, row: models.OutOfPurposeUseVersion) -> Department | None:
        return row.providing_department


@register
class InquiriesToAnswer(TaskSource):
    code = "inquiries"
    title = "照会への回答待ち"
    order = 61
    priority = Priority.PROMPT
    verb = "照会に回答する"
    button = "回答"
    form = "answer_inquiry"
    assumed_days = 7
    actions = ("answer_inquiry",)
    counted_in = "proposal_list"
    name = "{row.proposal.title}"
    counts_down = False
    related = ["proposal__department__parent"]
    can_return = True
    queryset = Inquiry.objects.exclude(proposal__status=Status.WITHDRAWN)
    case_field = "proposal"
    is_personal = False

    def read(self, rows: QuerySet) -> QuerySet:
        return super().read(questions(rows))

    def task(self, row: WithAnnotations[Inquiry, _Question]) -> Task:
        detail = f"{row.asking_words}から：{Truncator(row.first_text).chars(60)}"
        state = "submitted", row.get_state_display()
        return self.line(row, detail=detail, state=state, day=timezone.localdate(row.asked_at))

    def acting_department(self, row: Inquiry) -> Department | None:
        return row.provider if row.waits_for == models.Party.PROVIDER else row.proposal.owner


@register
class RequestedPapers(Proposals):
    code = "requested_papers"
    title = "資料の提出を依頼されている案件"
    order = 62
    verb = "資料を提出する"
    button = "提出"
    actions = ("submit_papers",)
    due = "paper_due_on"
    counts_down = True
    calendar = Calendar("papers", "資料の提出依頼", 50, actions=("supplement_paper",))
    queryset = Proposal.objects.exclude(paper_due_on=None)

    def dates(self, row: Proposal) -> Iterator[Due]:
        return self.entry(
            row, title=f"資料の提出：{row}", outside_title=f"資料の提出：{self.outside_name(row)}", part="paper"
        )


@register
class ProposalsToApprove(Proposals):
    code = "to_approve"
    title = "承認待ちの案件"
    order = 63
    priority = Priority.REVIEW
    verb = "案件を承認する"
    button = "承認"
    form = "approve_proposal"
    assumed_days = 3
    actions = ("approve_proposal",)
    list_url = proposal_list_url(Status.AWAITING_HEAD)
    queryset = Proposal.objects.filter(status=Status.AWAITING_HEAD)
    ordering = ["pk"]
    can_return = True


@register
class ScheduledProposals(Proposals):
    code = "scheduled"
    title = "付議済みの案件"
    order = 65
    actions = ("decide_proposal",)
    roles = [Role.OFFICE]
    counted_in = None
    list_url = proposal_list_url(Status.SCHEDULED)
    queryset = Proposal.objects.filter(status=Status.SCHEDULED)


@register
class AcceptedProposals(Proposals):
    code = "to_decide"
    title = "審議会の決定・報告待ちの案件"
    order = 70
    actions = ("decide_proposal",)
    roles = [Role.OFFICE]
    counted_in = None
    list_url = proposal_list_url(Status.ACCEPTED)
    queryset = Proposal.objects.filter(status=Status.ACCEPTED)


@register
class ProposalDrafts(Proposals, Drafts):
    code = "drafts"
    title = "作成中の案件"
    order = 71
    # Allow a week, so that an interrupted draft shows on the home page's first screen, ahead of its deadline
    # (提出期限).
    verb = "案件を作成して提出する"
    button = "再開"
    assumed_days = 7
    actions = ("request_approval",)
    list_url = proposal_list_url(Status.DRAFT)
    form = "resume_proposal"

    def rows(self) -> QuerySet:
        # These drafts are covered by the renewal (年度更新) task.
        return super().rows().exclude(pk__in=lines_with_batch_drafts().values("proposal"))

    def read(self, rows: QuerySet) -> QuerySet:
        drafts: QuerySet = super().read(cast(ProposalQuerySet, rows).with_kinds())
        return drafts

    def tasks(self, items: list[WithAnnotations[Proposal, _Arrival]]) -> list[Task]:
        """Build a home page task for each draft proposal.

        Once a draft is a week old, its task's target date is the proposal's submission deadline (提出期限), if that is
        known and has not passed.
        """
        days = upcoming_deadlines([row for row in items if self._has_had_its_week(row)], self.day)
        tasks = []
        for row in items:
            task = self.task(row)
            if day := days.get(row.pk):
                task = replace(task, target=day, detail=f"提出期限 {format_date(day)}　{task.detail}")
            tasks.append(task)
        return tasks

    def _has_had_its_week(self, row: WithAnnotations[Proposal, _Arrival]) -> bool:
        written_on = local_day(row.arrived_at)
        return written_on is not None and self.target_from(written_on, self.assumed_days) <= self.day


@register
class OwnDrafts(ProposalDrafts):
    """A task source for a department head's own draft proposals.

    It includes the clerks' drafts only if the department has no clerk left to submit them.
    """

    code = "own_drafts"
    order = 72
    actions = ("submit_proposal",)
    list_url = ""
    is_personal = True

    def own_rows(self) -> QuerySet:
        is_left = Proposal.owned_by(unstaffed([Role.CLERK], self.day))
        return super().own_rows().filter(Q(written_by__in=self.user.writer_ids_today) | is_left)

    def task(self, row: Proposal) -> Task:
        if row.written_by_id in self.user.writer_ids_today:
            return self.line(row, key=self.key_of(row, ProposalDrafts.code))
        return awaiting_account(self.line(row))

    def can_be_blocked(self) -> bool:
        return True

    def blocked_rows(self) -> QuerySet:
        heads = Assignment.objects.as_of(self.day).filter(in_service("user__"), role=Role.HEAD)
        drafts = self.rows().filter(status=Status.DRAFT).exclude(written_by__in=heads.values("user"))
        has_head = Proposal.owned_by(staffed([Role.HEAD], self.day))
        return drafts.filter(has_head, Proposal.owned_by(unstaffed([Role.CLERK], self.day)))

    def acting_role(self, row: Proposal) -> Role:
        return Role.CLERK
