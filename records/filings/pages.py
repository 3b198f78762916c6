"""What 回答の確認 shows: a tab for each sheet, the chosen sheet, and the comments."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from records.filings.comments import PlacedComment, own_reason, place_comments
from records.filings.margins import MarginSheet
from records.filings.unprinted import UnprintedAnswers, earlier_states
from records.models import Proposal, RecordVersion, ReviewComment
from records.register.services.revisions import is_untouched
from records.review.aids import takes_clauses
from records.review.comparing import between
from records.review.services.completeness import missing_fields
from records.sheets.kinds import kind_of

_MOST_TABS = 4  # more sheets are chosen from a folded list


@dataclass(frozen=True)
class SheetTab:
    number: int
    label: str
    open_comments: int
    is_incomplete: bool
    is_mended: bool


class FilingPage:
    """`returned`: each sheet as it was last given back. `number`: of the tab that was asked for."""

    def __init__(
        self,
        proposal: Proposal,
        records: Sequence[RecordVersion],
        comments: Sequence[ReviewComment],
        returned: Mapping[RecordVersion, RecordVersion],
        *,
        number: int | None,
        may_edit: bool,
    ) -> None:
        self.records = records
        self.returned = returned
        self.may_edit = may_edit
        self.comments = place_comments(proposal, records, comments)
        self.open = [comment for comment in self.comments if comment.is_open]
        self.return_reason = own_reason(proposal, comments)
        self.tabs = self._tabs()
        self.has_many = len(self.tabs) > _MOST_TABS
        self.focused = self.open[0] if self.open and may_edit and number is None else None
        self.beside: list[PlacedComment] = [comment for comment in self.comments if not comment.sheet_number]
        if records:
            self.number = min(number or self._first_to_read(), len(records))
            self._open_sheet(records[self.number - 1])

    @property
    def shown_tabs(self) -> list[SheetTab]:
        """Keep only the open tab and the next of many, so that a reader can go through them."""
        return self.tabs[self.number - 1 : self.number + 1] if self.has_many else self.tabs

    def _tabs(self) -> list[SheetTab]:
        kinds = Counter(type(record) for record in self.records)
        titles = Counter(record.shown_title for record in self.records)
        waiting = Counter(comment.sheet_number for comment in self.open)
        tabs = []
        for number, record in enumerate(self.records, start=1):
            label = kind_of(record).label
            if kinds[type(record)] > 1:
                name = record.shown_title if titles[record.shown_title] == 1 else str(record)
                label = f"{number}　{kind_of(record).short}「{name}」"
            if record.is_end:
                label += "（終了）"
            tabs.append(SheetTab(number, label, waiting[number], bool(missing_fields(record)), self._is_mended(record)))
        return tabs

    def _is_mended(self, record: RecordVersion) -> bool:
        returned = self.returned.get(record)
        if self.may_edit or returned is None:
            return False
        return returned.answers != record.answers or bool(between(returned, record))

    def _first_to_read(self) -> int:
        return max(self.tabs, key=lambda tab: (tab.open_comments > 0, tab.is_incomplete, tab.is_mended)).number

    def _open_sheet(self, record: RecordVersion) -> None:
        returned = self.returned.get(record)
        earlier = earlier_states(record, None if self.may_edit else returned)  # the clerk knows what was mended
        self.margin = MarginSheet(record, earlier[0][1] if earlier else returned)
        for label, version in earlier:
            self.margin.compare(label, version)
        self.margin.show_comments(self.comments)
        if self.may_edit:
            self.margin.offer_changes(self.records)
        for line in self.margin.lines:
            if line.first_open == self.focused and line.inline and (box := line.inline.single_field):
                box.field.widget.attrs["autofocus"] = True
        self.unprinted = UnprintedAnswers(record, self.records, self.margin.printed, earlier)
        self.beside += [
            placed for placed in self.comments if placed.part == record and placed.cell not in self.margin.printed
        ]
        self.is_untouched = is_untouched(record)
        self.takes_clauses = takes_clauses(record) and not record.is_end
