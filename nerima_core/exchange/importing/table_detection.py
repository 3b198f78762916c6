"""Proposes how to read a table: its headers, rows to exclude, blanks to fill down, and continuation rows.

No rules cover every layout, so the only assumption is that a row is an entry and a value belongs to the heading above
it. Anything else is an operation that can be undone. A guess that no other row supports (a single blank or
continuation row, a row that repeats like a footer) becomes a question for the clerk.
"""

import re
from collections import Counter
from collections.abc import Sequence
from itertools import pairwise

from nerima_core.common.plausibility.outliers import is_page_mark, is_total, running_header_key
from nerima_core.common.tables.sheets import SheetRow
from nerima_core.common.text import name_key
from nerima_core.exchange.cells import Day, Lines, PartialDay
from nerima_core.exchange.columns import Column
from nerima_core.exchange.departments import DepartmentName
from nerima_core.exchange.importing.cell_markings import Area, filled_positions, summary
from nerima_core.exchange.importing.column_mapping import SERIAL, Headings
from nerima_core.exchange.importing.header_detection import (
    MAX_HEADER_ROWS,
    Header,
    distinct_columns,
    find_header,
    heading_parts,
    is_merged_with_above,
    source_columns,
)
from nerima_core.exchange.importing.operations import OperationKind
from nerima_core.exchange.options import LeftOut, Options
from nerima_core.exchange.rows import DITTO

NOTE = re.compile(r"\s*(?:[※*＊†¹²³⁽]|[（(]?(?:注|備考|出典|資料|作成)[\d０-９]*[)）:：\s]|以\s*上\s*$|以下余白)")
EXAMPLE = re.compile(r"\s*(?:[（(【<＜]?(?:記入|記載|入力)?例[\d０-９]?(?:[)）】>＞:：]|\s*$)|(?:記入|記載|入力)例\s)")
# The second line of a cell that takes one value: the end of a period, or an address under a name.
SECOND_LINE = re.compile(r"\s*(?:至\s*[:：\dRH令平昭]|[～〜~]|〒|\S{1,12}[区市町村]\S{0,12}\d+[-－ー丁番])")
# A department's name as a title. It counts anywhere if labelled or bracketed, and between the entries also bare.
_NAME = r"((?:\S+[部局]\s*)?[^\s:：【】]+(?:課|室|所|センター|事務局))"
_TITLED = re.compile(rf"(?:(?:所管|担当|主管)[課部署名]*\s*[:：]\s*|^\s*[【〔<＜■●◆○]\s*){_NAME}[\s】〕>＞）)]*$")
_BARE = re.compile(rf"\s*{_NAME}\s*")
_BOX = re.compile(r"\s*[□☐■☑☒]")
_BULLET = re.compile(r"\s*[【■●◆○〔<＜]")
_PAGE_HEAD = re.compile(r"(?:[部課室簿]|一覧表?|現在)(?:[（(].*[)）])?$")
_NUMBER = re.compile(r"(?:no\.?)?[\d-]+\.?")
_HINT = re.compile(r"[（(][^（()）]*[)）]|※.*", re.DOTALL)
_KEYS = ("id", "number")
# an entry excluded for these reasons takes its continuation rows with it
_ENTRIES = (LeftOut.HIDDEN, LeftOut.STRUCK, LeftOut.EXAMPLE)


def department_in(title: str, *, is_between: bool = False) -> str:
    """Return the department that a title row names for the entries under it, or "".

    A bare name counts only between entries (`is_between`), because above the table it may just be the author.
    """
    found = len(title) < 80 and (_TITLED.search(title) or (is_between and _BARE.fullmatch(title)))
    return found[1] if found else ""


def is_free_text(column: Column | None) -> bool:
    """Return whether the column takes free text or a list, so that a further line extends its value.

    An unmapped column (None) counts as free text.
    """
    if column is None:
        return True
    return isinstance(column.widget, Lines) or (
        column.widget.takes_parts and not isinstance(column.widget, DepartmentName)
    )


