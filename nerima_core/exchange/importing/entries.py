"""Builds entries from a sheet's marked cells.

A value belongs to the nearest heading above it, and a row begins a new entry unless it is marked as a continuation.
"""

from dataclasses import dataclass, field, replace

from nerima_core.common.tables.datatypes import column_letter
from nerima_core.common.tables.sheets import SheetRow
from nerima_core.exchange.cells import Name
from nerima_core.exchange.drafts import Remark
from nerima_core.exchange.importing.cell_markings import Area, Layout, filled_positions, summary
from nerima_core.exchange.importing.column_mapping import Headings
from nerima_core.exchange.importing.header_detection import (
    NO_HEADING,
    Parts,
    distinct_columns,
    source_columns,
    stack_headings,
)
from nerima_core.exchange.importing.operations import OperationKind, Range
from nerima_core.exchange.importing.table_detection import SECOND_LINE
from nerima_core.exchange.options import LeftOut, Options
from nerima_core.exchange.questions import Question
from nerima_core.exchange.rows import DITTO, Record, RowLocation, SourceColumn

STRAY = "「{text}」だけが記載された行です。前の行の続きか、除外するかを選択してください。"
LOOSE = "「{text}」には見出しがありません。除外するか、見出しまたは前の行の続きに指定してください。"
SHIFTED = "セルが{count}個あり、見出しの{width}列と合いません。区切りがずれていないか、登録される値を確認してください。"
JOINED_NAME = "複数のセル（{texts}）をつなげた名称です。正しいか確認してください。"
# rows excluded for these reasons pass no values down; a hidden entry still supplies its department
_NO_SOURCE = (LeftOut.TITLE, LeftOut.TOTAL, LeftOut.BLANK, LeftOut.EXAMPLE)


@dataclass
class Block:
    """A group of imported entries that share the same columns.

    `header` says where their headings are, such as 「3〜4行目」 (rows 3–4) or 単票 (a single-record sheet).
    """

    layout: Layout
    header: str
    sources: list[SourceColumn] = field(default_factory=list)
    records: list[Record] = field(default_factory=list)
    bands: list[str] = field(default_factory=list)  # for each record, the title above it


@dataclass(frozen=True)
class OpenCells:
    """A question for the user about imported cells, with the `kinds` of operation, such as excluding, that answer it.

    An answer can apply to these cells, or to all rows of the same shape, which the hash `like` identifies.
    """

    question: Question
    place: RowLocation
    range: Range | None = None
    kinds: tuple[OperationKind, ...] = ()
    like: str = ""


