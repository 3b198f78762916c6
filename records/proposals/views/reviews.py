"""The steps by which a proposal is handed on, reviewed and returned. Their pages show its checks and comments."""

from collections.abc import Mapping
from typing import Any

from django.urls import reverse
from django.utils.functional import cached_property

from common.text import row_number
from history.approvals import Line, approval_lines, change_reasons
from history.errors import DomainError
from history.facts import FactsChanged
from organization import rules
from organization.paper_approvals import works_alone
from records.filings.links import question_url, sheet_url
from records.filings.pages import FilingPage
from records.filings.unprinted import reviewed_answers
from records.models import CommentState, OutOfPurposeUseVersion, RecordVersion, ReviewComment
from records.planning.deadlines import submission_deadline
from records.planning.procedures import reviewed_procedures
from records.proposals.forms.steps import AcceptForm, HandOnForm, WithoutFieldsForm
from records.proposals.late_filings import LateFiling, late_filing
from records.proposals.self_approvals import HANDING_ON, self_approver_of, was_requested_by
from records.proposals.services import settling, steps
from records.proposals.services.authorship import is_own_work
from records.proposals.services.errors import WrittenByAnother
from records.proposals.views.step_base import StepView
from records.register.facts import require_current
from records.review.checks.fields import start_field
from records.review.checks.places import by_finding
from records.review.checks.running import Checks, check_file
from records.review.commenting import as_reason, take_typed_reason
from records.review.comparing import Compared, as_returned, between
from records.review.services.completeness import missing_fields, require_complete
from records.sheets import buffering
from records.sheets.kinds import kind_of
from records.states import Status
from registry.duplicates import near_duplicates
from registry.misfits.relations import foreseen
from registry.procedure.approvals import require_same_owner
from web.obstacles import Obstacle
from web.steps import Link


class CommentedStepView(StepView):
    """With the reviewers' comments, and what was edited since the 差戻し."""

    @cached_property
    def comments(self) -> list[ReviewComment]:  # type: ignore[override]
        return list(self.proposal.comments.with_subjects())

    @cached_property
    def mended(self) -> Mapping[RecordVersion, Mapping[str, Compared]]:  # type: ignore[override]
        return {record: between(returned, record) for record, returned in self.returned.items()}

    @cached_property
    def returned(self) -> Mapping[RecordVersion, RecordVersion]:
        return as_returned(self.proposal, self.records)

    def page_context(self, form: WithoutFieldsForm) -> dict[str, Any]:
        waiting = [one for one in self.comments if one.state == CommentState.OPEN]
        return super().page_context(form) | {
            "comments": self.comments,
            "heeded": [one for one in waiting if one.record and one.field in self.mended.get(one.record, {})],
            "has_open_comments": bool(waiting),
            "fresh": [one for one in self.comments if one.state == CommentState.UNDER_REVIEW],
            "may_comment": rules.may_on(self.user, "comment_on_proposal", self.proposal),
        }


class CheckedStepView(CommentedStepView):
    """With the checks before submission, and the marks 事後届出 and 自己承認."""

    may_edit = False

    @cached_property
    def checks(self) -> Checks:
        return check_file(self.proposal, self.records)

    @cached_property
    def late(self) -> LateFiling | None:
        return late_filing(self.proposal, self.records)

    def get_obstacle(self) -> Obstacle | None:
        """What the service would refuse, shown in place of its button."""
        try:
            self.require_ready()
        except FactsChanged as refusal:
            return Obstacle(str(refusal), f"{refusal.refresh_url}?then=proposal", changes=tuple(refusal.found))
        except DomainError as refusal:
            return Obstacle(str(refusal), remedy=self.get_remedy())
        return None

    def require_ready(self) -> None:
        """Raise what the service would."""
        if self.checks.stops:
            require_complete(self.records)
        require_current(self.records)

    def get_remedy(self) -> Link | None:
        """A reviewer edits no sheet."""
        return None

    def get_submission(self) -> list[Line]:
        """The department's reasons, the providing departments' opinions, and the head's approval."""
        given = [("起案の理由", self.proposal.filing_reason), *(("終了の理由", one.end_reason) for one in self.records)]
        for record in self.records:
            if isinstance(record, OutOfPurposeUseVersion) and record.confirmation_note:
                given.append(("提供課の意見", f"{record.confirmation_note}（{record.providing_department_name}）"))
        returns = ["return_proposal"]
        if self.proposal.status == Status.AWAITING_HEAD:
            returns.append("send_back_proposal")
        approval = approval_lines(self.proposal, hands_on=HANDING_ON, approves="approve_proposal", returns=returns)
        return [*change_reasons(self.records), *(one for one in dict.fromkeys(given) if one[1]), *approval]

    def page_context(self, form: WithoutFieldsForm) -> dict[str, Any]:
        return super().page_context(form) | {
            "may_edit": self.may_edit,
            "related": reviewed_procedures(self.proposal, self.records, self.user),
            "submission": self.get_submission(),
            "checks": self.checks,
            "foreseen": foreseen(self.records, self.today),
            "duplicates": near_duplicates(self.records),
            "late": self.late,
            "self_approver": self_approver_of(self.proposal),
            "obstacle": self.get_obstacle(),
        }


