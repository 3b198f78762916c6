"""Services that request, give, return, withdraw and void a document's approval (決裁), or record an outside one."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import date, datetime
from functools import cached_property
from hashlib import sha256
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Model
from django.urls import reverse
from django.utils import timezone
from django.utils.html import strip_tags

from nerima_core.common import error_isolation
from nerima_core.common.request_cache import request_cached
from nerima_core.common.wareki import format_date
from nerima_core.dispatches import kinds
from nerima_core.dispatches.approval_bundles import pages_of, submitted_with
from nerima_core.dispatches.errors import NotApprover, WrongStage
from nerima_core.dispatches.kinds import Options, PaperKind
from nerima_core.dispatches.models import AUDIT, LAPSED, SUBMITTED, Approval, Dispatch, Mode, Status, approval_mode
from nerima_core.dispatches.services.locks import (
    cache_draft_dispatch,
    copy_description,
    dispatch_for_draft,
    lock_dispatch,
    save,
)
from nerima_core.dispatches.services.notification_recipients import approver_or_successors, drafter_or_successors
from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.fact_snapshots import ChangedFact, FactsChanged, require_unchanged, snapshot, summary
from nerima_core.history.no_op_saves import unchanged_rows
from nerima_core.history.write_context import SYSTEM, Actor
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.services import tell
from nerima_core.organization import rules
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.models import Assignment, Department, Role, User
from nerima_core.organization.municipality import organ_name
from nerima_core.organization.paper_approvals import LONG_AGO, approval_date_error
from nerima_core.printing.prose.placeholders import alphanumerics

CHANGED = "決裁を依頼した後に、書類の内容が変わりました。"
LAPSE = "lapse_approval"
_TO_APPROVE, _TO_SEND = "papers_to_approve", "papers_to_send"
_LAPSED = "宛先または内容が変わったため、決裁が無効になりました"
_REQUEST_LAPSED = "宛先または内容が変わったため、決裁依頼が無効になりました"
_ASKED_AGAIN = "起案者が最新の内容で改めて依頼するまで、決裁できません。"
_DRAFTER = "起案者は、自分が作成または編集した書類を決裁できません。"


def digest_of(dispatch: Dispatch, page: str) -> str:
    """Return the hash of a document's HTML, keyed with the case's key if there is one.

    An unkeyed hash would let an attacker confirm a guess at a name in the document.
    """
    return dispatch.key.digest(page.encode()) if dispatch.key else sha256(page.encode()).hexdigest()


def bundle_digest(dispatch: Dispatch) -> str:
    """Return one hash of the HTML of the document and of those submitted for approval together with it."""
    papers = submitted_with(dispatch, kinds.of(dispatch).get(dispatch.row))
    return digest_of(dispatch, "".join(pages_of(papers)))


@dataclass
class ApprovalState:
    """The approval state of a draft, evaluated as if the draft were issued with `options`."""

    kind: PaperKind
    row: Any
    dispatch: Dispatch
    mode: Mode
    options: Options

    @classmethod
    def of(cls, kind: PaperKind, row: Any, options: Options | None = None) -> ApprovalState:
        """Build the approval state of the draft `row`. If `options` is None, use those stored on its Dispatch."""
        dispatch = dispatch_for_draft(kind, row)
        return cls(kind, row, dispatch, approval_mode(), dispatch.options if options is None else options)

    @cached_property
    def changes(self) -> list[ChangedFact]:
        """The facts that have changed since the draft was made."""
        return self.kind.changes(self.row, self.dispatch)

    @cached_property
    def is_void(self) -> bool:
        """Whether the draft's facts or rendered HTML have changed since it was submitted for approval."""
        if not (digest := self.dispatch.digest):
            return False
        return bool(self.changes) or digest != digest_of(self.dispatch, self.kind.page(self.row, self.options))

    @property
    def approval(self) -> str:
        """The draft's effective `Approval` value: the stored one, or "" if a change has voided it."""
        return "" if self.is_void else self.dispatch.approval

    @property
    def is_approved(self) -> bool:
        """Whether the draft has a valid approval that was given in the application."""
        return self.approval == Approval.APPROVED

    @property
    def is_missing(self) -> bool:
        """Whether the approval mode requires an approval that the draft does not have."""
        return self.mode != Mode.NONE and not self.is_approved

    @property
    def may_submit(self) -> bool:
        """Whether the draft's next step is to request approval within this application, not outside it."""
        return self.mode == Mode.IN_APPLICATION and self.approval in ("", Approval.RETURNED)

    @cached_property
    def may_record(self) -> bool:
        """Whether the draft's missing approval may be recorded as having been given outside the application.

        This applies in RECORDED mode, and to a document of another organ (実施機関), whose head need not be a user.
        """
        if not self.is_missing or self.mode == Mode.RECORDED:
            return self.is_missing
        return self.kind.describe(self.row, self.options).organ != organ_name()

    @property
    def may_go_first(self) -> bool:
        """Whether the unapproved draft may be issued now and approved afterwards. Never true for a returned draft."""
        return self.is_missing and self.kind.may_go_first(self.row) and self.approval != Approval.RETURNED

    @property
    def may_issue(self) -> bool:
        """Whether approval is no obstacle to issuing the draft: none is missing, or it can be recorded
        or given later.
        """
        return not self.is_missing or self.may_record or self.may_go_first


