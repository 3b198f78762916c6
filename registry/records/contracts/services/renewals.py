"""Services for the yearly renewal (年度更新).

A department chooses what happens to each contract, and its head approves, returns or undoes the whole batch.
"""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from copy import copy
from dataclasses import dataclass
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from nerima_core.common import fiscal_year, write_lock
from nerima_core.history import bulk
from nerima_core.history.errors import DomainError
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.services import tell
from nerima_core.organization import paper_approvals, rules
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.locks import lock_and_authorize, lock_rows
from nerima_core.organization.models import Department, Role, User
from nerima_core.organization.models.departments import heir_for
from nerima_core.organization.paper_approvals import PaperApproval
from nerima_core.organization.services import one_at_a_time
from registry.activities.models import Activity
from registry.records.contracts import yearly_contracts
from registry.records.contracts.services import renewal_drafts, renewal_effects, sheet_renewals
from registry.records.contracts.services.sheet_renewals import SheetInput
from registry.records.contracts.yearly_contracts import Contract
from registry.records.linked_contracts.renewals import linkages_of
from registry.records.linked_contracts.services import pair
from registry.records.models import (
    LinkageVersion,
    OutsourcingVersion,
    Proposal,
    RecordVersion,
    RenewalBatch,
    RenewalLine,
    RenewalSheetLine,
)
from registry.records.models.renewals import BatchStatus, RenewalChoice
from registry.records.proposals.services.notifications import notify
from registry.records.register import yearly_sheets
from registry.records.review.services.completeness import require_complete
from registry.records.review.services.contradictions import contradictions
from registry.records.sheets.kinds import kind_of

INPUT_FIELDS = ("choice", "contract_number", "starts_on", "ends_on", "note")


@dataclass(frozen=True)
class RenewalInput:
    """A department's input for one contract in the renewal table: renew, change or end, and the new term."""

    choice: str
    contract_number: str = ""
    starts_on: date | None = None
    ends_on: date | None = None
    note: str = ""
    with_linkage: bool = True


@transaction.atomic
def renew_contracts(
    department: Department,
    *,
    marks: Mapping[int, RenewalInput],
    lock: int,
    actor: User,
    late_reason: str = "",
    sheet_marks: Mapping[RecordVersion, SheetInput] | None = None,
) -> RenewalBatch:
    """Save the choice to renew, change or end each contract in the department's draft of the yearly renewal.

    `marks` has the input, keyed by record pk, and `sheet_marks` that for yearly uses and provisions.
    Raises DomainError, StaleEdit.
    """
    rules.require(actor, "renew_contracts", department)
    one_at_a_time(department)
    today = timezone.localdate()
    contracts = {one.record.pk: one for one in yearly_contracts.contracts_of(department, today)}
    sheet_marks = sheet_marks or {}
    sheets = yearly_sheets.sheets_of(department, today) if sheet_marks else []
    if not (marks or sheet_marks) or not (set(marks) <= set(contracts) and set(sheet_marks) <= set(sheets)):
        raise DomainError("年度更新の対象でない契約や記録票があります。表を確認して、もう一度操作してください。")
    batch = _draft_of(department, lock, today)
    starts = [contracts[pk].next_period[0] for pk in marks if marks[pk].choice]
    starts += [yearly_sheets.next_period(sheet)[0] for sheet in sheet_marks if sheet_marks[sheet].choice]
    years = Counter(map(fiscal_year.of, starts))
    batch.fiscal_year = years.most_common(1)[0][0] if years else fiscal_year.of(today + yearly_contracts.AHEAD)
    batch.written_by, batch.late_reason = actor, late_reason
    batch.store_as(actor, action="renew_contracts")
    _write_lines(batch, marks, contracts, actor)
    sheet_renewals.write_lines(batch, sheet_marks, actor)
    return batch


def _draft_of(department: Department, lock: int, today: date) -> RenewalBatch:
    found = yearly_contracts.open_batch(department, today)
    batch = found and RenewalBatch.objects.select_for_update().get(pk=found.pk)
    if batch is None:
        return RenewalBatch(department=department, lock=1)
    if batch.status != BatchStatus.DRAFT:
        raise DomainError(f"「{batch}」は、承認依頼済みです。残りの契約は、承認または差戻しの後に入力してください。")
    batch.check_lock(lock)
    batch.department = department  # a successor department takes over its predecessor's batch
    return batch


