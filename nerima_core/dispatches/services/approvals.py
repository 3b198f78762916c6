"""決裁: asked for, given, returned, withdrawn, voided by an edit, or recorded as made elsewhere."""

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
from nerima_core.dispatches.errors import NotApprover, OtherStage
from nerima_core.dispatches.kinds import Options, PaperKind
from nerima_core.dispatches.models import AUDIT, LAPSED, SUBMITTED, Approval, Dispatch, Mode, Status, approval_mode
from nerima_core.dispatches.services.locks import describe, dispatch_for_draft, locked, noted, save
from nerima_core.dispatches.services.notification_recipients import approver_or_successors, drafter_or_successors
from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.fact_snapshots import ChangedFact, FactsChanged, require_unchanged, snapshot, summary
from nerima_core.history.no_op_saves import held_rows
from nerima_core.history.write_context import SYSTEM, Actor
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.services import tell
from nerima_core.organization import rules
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.models import Assignment, Department, Role, User
from nerima_core.organization.municipality import organ_name
from nerima_core.organization.paper_approvals import LONG_AGO, day_fault
from nerima_core.printing.prose.placeholders import alphanumerics

CHANGED = "決裁を依頼した後に、書類の内容が変わりました。"
LAPSE = "lapse_approval"
_TO_APPROVE, _TO_SEND = "papers_to_approve", "papers_to_send"
_LAPSED = "宛先または内容が変わったため、決裁が無効になりました"
_REQUEST_LAPSED = "宛先または内容が変わったため、決裁依頼が無効になりました"
_ASKED_AGAIN = "起案者が最新の内容で改めて依頼するまで、決裁できません。"
_DRAFTER = "起案者は、自分が作成または編集した書類を決裁できません。"


def digest_of(dispatch: Dispatch, page: str) -> str:
    """Under the case's key where there is one: a plain digest would let a guess at a name be checked."""
    return dispatch.key.digest(page.encode()) if dispatch.key else sha256(page.encode()).hexdigest()


def bundle_digest(dispatch: Dispatch) -> str:
    """Return the digest of all the pages that the approver of `dispatch` reads."""
    papers = submitted_with(dispatch, kinds.of(dispatch).get(dispatch.row))
    return digest_of(dispatch, "".join(pages_of(papers)))


@dataclass
class ApprovalState:
    """Where the approval of a draft stands, if it were issued with `options`."""

    kind: PaperKind
    row: Any
    dispatch: Dispatch
    mode: Mode
    options: Options

    @classmethod
    def of(cls, kind: PaperKind, row: Any, options: Options | None = None) -> ApprovalState:
        """Without `options`, with those that were submitted."""
        dispatch = dispatch_for_draft(kind, row)
        return cls(kind, row, dispatch, approval_mode(), dispatch.options if options is None else options)

    @cached_property
    def changes(self) -> list[ChangedFact]:
        """The facts that are no longer those that it was made from."""
        return self.kind.changes(self.row, self.dispatch)

    @cached_property
    def is_void(self) -> bool:
        """Whether its facts or its finished page are no longer those that were submitted."""
        if not (digest := self.dispatch.digest):
            return False
        return bool(self.changes) or digest != digest_of(self.dispatch, self.kind.page(self.row, self.options))

    @property
    def approval(self) -> str:
        """That which holds."""
        return "" if self.is_void else self.dispatch.approval

    @property
    def is_approved(self) -> bool:
        """In the application."""
        return self.approval == Approval.APPROVED

    @property
    def is_missing(self) -> bool:
        """Whether the setting asks for an approval that it does not have."""
        return self.mode != Mode.NONE and not self.is_approved

    @property
    def may_submit(self) -> bool:
        """Whether the next step is to ask for it."""
        return self.mode == Mode.IN_APPLICATION and self.approval in ("", Approval.RETURNED)

    @cached_property
    def may_record(self) -> bool:
        """Another 実施機関 has a head of its own, who need not be a user."""
        if not self.is_missing or self.mode == Mode.RECORDED:
            return self.is_missing
        return self.kind.describe(self.row, self.options).organ != organ_name()

    @property
    def may_go_first(self) -> bool:
        """Never against its approver's word."""
        return self.is_missing and self.kind.may_go_first(self.row) and self.approval != Approval.RETURNED

    @property
    def may_issue(self) -> bool:
        """Whether the page of issue can end in one."""
        return not self.is_missing or self.may_record or self.may_go_first