@transaction.atomic
def submit_paper(kind: str, row: Any, *, on: date, actor: User, options: Options | None = None) -> Dispatch:
    """Request approval (決裁) of a draft and the drafts bundled with it, and return the draft's Dispatch.

    Repeating the request has no further effect. Raises WrongStage, NotApprover, and the errors that would prevent the
    draft's issue.
    """
    rules.require_action(actor, "submit_dispatch")
    paper_kind, options = kinds.get(kind), options or {}
    row = paper_kind.lock(paper_kind.key_of(row))
    lead = None
    for paper in paper_kind.to_submit(row):
        try:
            dispatch = _submit(paper_kind, paper, options, lead, on, actor)
        except DomainError as refusal:
            if paper == row:
                raise
            raise WrongStage(f"併せて決裁する「{paper}」を確認してください。{refusal}") from refusal
        if lead is None and dispatch.approval == Approval.REQUESTED:
            lead = dispatch
    return dispatch_for_draft(paper_kind, row)


def _submit(
    paper_kind: PaperKind, row: Model, options: Options, lead: Dispatch | None, on: date, actor: User
) -> Dispatch:
    paper_kind.require_ready(row, options, on, actor)
    standing = ApprovalState.of(paper_kind, row, options)
    require_unchanged(standing.changes)
    if standing.mode != Mode.IN_APPLICATION:
        raise WrongStage("このシステムで決裁する設定ではないため、決裁依頼は不要です。")
    if not standing.may_submit:
        if standing.approval == Approval.REQUESTED and standing.dispatch.lead != lead:
            standing.dispatch.lead = lead
            save(standing.dispatch, actor, "submit_dispatch")
        return standing.dispatch
    dispatch, page = standing.dispatch, paper_kind.page(row, options)
    require_citation(dispatch, page)
    copy_description(dispatch, row, options)
    dispatch.options, dispatch.digest = dict(options), digest_of(dispatch, page)
    dispatch.made_from = snapshot(paper_kind.facts(row), dispatch.key)
    mark_requested(dispatch, on, actor)
    if not approvers(dispatch, row, on):
        whose = (
            "監査の担当者（監査対象の課の職員を除く）" if paper_kind.desk == AUDIT else f"{dispatch.department}の課長"
        )
        raise NotApprover(
            f"決裁できる利用者がいません。起案者以外の{whose}またはその代理を登録するよう、管理者に依頼してください。"
        )
    dispatch.lead = lead
    save(dispatch, actor, "submit_dispatch")
    if lead is None:
        notify_approvers(dispatch, row, on)
    return dispatch