def _write_lines(
    batch: RenewalBatch, marks: Mapping[int, RenewalInput], contracts: Mapping[int, Contract], actor: User
) -> None:
    """Save `marks` as the batch's lines, and clear the choice of any stored line that is not in `marks`.

    Only the lines that change are written, so only they get a history row.
    """
    rows = batch.lines.select_related("record", "linkage")
    stored = {line.record_id: line for line in yearly_contracts.with_drafts(rows)}
    linkages = linkages_of({contracts[pk].record: contracts[pk].last_day for pk in marks}).offered
    written = []
    for pk in stored | dict(marks):
        line = stored.get(pk) or RenewalLine(batch=batch, record=contracts[pk].record)
        saved = copy(line)
        line.choice = RenewalChoice.NONE
        if pk in marks:
            vars(line).update(
                {name: getattr(marks[pk], name) for name in INPUT_FIELDS}, last_day=contracts[pk].last_day
            )
            line.linkage = linkages.get(pk) if marks[pk].with_linkage else None
        if line.choice and line.linkage and line.linkage.linkage.contract_id is None:
            pair(line.record, line.linkage, actor=actor, action="renew_contracts")
        line.clean_fields(exclude={"batch", "record", "linkage", "proposal"})
        renewal_drafts.sync_line_draft(line, saved, actor)
        if any(
            getattr(line, name) != getattr(saved, name)
            for name in (*INPUT_FIELDS, "last_day", "linkage_id", "proposal_id")
        ):
            written.append(line)
    bulk.save_all_as([line for line in written if line.pk], actor, action="renew_contracts")
    bulk.create_all_as([line for line in written if not line.pk], actor, action="renew_contracts")


@transaction.atomic
def request_renewal(batch: RenewalBatch, *, actor: User) -> RenewalBatch:
    """Send the renewal batch to the department head for approval (承認依頼).

    Raises DomainError, and ValidationError keyed by `field_key`.
    """
    batch = lock_and_authorize(batch, actor, "request_renewal")
    lines = _require_complete(batch)
    batch.status, batch.return_reason = BatchStatus.AWAITING_HEAD, ""
    for head in holders([Role.HEAD], timezone.localdate(), _department(batch, actor)):
        if head.pk != actor.pk:
            text = f"「{batch}」（{len(lines)}件）の承認依頼があります。"
            tell(head, mailable(text), batch.get_absolute_url(), [("renewals_to_approve", batch)])
    return _save(batch, "request_renewal", actor)


@transaction.atomic
def submit_renewal(batch: RenewalBatch, *, actor: User, on_paper: PaperApproval | None = None) -> RenewalBatch:
    """Approve a draft renewal batch directly, as a department head, without a prior request for approval.

    The audit trail records it as a separate action. Raises DomainError, and ValidationError keyed by `field_key`.
    """
    batch = lock_and_authorize(batch, actor, "submit_renewal")
    _require_complete(batch)
    return _approve(batch, None, "submit_renewal", actor, on_paper)


@write_lock.named_transaction("年度更新の承認")
def approve_renewal(
    batch: RenewalBatch, *, version: str, actor: User, on_paper: PaperApproval | None = None
) -> RenewalBatch:
    """Approve the renewal batch as the department head (課長の承認), and write it into the register.

    A contract that was changed, ended or transferred since the request is left out.
    `version` is the `yearly_contracts.batch_version_token` token from the head's page. Raises DomainError.
    """
    return _approve(lock_and_authorize(batch, actor, "approve_renewal"), version, "approve_renewal", actor, on_paper)