@transaction.atomic
def submit_paper(kind: str, row: Any, *, on: date, actor: User, options: Options | None = None) -> Dispatch:
    """Ask for the 決裁 of the finished page and of the drafts that go with it; asking twice asks once.

    Raises OtherStage, NotApprover, and as its issue would.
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
            raise OtherStage(f"併せて決裁する「{paper}」を確認してください。{refusal}") from refusal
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
        raise OtherStage("このシステムで決裁する設定ではないため、決裁依頼は不要です。")
    if not standing.may_submit:
        if standing.approval == Approval.REQUESTED and standing.dispatch.lead != lead:
            standing.dispatch.lead = lead
            save(standing.dispatch, actor, "submit_dispatch")
        return standing.dispatch
    dispatch, page = standing.dispatch, paper_kind.page(row, options)
    require_citation(dispatch, page)
    describe(dispatch, row, options)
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
    """Ask again for the approval of a 速報 that went first and was returned. Raises OtherStage."""
    dispatch, row = locked(dispatch, actor, "submit_dispatch")
    if not (dispatch.is_in_force and dispatch.approval == Approval.RETURNED):
        raise OtherStage("発出後に差し戻された書類ではありません。書類のページで、現在の状態を確認してください。")
    mark_requested(dispatch, on, actor)
    notify_approvers(save(dispatch, actor, "submit_dispatch"), row, on)
    return dispatch


def mark_requested(dispatch: Dispatch, on: date, actor: Actor) -> None:
    """Unsaved."""
    reset(dispatch, keeps_digest=True)
    dispatch.approval, dispatch.requested_by_id = Approval.REQUESTED, actor.pk
    dispatch.department = department_of(dispatch, on, actor)


def department_of(dispatch: Dispatch, on: date, actor: Actor) -> Department | None:
    """The issuing department: in which `actor` has the role that issues it; for the system, the office."""
    charges = rules.charges(actor, kinds.of(dispatch).action) or Assignment.objects.as_of(on).filter(role=Role.OFFICE)
    return next((charge.department for charge in charges), None)


def approvers(dispatch: Dispatch, row: Any, on: date) -> list[User]:
    """The head of the issuing department and the stand-ins, or the auditors; none who may not approve this paper."""
    if kinds.of(dispatch).desk == AUDIT:
        people = holders([Role.AUDITOR], on)
    else:
        people = holders([Role.HEAD], on, dispatch.department) if dispatch.department else []
    return [user for user in people if not why_not_approver(dispatch, row, user, on)]


def notify_approvers(dispatch: Dispatch, row: Any, on: date) -> None:
    """Each gets a notice that leads to the finished page."""
    for user in approvers(dispatch, row, on):
        notify(user, "決裁の依頼があります", dispatch, reverse("approve_dispatch", args=[dispatch.pk]), _TO_APPROVE)


def notify(user: User, words: str, dispatch: Dispatch, url: str = "", task: str = "") -> None:
    """The notice leads where the paper's task does: to its case's desk, else to `url` or the paper's own page."""
    kind = kinds.of(dispatch)
    url = kind.desk_url(dispatch) or url or dispatch.get_absolute_url()
    tell(user, mailable(f"{words}：{kind.notice_name(dispatch)}"), url, [(task, dispatch)])


def why_not_approver(dispatch: Dispatch, row: Any, user: User, on: date) -> str:
    """A sentence for the drafter and whom the paper concerns; else empty."""
    kind = kinds.of(dispatch)
    if user.pk == dispatch.requested_by_id or user.pk in kind.drafters(row):
        return _DRAFTER
    return kind.why_not_approver(row, user, on)