class FilingView(CheckedStepView):
    """回答の確認, open at the tab `?sheet=`."""

    template_name = "records/check_answers.html"
    form_class = HandOnForm
    form_takes = {"late": "late"}

    def get_sheets(self) -> list[tuple[object, ...]]:
        return []

    def page_context(self, form: WithoutFieldsForm) -> dict[str, Any]:
        number = row_number(self.request.GET.get("sheet", ""))
        filing = FilingPage(
            self.proposal, self.records, self.comments, self.returned, number=number, may_edit=self.may_edit
        )
        return super().page_context(form) | {"filing": filing}


class HandOnView(FilingView):
    """The department hands its draft on. It is told of unsaved input, which would stay behind."""

    may_edit = True

    def get_submission(self) -> list[Line]:
        changes = [record for record in self.records if record.is_change]
        return change_reasons(changes)

    def get_remedy(self) -> Link:
        if not self.records:
            return Link("記録票を追加", reverse("add_record", args=[self.proposal.pk]))
        for record in self.records:
            if missing := missing_fields(record):
                return Link("記録票を修正", question_url(record, field=missing[0]))
        stops = [places[0].url for result, places in by_finding(self.checks) if result.is_stop]
        return Link("記録票を修正", stops[0] if stops else sheet_url(self.records[0]))

    def page_context(self, form: WithoutFieldsForm) -> dict[str, Any]:
        unsaved = buffering.unsaved(self.user, [*self.records, *self.proposal.papers.in_use()])
        starts = [getattr(one, start_field(one)) for one in self.records if not one.is_end]
        first = min((one for one in starts if one.start), key=lambda one: one.start, default=None)
        return super().page_context(form) | {
            "unsaved": unsaved,
            "places": by_finding(self.checks),
            "deadline": first and submission_deadline([*map(kind_of, self.records)], first, self.today),
        }


class RequestApprovalView(HandOnView):
    service = steps.request_approval
    submit_label = "承認依頼"
    explanation = "内容を確認して、課長に承認を依頼します。依頼後は、差し戻されない限り編集できません。"
    success_message = "課長に承認を依頼しました。"


class SubmitProposalView(HandOnView):
    service = steps.submit_proposal
    submit_label = "提出"
    explanation = "自ら起案した案件を、承認依頼をせずに提出します。その旨が変更履歴に残ります。"
    success_message = "情報公開課へ提出しました。"

    def get_obstacle(self) -> Obstacle | None:
        return super().get_obstacle() if is_own_work(self.proposal, self.user) else Obstacle(str(WrittenByAnother()))

    def get_next_url(self, result: object) -> str:
        """The only officer would wait for their own acceptance."""
        is_next = works_alone(self.user) and not settling.awaiting_provider(self.records)
        return reverse("accept_proposal", args=[self.proposal.pk]) if is_next else super().get_next_url(result)


class ApproveProposalView(FilingView):
    service = steps.approve_proposal
    extra_context = {"return_route": "send_back_proposal"}
    submit_label = "承認"
    explanation = "個人情報保護管理責任者として承認し、情報公開課へ提出します。"
    success_message = "承認し、情報公開課へ提出しました。"

    def page_context(self, form: WithoutFieldsForm) -> dict[str, Any]:
        return super().page_context(form) | {"approves_own": was_requested_by(self.proposal, self.user)}


class AcceptProposalView(CheckedStepView):
    service = settling.accept_proposal
    template_name = "records/review.html"
    form_class = AcceptForm
    form_takes = {"records": "records"}
    extra_context = {"return_route": "return_proposal"}
    warns_of_inquiries = True
    submit_label = "受理"
    explanation = "手続区分を確認して受理します。報告する記録票は、適用日から効力が生じます。"
    success_message = "受理しました。"

    def require_ready(self) -> None:
        require_same_owner(self.proposal, self.proposal.department)
        super().require_ready()
        settling.require_confirmed(self.records)

    def page_context(self, form: WithoutFieldsForm) -> dict[str, Any]:
        answers = [reviewed_answers(record, self.records, self.returned.get(record)) for record in self.records]
        return super().page_context(form) | {"answers": answers}


class SendBackProposalView(CommentedStepView):
    service = steps.send_back_proposal
    submit_label = "差戻し"
    is_destructive = True
    explanation = "理由を添えて、課の担当に戻します。"
    success_message = "担当へ差し戻しました。"

    def get_initial(self) -> dict[str, Any]:
        return super().get_initial() | {"reason": "\n".join(filter(None, self.get_reasons()))}

    def get_reasons(self) -> list[str]:
        """What the reason opens with: the comments, and what was typed before going to write one."""
        return [as_reason(self.comments), take_typed_reason(self.request.session, self.proposal)]


class ReturnProposalView(SendBackProposalView, CheckedStepView):
    service = steps.return_proposal
    explanation = "理由を添えて、所管課に戻します。修正後は、改めて課長の承認が必要です。"
    success_message = "所管課へ差し戻しました。"

    def get_reasons(self) -> list[str]:
        """With the unanswered warnings, on request."""
        if self.request.GET.get("copy") != "checks":
            return super().get_reasons()
        found = [one.words for one in self.checks.found if not one.is_answered]
        found += [f"「{one.label}」が未確認です。" for one in self.checks.reading.unconfirmed]
        return [*super().get_reasons(), *(f"・{words}" for words in found)]

    def require_ready(self) -> None:
        """An incomplete proposal can be returned."""
