"""Extends a change (変更) of a contract or linkage to its paired record, within the same proposal."""

from copy import copy
from datetime import date
from typing import cast

from django.db import transaction
from django.utils import timezone

from nerima_core.common.wareki import BLANK, PartialDate
from nerima_core.history import side_effects
from nerima_core.history.approvals import change_reasons
from nerima_core.history.write_context import Actor
from registry.records.linked_contracts.sheets import (
    PairSheet,
    last_day_of,
    paired_among,
    paired_sheet,
    paired_sheet_errors,
)
from registry.records.models import LinkageVersion, OutsourcingVersion, RecordVersion
from registry.records.partners.replacements import partner_change_of
from registry.records.proposals.services.drafting import edit_record
from registry.records.proposals.services.locks import lock_record, locked_record
from registry.records.register.services.amending import add_change, require_latest
from registry.records.register.services.revisions import set_start
from registry.records.register.services.validity import require_room
from registry.records.sheets.kinds import kind_of

_ACTION = "revise_record"
_REASON = "同じサービスの記録票と併せて変更するため"


@transaction.atomic
def add_paired_change(draft: RecordVersion, *, actor: Actor) -> PairSheet | None:
    """Add to the draft's proposal a matching change of its paired record, unless it has one; return that change.

    A pair is the outsourcing contract and the system linkage (電算結合) for one service. A new change takes over the
    draft's changed partner and shared end date, and its effective date unless the paired record begins later. Returns
    None if there is no paired record, or if it has ended by then and the two do not end together. Raises DomainError.
    """
    change = cast(PairSheet, lock_record(draft))
    records = change.proposal.records()
    if filed := paired_among(change, records):
        return filed
    base = cast(PairSheet, change.replaces)
    day = kind_of(change).period(change)[0] or timezone.localdate()
    other = paired_sheet(base, day)
    if other is None or ((other.valid_to or date.max) <= day and not end_together(base, other)):
        return None
    day = max(day, other.valid_from or day)
    reason = dict(change_reasons([change])).get("変更の理由") or change.proposal.filing_reason or _REASON
    with paired_sheet_errors(other):
        other = locked_record(other, actor, _ACTION)
        require_latest(other)
        require_room(day, other)
        position = records[-1].position + 1
        added = add_change(
            other, change.proposal, position=position, actor=actor, action=_ACTION, reason=reason, starts_on=day
        )
        values = _changed_partner_values(base, change) | _last_day_values(
            base, change, cast(PairSheet, added), last_day_of(other)
        )
        side_effects.report(f"{kind_of(added).label}（この案件に追加しました）")
        answer = partner_change_of(change)
        return cast(PairSheet, edit_record(added, values=values, lock=added.lock, actor=actor, partner_change=answer))


def sync_paired_dates(before: RecordVersion, *, actor: Actor) -> None:
    """After a draft change of a contract or system linkage is edited, copy its new dates to its paired record.

    Only dates that the two shared are moved, and a last day that the paired record still needs is filled in. Both must
    be in the same proposal. `before` is the draft as it was before the edit.
    """
    if not (isinstance(before, PairSheet) and before.is_change):
        return
    records = before.proposal.records()
    other = paired_among(before, records)
    if other is None or other.is_end:
        return
    after = cast(PairSheet, records[records.index(before)])
    first_day = kind_of(after).period(after)[0]
    moved = copy(other)
    if first_day and kind_of(other).period(other)[0] == kind_of(before).period(before)[0] != first_day:
        set_start(moved, first_day)
    values = {name: getattr(moved, name) for name in kind_of(other).editable}
    values |= _last_day_values(before, after, moved, last_day_of(other))
    if edit_record(other, values=values, lock=other.lock, actor=actor).lock != other.lock:
        side_effects.report(f"{kind_of(other).label}の日付")


def end_together(one: PairSheet, other: PairSheet) -> bool:
    """Return whether one service's contract and system linkage end on the same day, or are both open-ended.

    If `one` is the contract, the linkage may also end with its current term although its record continues.
    """
    last_day = last_day_of(other)
    if last_day and last_day == _end_of_term(one):
        return True
    return last_day == last_day_of(one)


def _changed_partner_values(before: PairSheet, after: PairSheet) -> dict[str, object]:
    if (before.partner_name, before.partner_address) == (after.partner_name, after.partner_address):
        return {}
    return {"partner_name": after.partner_name, "partner_address": after.partner_address}


def _last_day_values(before: PairSheet, after: PairSheet, other: PairSheet, its_day: date | None) -> dict[str, object]:
    """Return the field values that move the end date of `other` along with its paired record's, or {} if it stays.

    A pair is one service's contract and system linkage. `before` and `after` are the paired record before and after the
    edit. `its_day` is the previous end date of `other`.
    """
    if _lacks_last_day(after):
        return {}
    first_day = kind_of(other).period(other)[0]
    awaits_day = _lacks_last_day(other) or (its_day or date.max) < (first_day or date.min)
    had_same_day = its_day == last_day_of(before) and not _lacks_last_day(before)
    if last_day_of(before) != last_day_of(after) and (awaits_day or had_same_day):
        return _ending_on(other, last_day_of(after))
    if its_day and its_day == _end_of_term(before) and _end_of_term(after):
        return _ending_on(other, _end_of_term(after))
    return {}


def _end_of_term(sheet: PairSheet) -> date | None:
    return sheet.contract_to.end if isinstance(sheet, OutsourcingVersion) else None


def _lacks_last_day(sheet: PairSheet) -> bool:
    """Return whether the sheet is an outsourcing with a fixed period whose last day is blank.

    This happens in a change that starts after the old period, which needs a new last day.
    """
    return isinstance(sheet, OutsourcingVersion) and bool(sheet.period_from) and not sheet.period_to


def _ending_on(sheet: PairSheet, day: date | None) -> dict[str, object]:
    last = PartialDate.of(day) if day else BLANK
    if isinstance(sheet, LinkageVersion):
        return {"linked_until": last}
    first = sheet.period_from or sheet.continues_from
    if day is None:
        return {"period_from": BLANK, "period_to": BLANK, "continues_from": first}
    return {"period_from": first, "period_to": last, "continues_from": BLANK}
