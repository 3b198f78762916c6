"""Views for submitting, reviewing and returning a proposal. Their pages show its checks and comments."""

from typing import Any, cast

from django.forms import BaseForm
from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.functional import cached_property

from nerima_core.common.views import htmx_redirect
from nerima_core.history.approvals import Line, approval_lines, change_reasons
from nerima_core.history.errors import DomainError
from nerima_core.history.fact_snapshots import FactsChanged
from nerima_core.organization.paper_approvals import works_alone
from nerima_core.web.blockers import Blocker
from nerima_core.web.forms import StepForm
from nerima_core.web.paper_approvals import PaperApprovalMixin
from nerima_core.web.steps import StepLink
from registry.filing.procedure.owner_check import require_same_owner
from registry.filing.sheets.filing_page import Filing
from registry.filing.sheets.legacy_buffers import UnsavedText
from registry.filing.sheets.lines import PlacedComment, SheetLine
from registry.filing.views.filing import FilingView, HandOnView
from registry.filing.views.review import ReviewView, review_view
from registry.records.contracts.yearly_contracts import approval_in_batch, holding_batch
from registry.records.filings.comments import PROPOSAL_LINE_PREFIX, commentable_texts, return_reason_without_comments
from registry.records.filings.legacy_buffers import unsaved_text
from registry.records.filings.links import question_url, sheet_url
from registry.records.filings.pages import filing_of, labels_of
from registry.records.filings.sheets import PaperSheet, RecordSheet
from registry.records.models import OutOfPurposeUseVersion, Proposal, RecordVersion, ReviewComment
from registry.records.planning.deadlines import Deadlines
from registry.records.planning.draft_deadlines import deadline_of
from registry.records.planning.procedures import reviewed_procedures
from registry.records.proposals.forms.steps import AcceptForm, HandOnForm
from registry.records.proposals.late_filings import LateFiling, late_filing
from registry.records.proposals.self_approvals import HANDING_ON, self_approver_of, was_requested_by
from registry.records.proposals.services import settling, steps
from registry.records.proposals.services.authorship import is_own_work
from registry.records.proposals.services.errors import WRITTEN_BY_ANOTHER
from registry.records.proposals.views.step_base import ProposalStep, StepView
from registry.records.register.facts import require_current
from registry.records.register.services.revisions import is_untouched
from registry.records.review.checks.places import places
from registry.records.review.checks.running import Checks, check_file
from registry.records.review.services.comments import Part, Place, comment_on_proposal
from registry.records.review.services.completeness import missing_fields, require_complete
from registry.records.sheets import buffering
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING, kind_of
from registry.records.states import Status


