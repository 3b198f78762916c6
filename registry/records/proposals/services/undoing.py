"""取消し: a result, an acceptance or a withdrawal that was entered wrongly is undone, with the reason.

The trail keeps what was believed meanwhile; the right step is taken afterwards.
"""

from collections.abc import Sequence

from django.db import transaction

from nerima_core.common.municipality import localize
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.models import Notice
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import User
from nerima_core.organization.permissions.notified_actions import REVIEWERS, WITHDRAWAL_UNDONE
from registry.filing.sheets.comment_base import CommentState
from registry.records.models import Partner, Precedent, Proposal, RecordVersion
from registry.records.partners.links import drop_unused_partners, with_partners
from registry.records.proposals import undo_signals
from registry.records.proposals.services.conditions import restore_fulfilment, set_conditions
from registry.records.proposals.services.errors import SamePairInForce
from registry.records.proposals.services.locks import lock_proposal
from registry.records.proposals.services.routes import suggested_route
from registry.records.proposals.services.settling import bracket_of
from registry.records.proposals.services.steps import tell_providers
from registry.records.proposals.services.telling import notify_rejected_providers, tell_department, tell_roles
from registry.records.register.services.amending import require_latest
from registry.records.register.services.validity import leave_line, put_into_force, take_back_force
from registry.records.sheets.kinds import kind_of
from registry.records.states import RESULTS, UNDECIDED, WAITING, Route, Status

_CHOSEN_AT_ACCEPTANCE = (
    "partner_id",
    "may_name_partner",
    "updates_partner",
    "council_date",
    "consultation_number",
    "change_council_date",
    "change_consultation_number",
)


@transaction.atomic
def undo_decision(proposal: Proposal, *, reason: str, actor: Actor, route: Route | None = None) -> Proposal:
    """結果の取消し of the records that went by `route` (None: by any), and of the meeting's outcome with them.

    Date and number leave the bracket that they filled, the version before is in force again. A reported record stays
    in force, as before its report. Of a proposal that was merely notified the acceptance is undone.
    Raises DomainError.
    """
    action = "undo_decision"
    proposal = lock_and_authorize(proposal, actor, action)
    records = [one for one in proposal.records() if one.status in RESULTS and route in (None, one.route)]
    if proposal.status == Status.NOTIFIED and not records:
        return _undo_acceptance(proposal, reason, actor, action)
    if not records:
        raise DomainError(
            "取り消す結果がありません。審議会の決定、不承認または報告は登録されていません。"
            "受理の誤りは、「受理の取消し」で訂正します。"
        )
    if not proposal.is_waiting:
        proposal.status = _last_status(proposal, WAITING) or Status.ACCEPTED
    if any(record.status == Status.REJECTED for record in records):
        notify_rejected_providers(proposal, "の目的外利用の不承認が、取り消されました。", actor=actor)
    for record in records:
        _take_back(record, proposal.status, reason, actor)
    routes = {Route(record.route) for record in records}
    for one in routes:
        set_conditions(proposal, one, "")
    restore_fulfilment(proposal)
    if Route.CONSULTATION in routes:
        proposal.rejection_reason = ""
    proposal.store_as(actor, action=action, reason=reason)
    tell_department(proposal, Notice.quoting("の審議会の結果が取り消されました。", f"理由：{reason}"), actor=actor)
    undo_signals.result_undone.send(
        Proposal, proposal=proposal, routes=routes, actor=actor, action=action, reason=reason
    )
    return lock_proposal(proposal)


@transaction.atomic
def undo_acceptance(proposal: Proposal, *, reason: str, actor: Actor) -> Proposal:
    """受理の取消し, by whichever route: nothing of the proposal is in force or on an agenda, and it is 提出済 again.

    Raises DomainError.
    """
    proposal = lock_and_authorize(proposal, actor, "undo_acceptance")
    return _undo_acceptance(proposal, reason, actor, "undo_acceptance")