def _approve(
    batch: RenewalBatch, version: str | None, action: str, actor: User, on_paper: PaperApproval | None
) -> RenewalBatch:
    today, department = timezone.localdate(), _department(batch, actor)
    # Whoever begins a change or an end locks the record too, so what is read next stays true.
    records = OutsourcingVersion.objects.filter(pk__in=batch.lines.values("record")).order_by("pk")
    lock_rows(Activity.objects.filter(pk__in=records.values("activity")))
    lock_rows(records)
    lock_rows(LinkageVersion.objects.filter(pk__in=batch.lines.values("linkage")))
    for kind in yearly_sheets.YEARLY_KINDS:
        lock_rows(kind.model.objects.filter(pk__in=batch.sheet_lines.values(str(kind.model._meta.model_name))))
    sheet_lines = yearly_sheets.marked_lines(batch)
    yearly_sheets.set_exclusions(sheet_lines, department, today)
    lines = yearly_contracts.marked_lines(batch)
    yearly_contracts.set_exclusions(lines, department, today)
    if version not in (None, yearly_contracts.batch_version_token(batch, lines)):
        raise DomainError("この画面を開いた後に、内容が変わりました。最新の内容を確認して、もう一度承認してください。")
    standing = [line for line in lines if not line.exclusion]
    if not standing and all(line.exclusion for line in sheet_lines):
        raise DomainError("承認できる契約がありません。差戻しまたは取下げを行ってください。")
    note = paper_approvals.paper_approval_reason(actor, action, batch, on_paper)
    batch.status, batch.approved_by, batch.approved_on, batch.return_reason = BatchStatus.APPROVED, actor, today, ""
    for line in lines:
        if line.exclusion:
            line.proposal = None  # detach its draft, which continues as an ordinary proposal
    renewal_effects.RenewalEffects(batch, department, actor, action).apply(standing)
    bulk.save_all_as(lines, actor, action=action)
    sheet_renewals.apply(sheet_lines, department, actor, action)
    words = f"{department.name}の「{batch}」が承認されました（{summary([*lines, *sheet_lines])}）。"
    notify([department], words, batch.get_absolute_url(), actor=actor, office=True)
    return _save(batch, action, actor, note)


@transaction.atomic
def return_renewal(batch: RenewalBatch, *, reason: str, actor: User) -> RenewalBatch:
    """Return the renewal batch to the department as a draft (差戻し), keeping all of its input."""
    batch = lock_and_authorize(batch, actor, "return_renewal")
    batch.status, batch.return_reason = BatchStatus.DRAFT, reason
    notify([_department(batch, actor)], f"「{batch}」を課長が差し戻しました。", batch.get_absolute_url(), actor=actor)
    return _save(batch, "return_renewal", actor, reason)


@transaction.atomic
def withdraw_renewal(batch: RenewalBatch, *, reason: str, actor: User) -> RenewalBatch:
    """Withdraw an unapproved renewal batch and its drafts (取下げ). Its contracts are due for renewal again."""
    batch = lock_and_authorize(batch, actor, "withdraw_renewal")
    for line in yearly_contracts.marked_lines(batch):
        if line.proposal_id:
            renewal_drafts.discard_draft(line, actor, "withdraw_renewal", reason)
            line.save_as(actor, action="withdraw_renewal", reason=reason)
    batch.status = BatchStatus.WITHDRAWN
    notify([_department(batch, actor)], f"「{batch}」が取り下げられました。", batch.get_absolute_url(), actor=actor)
    return _save(batch, "withdraw_renewal", actor, reason)


@transaction.atomic
def undo_renewal(batch: RenewalBatch, *, reason: str, actor: User) -> RenewalBatch:
    """Undo the approval of the renewal batch (承認の取消し), making it a draft again.

    See `renewal_effects.undo` for the effect on the register. Raises DomainError.
    """
    department = _department(batch, actor)
    one_at_a_time(department)
    batch = lock_and_authorize(batch, actor, "undo_renewal")
    if other := yearly_contracts.open_batch(department, timezone.localdate()):
        raise DomainError(f"手続中の「{other}」があります。先に、その承認または取下げを行ってください。")
    lines = yearly_contracts.marked_lines(batch)
    renewal_effects.undo(lines, reason=reason, actor=actor)
    bulk.save_all_as(lines, actor, action="undo_renewal", reason=reason)
    sheet_renewals.undo(yearly_sheets.marked_lines(batch), reason=reason, actor=actor)
    batch.status, batch.approved_by, batch.approved_on = BatchStatus.DRAFT, None, None
    words = f"{department.name}の「{batch}」の承認が取り消されました。理由：{reason}"
    notify([department], words, batch.get_absolute_url(), actor=actor, office=True)
    return _save(batch, "undo_renewal", actor, reason)