class EntryReader:
    """Reads the tables of an imported spreadsheet, one after another, into register entries.

    `blocks` has the entries, grouped by shared columns. A sheet without headings reuses the columns of the previous
    one.
    """

    def __init__(self, headings: Headings, options: Options) -> None:
        self.headings, self.options = headings, options
        self.blocks: list[Block] = []
        self.open: list[OpenCells] = []
        self.loose: list[OpenCells] = []  # questions about cells that belong to no entry
        self.parts: Parts = {}
        self.columns: dict[int, SourceColumn] = {}
        self.header: list[SheetRow] = []  # heading rows that have not been turned into columns yet
        self.width = 0  # the header's width in columns; negative if it is transposed
        self.record: Record | None = None
        # the cells of `record`: position, column and text
        self.pieces: list[tuple[tuple[int, int], SourceColumn, str]] = []
        self.above: dict[str, tuple[str, int]] = {}  # heading → the last text under it, and its row

    def read(self, area: Area) -> None:
        """Read one table (`area`) of an imported sheet into entries in `self.blocks`.

        `area.lines` records which entry each row went into.
        """
        self.area, self.band = area, area.bands.get(0, "")
        self.first: int | None = None  # the area's first row with an entry
        masks = {row.number: mask for row in area.view if (mask := self._heads(row))}
        self.carries = bool(area.layout.proposed[OperationKind.CARRY] or area.layout.applied[OperationKind.CARRY])
        self.is_headless = not masks and len(area.layout.areas) == 1
        self.goes_on = area.is_turned and self._is_continued(area.rows[0])
        if not self.is_headless or area.is_turned or self.width < 0:
            self.parts, self.columns = {}, {}
        if self.columns:  # reuse the previous table's columns
            copies = {source.heading: replace(source) for source in self.columns.values()}
            self.columns = {at: copies[source.heading] for at, source in self.columns.items()}
            self.blocks.append(Block(area.layout, self.blocks[-1].header, list(copies.values())))
        upper: Parts = {}
        for raw in area.view:
            row = area.without_excluded(raw)
            heads = masks.get(raw.number, 0)
            upper = self._head(upper, row, heads) if heads else {}
            cells = [at for at in filled_positions(row) if not heads >> at & 1]
            if cells:
                self._take(row, cells, heads)
            elif row is not raw and not heads:
                self._skip_excluded_row(raw)
        if self.header:
            self._make_columns(goes_on=area.is_turned and (self.first is not None or self.goes_on))
        self._finish()

    def _is_continued(self, row: SheetRow) -> bool:
        """Return whether the first non-empty cell of an imported row is marked as continuing the previous entry.

        In a table with headings down its left side, this mark on the first row makes the table continue that entry.
        """
        return any(
            self.area.layout.mask(OperationKind.CONTINUE, row.number) >> at & 1 for at in filled_positions(row)[:1]
        )

    def _heads(self, row: SheetRow) -> int:
        """Return the bit mask of the row's heading cells, including those that a merged heading covers.

        Return 0 if none of them has any text.
        """
        mask = self.area.mask(OperationKind.HEADING, row.number)
        for at, cell in row.covered.items() if mask or self.area.is_turned else ():
            mask |= (self.area.mask(OperationKind.HEADING, cell.merge.top) >> cell.merge.left & 1) << at
        mask = mask and mask & ~self.area.mask(OperationKind.LEAVE, row.number)
        return mask if mask and any(mask >> at & 1 and row.shown(at).strip() for at in range(row.width)) else 0

    def _head(self, upper: Parts, row: SheetRow, heads: int) -> Parts:
        if not upper and not self.area.is_form and all(heads >> at & 1 for at in filled_positions(row)):
            self.parts = {}
        is_merged = bool(self.header and self.header[-1].covered)
        upper = stack_headings(upper, row, heads, is_merged=is_merged)
        self.parts |= upper
        self.header.append(row)
        return upper

    def _make_columns(self, *, goes_on: bool) -> None:
        """Turn the heading rows just read from an imported sheet into columns, and start a new group of entries.

        With `goes_on`, the previous entry continues, so the columns are added to the current group instead.
        """
        area, merged = self.area, {at: cell for row in self.header for at, cell in row.covered.items()}
        self.columns = source_columns(self.parts, merged, is_turned=area.is_turned)
        if not (goes_on and self.blocks):
            self._finish()
            numbers = "〜".join(dict.fromkeys(str(row.number) for row in (self.header[0], self.header[-1])))
            self.blocks.append(
                Block(area.layout, "単票" if area.is_form else "左の列" if area.is_turned else f"{numbers}行目")
            )
        known = {source.heading: source for source in self.blocks[-1].sources}
        self.columns = {at: known.get(source.heading, source) for at, source in self.columns.items()}
        self.blocks[-1].sources += [source for source in distinct_columns(self.columns) if source.heading not in known]
        self.headings.match(self.blocks[-1].sources)
        self.width = -1 if area.is_turned else max(len(row.cells) for row in self.header)
        self.header = []

    def _take(self, row: SheetRow, cells: list[int], heads: int) -> None:
        area = self.area
        continued = self.area.mask(OperationKind.CONTINUE, row.number)
        if not (self.parts or self.columns or self.is_headless):
            self._leave_open(row, cells)
            return
        goes_on = self._continues_entry(cells, continued)
        if self.header:
            self._make_columns(goes_on=goes_on)
        elif self.is_headless and not self.columns:
            self.blocks.append(Block(area.layout, "なし"))
        columns = self._columns_of(row, cells, continued)
        if area.is_form:
            columns = columns | {at: columns[at - 1] for at in cells if self._is_under_heading(row, at, heads)}
        if not (cells := [at for at in cells if at in columns]):
            return
        if self.carries and self._is_group(row, cells):
            self._note_texts(row)
            area.lines[row.number] = (None, columns)
            return
        record = self.record if goes_on and self.record else self._begin(row)
        if goes_on and not area.is_form:
            what = (
                f"{column_letter(row.number - 1)}列"
                if area.is_turned
                else f"{RowLocation(area.layout.name, row.number)}行目"
            )
            record.remarks.append(Remark("", f"{what}は、この行の続きとして読みました。"))
        self.first = row.number if self.first is None else self.first
        area.lines[row.number] = (record, columns)
        self._add(record, row, cells, columns, heads, is_first=not goes_on)
        self._check(record, row, goes_on=goes_on)

    def _continues_entry(self, cells: list[int], continued: int) -> bool:
        if self.record is None:
            return False
        if not self.area.is_turned:
            return bool(continued) and any(continued >> at & 1 for at in cells)
        if self.first is None:
            return self.goes_on
        headed = [continued >> at & 1 for at in cells if at in self.parts]
        return all(headed) and (bool(headed) or self.area.is_form)

    def _columns_of(self, row: SheetRow, cells: list[int], continued: int) -> dict[int, SourceColumn]:
        """Return a dict from cell position to source column for an imported row, adding one for a cell with no heading.

        In a table with headings down its left side, such a cell instead joins the item above it if it is marked as
        continuing that. In a form for one record (単票), it otherwise becomes a question for the user.
        """
        if all(at in self.columns for at in cells):
            return self.columns
        area, inherited = self.area, {}
        for at in (at for at in cells if at not in self.columns):
            if area.is_turned and continued >> at & 1 and (before := [one for one in self.parts if one < at]):
                inherited[at] = self.columns[max(before)]
            elif area.is_form:
                self._leave_open(row, [at])
            else:
                letter = "" if area.is_turned else column_letter(at)
                heading = NO_HEADING.format(letter=letter) if letter else f"（{area.rows[at].number}行目）"
                self.columns[at] = SourceColumn((heading,), letter)
                self.blocks[-1].sources.append(self.columns[at])
                self.headings.match(self.blocks[-1].sources)
        return self.columns | inherited if inherited else self.columns

    def _is_under_heading(self, row: SheetRow, at: int, heads: int) -> bool:
        """Return whether a cell of an imported one-record form (単票) is directly below a heading with nothing beside
        it.

        Such a cell is that heading's value, even inside another item.
        """
        if not (at and heads >> (at - 1) & 1 and at - 1 in self.columns):
            return False
        above, own = self.area.rows[at - 1], self.area.rows[at]
        return filled_positions(above)[-1:] == filled_positions(own)[:1] == [row.number - 1]

    def _leave_open(self, row: SheetRow, cells: list[int]) -> None:
        area = self.area
        for part in [[at] for at in cells] if area.is_turned else [cells]:
            (top, left), (_, right) = area.cell(row.number, part[0]), area.cell(row.number, part[-1])
            words = LOOSE.format(text=summary(row, sum(1 << at for at in part))[:40])
            question = Question("", words, topic=f"loose {area.layout.name} {left} {right}")
            kinds = (OperationKind.LEAVE, OperationKind.CONTINUE) if area.is_turned else (OperationKind.LEAVE,)
            self.loose.append(
                OpenCells(question, RowLocation(area.layout.name, top), Range(top, left, top, right), kinds)
            )

    def _is_group(self, row: SheetRow, cells: list[int]) -> bool:
        """Return whether an imported row only holds values that fill the blank cells below it, like a group heading."""
        area = self.area
        below = (
            area.view[row.number :] if area.is_turned else area.layout.within(Range(row.number + 1, 0, row.number + 3))
        )
        carried = area.mask(OperationKind.CARRY, below[0].number) if below else 0
        return bool(carried) and all(carried >> at & 1 and not below[0].shown(at).strip() for at in cells)

    def _skip_excluded_row(self, raw: SheetRow) -> None:
        """Skip a spreadsheet row that is excluded from the import, but remember what later rows need from it.

        That is the department that it names, and any values that fill blank cells below it. A title, total, blank or
        example row passes no such values down.
        """
        self.band = self.area.bands.get(raw.number, self.band)
        if self.carries and (cells := filled_positions(raw)):
            if self.header:
                self._make_columns(goes_on=False)
            if self.area.layout.exclusion_reason(*self.area.cell(raw.number, cells[0])) not in _NO_SOURCE:
                self._note_texts(raw)

    def _note_texts(self, row: SheetRow) -> None:
        for at, source in self.columns.items():
            if text := row.unstruck.get(at, "").strip() or row.shown(at).strip():
                self.above[source.heading] = (text, row.number)

    def _begin(self, row: SheetRow) -> Record:
        self._finish()
        area, name = self.area, self.area.layout.name
        if area.is_form and self.first is None:
            heading = next(
                (one for one in area.rows if area.layout.mask(OperationKind.HEADING, one.number)), area.rows[0]
            )
            place = RowLocation(name, heading.number)
            cells = Range(area.rows[0].number, 0, area.rows[-1].number)
        else:
            place = RowLocation(name, row.number, area.rows[0].number if area.is_turned else 0)
            cells = area.range_of(row.number, row.number)
        self.record = Record(place, {}, extent=cells)
        self.blocks[-1].records.append(self.record)
        self.blocks[-1].bands.append(self.band)
        return self.record

    def _add(
        self,
        record: Record,
        row: SheetRow,
        cells: list[int],
        columns: dict[int, SourceColumn],
        heads: int,
        *,
        is_first: bool,
    ) -> None:
        area = self.area
        said = set() if is_first or area.is_form else {(source.heading, text) for _, source, text in self.pieces}
        for at in cells:
            if said and ((columns[at].heading, row.cells[at]) in said or row.cells[at].strip() in DITTO):
                continue  # a continuation row that repeats its entry's number or name
            text = self._unstruck(record, row, at, columns[at]) if at in row.unstruck else row.cells[at]
            self.pieces.append(((at, row.number) if area.is_turned else (row.number, at), columns[at], text))
        if not is_first:
            top, left, bottom, right = record.extent
            more = area.range_of(row.number, row.number)
            record.extent = Range(top, left, max(bottom, more.bottom), max(right, more.right))
        elif row.covered:
            merged = [at for at in row.covered if row.continues(at) and at in columns and not heads >> at & 1]
            record.merged = frozenset(columns[at].heading for at in merged)
            self.pieces += [
                ((at, row.number) if area.is_turned else (row.number, at), columns[at], row.shown(at))
                for at in merged
                if row.covered[at].merge.left == at
            ]
        if self.carries:
            self._note_texts(row)
            if is_first:
                self._carry(record, row, columns)

    def _unstruck(self, record: Record, row: SheetRow, at: int, source: SourceColumn) -> str:
        number, position = self.area.cell(row.number, at)
        is_wanted = (
            self.area.layout.undone[OperationKind.LEAVE].get(number, 0) >> position & 1 and not row.unstruck[at].strip()
        )
        if is_wanted or LeftOut.STRUCK in self.options.taken:
            return row.cells[at]
        words = f"取消線の部分を除いて読みました（元は「{row.cells[at][:60]}」）。"
        record.remarks.append(Remark(source.target or source.heading, words))
        return row.unstruck[at]

    def _carry(self, record: Record, row: SheetRow, columns: dict[int, SourceColumn]) -> None:
        mask = self.area.mask(OperationKind.CARRY, row.number)
        said = {source.heading for _, source, _ in self.pieces}
        for at, source in columns.items() if mask else ():
            if mask >> at & 1 and source.heading not in said and source.heading in self.above:
                text, number = self.above[source.heading]
                said.add(source.heading)
                self.pieces.append(((row.number, at), source, text))
                words = f"空欄のため、{number}行目の「{text[:40]}」を引き継ぎました。"
                record.remarks.append(Remark(source.target or source.heading, words, {"from_row": number}))

    def _check(self, record: Record, row: SheetRow, *, goes_on: bool) -> None:
        area = self.area
        if row.number in area.strays and not goes_on:
            like = area.likenesses[row.number][1]
            words = STRAY.format(text=summary(row)[:40])
            question = Question("", words, is_risky=True, topic=f"stray {area.layout.name} {like}")
            record.questions.append(question)
            self.open.append(
                OpenCells(
                    question, record.place, Range(*record.extent), (OperationKind.CONTINUE, OperationKind.LEAVE), like
                )
            )
        elif area.layout.book.is_text and not goes_on and self._is_shifted(row):
            record.questions.append(Question("", SHIFTED.format(count=len(row.cells), width=self.width), is_risky=True))
        if row.number in area.guesses:
            question = Question("", area.guesses[row.number])
            record.questions.append(question)
            cells = area.range_of(row.number, row.number)
            self.open.append(OpenCells(question, record.place, cells, (OperationKind.LEAVE,) * goes_on))

    def _is_shifted(self, row: SheetRow) -> bool:
        """Return whether a CSV row has too few or too many cells for the header.

        A stray comma or line break shifts every cell after it.
        """
        is_short = len(row.cells) <= max(self.parts, default=0)
        return self.width > 0 and (is_short or any(map(str.strip, row.cells[self.width :])))

    def _finish(self) -> None:
        """Write the collected cell texts into the current record in sheet order, joining those of one heading."""
        record, pieces, self.pieces = self.record, self.pieces, []
        if record is None or not pieces:
            return
        cells = record.cells
        for _, source, text in sorted(pieces, key=lambda piece: piece[0]) if self.area.is_turned else pieces:
            heading = source.heading
            if cells.get(heading) and text:
                self._question_joined_name(record, source, cells[heading], text)
                cells[heading] = f"{cells[heading].rstrip()}\n{text}"
            elif not cells.get(heading):
                cells[heading] = text

    def _question_joined_name(self, record: Record, source: SourceColumn, first: str, second: str) -> None:
        """Add a question for the user if two cells of an imported sheet are being joined into one name.

        This applies only to a sheet laid out as a form for one record (単票), where the cell beside a name may contain
        anything. Nothing is asked if the second cell looks like an address or the end of a period.
        """
        is_name = source.target and isinstance(self.headings.columns[source.target].widget, Name)
        if self.area.is_form and is_name and not SECOND_LINE.match(second):
            words = JOINED_NAME.format(texts=f"「{first[:30]}」、「{second[:30]}」")
            record.questions.append(Question(source.target, words, is_risky=True))
