"""A 変更 of one sheet of a pair takes the other into its filing."""

from copy import copy
from datetime import date
from typing import cast

from django.db import transaction
from django.utils import timezone

from nerima_core.common.wareki import BLANK, PartialDate
from nerima_core.history import side_effects
from nerima_core.history.approvals import change_reasons
from nerima_core.history.write_context import Actor
from registry.records.linked_contracts.sheets import PairSheet, last_day_of, paired_among, paired_sheet, refusal_of_pair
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
def change_with(draft: RecordVersion, *, actor: Actor) -> PairSheet | None:
    """Return the other sheet's change in the draft's filing. A new one has the draft's day, partner and last day.

    Returns None where the other record is over by then. Raises DomainError.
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
    with refusal_of_pair(other):
        other = locked_record(other, actor, _ACTION)
        require_latest(other)
        require_room(day, other)
        position = records[-1].position + 1
        added = add_change(
            other, change.proposal, position=position, actor=actor, action=_ACTION, reason=reason, starts_on=day
        )
        values = _partner(base, change) | _last_day(base, change, cast(PairSheet, added), last_day_of(other))
        side_effects.report(f"{kind_of(added).label}（この案件に追加しました）")
        answer = partner_change_of(change)
        return cast(PairSheet, edit_record(added, values=values, lock=added.lock, actor=actor, partner_change=answer))


def follow_days(before: RecordVersion, *, actor: Actor) -> None:
    """Move the days that the filing's other change had in common with a draft. `before` is that draft as it was."""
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
    values |= _last_day(before, after, moved, last_day_of(other))
    if edit_record(other, values=values, lock=other.lock, actor=actor).lock != other.lock:
        side_effects.report(f"{kind_of(other).label}の日付")


def end_together(one: PairSheet, other: PairSheet) -> bool:
    """A link may also end with a yearly contract whose sheet goes on."""
    last_day = last_day_of(other)
    if last_day and last_day == _end_of_term(one):
        return True
    return last_day == last_day_of(one)


def _partner(before: PairSheet, after: PairSheet) -> dict[str, object]:
    if (before.partner_name, before.partner_address) == (after.partner_name, after.partner_address):
        return {}
    return {"partner_name": after.partner_name, "partner_address": after.partner_address}


def _last_day(before: PairSheet, after: PairSheet, other: PairSheet, its_day: date | None) -> dict[str, object]:
    """Return what gives `other`, which ended on `its_day`, the new last day of the sheet with which it ends."""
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
    """A change from a day after its period asks for a new one."""
    return isinstance(sheet, OutsourcingVersion) and bool(sheet.period_from) and not sheet.period_to


def _ending_on(sheet: PairSheet, day: date | None) -> dict[str, object]:
    last = PartialDate.of(day) if day else BLANK
    if isinstance(sheet, LinkageVersion):
        return {"linked_until": last}
    first = sheet.period_from or sheet.continues_from
    if day is None:
        return {"period_from": BLANK, "period_to": BLANK, "continues_from": first}
    return {"period_from": first, "period_to": last, "continues_from": BLANK}