@transaction.atomic
def undo_renewal_line(batch: RenewalBatch, *, line: int, reason: str, actor: User) -> RenewalBatch:
    """Undo the renewal of one contract that was renewed unchanged. It is then due again, and can be changed or ended.

    `line` is the pk of its RenewalLine. Raises DomainError.
    """
    batch = lock_and_authorize(batch, actor, "undo_renewal")
    found = batch.lines.filter(pk=line, choice=RenewalChoice.RENEW, proposal__isnull=False).first()
    if found is None:
        raise DomainError("この契約は、更新されていません。年度更新のページで、現在の状態を確認してください。")
    renewal_effects.undo_line(found, reason=reason, actor=actor)
    found.save_as(actor, action="undo_renewal", reason=reason)
    words = f"「{batch}」のうち、「{found}」の更新が取り消されました。理由：{reason}"
    notify([_department(batch, actor)], words, batch.get_absolute_url(), actor=actor, office=True)
    return _save(batch, "undo_renewal", actor, reason)


def summary(lines: Sequence[RenewalLine | RenewalSheetLine]) -> str:
    """Return the number of lines for each choice as text, such as 「そのまま更新38件、変更1件、対象外1件」."""
    counts = Counter("対象外" if line.exclusion else line.get_choice_display() for line in lines)
    return "、".join(f"{words}{counts[words]}件" for words in [*RenewalChoice.labels, "対象外"] if counts[words])


def field_key(name: str, record: int) -> str:
    """Return the name of one line's field in the renewal form and in validation errors, such as `choice_12`."""
    return f"{name}_{record}"


def _require_complete(batch: RenewalBatch) -> list[RenewalLine | RenewalSheetLine]:
    lines = yearly_contracts.marked_lines(batch)
    sheet_lines = yearly_sheets.marked_lines(batch)
    if not (lines or sheet_lines):
        raise DomainError("扱いを選択した契約がありません。更新する契約の「扱い」を選択してください。")
    proposal = Proposal(department=batch.department)
    faults = {field_key(name, line.record_id): words for line in lines for name, words in _line_errors(line)}
    renewed = [line for line in lines if line.choice == RenewalChoice.RENEW and not any(_line_errors(line))]
    for line, sheet in renewal_drafts.next_versions(renewed, proposal):
        if isinstance(sheet, LinkageVersion) and sheet.over_outsourcing_id == line.record.outsourcing_id:
            sheet.over_outsourcing = None  # the approval renews that outsourcing first
        if problems := contradictions(sheet):
            faults[field_key("choice", line.record_id)] = f"{kind_of(sheet).label}：{''.join(problems)}"
    faults.update(sheet_renewals.line_errors(sheet_lines, batch.department))
    if faults:
        raise ValidationError(faults)
    return [*lines, *sheet_lines]


def _line_errors(line: RenewalLine) -> Iterator[tuple[str, str]]:
    if line.choice == RenewalChoice.CHANGE and not line.note:
        yield "note", "変更の理由を入力してください。"
    if line.choice != RenewalChoice.END:
        yield from renewal_drafts.new_term_errors(line)
    if line.draft is None:
        return
    is_next_year = (line.starts_on, line.ends_on) == Contract(line.record, line.last_day).next_period
    if is_next_year and not yearly_contracts.entered_changes(line):
        yield "choice", "変更する内容がありません。「変更内容を入力」を押すか、「そのまま更新」を選択してください。"
        return
    try:
        require_complete(line.draft.proposal.records())
    except DomainError as refusal:
        yield "choice", f"{refusal}「変更内容を入力」から修正します。"


def draft_of(batch: RenewalBatch, record: int) -> OutsourcingVersion:
    """Return the draft version in which the changes to one of the batch's contracts are entered.

    `record` is the pk of the contract's current version. Raises ValidationError keyed by `field_key`.
    """
    (line,) = yearly_contracts.with_drafts(batch.lines.filter(record=record))
    faults = {field_key(name, record): words for name, words in renewal_drafts.new_term_errors(line)}
    if faults or line.draft is None:
        raise ValidationError(faults)
    return line.draft


def _department(batch: RenewalBatch, actor: User) -> Department:
    return heir_for(actor, batch.department, timezone.localdate())


def _save(batch: RenewalBatch, action: str, actor: User, reason: str = "") -> RenewalBatch:
    batch.lock += 1
    return batch.store_as(actor, action=action, reason=reason)