@transaction.atomic
def undo_withdrawal(proposal: Proposal, *, reason: str, actor: Actor) -> Proposal:
    """取下げの取消し: the proposal goes on where it was.

    Raises DomainError, and what `require_latest` and `put_into_force` raise.
    """
    action = "undo_withdrawal"
    proposal = lock_and_authorize(proposal, actor, action)
    if proposal.migrated_on is not None:
        raise DomainError(localize("移行を取り消した記録票です。必要な場合は、情報公開課が改めて登録します。"))
    status = _last_status(proposal, UNDECIDED) or Status.DRAFT
    _require_same_side(proposal, status, actor)
    for record in proposal.records():
        record.status = status
        _require_revivable(record)
        if status in WAITING and record.route == Route.REPORT:
            put_into_force(record, actor=actor, action=action, reason=reason)
        else:
            record.store_as(actor, action=action, reason=reason)
    proposal.store_as(actor, action=action, reason=reason, status=status)
    _resume_review(proposal, "withdraw_proposal", actor, action, reason)
    tell_department(proposal, f"{WITHDRAWAL_UNDONE}理由：{reason}", actor=actor)
    if status in REVIEWERS:
        tell_roles(proposal, list(REVIEWERS[status]), mailable(WITHDRAWAL_UNDONE), actor=actor)
        pending = [record for record in proposal.records() if record.valid_from is None]
        tell_providers(proposal, pending, f"案件「{proposal.title}」{WITHDRAWAL_UNDONE}", actor)
    undo_signals.withdrawal_undone.send(Proposal, proposal=proposal, actor=actor, action=action, reason=reason)
    return lock_proposal(proposal)


def is_finally_called_off(records: Sequence[RecordVersion]) -> bool:
    """Whether each is a start or a change that was called off. Accepted again, none would come into force."""
    return bool(records) and all(record.is_called_off and not record.is_end for record in records)


def _undo_acceptance(proposal: Proposal, reason: str, actor: Actor, action: str) -> Proposal:
    records = proposal.records()
    if any(record.status in RESULTS for record in records):
        raise DomainError("審議会の結果が登録された記録票があります。先に「結果の取消し」を行ってください。")
    if is_finally_called_off(records):
        raise DomainError("取りやめた案件の受理は、取り消せません。再び行う場合は、改めて起案してください。")
    linked = [sheet.partner_id for sheet in with_partners(records) if sheet.partner_id]
    for record in records:
        record.status, record.route = Status.SUBMITTED, suggested_route(record, proposal.form_date)
        end_force(record, actor, action, reason)
        _restore_as_submitted(record, WriteContext(actor, action, reason))
    drop_unused_partners(linked, "accept_proposal", WriteContext(actor, action, reason))
    proposal.store_as(actor, action=action, reason=reason, status=Status.SUBMITTED, paper_due_on=None, paper_request="")
    _resume_review(proposal, "accept_proposal", actor, action, reason)
    tell_department(proposal, f"の受理が取り消されました。記録票に効力はありません。理由：{reason}", actor=actor)
    undo_signals.acceptance_undone.send(Proposal, proposal=proposal, actor=actor, action=action, reason=reason)
    return proposal


def _restore_as_submitted(record: RecordVersion, write: WriteContext) -> None:
    """Reset what the office chose for the record when it accepted it."""
    submitted = record.history.filter(status=Status.SUBMITTED).exclude(action=write.action).order_by("-history_id")
    if (before := submitted.first()) is None:  # it came from paper, or with an abolition
        return
    names = (name for name in _CHOSEN_AT_ACCEPTANCE if hasattr(record, name))
    values = {name: getattr(before, name) for name in names if getattr(before, name) != getattr(record, name)}
    if "partner_id" in values and not Partner.objects.filter(pk=values["partner_id"]).exists():
        values["partner_id"] = None
    if values:
        record.store_as(write.actor, action=write.action, reason=write.reason, **values)


