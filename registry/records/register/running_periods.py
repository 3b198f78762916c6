"""Maintains `period_began`, by which a change within a running period keeps that period's start.

The change's own date is printed above the sheet's table.
"""

from typing import cast

from django.db.models import Q
from django.utils import timezone

from nerima_core.common.wareki import BLANK, PartialDate
from nerima_core.history.write_context import WriteContext
from nerima_core.printing import sheets
from registry.filing.procedure.version_writes import validate_and_save
from registry.records.models import RecordVersion
from registry.records.models.parts import ChangeKind, WithPeriod
from registry.records.partners.replacements import changes_partner
from registry.records.sheets.kinds import kind_of
from registry.records.sheets.values import has_change_line


def update_period_began(change: RecordVersion) -> None:
    """Set `period_began` on a mid-period change to a record (記録票): the day that its running period began.

    The day comes from the version that the change replaces. It is blank if that period is over, the company changes, or
    the layout has no line for the change's date. Does not save. Call it after the change's date, its company or that
    version has changed.
    """
    if isinstance(change, WithPeriod) and change.change_kind == ChangeKind.DATED:
        change.period_began = _running_start(change, change.period_from or change.continues_from)


def follow_corrected_day(change: RecordVersion, saved: RecordVersion) -> None:
    """Bring a draft change's period in line after its day was edited. `saved` is the draft before the edit.

    A day after the old period empties the last day, to ask for a new one. A day that is corrected back into that period
    gets it again. A first day that was only a copy of the 適用日 moves with that. Does not save.
    """
    if not (isinstance(change, WithPeriod) and isinstance(saved, WithPeriod) and change.is_change):
        return
    applied_on, was_applied_on = (getattr(sheet, "applied_on", BLANK) for sheet in (change, saved))
    for name in ("period_from", "continues_from"):
        if applied_on and was_applied_on and getattr(change, name) == getattr(saved, name) == was_applied_on:
            setattr(change, name, applied_on)
    first = change.period_from
    last = cast(WithPeriod, change.replaces).period_to
    lacks_last_day = not (change.period_to or saved.period_to or change.continues_from)
    if lacks_last_day and first and last and first != saved.period_from and first.start <= last.end:
        change.period_to = last


def carry_period(record: RecordVersion, write: WriteContext) -> None:
    """Copy a record version's first day to the later changes within the same period, and save them.

    They store it as `period_began`, the day that their running period began.
    """
    if not isinstance(record, WithPeriod):
        return
    for change in kind_of(record).model.objects.filter(Q(replaces=record), ~Q(period_began__start="")):
        if change.serializable_value("period_began") != record.first_day:
            carry_period(validate_and_save(change, write, period_began=record.first_day), write)


def _running_start(change: RecordVersion, own_day: PartialDate) -> PartialDate:
    before = cast(WithPeriod, change.replaces)
    is_over = before.period_to.end is not None and (own_day.start is None or own_day.start > before.period_to.end)
    if is_over or changes_partner(change):
        return BLANK
    layout = sheets.layout_on(kind_of(change).sheet_code, change.proposal.form_date or timezone.localdate())
    return before.first_day if layout and has_change_line(layout.wording) else BLANK
