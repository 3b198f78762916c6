"""案件の歩み: from the draft to the office, with every return; the only place that moves a state."""

from collections.abc import Iterable, Sequence
from datetime import date

from django.db import transaction

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import paper_approvals
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import Role
from nerima_core.organization.paper_approvals import PaperApproval
from registry.filing.sheets.comment_services import notify_of_comments
from registry.records.models import Confirmation, OutOfPurposeUseVersion, Party, Proposal, RecordVersion
from registry.records.proposals.services.authorship import is_own_work
from registry.records.proposals.services.errors import WRITTEN_BY_ANOTHER
from registry.records.proposals.services.locks import locked_record
from registry.records.proposals.services.notifications import notify
from registry.records.proposals.services.routes import suggested_route
from registry.records.proposals.services.telling import ask_head, ask_provider, tell_department, tell_roles
from registry.records.register.services.validity import take_out_of_force
from registry.records.review.services.comments import end_review
from registry.records.review.services.completeness import require_complete
from registry.records.states import SETTLED, WAITING, Route, Status


def move(
    proposal: Proposal,
    status: Status,
    *,
    actor: Actor,
    action: str,
    reason: str = "",
    form_date: date | None = None,
    records: Iterable[RecordVersion] | None = None,
) -> Proposal:
    """Set the state of a proposal and of the records that it carries. Only the services of this package call it.

    `records`: those of the file, where the caller has read them already.
    """
    records = proposal.records() if records is None else records
    comments = end_review(proposal, status, actor=actor, action=action, reason=reason)
    # Saved first, so that a later constraint on the records sees the file already there.
    proposal.status = status
    if form_date is not None:
        proposal.form_date = form_date
    proposal.store_as(actor, action=action, reason=reason)
    for record in records:
        record.store_as(actor, action=action, reason=reason, status=status)
    if status != Status.DRAFT:
        notify_of_comments(comments, proposal.owner, f"案件「{proposal.title}」", proposal.get_absolute_url(), actor)
    return proposal


@transaction.atomic
def request_approval(proposal: Proposal, *, actor: Actor, late_reason: str = "") -> Proposal:
    """課長の確認に出す: the clerk hands a complete file to the head. Raises DomainError."""
    proposal = lock_and_authorize(proposal, actor, "request_approval")
    records = proposal.records()
    require_complete(records)
    proposal.return_reason = ""
    proposal.late_reason = late_reason.strip() or proposal.late_reason
    ask_head(proposal, actor=actor)
    return move(proposal, Status.AWAITING_HEAD, actor=actor, action="request_approval", records=records)


@transaction.atomic
def approve_proposal(
    proposal: Proposal,
    *,
    actor: Actor,
    on: date,
    late_reason: str = "",
    on_paper: PaperApproval | None = None,
) -> Proposal:
    """課長承認: the head lets the file go to the office; the first `on` is its 提出日."""
    proposal = lock_and_authorize(proposal, actor, "approve_proposal")
    return _submit(proposal, actor=actor, action="approve_proposal", on=on, late_reason=late_reason, on_paper=on_paper)


@transaction.atomic
def submit_proposal(
    proposal: Proposal,
    *,
    actor: Actor,
    on: date,
    late_reason: str = "",
    on_paper: PaperApproval | None = None,
) -> Proposal:
    """自ら起案した案件の提出: what a head wrote, or took over; the trail says so. Raises DomainError."""
    proposal = lock_and_authorize(proposal, actor, "submit_proposal")
    if not is_own_work(proposal, actor):
        raise DomainError(WRITTEN_BY_ANOTHER)
    proposal.return_reason = ""
    return _submit(proposal, actor=actor, action="submit_proposal", on=on, late_reason=late_reason, on_paper=on_paper)


def handed_in_on(proposal: Proposal) -> date:
    """Return the first day on which the council can have had the proposal: its 提出日, or an earlier 決裁 on paper."""
    return min(filter(None, [proposal.paper_approved_on, proposal.form_date]), default=date.min)


def tell_providers(proposal: Proposal, records: Iterable[RecordVersion], words: str, actor: Actor) -> None:
    """Without a link: they do not see a draft."""
    asked = [one.providing_department for one in records if isinstance(one, OutOfPurposeUseVersion) and not one.is_end]
    notify(set(asked) - {proposal.department, None}, words, "", actor=actor)


def _submit(
    proposal: Proposal, *, actor: Actor, action: str, on: date, late_reason: str, on_paper: PaperApproval | None
) -> Proposal:
    proposal.late_reason = late_reason.strip() or proposal.late_reason
    proposal.form_date = proposal.form_date or on  # a return does not make a filing late
    records = proposal.records()
    require_complete(records)
    approval = paper_approvals.required_paper_approval(actor, action, proposal, on_paper)
    proposal.paper_approved_on = approval.day if approval else None
    return hand_in(proposal, records, proposal.form_date, actor=actor, action=action, note=str(approval or ""))