def why_not_approvable(dispatch: Dispatch, row: Any, page: str) -> str:
    """A sentence where nobody can approve it now; else empty."""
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
    """Approve the paper and those submitted with it, or none. `seen` is the digest of the pages that were read.

    Raises NotApprover, FactsChanged, OtherStage.
    """
    dispatch, row = locked(dispatch, actor, "approve_dispatch")
    papers = submitted_with(dispatch, row)
    pages = pages_of(papers)
    for (member, paper), page in zip(papers, pages, strict=True):
        _require_approvable(member, paper, page, on, actor)
    if seen != digest_of(dispatch, "".join(pages)):
        raise OtherStage(
            "このページを開いた後に、書類の内容が変わりました。表示されている内容を、改めて確認してください。"
        )
    first = _approve(*papers[0], comment, on, actor)
    # The first one's approval may have dated the others, so they are read again.
    others = [_approve(*locked(member, actor, "approve_dispatch"), comment, on, actor) for member, _ in papers[1:]]
    _tell_drafter(first, "決裁されました", kinds.of(first).issue_url(first) if first.status == Status.DRAFT else "")
    return next(member for member in (first, *others) if member == dispatch)


def _require_approvable(dispatch: Dispatch, row: Model, page: str, on: date, actor: User) -> None:
    if why := why_not_approver(dispatch, row, actor, on):
        raise NotApprover(why)
    if why := why_not_approvable(dispatch, row, page):
        found = kinds.of(dispatch).changes(row, dispatch) if dispatch.stage in (Approval.REQUESTED, LAPSED) else []
        raise FactsChanged(found, _ASKED_AGAIN) if found else OtherStage(why)


def _title_of(approver: User, dispatch: Dispatch) -> str:
    """Return the post of the issuing department's own head (総務課長), and the role of anybody else."""
    if kinds.of(dispatch).desk != AUDIT and dispatch.department and dispatch.department.head_title:
        for assignment in approver.assignments_for("approve_dispatch"):
            is_head = assignment.role == Role.HEAD and assignment.department_id == dispatch.department_id
            if is_head and not assignment.stands_in_for_id and not assignment.is_proxy:
                return dispatch.department.head_title
    return approver.acting_as("approve_dispatch").role


def _approve(dispatch: Dispatch, row: Model, comment: str, on: date, actor: User) -> Dispatch:
    dispatch.approval, dispatch.approved_on, dispatch.comment = Approval.APPROVED, on, comment.strip()
    dispatch.approved_by = "　".join(dict.fromkeys([actor.name, _title_of(actor, dispatch)]))[:300]
    if kinds.of(dispatch).follow_approval(row, dispatch, on, actor):
        describe(dispatch, row, dispatch.options)
        dispatch.digest = digest_of(dispatch, kinds.of(dispatch).page(row, dispatch.options))
    return save(dispatch, actor, "approve_dispatch")


@transaction.atomic
def return_dispatch(dispatch: Dispatch, *, reason: str, actor: User) -> Dispatch:
    """差戻し, also of an approved paper until it is issued. Raises ReasonRequired, OtherStage."""
    dispatch, row = locked(dispatch, actor, "return_dispatch")
    waits = dispatch.approval == Approval.REQUESTED and (dispatch.status == Status.DRAFT or dispatch.is_in_force)
    if not (waits or dispatch.stage == Approval.APPROVED):
        raise OtherStage("この書類は、決裁待ちではないため、差し戻せません。")
    if not reason.strip():
        raise ReasonRequired(rules.RULES["return_dispatch"].label)
    papers = submitted_with(dispatch, row)
    for member, _ in reversed(papers):  # what rests on the first paper is undone before it
        reset(member, keeps_digest=True)
        member.approval = Approval.RETURNED
        member.comment = reason.strip()
        save(member, actor, "return_dispatch", reason)
        kinds.of(member).follow_approval(kinds.of(member).get(member.row), member, timezone.localdate(), actor)
    _tell_drafter(papers[0][0], "差し戻されました")
    return dispatch


