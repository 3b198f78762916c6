"""The part of a yearly renewal (年度更新) that concerns yearly out-of-purpose uses and provisions.

The head's approval puts none of them into force. It files a change for each, which the providing department is asked
about and the privacy office accepts. The calling service locks the batch.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import cast
from uuid import uuid4

from django.utils import timezone

from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.history import bulk
from nerima_core.history.errors import DomainError
from nerima_core.organization.models import Department, User
from registry.records.contracts.services import renewal_effects
from registry.records.models import EndingAnswer, Proposal, RecordVersion, RenewalBatch, RenewalSheetLine
from registry.records.models.about import column_of
from registry.records.models.parts import ChangeKind, WithPeriod
from registry.records.models.renewals import RenewalChoice
from registry.records.proposals.services.locks import lock_proposal
from registry.records.proposals.services.notifications import notify
from registry.records.proposals.services.steps import hand_in
from registry.records.register import facts, yearly_sheets
from registry.records.register.services.amending import copy_for_change
from registry.records.register.services.endings import answer_of, let_run_out
from registry.records.register.services.revisions import set_start
from registry.records.review.services.completeness import require_complete
from registry.records.sheets.kinds import kind_of
from registry.records.states import Status

_REASON = "内容を変更せずに期間を更新するため"
_YEAR = timedelta(days=366)


@dataclass(frozen=True)
class SheetInput:
    """A department's input for one yearly use or provision: renew or end, and the next period."""

    choice: str
    starts_on: date | None = None
    ends_on: date | None = None


def field_key(name: str, record: RecordVersion) -> str:
    """Return the name of one line's field in the renewal form and in validation errors, such as `choice-use12`."""
    return f"{name}-{kind_of(record).identity}{record.pk}"


def write_lines(batch: RenewalBatch, marks: Mapping[RecordVersion, SheetInput], actor: User) -> None:
    """Save `marks` as the batch's lines, and clear the choice of any stored line that is not in `marks`."""
    stored = {line.sheet: line for line in yearly_sheets.lines_of(batch)}
    for record in stored | dict(marks):
        line = stored.get(record) or RenewalSheetLine(batch=batch, **column_of(record))
        values = vars(marks[record]) | {"last_day": record.last_day} if record in marks else {"choice": ""}
        if (line.pk or values["choice"]) and any(getattr(line, name) != value for name, value in values.items()):
            line.store_as(actor, action="renew_contracts", **values)


def line_errors(lines: Sequence[RenewalSheetLine], department: Department) -> Iterator[tuple[str, str]]:
    """Yield (field key, message) for each line whose change could not be filed."""
    for line in (line for line in lines if line.choice == RenewalChoice.RENEW):
        if line.starts_on is None or line.ends_on is None:
            yield field_key("ends_on" if line.starts_on else "starts_on", line.sheet), "新しい期間を入力してください。"
        elif not line.last_day < line.starts_on <= line.last_day + _YEAR:
            words = f"現在の期間の末日（{format_date(line.last_day)}）の翌日から1年以内の日にしてください。"
            yield field_key("starts_on", line.sheet), words
        elif line.ends_on < line.starts_on:
            yield field_key("ends_on", line.sheet), "初日以後の日にしてください。"
        else:
            try:
                require_complete([_next_sheet(line, Proposal(department=department))])
            except DomainError as refusal:
                yield field_key("choice", line.sheet), f"{refusal}「内容を変更して続ける」から起案してください。"


def _next_sheet(line: RenewalSheetLine, proposal: Proposal) -> RecordVersion:
    """Return the unsaved version for the line's next period, with the names of its first day."""
    sheet = copy_for_change(line.sheet, proposal, position=1)
    set_start(sheet, cast(date, line.starts_on))
    period = cast(WithPeriod, sheet)
    period.period_to = PartialDate.of(cast(date, line.ends_on))
    period.change_kind = ChangeKind.DATED
    facts.apply_new_values(sheet, facts.outdated([sheet], timezone.localdate())[0])
    kind_of(sheet).derive(sheet)
    return sheet


def apply(lines: Sequence[RenewalSheetLine], department: Department, actor: User, action: str) -> None:
    """File a change for each renewed line, let the ended ones run out, and save the lines. Raises DomainError."""
    for line in (line for line in lines if not line.exclusion):
        if line.choice == RenewalChoice.END:
            let_run_out(line.sheet, "", actor, action)
        else:
            line.proposal = _submit(line, department, actor, action)
    bulk.save_all_as(lines, actor, action=action)


def _submit(line: RenewalSheetLine, department: Department, actor: User, action: str) -> Proposal:
    batch = line.batch
    title = f"{line.sheet.shown_title[:170]}に係る{kind_of(line.sheet).short}（更新）"
    proposal = Proposal(title=title, department=department, written_by=batch.written_by, token=uuid4())
    proposal.store_as(
        actor, action=action, filing_reason=_REASON, late_reason=batch.late_reason, source_note=f"{batch}から作成"
    )
    sheet = _next_sheet(line, proposal)
    try:
        require_complete([sheet])
    except DomainError as refusal:
        raise DomainError(f"「{line}」は提出できないため、差し戻してください。{refusal}") from refusal
    sheet.store_as(actor, action=action, reason=_REASON)
    return hand_in(proposal, [sheet], timezone.localdate(), actor=actor, action=action)


def undo(lines: Sequence[RenewalSheetLine], *, reason: str, actor: User) -> None:
    """Withdraw the lines' changes and their answers to end, and save them. Raises DomainError if one was accepted."""
    for line in lines:
        if line.proposal:
            proposal = lock_proposal(line.proposal)
            provider = getattr(line.sheet, "providing_department", None)
            if provider and proposal.status == Status.SUBMITTED:
                notify([provider], f"案件「{proposal.title}」が取り下げられました。", "", actor=actor)
            renewal_effects.withdraw(proposal, reason, actor)
        elif line.choice == RenewalChoice.END and not line.exclusion and (end := answer_of(line.sheet)):
            end.store_as(actor, action="undo_renewal", reason=reason, answer=EndingAnswer.NONE, note="")
        line.proposal = None
        line.exclusion = ""
    bulk.save_all_as(lines, actor, action="undo_renewal", reason=reason)