@transaction.atomic
def submit_dispatch(dispatch: Dispatch, *, on: date, actor: User) -> Dispatch:
    """Request approval again for a document that was issued before approval and then returned by its approver.

    A prompt report (速報) is such a document. Raises WrongStage.
    """
    dispatch, row = lock_dispatch(dispatch, actor, "submit_dispatch")
    if not (dispatch.is_in_force and dispatch.approval == Approval.RETURNED):
        raise WrongStage("発出後に差し戻された書類ではありません。書類のページで、現在の状態を確認してください。")
    mark_requested(dispatch, on, actor)
    notify_approvers(save(dispatch, actor, "submit_dispatch"), row, on)
    return dispatch


def mark_requested(dispatch: Dispatch, on: date, actor: Actor) -> None:
    """Mark the dispatch as awaiting approval, with `actor` as requester and the issuing department. Does not save."""
    reset(dispatch, keeps_digest=True)
    dispatch.approval, dispatch.requested_by_id = Approval.REQUESTED, actor.pk
    dispatch.department = department_of(dispatch, on, actor)


def department_of(dispatch: Dispatch, on: date, actor: Actor) -> Department | None:
    """Return the issuing department: the one in which `actor` has a role that may issue the document.

    Without such a role, as for the system actor, return the office's department, or None if there is none.
    """
    charges = rules.charges(actor, kinds.of(dispatch).action) or Assignment.objects.as_of(on).filter(role=Role.OFFICE)
    return next((charge.department for charge in charges), None)


def approvers(dispatch: Dispatch, row: Any, on: date) -> list[User]:
    """Return the users who may approve the document: the issuing department's head and stand-ins, or the auditors.

    Its drafters and the people whom it concerns are excluded.
    """
    if kinds.of(dispatch).desk == AUDIT:
        people = holders([Role.AUDITOR], on)
    else:
        people = holders([Role.HEAD], on, dispatch.department) if dispatch.department else []
    return [user for user in people if not why_not_approver(dispatch, row, user, on)]


def notify_approvers(dispatch: Dispatch, row: Any, on: date) -> None:
    """Notify each of the document's approvers of the approval request, with a link for approving it."""
    for user in approvers(dispatch, row, on):
        notify(user, "決裁の依頼があります", dispatch, reverse("approve_dispatch", args=[dispatch.pk]), _TO_APPROVE)


def notify(user: User, words: str, dispatch: Dispatch, url: str = "", task: str = "") -> None:
    """Send `user` a notification about the document.

    Like the document's task, it links to the case page if there is one, else to `url`, else to the document's own page.
    """
    kind = kinds.of(dispatch)
    url = kind.desk_url(dispatch) or url or dispatch.get_absolute_url()
    tell(user, mailable(f"{words}：{kind.notice_name(dispatch)}"), url, [(task, dispatch)])


def why_not_approver(dispatch: Dispatch, row: Any, user: User, on: date) -> str:
    """Return why `user` may not approve the document (as its drafter or a person concerned), or "" if they may."""
    kind = kinds.of(dispatch)
    if user.pk == dispatch.requested_by_id or user.pk in kind.drafters(row):
        return _DRAFTER
    return kind.why_not_approver(row, user, on)


def why_not_approvable(dispatch: Dispatch, row: Any, page: str) -> str:
    """Return why nobody can approve the document now (it is not pending, or it has changed), or "" if it can be."""
    if dispatch.is_in_force and dispatch.approval == Approval.REQUESTED:
        return ""
    if dispatch.stage not in (Approval.REQUESTED, LAPSED):
        return "この書類は、決裁待ちではありません。決裁が済んでいるか、依頼の後に編集または取下げがありました。"
    if found := kinds.of(dispatch).changes(row, dispatch):
        return f"{summary(found)}{_ASKED_AGAIN}"
    if dispatch.stage == LAPSED or dispatch.digest != digest_of(dispatch, page):
        return f"{CHANGED}{_ASKED_AGAIN}"
    return ""


