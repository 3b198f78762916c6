"""What waits of proposals. Those to be accepted count down to a meeting, so `councils.tasks` declares them."""

from collections.abc import Iterator
from typing import Any

from django.db.models import QuerySet
from django.urls import reverse, reverse_lazy
from django.utils import timezone
from django.utils.text import Truncator

from organization.models import Role
from records.inquiring import questions
from records.models import Confirmation, Inquiry, OutOfPurposeUseVersion, Proposal
from records.registrations import awaits_department
from records.services.completing import incomplete_proposals
from records.states import Status
from web.tasks import Calendar, Due, Task, TaskSource, register
from web.tasks.sources import RETURNED_FIRST


def proposals_in(status: Status) -> Any:
    """The URL of their list."""
    return reverse_lazy("proposal_list", query={"status": status})


class Proposals(TaskSource):
    """Those in a state in which the action can be taken, with their 提出日."""

    counted_in: str | None = "proposal_list"
    due, day_label, related = "form_date", "提出日", ["department__parent"]

    def rows(self) -> QuerySet:
        return Proposal.objects.all()

    def task(self, row: Proposal) -> Task:
        return self.proposal_line(row)

    def proposal_line(self, row: Proposal, **fields: Any) -> Task:
        """With its department, and no countdown."""
        return self.line(row, detail=row.department.full_name, counts_down=False, **fields)


@register
class ProvisionsToConfirm(TaskSource):
    code, title, order = "confirmations", "提供課としての確認", 60
    actions, counted_in = ("confirm_provision",), "proposal_list"
    due, day_label, button = "proposal__form_date", "提出日", "確認"
    related, case_field, can_return = ["proposal"], "proposal", True

    def rows(self) -> QuerySet:
        return OutOfPurposeUseVersion.objects.filter(confirmation=Confirmation.PENDING, ends_on__isnull=True)

    def task(self, row: OutOfPurposeUseVersion) -> Task:
        return self.line(
            row,
            title=row.proposal.title,
            url=row.proposal.get_absolute_url(),
            detail=f"{row.providing_department_name} → {row.department_name}　{row.activity_name}",
            state=row.status,
            state_words=row.get_confirmation_display(),
            counts_down=False,
        )


@register
class InquiriesToAnswer(TaskSource):
    code, title, order = "inquiries", "照会への回答待ち", 61
    actions, counted_in = ("answer_inquiry",), "proposal_list"
    day_label, button = "照会日", "回答"
    related, can_return = ["proposal__department__parent"], True

    def rows(self) -> QuerySet:
        return Inquiry.objects.exclude(proposal__status=Status.WITHDRAWN)

    def read(self, rows: QuerySet) -> QuerySet:
        return super().read(questions(rows))

    def task(self, row: Any) -> Task:
        return self.line(
            row,
            title=row.proposal.title,
            detail=f"{row.asking_words}から：{Truncator(row.first_text).chars(60)}",
            state="submitted",
            state_words=row.get_state_display(),
            day=timezone.localdate(row.asked_at),
            counts_down=False,
        )


@register
class RequestedPapers(Proposals):
    code, title, order = "requested_papers", "資料の提出を依頼されている案件", 62
    actions = ("submit_papers",)
    due, day_label, button = "paper_due_on", "提出期限", "提出"
    calendar = Calendar("papers", "資料の提出依頼", 50, actions=("supplement_paper",))

    def rows(self) -> QuerySet:
        return Proposal.objects.exclude(paper_due_on=None)

    def task(self, row: Proposal) -> Task:
        return self.line(row, detail=row.department.full_name)

    def dates(self, row: Proposal) -> Iterator[Due]:
        return self.entry(row, title=f"資料の提出：{row}", part="paper")


@register
class ProposalsToApprove(Proposals):
    code, title, order = "to_approve", "承認待ちの案件", 63
    actions, list_url = ("approve_proposal",), proposals_in(Status.AWAITING_HEAD)
    day_label, button, ordering, can_return = "", "確認", ["pk"], True

    def task(self, row: Proposal) -> Task:
        return self.proposal_line(row, step_url=reverse("approve_proposal", args=[row.pk]))


@register
class ScheduledProposals(Proposals):
    code, title, order = "scheduled", "付議済みの案件", 65
    actions, roles = ("decide_proposal",), [Role.OFFICE]
    counted_in, list_url = None, proposals_in(Status.SCHEDULED)

    def rows(self) -> QuerySet:
        return Proposal.objects.filter(status=Status.SCHEDULED)


@register
class UnregisteredProposals(Proposals):
    code, title, order = "unregistered", "業務登録が必要な案件", 67
    actions, roles, ordering = ("start_registration",), [Role.CLERK], RETURNED_FIRST

    def rows(self) -> QuerySet:
        return Proposal.objects.filter(awaits_department(self.day))


@register
class AcceptedProposals(Proposals):
    code, title, order = "to_decide", "審議会の決定・報告待ちの案件", 70
    actions, roles = ("decide_proposal",), [Role.OFFICE]
    counted_in, list_url = None, proposals_in(Status.ACCEPTED)

    def rows(self) -> QuerySet:
        return Proposal.objects.filter(status=Status.ACCEPTED)


@register
class Drafts(Proposals):
    code, title, order = "drafts", "作成中の案件", 71
    actions, list_url = ("request_approval",), proposals_in(Status.DRAFT)
    day_label, button, assumed_days = "", "編集", 90
    ordering, can_return = RETURNED_FIRST, True

    def task(self, row: Proposal) -> Task:
        return self.proposal_line(row, return_reason=row.return_reason)


@register
class OwnDrafts(Drafts):
    """A head's own: the clerks' drafts do not wait for the head yet."""

    code, order, actions, list_url = "own_drafts", 72, ("submit_proposal",), ""

    def own_rows(self) -> QuerySet:
        return super().own_rows().filter(written_by__in=self.user.writer_ids_today)


@register
class IncompleteRecords(Proposals):
    """The office may complete any migrated record, but none waits for it."""

    code, title, order = "incomplete_records", "未記入の項目がある記録票（移行）", 130
    actions, roles = ("complete_record",), [Role.CLERK, Role.HEAD]
    list_url = reverse_lazy("incomplete_record_list")
    due, day_label, button, assumed_days = "", "", "補記", 365

    def probe(self) -> QuerySet:
        return Proposal.objects.filter(status=Status.MIGRATED, department__in=self.user.department_ids_today)

    def own_rows(self) -> QuerySet:
        return incomplete_proposals(self.user, self.day).filter(department__in=self.user.department_ids_today)
