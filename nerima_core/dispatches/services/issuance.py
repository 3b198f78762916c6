"""Services that end a draft: issuing it, along with its approval and sending, or dropping it."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError

from nerima_core.common.wareki import format_date
from nerima_core.dispatches import kinds
from nerima_core.dispatches.errors import NoLongerDraft, NotApproved
from nerima_core.dispatches.kinds import Options
from nerima_core.dispatches.models import IN_FORCE, Approval, Dispatch, Mode, Status
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services import approvals
from nerima_core.dispatches.services.after_issue import mark_sent
from nerima_core.dispatches.services.approvals import ApprovalState
from nerima_core.dispatches.services.locks import copy_description, dispatch_for_draft, save
from nerima_core.history.errors import ReasonRequired
from nerima_core.history.fact_snapshots import require_unchanged
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules


@dataclass(frozen=True)
class IssueDetails:
    """The sending and approval details that are entered on the issue page.

    Without `sent_on`, the document is issued today and stays unsent, except that a published one counts as sent.
    """

    sent_on: date | None = None  # for a document that was already sent; also becomes its issue date
    way: str = ""
    approved_on: date | None = None
    approver: str = ""
    tracking_number: str = ""
    is_day_confirmed: bool = False  # the user confirmed an `approved_on` that is long past


NO_ISSUE_DETAILS = IssueDetails()
_NOT_APPROVED_MESSAGES: dict[str, str] = {
    "": "決裁を受けていないため、この操作はできません。先に「決裁依頼」をしてください。",
    Approval.REQUESTED: "決裁待ちのため、この操作はできません。決裁されると、お知らせが届きます。",
    Approval.RETURNED: "差し戻されているため、この操作はできません。修正して、改めて「決裁依頼」をしてください。",
}


def require_draft(row: Any) -> None:
    if row.status != PaperStatus.DRAFT:
        raise NoLongerDraft(row)


@contextmanager
def issue(
    kind: str,
    row: Any,
    *,
    on: date,
    actor: Actor,
    particulars: IssueDetails = NO_ISSUE_DETAILS,
    options: Options | None = None,
    action: str = "",
) -> Iterator[Dispatch]:
    """Wrap the code with which a service, inside its transaction, saves its locked `row` as issued.

    On entry, the document's facts and approval are checked, and it is dated if its kind is dated at issue; the service
    takes `issued_on` from the yielded Dispatch. On exit, the Dispatch is saved and any sending takes effect, except for
    a published document that has neither an approval nor a saved Dispatch.

    Raises FactsChanged, NotApproved, ValidationError, and any error from the kind's `on_sending_changed`.
    """
    standing = ApprovalState.of(kinds.get(kind), row, options or {})
    paper_kind, dispatch = standing.kind, standing.dispatch
    action, was_requested = action or paper_kind.action, standing.approval == Approval.REQUESTED
    require_unchanged(standing.changes)
    if dispatch.replaces_id is not None:
        approvals.require_citation(dispatch, paper_kind.page(row, standing.options))
    issued_on = particulars.sent_on or on
    _require_possible_day(standing, issued_on, on)
    dispatch.issued_on = issued_on  # set early: a recorded approval's date is compared with it
    _settle_approval(standing, particulars, on, actor)
    # redate after the approval check, so that the new date does not void it
    if paper_kind.is_dated_at_issue and issued_on != row.paper_day:
        paper_kind.set_day(row, issued_on)
    dispatch.status = Status.ISSUED
    dispatch.options = dict(standing.options)
    dispatch.tracking_number = particulars.tracking_number
    if particulars.sent_on or not paper_kind.ways:  # a published document counts as sent once it is issued
        mark_sent(dispatch, issued_on, particulars.way, on)
        approvals.require_sent_after_approval(dispatch, row, "sent_on" if paper_kind.ways else "issued_on")
    yield dispatch
    if not (paper_kind.ways or dispatch.pk or dispatch.approval):
        return
    copy_description(dispatch, row, standing.options)
    dispatch.department = dispatch.department or approvals.department_of(dispatch, on, actor)
    dispatch.replaces = dispatch.replaces or Dispatch.objects.of(kind, dispatch.row).filter(status__in=IN_FORCE).first()
    if (old := dispatch.replaces) is not None and old.is_in_force:
        old.status = Status.REPLACED
        save(old, actor, action)
    save(dispatch, actor, action)
    if dispatch.sent_on:
        paper_kind.on_sending_changed(row, dispatch, None, on, actor)
    if dispatch.approval == Approval.REQUESTED and not was_requested:
        approvals.notify_approvers(dispatch, row, on)


def _require_possible_day(standing: ApprovalState, day: date, on: date) -> None:
    """Raise ValidationError if the sending date `day` is in the future, or is past and too early for the document."""
    if day == on:
        return
    if day > on:
        raise ValidationError({"sent_on": f"送付した日は、本日（{format_date(on)}）までの日にしてください。"})
    kind = standing.kind
    first = kind.case_began_on(standing.row)
    if (replaced := standing.dispatch.replaces) and replaced.issued_on:
        first = max(first, replaced.issued_on)
    if kind.is_dated_at_issue and not kind.may_change_date(standing.row):
        first = max(first, standing.row.paper_day)
    if day < first:
        words = f"この書類は、{format_date(first)}より前には送付できません。送付した日を確認してください。"
        raise ValidationError({"sent_on": words})


def _settle_approval(standing: ApprovalState, given: IssueDetails, on: date, actor: Actor) -> None:
    dispatch, is_recorded = standing.dispatch, bool(given.approved_on or given.approver.strip())
    if standing.is_approved:
        return
    if standing.mode == Mode.NONE:
        approvals.reset(dispatch)
    elif standing.may_record and (is_recorded or (standing.mode == Mode.RECORDED and not standing.may_go_first)):
        approvals.mark_recorded(
            dispatch,
            standing.row,
            given.approved_on,
            given.approver,
            on,
            actor,
            is_day_confirmed=given.is_day_confirmed,
        )
    elif not standing.may_go_first:
        void = f"{approvals.CHANGED}改めて「決裁依頼」をしてください。"
        raise NotApproved(void if standing.is_void else _NOT_APPROVED_MESSAGES[standing.approval])
    elif standing.mode == Mode.RECORDED:
        approvals.reset(dispatch)
        dispatch.approval = Approval.OWED
    else:
        approvals.mark_requested(dispatch, on, actor)


def drop(row: Any, *, actor: Actor, action: str, reason: str = "") -> Any:
    """Drop (取りやめ) a locked draft: keep its row, marked as dropped, and clear any approval or approval request.

    Raises NoLongerDraft, ReasonRequired.
    """
    require_draft(row)
    if rules.RULES[action].needs_reason:
        if not reason.strip():
            raise ReasonRequired(rules.RULES[action].label)
        row.drop_reason = reason
    row.status = PaperStatus.DROPPED
    row.full_clean()
    if (dispatch := dispatch_for_draft(kinds.get(row.PAPER_KIND), row)).pk:
        approvals.withdraw_others(dispatch, row, actor, "withdraw_dispatch")
        approvals.reset(dispatch)
        dispatch.status = Status.DROPPED
        # Do not copy the reason: it may name a person, and the Dispatch may have no encryption key until it is
        # submitted.
        save(dispatch, actor, action, reason and "書類に記録した理由のとおり")
    return row.save_as(actor, action=action, reason=reason)