@transaction.atomic
def approve_dispatch(dispatch: Dispatch, *, seen: str, on: date, actor: User, comment: str = "") -> Dispatch:
    """Approve the document and those submitted with it, all or none. `seen` is the digest of the pages that were read.

    Raises NotApprover, FactsChanged, WrongStage.
    """
    dispatch, row = lock_dispatch(dispatch, actor, "approve_dispatch")
    papers = submitted_with(dispatch, row)
    pages = pages_of(papers)
    for (member, paper), page in zip(papers, pages, strict=True):
        _require_approvable(member, paper, page, on, actor)
    if seen != digest_of(dispatch, "".join(pages)):
        raise WrongStage(
            "このページを開いた後に、書類の内容が変わりました。表示されている内容を、改めて確認してください。"
        )
    first = _approve(*papers[0], comment, on, actor)
    # Approving the first document may have changed the dates of the others, so they are reloaded.
    others = [
        _approve(*lock_dispatch(member, actor, "approve_dispatch"), comment, on, actor) for member, _ in papers[1:]
    ]
    _notify_drafter(first, "決裁されました", kinds.of(first).issue_url(first) if first.status == Status.DRAFT else "")
    return next(member for member in (first, *others) if member == dispatch)


def _require_approvable(dispatch: Dispatch, row: Model, page: str, on: date, actor: User) -> None:
    if why := why_not_approver(dispatch, row, actor, on):
        raise NotApprover(why)
    if why := why_not_approvable(dispatch, row, page):
        found = kinds.of(dispatch).changes(row, dispatch) if dispatch.stage in (Approval.REQUESTED, LAPSED) else []
        raise FactsChanged(found, _ASKED_AGAIN) if found else WrongStage(why)


def _title_of(approver: User, dispatch: Dispatch) -> str:
    """Return the approver's title: the post (総務課長) for the issuing department's own head, else their role."""
    if kinds.of(dispatch).desk != AUDIT and dispatch.department and dispatch.department.head_title:
        for assignment in approver.assignments_for("approve_dispatch"):
            is_head = assignment.role == Role.HEAD and assignment.department_id == dispatch.department_id
            if is_head and not assignment.stands_in_for_id and not assignment.is_proxy:
                return dispatch.department.head_title
    return approver.acting_as("approve_dispatch").role


def _approve(dispatch: Dispatch, row: Model, comment: str, on: date, actor: User) -> Dispatch:
    dispatch.approval, dispatch.approved_on, dispatch.comment = Approval.APPROVED, on, comment.strip()
    dispatch.approved_by = "　".join(dict.fromkeys([actor.name, _title_of(actor, dispatch)]))[:300]
    if kinds.of(dispatch).on_approval_changed(row, dispatch, on, actor):
        copy_description(dispatch, row, dispatch.options)
        dispatch.digest = digest_of(dispatch, kinds.of(dispatch).page(row, dispatch.options))
    return save(dispatch, actor, "approve_dispatch")


@transaction.atomic
def return_dispatch(dispatch: Dispatch, *, reason: str, actor: User) -> Dispatch:
    """Return (差戻し) a document and its bundle to the drafter. An approved draft can be returned until it is issued.

    Raises ReasonRequired, WrongStage.
    """
    dispatch, row = lock_dispatch(dispatch, actor, "return_dispatch")
    waits = dispatch.approval == Approval.REQUESTED and (dispatch.status == Status.DRAFT or dispatch.is_in_force)
    if not (waits or dispatch.stage == Approval.APPROVED):
        raise WrongStage("この書類は、決裁待ちではないため、差し戻せません。")
    if not reason.strip():
        raise ReasonRequired(rules.RULES["return_dispatch"].label)
    papers = submitted_with(dispatch, row)
    for member, _ in reversed(papers):  # the later documents depend on the first, so undo them before it
        reset(member, keeps_digest=True)
        member.approval = Approval.RETURNED
        member.comment = reason.strip()
        save(member, actor, "return_dispatch", reason)
        kinds.of(member).on_approval_changed(kinds.of(member).get(member.row), member, timezone.localdate(), actor)
    _notify_drafter(papers[0][0], "差し戻されました")
    return dispatch


