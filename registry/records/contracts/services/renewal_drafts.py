"""Builds the next term's sheets for a yearly renewal (年度更新).

A line marked as a change (変更) gets its draft at the first save, so that the batch's approval covers the changed
cells.
"""

from collections.abc import Iterator, Sequence
from copy import copy
from datetime import date, timedelta
from typing import cast
from uuid import uuid4

from django.utils import timezone

from nerima_core.common.wareki import BLANK, PartialDate, format_date
from nerima_core.organization.models import User
from registry.records.linked_contracts.changes import add_paired_change, sync_paired_dates
from registry.records.models import LinkageVersion, OutsourcingVersion, Proposal, RecordVersion, RenewalLine
from registry.records.models.renewals import RenewalChoice, lines_with_batch_drafts
from registry.records.proposals.services.drafting import edit_record, remove_record
from registry.records.proposals.services.locks import lock_proposal
from registry.records.proposals.services.steps import move
from registry.records.register import facts
from registry.records.register.services.amending import copy_for_change
from registry.records.register.services.revisions import set_start
from registry.records.states import Status

ACTION = "renew_contracts"
_YEAR = timedelta(days=366)
_TERM = ("period_from", "period_to", "continues_from", "contract_from", "contract_to", "contract_number")


def next_versions(lines: Sequence[RenewalLine], proposal: Proposal) -> list[tuple[RenewalLine, RecordVersion]]:
    """Return (line, unsaved record) pairs for the next term of each contract in a yearly renewal.

    The outsourcing records come first, then the system linkages renewed with them. Names and other values copied from
    the registers are those of each record's first day.
    """
    contracts = [(line, _next_contract(line, proposal)) for line in lines]
    linkages = [(line, _next_linkage(line, proposal)) for line in lines if line.takes_linkage]
    for of_one_kind in filter(None, (contracts, linkages)):
        sheets = [sheet for _, sheet in of_one_kind]
        for sheet, values in zip(sheets, facts.outdated(sheets, timezone.localdate()), strict=True):
            facts.apply_new_values(sheet, values)
    for position, (_, sheet) in enumerate([*contracts, *linkages], start=1):
        sheet.position = position
    return [*contracts, *linkages]


def _next_contract(line: RenewalLine, proposal: Proposal) -> RecordVersion:
    sheet = cast(OutsourcingVersion, copy_for_change(line.record, proposal, position=1))
    sheet.clauses_signed_on = BLANK
    _write_term(sheet, line)
    return sheet


def _write_term(sheet: OutsourcingVersion, line: RenewalLine) -> None:
    """Copy the new contract period and number from a yearly renewal's `line` to the outsourcing record, without saving.

    A record that is marked as continuing (以降継続), or ends after the new period, keeps its own end.
    """
    first = cast(date, line.starts_on)
    last = cast(date, line.ends_on)
    set_start(sheet, first)
    if sheet.period_from:
        own_end = line.record.period_to
        sheet.period_to = own_end if own_end and own_end.end >= last else PartialDate.of(last)
    sheet.contract_from = PartialDate.of(first)
    sheet.contract_to = PartialDate.of(last)
    sheet.contract_number = line.contract_number


def _next_linkage(line: RenewalLine, proposal: Proposal) -> RecordVersion:
    linkage = cast(LinkageVersion, line.linkage)
    sheet = cast(LinkageVersion, copy_for_change(linkage, proposal, position=1))
    set_start(sheet, cast(date, line.starts_on))
    sheet.linked_until = PartialDate.of(cast(date, line.ends_on))
    return sheet


def draft_change(line: RenewalLine, actor: User, action: str) -> None:
    """Create a draft proposal with the next term's records, for a contract that is renewed with changes.

    `line` is that contract's row in the yearly renewal. The caller saves it.
    """
    batch = line.batch
    proposal = Proposal(title=f"{str(line)[:190]}（変更）", department=batch.department, token=uuid4())
    proposal.written_by = batch.written_by
    proposal.source_note = f"{batch}から作成"
    line.proposal = proposal.store_as(actor, action=action, filing_reason=line.note)
    sheets = [sheet.store_as(actor, action=action) for _, sheet in next_versions([line], proposal)]
    line.draft = cast(OutsourcingVersion, sheets[0])


def sync_line_draft(line: RenewalLine, saved: RenewalLine, actor: User) -> None:
    """Create, update or withdraw the draft proposal for one contract of a yearly renewal, to match its edited `line`.

    `saved` is the line before the edit. The caller saves the line.
    """
    if line.choice != RenewalChoice.CHANGE or line.draft is None:
        discard_draft(line, actor, ACTION)
    if line.choice != RenewalChoice.CHANGE or any(new_term_errors(line)):
        return
    if line.draft is None:
        draft_change(line, actor, ACTION)
        return
    proposal = lock_proposal(line.draft.proposal)
    if line.note != saved.note:
        proposal.store_as(actor, action=ACTION, filing_reason=line.note, lock=proposal.lock + 1)
    if (line.starts_on, line.ends_on, line.contract_number) != (saved.starts_on, saved.ends_on, saved.contract_number):
        moved = copy(line.draft)
        _write_term(moved, line)
        edit_record(line.draft, values={name: getattr(moved, name) for name in _TERM}, lock=moved.lock, actor=actor)
        sync_paired_dates(line.draft, actor=actor)
    is_newly_ticked = line.linkage is not None and saved.linkage_id is None
    if line.takes_linkage or (is_newly_ticked and line.draft.partner_name != line.record.partner_name):
        add_paired_change(line.draft, actor=actor)
    elif saved.linkage_id and line.linkage_id is None:
        for sheet in proposal.records():
            if sheet.replaces == saved.linkage:
                remove_record(sheet, actor=actor)


def discard_draft(line: RenewalLine, actor: User, action: str, reason: str = "") -> None:
    """Withdraw the draft proposal for one contract of a yearly renewal, and detach it from `line` without saving that.

    A proposal that has left the renewal, for example by a transfer, is detached but not withdrawn.
    """
    if line.proposal is not None and lines_with_batch_drafts().filter(pk=line.pk).exists():
        move(lock_proposal(line.proposal), Status.WITHDRAWN, actor=actor, action=action, reason=reason)
    line.proposal = None
    line.draft = None


def new_term_errors(line: RenewalLine) -> Iterator[tuple[str, str]]:
    """Yield (field name, message) for the first error, if any, in the new contract period on a renewal's `line`."""
    first = line.starts_on
    last = line.ends_on
    if first is None:
        yield "starts_on", "新しい契約期間を入力してください。"
    elif last is None:
        yield "ends_on", "新しい契約期間を入力してください。"
    elif not line.last_day < first <= line.last_day + _YEAR:
        yield "starts_on", f"現在の契約の末日（{format_date(line.last_day)}）の翌日から1年以内の日にしてください。"
    elif last < first:
        yield "ends_on", "初日以後の日にしてください。"
    elif line.choice == RenewalChoice.RENEW:
        began = line.record.contract_from.start or line.record.period_from.start or line.last_day
        if last - first > max(_YEAR, line.last_day - began + timedelta(days=2)):
            yield (
                "ends_on",
                "契約期間が1年を超え、現在の契約より長くなります。延ばす場合は、「変更」を選択してください。",
            )