def _take_back(record: RecordVersion, status: str, reason: str, actor: Actor) -> None:
    was, record.status, record.reported_on = record.status, status, None
    if was == Status.REPORTED:
        record.store_as(actor, action="undo_decision", reason=reason)
        _take_out_precedent(record, actor, reason)
        return
    # A record that came from paper with its decision never waited here.
    earlier = record.history.filter(status__in=WAITING).order_by("-history_id").first() or type(record)()
    for name in bracket_of(record):
        setattr(record, name, getattr(earlier, name))
    if was == Status.DECIDED:
        end_force(record, actor, "undo_decision", reason)
    else:
        _require_revivable(record)
        record.store_as(actor, action="undo_decision", reason=reason)


def end_force(record: RecordVersion, actor: Actor, action: str, reason: str) -> None:
    """The version before goes on, unless something has followed this one or taken the place of that one."""
    if later := leave_line(record, WriteContext(actor, action, reason)):
        cause = f"後続の案件「{later.proposal}」（{later.proposal.get_status_display()}）があります。"
        if later.proposal == record.proposal:
            cause = "後から受理された変更の案件が引き継がれています。"
        raise DomainError(
            f"記録票「{record}」には、{cause}"
            "先にその案件の結果や受理を取り消し、取り下げてください。取り下げた案件の内容は残ります。"
        )
    try:
        take_back_force(record, actor=actor, action=action, reason=reason)
    except SamePairInForce as refusal:
        raise DomainError(
            f"取り消すと「{record.replaces}」の効力が戻り、業務と相手方が同じ後の記録票と重複します。"
            "先に、後の記録票の結果や受理を取り消してください。"
        ) from refusal


def _require_revivable(record: RecordVersion) -> None:
    """A change or an end that was given up goes on only while what it follows can still be changed."""
    if record.replaces is None:
        return
    if record.replaces.valid_from is None:
        raise DomainError(
            f"変更・終了の対象の記録票「{record.replaces}」に効力がないため、取り消せません。効力のある記録票から起案してください。"
        )
    require_latest(record.replaces, revived=record)


def _require_same_side(proposal: Proposal, status: str, actor: Actor) -> None:
    """A department does not overturn the office's withdrawal, nor the office that of a department's draft."""
    is_submitted = status in (Status.SUBMITTED, *WAITING)
    if not is_submitted and isinstance(actor, User) and proposal.owner.pk not in actor.department_ids_today:
        raise DomainError("提出前の案件の取下げは、所管課が取り消します。")
    withdrawals = proposal.history.filter(action="withdraw_proposal").order_by("-history_id")
    who = User.objects.filter(pk=withdrawals.values_list("history_user_id", flat=True).first()).first()
    if is_submitted and who and rules.may(who, "accept_proposal") and not rules.may(actor, "accept_proposal"):
        raise DomainError(localize("情報公開課が行った取下げは、情報公開課が取り消します。"))


def _last_status(proposal: Proposal, states: list[Status]) -> str | None:
    """None for a proposal that came from paper in a later state."""
    rows = proposal.history.filter(status__in=states).order_by("-history_id")
    found: str | None = rows.values_list("status", flat=True).first()
    return found


def _resume_review(proposal: Proposal, step: str, actor: Actor, action: str, reason: str) -> None:
    """The comments of the review that `step` ended."""
    for comment in proposal.comments.filter(state=CommentState.KEPT):
        if comment.history.latest("history_id").action == step:
            comment.store_as(actor, action=action, reason=reason, state=CommentState.UNDER_REVIEW)


def _take_out_precedent(record: RecordVersion, actor: Actor, reason: str) -> None:
    """事例: what a report added to the criteria is none while no version of the record is reported."""
    kind = kind_of(record)
    same = {kind.identity: getattr(record, f"{kind.identity}_id")}
    if not kind.has_grounds or kind.model.objects.filter(**same, status=Status.REPORTED).exists():
        return
    for precedent in Precedent.objects.filter(**same, is_removed=False):
        precedent.store_as(actor, action="undo_decision", reason=reason, is_removed=True)