def _notify_drafter(dispatch: Dispatch, words: str, url: str = "") -> None:
    for user in drafter_or_successors(dispatch):
        notify(user, words, dispatch, url, _TO_SEND if dispatch.status == Status.DRAFT else "")


@transaction.atomic
def withdraw_dispatch(dispatch: Dispatch, *, actor: Actor) -> Dispatch:
    """Withdraw a draft's approval request (決裁依頼の取下げ) or approval, so that it is a plain draft again.

    A pending request is withdrawn for the documents submitted with it too. Raises WrongStage.
    """
    dispatch, row = lock_dispatch(dispatch, actor, "withdraw_dispatch")
    if dispatch.status != Status.DRAFT:
        raise WrongStage("下書きではないため、決裁依頼は取り下げられません。")
    if Dispatch.objects.to_approve().filter(pk=dispatch.pk).exists():
        for user in (one for one in approvers(dispatch, row, timezone.localdate()) if one.pk != actor.pk):
            notify(user, "決裁の依頼が取り下げられました", dispatch)
    withdraw_others(dispatch, row, actor, "withdraw_dispatch")
    reset(dispatch)
    return save(dispatch, actor, "withdraw_dispatch")


def withdraw_others(dispatch: Dispatch, row: Model, actor: Actor, action: str) -> None:
    """Withdraw the approval requests of the other documents that were submitted together with this one.

    This way no approver gets half of a joint request. Nothing happens unless this document's request is still pending.
    """
    if dispatch.approval != Approval.REQUESTED:
        return
    for member, _ in submitted_with(dispatch, row):
        if member != dispatch:
            reset(member)
            save(member, actor, action)


@contextmanager
def kept(kind: str, row: Model, *, actor: Actor, action: str) -> Iterator[None]:
    """Keep a draft's approval valid across the enclosed write, by updating its stored digest afterwards.

    Use this only for a write that fills in a date which the approver saw left blank.
    """
    paper_kind = kinds.get(kind)
    dispatch = dispatch_for_draft(paper_kind, row)
    is_intact = dispatch.digest and dispatch.digest == digest_of(dispatch, paper_kind.page(row, dispatch.options))
    yield
    if is_intact:
        copy_description(dispatch, row, dispatch.options)
        dispatch.digest = digest_of(dispatch, paper_kind.page(row, dispatch.options))
        save(dispatch, actor, action)


def void(kind: str, row: Any, *, actor: Actor, action: str) -> None:
    """Void a draft's approval or approval request because the draft is edited.

    Call it under the draft's lock. Nothing happens if the web request has saved the draft unchanged and has changed no
    other row, so an editing service should call it after its writes.
    """
    dispatch = dispatch_for_draft(kinds.get(kind), row)
    if dispatch.approval and row not in unchanged_rows():
        _notify_of_lapse(dispatch, but=actor.pk)
        withdraw_others(dispatch, row, actor, action)
        reset(dispatch)
        save(dispatch, actor, action)


def _notify_of_lapse(dispatch: Dispatch, but: int | None = None) -> None:
    if dispatch.approval == Approval.APPROVED:
        given = Dispatch.history.filter(id=dispatch.pk, action="approve_dispatch").order_by("-pk")
        for user in User.objects.filter(pk=given.values_list("history_user_id", flat=True).first()).exclude(pk=but):
            for approver in approver_or_successors(dispatch, user):
                notify(approver, _LAPSED, dispatch, reverse("approve_dispatch", args=[dispatch.pk]))