def _tell_drafter(dispatch: Dispatch, words: str, url: str = "") -> None:
    for user in drafter_or_successors(dispatch):
        notify(user, words, dispatch, url, _TO_SEND if dispatch.status == Status.DRAFT else "")


@transaction.atomic
def withdraw_dispatch(dispatch: Dispatch, *, actor: Actor) -> Dispatch:
    """決裁依頼の取下げ: the paper is a mere draft again. Raises OtherStage."""
    dispatch, row = locked(dispatch, actor, "withdraw_dispatch")
    if dispatch.status != Status.DRAFT:
        raise OtherStage("下書きではないため、決裁依頼は取り下げられません。")
    if Dispatch.objects.to_approve().filter(pk=dispatch.pk).exists():
        for user in (one for one in approvers(dispatch, row, timezone.localdate()) if one.pk != actor.pk):
            notify(user, "決裁の依頼が取り下げられました", dispatch)
    withdraw_others(dispatch, row, actor, "withdraw_dispatch")
    reset(dispatch)
    return save(dispatch, actor, "withdraw_dispatch")


def withdraw_others(dispatch: Dispatch, row: Model, actor: Actor, action: str) -> None:
    """A joint request ends as a whole, so no approver gets half of it. An approval that was given stays."""
    if dispatch.approval != Approval.REQUESTED:
        return
    for member, _ in submitted_with(dispatch, row):
        if member != dispatch:
            reset(member)
            save(member, actor, action)


@contextmanager
def kept(kind: str, row: Model, *, actor: Actor, action: str) -> Iterator[None]:
    """Wrap a write that only fills in a day which the approver saw left open; the approval outlasts it."""
    paper_kind = kinds.get(kind)
    dispatch = dispatch_for_draft(paper_kind, row)
    is_intact = dispatch.digest and dispatch.digest == digest_of(dispatch, paper_kind.page(row, dispatch.options))
    yield
    if is_intact:
        describe(dispatch, row, dispatch.options)
        dispatch.digest = digest_of(dispatch, paper_kind.page(row, dispatch.options))
        save(dispatch, actor, action)


def void(kind: str, row: Any, *, actor: Actor, action: str) -> None:
    """For a service that edits a draft under its lock: what was asked for or approved no longer holds.

    Called after the edit's writes, it does nothing if they changed nothing.
    """
    dispatch = dispatch_for_draft(kinds.get(kind), row)
    if dispatch.approval and row not in held_rows():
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
    """End an approval, or a request for one, that no longer holds, with notices. Nothing rests on it even before."""
    kind = kinds.of(dispatch)
    standing = ApprovalState.of(kind, kind.lock(dispatch.row))
    if (dispatch := standing.dispatch).approval in SUBMITTED and standing.is_void:
        _notify_of_lapse(dispatch)
        _tell_drafter(dispatch, _LAPSED if dispatch.approval == Approval.APPROVED else _REQUEST_LAPSED)
        withdraw_others(dispatch, standing.row, SYSTEM, LAPSE)
        reset(dispatch, keeps_digest=True)
        save(dispatch, SYSTEM, LAPSE)


@request_cached
def present_stage(stage: str, dispatch: int | None) -> str:
    """`stage`, or LAPSED for an approval that `lapse_changed` has yet to end. It takes queries: not for lists."""
    rows = Dispatch.objects.submitted().select_related("key")
    one = rows.filter(pk=dispatch).first() if dispatch and stage in SUBMITTED else None
    return LAPSED if one and is_void(noted(one)) else stage


def is_void(dispatch: Dispatch) -> bool:
    """`ApprovalState.is_void` of a draft, read without a lock."""
    return ApprovalState.of(kinds.of(dispatch), kinds.of(dispatch).get(dispatch.row)).is_void


def lapse_changed(now: datetime) -> None:
    """Each hour, for what no request has changed: a job, a command, or the passing of a day."""
    error_isolation.each(list(Dispatch.objects.submitted()), lapse_if_changed)


def note_facts(kind: str, row: Model, *, actor: Actor, action: str) -> None:
    """For a service that has saved a new draft: store what it was made from. Submitting does so at the latest."""
    dispatch = dispatch_for_draft(kinds.get(kind), row)
    describe(dispatch, row, dispatch.options)
    dispatch.made_from = snapshot(kinds.of(dispatch).facts(row), dispatch.key)
    save(dispatch, actor, action)