class ProposalFilingView(FilingView, ProposalStep):
    """Base view that shows a proposal's record sheets, flagged for late filing (事後届出) and
    self-approval (自己承認).
    """

    template_name = "records/filings/filing.html"
    form_class: type[StepForm] = HandOnForm
    form_takes = {"late": "late"}

    @cached_property
    def comments(self) -> list[ReviewComment]:
        return list(self.proposal.comments.with_named_subjects())

    @cached_property
    def checks(self) -> Checks:
        return check_file(self.proposal, self.records)

    @cached_property
    def late(self) -> LateFiling | None:
        return late_filing(self.proposal, self.records)

    def get_obstacle(self) -> Blocker | None:
        """Return the Blocker to show instead of the submit button if the service would reject the step, or None."""
        try:
            self.require_ready()
        except FactsChanged as refusal:
            return Blocker(str(refusal), f"{refusal.refresh_url}?then=proposal", changes=tuple(refusal.found))
        except DomainError as refusal:
            return Blocker(str(refusal), remedy=self.get_remedy())
        return None

    def require_ready(self) -> None:
        """Raise the error that the service would raise if the proposal is not ready for this step."""
        if self.checks.stops:
            require_complete(self.records)
        require_current(self.records)

    def get_remedy(self) -> StepLink | None:
        """Return a link for fixing what blocks the step. The default is None, because a reviewer edits no records."""
        return None

    def get_submission(self) -> list[Line]:
        """Return the (label, text) lines to show with a proposal: reasons for changes, opinions, the head's approval.

        The opinions are those of the departments that supply the data. A draft gets only the reasons.
        """
        given = change_reasons([record for record in self.records if record.is_change])
        if self.proposal.status == Status.DRAFT:
            return given
        for record in self.records:
            if isinstance(record, OutOfPurposeUseVersion) and record.confirmation_note:
                given.append(("提供課の意見", f"{record.confirmation_note}（{record.providing_department_name}）"))
        returns = ["return_proposal"]
        if self.proposal.status == Status.AWAITING_HEAD:
            returns.append("send_back_proposal")
        approval = approval_lines(self.proposal, hands_on=HANDING_ON, approves="approve_proposal", returns=returns)
        return [*dict.fromkeys(given), *(approval or approval_in_batch(self.proposal))]

    def get_versions(self) -> list[RecordVersion]:
        return self.records

    def get_filing(self, tab: str) -> Filing:
        return filing_of(self.checks, self.comments, self.get_submission(), tab)

    def page_context(self, form: BaseForm) -> dict[str, Any]:
        return super().page_context(form) | {
            "related": reviewed_procedures(self.proposal, self.records, self.user),
            "checks": self.checks,
            "foreseen": self.checks.reading.foreseen,
            "late": self.late,
            "self_approver": self_approver_of(self.proposal),
            "obstacle": self.get_obstacle(),
        }


class HandOnProposalView(ProposalFilingView, HandOnView):
    """Base view in which a department sends its draft proposal to its head for approval, or to the privacy office.

    It warns of unsaved input, which would not be included.
    """

    open_comments_message = "未対応のコメントがあります。すべてのコメントについて、修正または回答してください。"

    def get_remedy(self) -> StepLink:
        if not self.records:
            return StepLink("記録票を追加", reverse("add_record", args=[self.proposal.pk]))
        for record in self.records:
            if missing := missing_fields(record):
                return StepLink("記録票を修正", question_url(record, field=missing[0]))
        for stop in self.checks.stops:
            if mends := places(stop, self.checks.reading, may_edit=True):
                return StepLink("記録票を修正", mends[0].url)
        return StepLink("記録票を修正", sheet_url(self.records[0]))

    def has_open_comments(self) -> bool:
        # Only a returned proposal has comments, and loading its sheets is costly.
        return bool(self.proposal.return_reason) and super().has_open_comments()

    def get_return_reason(self) -> str:
        return return_reason_without_comments(self.proposal, self.comments)

    @property
    def shown_record(self) -> RecordVersion | None:
        return self.filing.shown.record if isinstance(self.filing.shown, RecordSheet) else None

    @cached_property
    def unsaved_parts(self) -> list[buffering.Unsaved]:
        return buffering.unsaved(self.user, [*self.records, *self.proposal.papers.in_use()])

    def get_unsaved_text(self) -> UnsavedText | None:
        record = self.shown_record
        if record and any(part.row == record for part in self.unsaved_parts):
            return unsaved_text(self.user, record)
        return None

    def page_context(self, form: BaseForm) -> dict[str, Any]:
        record = self.shown_record
        return super().page_context(form) | {
            "record": record,
            "renewal": holding_batch(self.proposal, self.records),
            "is_untouched": record and is_untouched(record),
            "takes_clauses": record and kind_of(record) in (OUTSOURCING, LINKAGE) and not record.is_end,
            "unsaved": [part for part in self.unsaved_parts if part.row != record],
            "deadline": deadline_of(self.records, Deadlines(self.today)),
        }


class RequestApprovalView(HandOnProposalView):
    service = steps.request_approval
    submit_label = "承認依頼"
    explanation = "内容を確認して、課長に承認を依頼します。依頼後は、差し戻されない限り編集できません。"
    success_message = "課長に承認を依頼しました。"