class Table:
    """The columns and entry rows under one header of an imported sheet.

    own      the indexes of the required columns that each entry fills itself
    groups   label → indexes, for the required columns that may be written once for several entries
    keys     the indexes of the columns that number the entries
    """

    def __init__(self, header: Sequence[SheetRow], headings: Headings, *, is_turned: bool) -> None:
        self.sources = source_columns(heading_parts(header), header[-1].covered, is_turned=is_turned)
        headings.match(distinct_columns(self.sources))
        self.words = {cell for row in header for cell in row.cells if cell.strip()}
        self.columns = {at: headings.columns[one.target] for at, one in self.sources.items() if one.target}
        self.labels = {column.label for column in self.columns.values()}
        self.required = [at for at, column in self.columns.items() if column.required]
        self.keys = [at for at, one in self.sources.items() if one.verdict == SERIAL]
        self.keys += [at for at, column in self.columns.items() if column.attribute in _KEYS]
        self.dates = [at for at, column in self.columns.items() if isinstance(column.widget, Day | PartialDay)]
        self.own, self.groups = [], dict[str, list[int]]()
        for at in self.required:
            if self.columns[at].widget.is_said_once:
                self.groups.setdefault(self.columns[at].label, []).append(at)
            elif not self.columns[at].widget.reads_blanks:
                self.own.append(at)
        self.entries: list[SheetRow] = []

    def takes(self, row: SheetRow) -> bool:
        """Return whether a row of another sheet fits this table: it fills every required column, with digits in dates.

        No row fits a table with fewer than two required columns.
        """
        return len(self.required) > 1 and all(
            any(map(str.isdigit, row.at(at))) if isinstance(self.columns[at].widget, Day) else row.at(at)
            for at in self.required
        )

    def is_group(self, row: SheetRow, below: SheetRow | None) -> bool:
        """Return whether the row contains only a value shared by the entries below it, such as their department."""
        positions = {at for group in self.groups.values() for at in group}
        cells = filled_positions(row)
        is_alone = below is not None and positions.issuperset(cells) and not is_merged_with_above(row)
        return is_alone and below is not None and all(not below.shown(at) for at in cells) and self._has_own(below)

    def _has_own(self, row: SheetRow) -> bool:
        return bool(self.own) and all(row.shown(at).strip() and not SECOND_LINE.match(row.at(at)) for at in self.own)

    def goes_on(self, row: SheetRow, above: SheetRow | None) -> bool | None:
        """Return whether `row` continues the entry that began in `above`.

        False means that it is an entry of its own, and None that it is neither.
        """
        if above and row.covered and self.required and all(map(row.continues, self.required)):
            return True
        is_numbered = above is not None and any(above.at(at) for at in self.keys)
        numbers = [at for at in self.keys if row.at(at).strip()]
        if not self.own or any(at in self.columns or not _repeats(row, above, at) for at in numbers):
            return False
        cells = [
            at
            for at in filled_positions(row)
            if self._extends_cell(row, above, at) or not (is_numbered and _repeats(row, above, at))
        ]
        written = [at for at in self.own if at in cells and not _is_second_line(row, above, at)]
        is_rest = all(self._extends_cell(row, above, at) for at in cells)
        if len(written) == len(self.own):
            return is_numbered and is_rest and self.lacks_date(row, above)
        if above and is_rest and (is_numbered or not written):
            return True
        is_lacking = is_numbered or is_rest
        return None if (not self._has_own(row) if is_lacking else not any(map(row.shown, self.own))) else False

    def _extends_cell(self, row: SheetRow, above: SheetRow | None, at: int) -> bool:
        """Return whether the cell at index `at` can be appended to the value above it.

        A second line of a department's name is accepted here, and is checked when the whole name is looked up.
        """
        column = self.columns.get(at)
        is_text = is_free_text(column) or (column is not None and column.widget.takes_parts)
        return is_text or _is_second_line(row, above, at) or bool(_BOX.match(row.cells[at]))

    def lacks_date(self, row: SheetRow, above: SheetRow | None) -> bool:
        """Return whether `row` has only continuation text and no date, although the entry `above` has a date."""
        has_date = above is not None and any(above.at(at) for at in self.dates)
        return (
            has_date
            and not any(map(row.shown, self.dates))
            and all(self._extends_cell(row, above, at) for at in filled_positions(row))
        )


def _repeats(row: SheetRow, above: SheetRow | None, at: int) -> bool:
    return above is not None and (row.cells[at] == above.shown(at) or row.cells[at].strip() in DITTO)


def _is_second_line(row: SheetRow, above: SheetRow | None, at: int) -> bool:
    return bool(SECOND_LINE.match(row.cells[at]) or (above and above.at(at).rstrip().endswith((*"～〜~", "から"))))


