"""記録別の変更履歴: one record of any register on any day, as its history tells it."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from itertools import pairwise
from typing import Any

from django.http import Http404
from django.utils import timezone
from django.utils.safestring import SafeString

from audits.trail import display
from audits.trail.searching import begin_of
from history import deleted
from history.chain import tables
from history.changes import Change, Entry, entries
from history.links import Link
from history.verifying import INSERTED, Fault, check
from printing import sheets
from printing.errors import NoLayout
from records.sheets.kinds import KINDS

# The official sheets that print nothing but the columns of their own row, so that an old row prints as it was.
_SHEETS = {kind.model: kind.sheet_code for kind in KINDS.values()}


@dataclass(frozen=True)
class State:
    """あるときの姿: what the last history row until `day` says; `number` counts the changes from 1."""

    day: date
    row: Any
    number: int


class Recorded:
    """A record with all its history rows, oldest first."""

    def __init__(self, register: str, pk: int) -> None:
        """Raises Http404 for a register or a row that never was."""
        models = {history.instance_type._meta.label_lower: history for history in tables().values()}
        if register not in models:
            raise Http404
        self.register, self.history = register, models[register]
        self.model = self.history.instance_type
        self.record = deleted.in_bulk(self.model, [pk]).get(pk)
        self.rows = list(self.history.objects.filter(id=pk).order_by("history_id"))
        if self.record is None or not self.rows:
            raise Http404
        self.is_struck_out = self.rows[-1].history_type == "-"
        self.title = display.subject(register, str(self.record))
        self.days = list(dict.fromkeys(timezone.localdate(row.history_date) for row in self.rows))

    def on(self, day: date) -> State | None:
        """基準日の姿: as it stood at the end of `day`; None before it was first written."""
        rows = [row for row in self.rows if row.history_date < begin_of(day + timedelta(days=1))]
        return State(day, rows[-1], len(rows)) if rows else None

    def changed_before(self, day: date) -> date | None:
        """前の変更: the last day before `day` on which it was changed."""
        return max((one for one in self.days if one < day), default=None)

    def changed_after(self, day: date) -> date | None:
        """次の変更."""
        return min((one for one in self.days if one > day), default=None)

    def sheet(self, state: State, than: State | None = None) -> SafeString | None:
        """The official sheet of that day, what differs from `than` marked; None where there is none."""
        if self.model not in _SHEETS:
            return None
        sheet, row = sheets.get(_SHEETS[self.model]), state.row.instance
        try:
            layout = sheets.layout_for(sheet, row, today=state.day)
        except NoLayout:
            return None  # what stood in the boxes is shown all the same
        baseline = sheet.values(than.row.instance) if than else None
        return sheets.render_fragment(sheet, sheet.values(row), layout, baseline)

    def boxes(self, state: State, than: State | None = None) -> list[Change]:
        """Every box that was filled in on that day; with `than`, those that differ."""
        return display.between([(than.row if than else None, state.row)])[0]

    def entries(self) -> list[Entry]:
        """Each write, newest first."""
        named = [[], *display.between(pairwise(self.rows))]
        oldest_first = zip(reversed(entries([self.record])), named, strict=False)  # one may have been written since
        return [replace(entry, changes=changes) for entry, changes in oldest_first][::-1]

    def links(self) -> list[Link]:
        """Its part of the chain."""
        keys = [row.pk for row in self.rows]
        return list(Link.objects.filter(table=self.history._meta.db_table, row__in=keys).order_by("sequence"))

    def faults(self, links: Sequence[Link]) -> list[Fault]:
        """What is wrong with its history rows or with their links."""
        linked = {link.row for link in links}
        unlinked = [row.pk for row in self.rows if row.pk not in linked]
        return [*check(list(links)), *(Fault(self.history._meta.db_table, row, INSERTED) for row in unlinked)]