def hand_in(
    proposal: Proposal, records: Sequence[RecordVersion], day: date, *, actor: Actor, action: str, note: str = ""
) -> Proposal:
    """Send an approved proposal, which the caller has locked, to the office and to its 提供課. `day` is its 提出日."""
    providers = set()
    for record in records:
        record.route = suggested_route(record, day)
        is_asked = isinstance(record, OutOfPurposeUseVersion) and not record.is_end
        if is_asked and record.confirmation != Confirmation.PENDING:
            record.confirmation, record.confirmation_note = Confirmation.PENDING, ""
            record.save_as(actor, action=action)
        if is_asked and record.providing_department is not None:
            providers.add(record.providing_department)
    for department in providers - {proposal.owner}:
        ask_provider(proposal, department, actor=actor)
    return move(proposal, Status.SUBMITTED, actor=actor, action=action, reason=note, form_date=day, records=records)


@transaction.atomic
def send_back_proposal(proposal: Proposal, *, reason: str, actor: Actor) -> Proposal:
    """課内での差戻し: the head gives the file back to the clerk."""
    proposal = lock_and_authorize(proposal, actor, "send_back_proposal")
    proposal.return_reason = reason
    return move(proposal, Status.DRAFT, actor=actor, action="send_back_proposal", reason=reason)


@transaction.atomic
def return_proposal(proposal: Proposal, *, reason: str, actor: Actor) -> Proposal:
    """差戻し: the office gives the file back; it is a draft again, and the head approves again."""
    proposal = lock_and_authorize(proposal, actor, "return_proposal")
    if proposal.is_waiting:  # after 継続審議
        _leave_council(proposal)
    proposal.return_reason = reason
    records = proposal.records()
    words = f"案件「{proposal.title}」が差し戻されました。提供課の確認は、再提出の後に改めて依頼します。"
    tell_providers(proposal, records, words, actor)
    return move(proposal, Status.DRAFT, actor=actor, action="return_proposal", reason=reason, records=records)


@transaction.atomic
def reopen_proposal(proposal: Proposal, *, reason: str, actor: Actor) -> Proposal:
    """A department takes its 諮問 back to revise it, as after 継続審議; the 諮問番号 stays. Raises DomainError."""
    proposal = lock_and_authorize(proposal, actor, "reopen_proposal")
    _leave_council(proposal)
    words = f"は、修正のため下書きに戻りました。理由：{reason}"
    tell_department(proposal, words, actor=actor)
    tell_roles(proposal, [Role.OFFICE], words, actor=actor)
    return move(proposal, Status.DRAFT, actor=actor, action="reopen_proposal", reason=reason)


def is_revisable(records: Iterable[RecordVersion]) -> bool:
    """Whether all records of an accepted proposal wait for their 諮問, so that none has taken effect."""
    return all(record.status in WAITING and record.route == Route.CONSULTATION for record in records)


def _leave_council(proposal: Proposal) -> None:
    if not is_revisable(proposal.records()):
        raise DomainError(
            "効力が生じた記録票、または結果が登録された記録票を含むため、下書きに戻せません。"
            "先に「結果の取消し」または「受理の取消し」が必要です。"
        )
    proposal.paper_due_on, proposal.paper_request = None, ""


@transaction.atomic
def withdraw_proposal(proposal: Proposal, *, reason: str, actor: Actor) -> Proposal:
    """取下げ: before the decision; what was in force before stays in force. Raises DomainError."""
    proposal = lock_and_authorize(proposal, actor, "withdraw_proposal")
    records = proposal.records()
    if any(record.status in [*SETTLED, Status.REJECTED] for record in records):
        raise DomainError(
            "一部の記録票が既に決定または報告済みのため、取り下げられません。"
            "結果が誤りであれば、先に「結果の取消し」を行ってください。"
        )
    if proposal.status in (Status.SUBMITTED, *WAITING):
        pending = [record for record in records if record.valid_from is None]
        tell_providers(proposal, pending, f"案件「{proposal.title}」が取り下げられました。", actor)
    if proposal.inquiries.filter(waits_for=Party.IT).exists():
        tell_roles(proposal, [Role.IT], "が取り下げられました。照会への回答は不要です。", actor=actor)
    for record in records:
        record.status = Status.WITHDRAWN
        take_out_of_force(record, actor=actor, action="withdraw_proposal", reason=reason)
    end_review(proposal, Status.WITHDRAWN, actor=actor, action="withdraw_proposal", reason=reason)
    proposal.status = Status.WITHDRAWN
    return proposal.save_as(actor, action="withdraw_proposal", reason=reason)


@transaction.atomic
def confirm_provision(use: OutOfPurposeUseVersion, *, actor: Actor, note: str = "") -> RecordVersion:
    """提供課の確認: the providing department agrees that its information is used."""
    return _answer(use, Confirmation.CONFIRMED, "confirm_provision", actor, note, reason="")


@transaction.atomic
def object_to_provision(use: OutOfPurposeUseVersion, *, reason: str, actor: Actor) -> RecordVersion:
    """提供課の異議: the providing department does not agree; the office returns the file or settles it."""
    return _answer(use, Confirmation.OBJECTED, "object_to_provision", actor, reason, reason=reason)


def _answer(
    use: OutOfPurposeUseVersion, answer: Confirmation, action: str, actor: Actor, note: str, reason: str
) -> RecordVersion:
    use = locked_record(use, actor, action)
    use.confirmation, use.confirmation_note = answer, note
    if answer == Confirmation.CONFIRMED:  # a new consent, in place of one that was withdrawn
        use.consent_ends_on, use.consent_end_reason = None, ""
    return use.store_as(actor, action=action, reason=reason)