@transaction.atomic
def lapse_if_changed(dispatch: Dispatch) -> None:
    """Clear a draft's approval or approval request if its content has changed, and notify the people involved.

    Such an approval is treated as invalid even before this runs.
    """
    kind = kinds.of(dispatch)
    standing = ApprovalState.of(kind, kind.lock(dispatch.row))
    if (dispatch := standing.dispatch).approval in SUBMITTED and standing.is_void:
        _notify_of_lapse(dispatch)
        _notify_drafter(dispatch, _LAPSED if dispatch.approval == Approval.APPROVED else _REQUEST_LAPSED)
        withdraw_others(dispatch, standing.row, SYSTEM, LAPSE)
        reset(dispatch, keeps_digest=True)
        save(dispatch, SYSTEM, LAPSE)


@request_cached
def present_stage(stage: str, dispatch: int | None) -> str:
    """Return `stage`, or LAPSED if the approval is void but `lapse_changed` has not cleared it yet.

    `dispatch` is a primary key. This runs queries, so do not call it for the rows of a list.
    """
    rows = Dispatch.objects.submitted().select_related("key")
    one = rows.filter(pk=dispatch).first() if dispatch and stage in SUBMITTED else None
    return LAPSED if one and is_void(cache_draft_dispatch(one)) else stage


def is_void(dispatch: Dispatch) -> bool:
    """Return whether a draft's facts or HTML have changed since it was submitted for approval. Takes no lock."""
    return ApprovalState.of(kinds.of(dispatch), kinds.of(dispatch).get(dispatch.row)).is_void


def lapse_changed(now: datetime) -> None:
    """Clear the approvals of all submitted drafts whose content has changed. Runs hourly.

    This catches changes that no web request made: those of a job, a command or a new day.
    """
    error_isolation.each(list(Dispatch.objects.submitted()), lapse_if_changed)


def store_fact_snapshot(kind: str, row: Model, *, actor: Actor, action: str) -> None:
    """Store a snapshot of the facts from which a draft was made on its Dispatch.

    A service calls this after saving a new draft. Otherwise the snapshot is taken when the draft is submitted.
    """
    dispatch = dispatch_for_draft(kinds.get(kind), row)
    copy_description(dispatch, row, dispatch.options)
    dispatch.made_from = snapshot(kinds.of(dispatch).facts(row), dispatch.key)
    save(dispatch, actor, action)


@transaction.atomic
def refresh_dispatch(dispatch: Dispatch, *, on: date, actor: Actor) -> Dispatch:
    """Update a draft with the current facts, which voids its approval. Does nothing if no fact has changed.

    Raises WrongStage.
    """
    dispatch, row = lock_dispatch(dispatch, actor, "refresh_dispatch")
    kind = kinds.of(dispatch)
    if dispatch.status != Status.DRAFT:
        raise WrongStage("下書きではないため、最新の内容は反映できません。")
    if kind.refresh_action != "refresh_dispatch":
        raise WrongStage(f"{kind.label}のページで、最新の内容を反映してください。")
    if kind.changes(row, dispatch):
        void(kind.code, row, actor=actor, action="refresh_dispatch")
        kind.take_facts(row, on, actor)
        store_fact_snapshot(kind.code, kind.get(dispatch.row), actor=actor, action="refresh_dispatch")
    return dispatch_for_draft(kind, row)


def reset(dispatch: Dispatch, *, keeps_digest: bool = False) -> None:
    """Clear the dispatch's approval fields, and its digest unless `keeps_digest`. Does not save.

    The audit trail keeps the old values.
    """
    dispatch.approval = dispatch.approved_by = dispatch.recorded_approver = dispatch.comment = ""
    dispatch.approved_on = dispatch.approval_typed_on = None
    dispatch.digest = dispatch.digest if keeps_digest else ""