@transaction.atomic
def refresh_dispatch(dispatch: Dispatch, *, on: date, actor: Actor) -> Dispatch:
    """A draft takes the new facts, and needs a new approval; a second click changes nothing. Raises OtherStage."""
    dispatch, row = locked(dispatch, actor, "refresh_dispatch")
    kind = kinds.of(dispatch)
    if dispatch.status != Status.DRAFT:
        raise OtherStage("下書きではないため、最新の内容は反映できません。")
    if kind.refresh_action != "refresh_dispatch":
        raise OtherStage(f"{kind.label}のページで、最新の内容を反映してください。")
    if kind.changes(row, dispatch):
        void(kind.code, row, actor=actor, action="refresh_dispatch")
        kind.take_facts(row, on, actor)
        note_facts(kind.code, kind.get(dispatch.row), actor=actor, action="refresh_dispatch")
    return dispatch_for_draft(kind, row)


def reset(dispatch: Dispatch, *, keeps_digest: bool = False) -> None:
    """Unsaved; the trail keeps what was."""
    dispatch.approval = dispatch.approved_by = dispatch.recorded_approver = dispatch.comment = ""
    dispatch.approved_on = dispatch.approval_typed_on = None
    dispatch.digest = dispatch.digest if keeps_digest else ""


@transaction.atomic
def record_approval(
    dispatch: Dispatch, *, approved_on: date, approver: str, on: date, actor: Actor, is_day_confirmed: bool = False
) -> Dispatch:
    """Of a 速報 that went first; or a recorded approval is corrected. Raises OtherStage, ValidationError."""
    dispatch, row = locked(dispatch, actor, "record_approval")
    if dispatch.approval not in (Approval.OWED, Approval.RECORDED):
        raise OtherStage("この書類には、記録する決裁がありません。")
    mark_recorded(dispatch, row, approved_on, approver, on, actor, is_day_confirmed=is_day_confirmed)
    require_sent_after_approval(dispatch, row, "approved_on")
    kinds.of(dispatch).follow_approval(row, dispatch, on, actor)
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
    """Unsaved. Raises ValidationError."""
    faults: dict[str, str | ValidationError] = {}
    kind, is_same_day = kinds.of(dispatch), dispatch.approval == Approval.RECORDED and day == dispatch.approved_on
    first = max(kind.case_began_on(row), (dispatch.replaces and dispatch.replaces.issued_on) or date.min)
    # An old day is no surprise on a paper that is as old.
    is_expected = is_same_day or (day or on) >= (dispatch.issued_on or on) - LONG_AGO
    if day is None:
        faults["approved_on"] = "決裁を受けた日を入力してください。決裁の前には、発出できません。"
    elif day > on:
        faults["approved_on"] = f"決裁日は、本日（{format_date(on)}）までの日にしてください。"
    elif fault := day_fault(day, row, on=on, is_confirmed=is_day_confirmed or is_expected, first=first):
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
    """Raise ValidationError, at `field`, where the days say that it left without its approval."""
    sent, approved = dispatch.sent_on, dispatch.approved_on
    if sent and approved and sent < approved and not kinds.of(dispatch).may_go_first(row):
        label = "送付日" if kinds.of(dispatch).ways else "発行・公開の日"
        words = (
            f"{label}（{format_date(sent)}）が、決裁日（{format_date(approved)}）より前です。日付を確認してください。"
        )
        raise ValidationError({field: words})


def require_citation(dispatch: Dispatch, page: str) -> None:
    """Raise DomainError for a correction whose text no longer names the paper that it replaces."""
    if dispatch.replaces is not None and alphanumerics(dispatch.replaces.citation) not in alphanumerics(
        strip_tags(page)
    ):
        raise DomainError(
            f"訂正の書類には、訂正する書類を示す「{dispatch.replaces.citation}」の記載が必要です。編集して記入してください。"
        )