class SubmitProposalView(PaperApprovalMixin, HandOnProposalView):
    service = steps.submit_proposal
    submit_label = "提出"
    explanation = "自ら起案した案件を、承認依頼をせずに提出します。その旨が変更履歴に残ります。"
    success_message = "情報公開課へ提出しました。"

    def get_obstacle(self) -> Blocker | None:
        return super().get_obstacle() if is_own_work(self.proposal, self.user) else Blocker(WRITTEN_BY_ANOTHER)

    def get_next_url(self, result: object) -> str:
        """Return the proposal's acceptance page if the user is the only privacy officer, and so must accept it too.

        Other users get the usual next page, as do proposals that await an answer from the department that supplies the
        data.
        """
        is_next = works_alone(self.user) and not settling.awaiting_provider(self.records)
        return reverse("accept_proposal", args=[self.proposal.pk]) if is_next else super().get_next_url(result)


class ProposalReviewView(ProposalFilingView, ReviewView):
    review_route = "review_proposal"

    def save_comment(self, line: SheetLine, own: PlacedComment | None, text: str) -> None:
        shown = self.filing.shown
        part: Part = self.proposal
        if not line.key.startswith(PROPOSAL_LINE_PREFIX):
            part = shown.paper if isinstance(shown, PaperSheet) else cast(RecordSheet, shown).record
        name = cast(ReviewComment, own.comment).field if own else line.key.removeprefix(PROPOSAL_LINE_PREFIX)
        place = Place(name, line.label, commentable_texts(part).get(name, line.text))
        comment_on_proposal(self.proposal, part=part, places=[place], texts={name: text}, actor=self.user)


class ApproveProposalView(PaperApprovalMixin, ProposalReviewView):
    step_route = "approve_proposal"
    service = steps.approve_proposal
    submit_label = "承認"
    explanation = "個人情報保護管理責任者として承認し、情報公開課へ提出します。"
    success_message = "承認し、情報公開課へ提出しました。"
    returned_message = "担当へ差し戻しました。"

    def send_back(self, reason: str) -> None:
        steps.send_back_proposal(self.proposal, reason=reason, actor=self.user)

    def page_context(self, form: BaseForm) -> dict[str, Any]:
        return super().page_context(form) | {"approves_own": was_requested_by(self.proposal, self.user)}


class AcceptProposalView(ProposalReviewView):
    step_route = "accept_proposal"
    service = settling.accept_proposal
    form_class = AcceptForm
    form_takes = {"records": "records", "labels": "tab_labels"}
    warns_of_inquiries = True
    submit_label = "受理"
    success_message = "受理しました。"

    @property
    def tab_labels(self) -> list[str]:
        return list(labels_of(self.records))

    def require_ready(self) -> None:
        require_same_owner(self.proposal, self.proposal.department)
        super().require_ready()
        settling.require_confirmed(self.records)

    def send_back(self, reason: str) -> None:
        steps.return_proposal(self.proposal, reason=reason, actor=self.user)


review_proposal = review_view(
    Proposal.objects.all(), of_head=ApproveProposalView.as_view(), of_office=AcceptProposalView.as_view()
)


class ReturnProposalView(StepView):
    """The view that returns a proposal to its department after the council deferred its consultation (諮問).

    A proposal under review is returned from the review page instead.
    """

    service = steps.return_proposal
    submit_label = "差戻し"
    is_destructive = True
    explanation = "理由を添えて、所管課に戻します。修正後は、改めて課長の承認が必要です。"
    success_message = "所管課へ差し戻しました。"

    def get(self, request: HttpRequest, *args: object, **kwargs: object) -> HttpResponse:
        if self.proposal.status == Status.SUBMITTED:
            return htmx_redirect(request, "accept_proposal", pk=self.proposal.pk)
        return super().get(request, *args, **kwargs)