@transaction.atomic
def record_approval(
    dispatch: Dispatch, *, approved_on: date, approver: str, on: date, actor: Actor, is_day_confirmed: bool = False
) -> Dispatch:
    """Record the outside approval of a document that was issued first, or correct an approval that was recorded.

    A prompt report (速報) may be issued first. Raises WrongStage, ValidationError.
    """
    dispatch, row = lock_dispatch(dispatch, actor, "record_approval")
    if dispatch.approval not in (Approval.OWED, Approval.RECORDED):
        raise WrongStage("この書類には、記録する決裁がありません。")
    mark_recorded(dispatch, row, approved_on, approver, on, actor, is_day_confirmed=is_day_confirmed)
    require_sent_after_approval(dispatch, row, "approved_on")
    kinds.of(dispatch).on_approval_changed(row, dispatch, on, actor)
    return save(dispatch, actor, "record_approval")


def mark_recorded(
    dispatch: Dispatch,
    row: Any,
    day: date | None,
    approver: str,
    on: date,
    actor: Actor,
    *,
    is_day_confirmed: bool = False,
) -> None:
    """Validate the date and approver of an approval given outside the application, and set them on the dispatch.

    Does not save. Raises ValidationError.
    """
    faults: dict[str, str | ValidationError] = {}
    kind = kinds.of(dispatch)
    is_same_day = dispatch.approval == Approval.RECORDED and day == dispatch.approved_on
    first = max(kind.case_began_on(row), (dispatch.replaces and dispatch.replaces.issued_on) or date.min)
    # An old approval date needs no confirmation if the document was issued about as long ago.
    is_expected = is_same_day or (day or on) >= (dispatch.issued_on or on) - LONG_AGO
    if day is None:
        faults["approved_on"] = "決裁を受けた日を入力してください。決裁の前には、発出できません。"
    elif day > on:
        faults["approved_on"] = f"決裁日は、本日（{format_date(on)}）までの日にしてください。"
    elif fault := approval_date_error(day, row, on=on, is_confirmed=is_day_confirmed or is_expected, first=first):
        faults["approved_on"] = fault
    drafters = User.objects.filter(pk__in={actor.pk, *kind.drafters(row)} - {None}).values_list("name", flat=True)
    if not alphanumerics(approver):
        faults["approver"] = "決裁者の職名を入力してください。"
    elif alphanumerics(approver) in map(alphanumerics, drafters):
        faults["approver"] = _DRAFTER
    elif why := kind.why_not_approver(row, approver, on):
        faults["approver"] = why
    if faults:
        raise ValidationError(faults)
    typed_on = dispatch.approval_typed_on if is_same_day else on if day and day < on else None
    reset(dispatch)
    dispatch.approval_typed_on = typed_on
    dispatch.approval, dispatch.approved_on, dispatch.recorded_approver = Approval.RECORDED, day, approver.strip()


def require_sent_after_approval(dispatch: Dispatch, row: Any, field: str) -> None:
    """Raise ValidationError on `field` if the document was sent before its approval date and its kind forbids that."""
    sent, approved = dispatch.sent_on, dispatch.approved_on
    if sent and approved and sent < approved and not kinds.of(dispatch).may_go_first(row):
        label = "送付日" if kinds.of(dispatch).ways else "発行・公開の日"
        words = (
            f"{label}（{format_date(sent)}）が、決裁日（{format_date(approved)}）より前です。日付を確認してください。"
        )
        raise ValidationError({field: words})


def require_citation(dispatch: Dispatch, page: str) -> None:
    """Raise DomainError if a correcting document's text does not cite the document that it replaces."""
    if dispatch.replaces is not None and alphanumerics(dispatch.replaces.citation) not in alphanumerics(
        strip_tags(page)
    ):
        raise DomainError(
            f"訂正の書類には、訂正する書類を示す「{dispatch.replaces.citation}」の記載が必要です。編集して記入してください。"
        )