class TableProposer:
    """Proposes how to read one area of an imported sheet as a table: its headers, and which rows to skip or join.

    `table` has the columns under the latest header. It comes from the previous area until this one has a header of its
    own.
    """

    def __init__(self, area: Area, headings: Headings, options: Options, table: Table | None) -> None:
        self.area, self.headings, self.options, self.table = area, headings, options, table
        self.labels: set[str] = set()
        self.page_tops: set[int] = set()  # the first rows under headers, which may repeat a department
        self.page_ends: set[int] = set()  # the last rows above repeated headers
        self.titles: set[str] = set()  # the texts above the first header, normalized by `running_header_key`
        self.continued: list[SheetRow] = []
        self.above: SheetRow | None = None  # the first row of the entry that the next row may continue
        self.last, self.gone = 0, LeftOut.TITLE  # the previous row's number, and why its entry is excluded, if it is

    def propose(self) -> None:
        """Propose the area's headers, excluded rows, continuation rows and blanks to fill down.

        The clerk's own operations take precedence, also in judging the rows that follow them.
        """
        rows = self.area.shown()
        if rows:
            self._propose_header(rows)
        is_headed = any(self._is_heading(row) for row in rows)
        if is_headed or not (rows and self.table and self.table.takes(rows[0])):
            self.table = None
        foot, at = None, 0
        while at < len(rows):
            if end := self._header_at(rows, at):
                self._begin(rows[at:end], rows[end : end + 1])
                at = end
                continue
            if self.table is None:
                self._before_header(rows[at], is_headed or len(self.area.layout.areas) > 1)
            else:
                foot = self._foot(self.table, rows) if foot is None else foot
                self._judge(self.table, rows[at], rows[at + 1] if at + 1 < len(rows) else None, is_foot=at >= foot)
            at += 1
        self._propose_carries()
        self._question_continuations()

    def _question_continuations(self) -> None:
        """Ask the user about each row that was joined to the row above it but may be a stray note or a page footer.

        Real continuation rows are several and differ. A stray note occurs once, and a footer repeats the same text.
        """
        keys = {row.number: re.sub(r"\d", "", summary(row)) for row in self.continued}
        at_ends, everywhere = Counter(keys.get(number) for number in self.page_ends), Counter(keys.values())
        for row in self.continued:
            key = keys[row.number]
            is_footer = row.number in self.page_ends and (_PAGE_HEAD.search(key) or 1 < at_ends[key] == everywhere[key])
            is_same = len(everywhere) == len(filled_positions(row)) == 1 and not (
                SECOND_LINE.match(summary(row)) or _BOX.match(key)
            )
            if is_footer or ((is_same or len(keys) == 1) and not row.covered):
                words = f"「{summary(row)[:40]}」を前の行の続きとしました。正しいか確認してください。"
                self.area.guesses[row.number] = words

    def _is_heading(self, row: SheetRow) -> bool:
        mask = self.area.mask(OperationKind.HEADING, row.number)
        return bool(mask) and any(mask >> at & 1 for at in filled_positions(row))

    def _say(self, kind: OperationKind, first: SheetRow, last: SheetRow, why: LeftOut = LeftOut.TITLE) -> bool:
        """Propose an operation on the rows from `first` to `last`, and return whether it is in effect."""
        self.area.layout.propose(kind, self.area.range_of(first.number, last.number), why)
        return bool(self.area.mask(kind, first.number) >> filled_positions(first)[0] & 1)

    def _propose_header(self, rows: Sequence[SheetRow]) -> None:
        told = None if self.area.is_turned else self.options.header_row
        header = find_header(rows, self.headings, told)
        own = [at for at, row in enumerate(rows) if self._is_heading(row)]
        if own and (header.score < 2 or any(header.start <= at < header.end for at in own)):
            return
        is_rest = self.table is not None and len(rows[0].cells) > 2 and self.table.takes(rows[0])
        is_beside = len(self.area.layout.areas) > 1 and not self.area.is_turned
        if header.start < header.end and (header.score or not (is_rest or is_beside)):
            self._say(OperationKind.HEADING, rows[header.start], rows[header.end - 1])

    def _header_at(self, rows: Sequence[SheetRow], at: int) -> int:
        """Return the index just after the header that begins at `rows[at]`, or 0 if none does.

        A header that is repeated, as on each printed page, is marked as a header too.
        """
        if self.table and not self._is_heading(rows[at]) and (again := self._repeated_header(self.table, rows, at)):
            self._say(OperationKind.HEADING, rows[at], rows[at + again.end - 1])
        end = at
        while end < len(rows) and self._is_heading(rows[end]):
            end += 1
        return end if end > at else 0

    def _repeated_header(self, table: Table, rows: Sequence[SheetRow], at: int) -> Header | None:
        cells = rows[at].cells
        known = sum(cell in table.words for cell in cells)
        if known < 2 and (len(table.entries) == 1 or rows[at].number > self.last + 1):
            known = sum(bool(self.headings.label_of(cell)) for cell in cells if cell)
        if known < 2 or known * 4 < len(filled_positions(rows[at])) * 3:
            return None
        again = find_header(rows[at : at + MAX_HEADER_ROWS], self.headings, rows[at].number)
        return again if again.score >= 2 else None

    def _begin(self, header: Sequence[SheetRow], below: Sequence[SheetRow]) -> None:
        before, table = self.table, Table(header, self.headings, is_turned=self.area.is_turned)
        self.page_tops.update(row.number for row in below)
        if before and before.columns == table.columns and before.words == table.words:  # on the next printed page
            self.page_ends.add(self.last)
            self.last = header[-1].number
            return
        # A single-record form (単票) with headings above its values: the new headings belong to the same entry.
        if below and before and len(before.entries) == 1 and table.labels and table.labels.isdisjoint(self.labels):
            self._say(OperationKind.CONTINUE, below[0], below[0])
            table.entries, table.groups = before.entries, {}
        else:
            self._propose_carries()
        self.table, self.above, self.last = table, None, header[-1].number
        self.labels |= table.labels

    def _before_header(self, row: SheetRow, has_table: bool) -> None:
        if has_table and len(filled_positions(row)) < 3 and self._say(OperationKind.LEAVE, row, row):
            self.titles |= {
                running_header_key(cell) for cell in row.cells if len(cell) > 3 and cell[-1] not in "部局課室所"
            }
            for name in filter(None, map(department_in, row.cells)):
                self.area.bands[row.number] = name

    def _foot(self, table: Table, rows: Sequence[SheetRow]) -> int:
        """Return the index at which the footer begins, or `len(rows)` if there is none.

        The footer is the one-cell rows at the end of the table that follow an empty row. A table with fewer than two
        required columns has none.
        """
        foot = at = len(rows)
        while (
            len(table.required) > 1
            and at > 1
            and len(filled_positions(rows[at - 1])) == 1
            and not is_merged_with_above(rows[at - 1])
        ):
            at -= 1
            if rows[at].number > rows[at - 1].number + 1:
                foot = at
        return foot

    def _judge(self, table: Table, row: SheetRow, below: SheetRow | None, *, is_foot: bool) -> None:
        above = self.above if row.number == self.last + 1 or is_merged_with_above(row) else None
        self.last, cells = row.number, filled_positions(row)
        if table.groups and len(cells) <= len(table.groups) + 1 and table.is_group(row, below):
            table.entries.append(row)
            self.above = None
            return
        goes_on = table.goes_on(row, above)
        why = LeftOut.TITLE if is_foot else self._why_not(table, row, cells, goes_on=bool(goes_on))
        why = self.gone if goes_on and self.gone in _ENTRIES else why
        if why and why not in self.options.taken and self._say(OperationKind.LEAVE, row, row, why):
            if why == LeftOut.TITLE and len(cells) == 1 and not NOTE.match(row.cells[cells[0]]):
                self.area.bands[row.number] = department_in(row.cells[cells[0]], is_between=True)
            if not goes_on or why == LeftOut.TITLE:
                self.above, self.gone = row if why in _ENTRIES else None, why
                if why in (LeftOut.HIDDEN, LeftOut.STRUCK):
                    table.entries.append(row)  # its department still applies to the rows below
        elif self.area.mask(OperationKind.CONTINUE, row.number):
            return
        elif goes_on and self._say(OperationKind.CONTINUE, row, row):
            self.continued.append(row)
        else:
            if goes_on is None or (goes_on and not is_merged_with_above(row)):
                self.area.strays.add(row.number)
            else:
                table.entries.append(row)
            if not goes_on and goes_on is not None and table.lacks_date(row, above):
                self.area.guesses[row.number] = (
                    f"日付のない「{summary(row)[:40]}」を1件としました。正しいか確認してください。"
                )
            self.above, self.gone = row, LeftOut.TITLE

    def _why_not(self, table: Table, row: SheetRow, cells: list[int], *, goes_on: bool) -> LeftOut | None:
        cells = [at for at in cells if not _is_unticked(row.cells[at])]
        if not cells:
            return None if goes_on else LeftOut.BLANK
        if row.is_hidden and LeftOut.HIDDEN not in self.options.taken:
            return LeftOut.HIDDEN
        if row.unstruck and LeftOut.STRUCK not in self.options.taken:
            gone = {at for at, left in row.unstruck.items() if not left.strip()}
            if len(gone.intersection(cells)) * 2 > len(cells) or not gone.isdisjoint(table.required[:1]):
                return LeftOut.STRUCK
        # in later cells, 例： only introduces a description
        leading = [row.cells[at] for at in (cells[0], *table.required[:1]) if at in cells]
        is_hint = len(cells) > 1 and not table.entries and all(_HINT.fullmatch(row.cells[at].strip()) for at in cells)
        if is_hint or any(map(EXAMPLE.match, leading)):
            return LeftOut.EXAMPLE
        if is_total([row.cells[at] for at in cells]):
            return LeftOut.TOTAL
        if leading[0] == "単位" or self._is_page_margin(table, row, cells):
            return LeftOut.TITLE
        return _lone_cell_exclusion_reason(table, row, cells[0], goes_on=goes_on) if len(cells) == 1 else None

    def _is_page_margin(self, table: Table, row: SheetRow, cells: list[int]) -> bool:
        """Return whether the row has at most three cells, each a page number, the repeated title or a
        column heading.
        """
        return len(cells) < 4 and all(
            (is_page_mark(text := row.cells[at].strip()) and not (at in table.dates and text[0].isdigit()))
            or (at in table.sources and text == table.sources[at].heading)
            or (bool(self.titles) and running_header_key(text) in self.titles)
            for at in cells
        )

    def _propose_carries(self) -> None:
        """Propose filling down the blanks of columns whose value is written once for several entries.

        A column needs a value in its first entry, and no fixed value in the options. It qualifies if no entry repeats
        the value above it, or if its blanks are all in rows where such a column is blank too. A table with an id column
        is an export, and is skipped.
        """
        table = self.table
        if table is None or any(column.attribute == "id" for column in table.columns.values()):
            return
        rows, table.entries = table.entries, table.entries[-1:]
        texts = {
            label: ["".join(row.shown(at).strip() for at in group) for row in rows]
            for label, group in table.groups.items()
            if label not in self.options.constants
        }
        gaps = {
            label: {at for at, text in enumerate(own) if not text} for label, own in texts.items() if own[:1] != [""]
        }
        once = {
            label
            for label in gaps
            if not any(
                one == other != "" and not is_merged_with_above(row) and row.number not in self.page_tops
                for (one, other), row in zip(pairwise(texts[label]), rows[1:], strict=True)
            )
        }
        with_others = {at for label in once for at in gaps[label]}
        for label, own in gaps.items():
            if own and (label in once or own <= with_others):
                for at in table.groups[label]:
                    cells = self.area.range_of(rows[min(own)].number, rows[max(own)].number, at)
                    self.area.layout.propose(OperationKind.CARRY, cells)
                number = rows[min(own)].number
                row, column = self.area.cell(number, table.groups[label][0])
                is_told = self.area.layout.applied[OperationKind.CARRY].get(row, 0) >> column & 1
                if len(own) == 1 and self.area.mask(OperationKind.CARRY, number) and not is_told:
                    self.area.guesses[number] = f"空欄の「{label}」を上の行と同じとしました。正しいか確認してください。"


def _lone_cell_exclusion_reason(table: Table, row: SheetRow, at: int, *, goes_on: bool) -> LeftOut | None:
    source, text = table.sources.get(at), row.cells[at]
    is_serial = source is not None and source.verdict == SERIAL
    is_figure = bool(_NUMBER.fullmatch(name_key(text)))
    if is_figure and (is_serial or at in table.keys or not (at in table.required or (goes_on and at in table.columns))):
        return LeftOut.BLANK
    if is_merged_with_above(row) or not table.columns:
        return None
    spans = any(table.sources.get(one) is not source for one, cell in row.covered.items() if cell.merge.left == at)
    is_band = _BULLET.match(text) and not (goes_on and at in table.columns)
    is_department = not table.groups and at in table.own and len(table.own) > 1 and _BARE.fullmatch(text)
    is_margin = source is None and at < min(table.sources)
    return LeftOut.TITLE if spans or is_band or is_department or is_serial or is_margin or NOTE.match(text) else None


def _is_unticked(text: str) -> bool:
    return text.startswith("□") and not re.search("[■☑☒✓✔]", text)
