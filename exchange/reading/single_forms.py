"""単票: a sheet or a Word table with the headings down its left side, and one entry beside them."""

import re
from collections.abc import Iterator, Sequence

from common.tables.sheets import SheetRow
from exchange.drafts import Remark
from exchange.reading.headings import CHOSEN, EXACT, Headings
from exchange.reading.layouts import EXAMPLE, FIRST_ROWS, summary
from exchange.reading.options import LeftOut, Options
from exchange.reading.shapes import Block, Omitted, Place, Record, Source

HEADER = "単票"
_ITEM_NUMBER = re.compile(r"[（(]?[\d０-９①-⑳]{1,2}[)）.．]?")


def score(rows: Sequence[SheetRow], headings: Headings) -> int:
    """How many of the register's columns the rows begin with; 0 unless one of them is required."""
    labels = {headings.label_of(text) for text in first_cells(rows)} - {""}
    return len(labels) if any(headings.columns[label].required for label in labels) else 0


def first_cells(rows: Sequence[SheetRow]) -> list[str]:
    """What the first rows begin with."""
    return [cells[0][1] for row in rows[: FIRST_ROWS * 2] if (cells := _cells(row))]


def _cells(row: SheetRow) -> list[tuple[int, str]]:
    """(position, text) of what is filled in, without the item's number before its heading."""
    cells = [(at, text.strip()) for at, text in enumerate(row.cells) if text.strip()]
    is_numbered = len(cells) > 1 and _ITEM_NUMBER.fullmatch(cells[0][1]) and not any(map(row.continues, row.covered))
    return cells[1:] if is_numbered else cells


def transposed(rows: Sequence[SheetRow], headings: Headings) -> list[SheetRow] | None:
    """The sheet turned, where it has a column for each of several entries; None for a 単票."""
    named = [cells for row in rows if (cells := _cells(row)) and headings.label_of(cells[0][1])]
    several = [cells for cells in named if len(cells) > 2 and not any(headings.label_of(text) for _, text in cells[1:])]
    if named[0] not in several or len(several) * 3 < len(named) * 2:
        return None
    left = named[0][0][0]
    body = [row for row in rows if row.at(left).strip() and len(_cells(row)) > 1]
    turned = (SheetRow(at + 1, [row.shown(at) for row in body]) for at in range(left, max(row.width for row in body)))
    return [row for row in turned if any(row.cells)]


class FormReader:
    """Reads the 単票 of one sheet into `blocks`; the first heading, when it comes again, begins the next."""

    def __init__(self, sheet: str, headings: Headings, options: Options) -> None:
        self.sheet, self.headings, self.options = sheet, headings, options
        self.sources: dict[str, Source] = {}
        self.records: list[Record] = []
        self.blocks: list[Block] = []
        self.omitted: list[Omitted] = []
        self.heading, self.position = "", 0  # of the item that is being read

    def read(self, rows: Sequence[SheetRow]) -> None:
        """A line that belongs to no heading is listed in `omitted`."""
        for row in rows:
            if row.is_hidden and LeftOut.HIDDEN not in self.options.taken:
                self._omit(row, LeftOut.HIDDEN)
            elif cells := _cells(row):
                self._read_row(row, cells)
        sources = list(self.sources.values())
        self.headings.match(sources)
        self.blocks.append(Block(sources, HEADER, list(self._entries(rows))))

    def _read_row(self, row: SheetRow, cells: list[tuple[int, str]]) -> None:
        at, first = cells[0]
        is_value = bool(self.heading) and at > self.position
        if not is_value and len(cells) == 1 and not self.headings.label_of(first):
            self.heading = ""
            self._omit(row, LeftOut.TITLE)
            return
        if not is_value:
            self._begin(row, first)
            self.position, cells = at, cells[1:]
        left, has_value = self.heading, is_value
        for index, (at, text) in enumerate(cells):
            if self._is_heading(text, is_sure=has_value and index + 1 < len(cells)):
                self._begin(row, text)
                has_value = False
            else:
                self._add(row, at, text)
                has_value = True
        self.heading = left

    def _is_heading(self, text: str, *, is_sure: bool) -> bool:
        """A second item in the row. 名称 within an item is a word of it, where the form has had a name already."""
        label, verdict = self.headings.find((text,))
        taken = {self.headings.label_of(heading) for heading in self.records[-1].cells}
        return bool(label) and label not in taken and (is_sure or verdict in (EXACT, CHOSEN))

    def _begin(self, row: SheetRow, text: str) -> None:
        self.heading = "".join(text.splitlines())[:200]
        self.sources.setdefault(self.heading, Source((self.heading,)))
        if not self.records or self.heading == next(iter(self.records[-1].cells)):
            self.records.append(Record(Place(self.sheet, row.number), {}))
        self.records[-1].cells.setdefault(self.heading, "")

    def _add(self, row: SheetRow, at: int, text: str) -> None:
        record = self.records[-1]
        if at in row.unstruck and LeftOut.STRUCK not in self.options.taken:
            record.remarks.append(Remark(self.heading, f"取消線の部分を除いて読みました（元は「{text[:60]}」）。"))
            text = row.unstruck[at].strip()
        record.cells[self.heading] = "\n".join(filter(None, (record.cells[self.heading], text)))

    def _entries(self, rows: Sequence[SheetRow]) -> Iterator[Record]:
        """Without forms that are not filled in, struck through, or an example."""
        titles = [one.text for one in self.omitted if self.records and one.place.number < self.records[0].place.number]
        is_example = any(word in title for title in titles for word in ("記入例", "記載例"))
        required = [one for one in self.sources.values() if one.target and self.headings.columns[one.target].required]
        for record in self.records:
            name = record.cells.get(required[0].heading, "") if required else ""
            why = None
            if required and not name and any(remark.column == required[0].heading for remark in record.remarks):
                why = LeftOut.STRUCK
            elif all(not text or text.startswith("□") for text in record.cells.values()):
                why = LeftOut.BLANK
            elif (is_example or EXAMPLE.match(name)) and LeftOut.EXAMPLE not in self.options.taken:
                why = LeftOut.EXAMPLE
            if why:
                self.omitted.append(Omitted(record.place, why, name))
            else:
                yield record

    def _omit(self, row: SheetRow, why: LeftOut) -> None:
        self.omitted.append(Omitted(Place(self.sheet, row.number), why, summary(row)))
