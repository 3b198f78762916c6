"""Reads every sheet of an .xlsx, with each cell as Excel displays it.

openpyxl's reader is not used. It pads rows and sheets to their last formatted cell, and builds every style, name and
chart first, so its work depends on what a file claims and no budget can stop it.
"""

import re
from collections.abc import Iterator
from functools import partial
from typing import Any, NamedTuple

from openpyxl.formula.tokenizer import TokenizerError
from openpyxl.formula.translate import Translator, TranslatorError
from openpyxl.utils import column_index_from_string
from openpyxl.utils.datetime import MAC_EPOCH, WINDOWS_EPOCH, from_ISO8601, to_excel

from nerima_core.common.tables import (
    archives,
    excel_drawings,
    excel_styles,
    limits,
    number_formats,
    superscripts,
    symbols,
)
from nerima_core.common.tables.budget import Budget
from nerima_core.common.tables.controls import with_controls
from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.tables.excel_layout import COLUMN, MAIN, MERGE, ROW, WORKBOOK, SheetLayout, Workbook
from nerima_core.common.tables.formula_escaping import unescape_formula
from nerima_core.common.tables.sheets import NOTHING, Book, NonCellContent, NonCellKind, SheetBuilder, SheetRow
from nerima_core.common.tables.values import moment_text, number_text

_BROKEN = "Excelファイルとして開けません。Excelで開いて保存し直してください。"
_FORMULAS = "数式のセルがあります。計算された値を、値がないときは式そのものを文字として読み取りました。"
_UNREADABLE = (
    SyntaxError, ValueError, LookupError, TypeError, AttributeError, ArithmeticError, TokenizerError, TranslatorError,
)  # fmt: skip
# Excel's escape for a character that XML cannot contain (ECMA-376, ST_Xstring).
_ESCAPED = re.compile("_x(00(?:0[1-9A-F]|1[0-9A-F]|5F)|FFF[EF])_")
_VALUE, _FORMULA, _INLINE, _TEXT, _RUN, _FONT = (f"{MAIN}{tag}" for tag in ("v", "f", "is", "t", "r", "rPr"))
# Empty cells and rows that only have formatting, of which a sheet may have millions. One is dropped only if its
# successor states its own position, because otherwise that position is counted from its predecessor.
_BLANKS = (
    re.compile(rb'<c r="[^<>]*+(?:(?<=/)>|></c>)(?=<c r=")'),
    re.compile(rb'<row r="[^<>]*+(?:(?<=/)>|>(?:<c [^<>]*+(?:(?<=/)>|></c>))?</row>)(?=<row r=")'),
)
_FORMULA_COST = 10  # nodes charged per character of a shared formula that is translated to another cell


class _Rich(NamedTuple):
    """A cell's rich text, in full (`text`) and without its struck-through parts (`left`).

    `left[0]` applies if the cell's own font is normal, and `left[1]` if it is struck through.
    """

    text: str
    left: tuple[str, ...]
    unread: str = ""  # unexplained superscript or subscript text, from `superscripts.to_plain_text`


def read(name: str, content: bytes, budget: Budget | None = None) -> Book:
    """Read an .xlsx file into a Book. Raises TableError if it is not a valid .xlsx or is too large."""
    budget = budget or Budget()
    try:
        with archives.opened(content, WORKBOOK, archives.NO_WORKBOOK, budget) as package:
            return _Reader(package, budget).read(name)
    except TableError:
        raise
    except _UNREADABLE as error:
        raise TableError(_BROKEN) from error


class _Reader:
    def __init__(self, package: archives.Package, budget: Budget) -> None:
        self.package, self.budget, self.workbook = package, budget, Workbook(package)
        self.epoch = MAC_EPOCH if self.workbook.counts_from_1904 else WINDOWS_EPOCH
        self.styles = excel_styles.read(self._elements("styles", *excel_styles.TAGS))
        self.strings = [self._string(one) for one in self._elements("sharedStrings", f"{MAIN}si")]
        self.shared: dict[str, tuple[str, str]] = {}  # shared formulas, each with the cell that defines it
        self.has_formulas = False
        self.asides: list[NonCellContent] = []
        self.place = 0, 0  # (row, column) of the cell being read

    def _elements(self, kind: str, *tags: str) -> Iterator[Any]:
        part = self.workbook.parts.get(kind, f"xl/{kind}.xml")
        return self.package.elements(part, *tags) if part in self.package.names else iter(())

    def read(self, name: str) -> Book:
        builder = SheetBuilder(self.budget)
        for sheet in self.workbook.sheets:
            layout, self.shared, self.asides = SheetLayout(), {}, []
            builder.add(
                sheet.name,
                self._rows(sheet.part, layout),
                layout.merges,
                hidden=sheet.is_hidden,
                hidden_columns=(at for at in range(limits.MAX_COLUMNS) if layout.widths.get(at) == 0),
                asides=self.asides,
                complete=partial(self._with_drawings, sheet.part, layout),
            )
        return Book(name, "xlsx", builder.sheets, [_FORMULAS] if self.has_formulas else [])

    def _with_drawings(self, part: str, layout: SheetLayout, rows: list[SheetRow]) -> list[SheetRow]:
        controls, asides = excel_drawings.read(self.package, part, layout.widths)
        self.asides += asides
        found = with_controls(rows, controls, layout.merges, self.asides, self.budget)
        for row in found if controls else ():
            row.is_hidden = row.number in layout.hidden_rows
        return found

    def _rows(self, part: str, layout: SheetLayout) -> Iterator[SheetRow]:
        last = 0
        for element in self.package.elements(part, ROW, MERGE, COLUMN, without=_BLANKS):
            layout.note(element, self.budget)
            if element.tag == ROW and len(element) and (row := self._row(element, layout)).cells:
                if not last < row.number <= limits.LAST_ROW:
                    raise TableError(_BROKEN)
                last = row.number
                yield row

    def _row(self, element: Any, layout: SheetLayout) -> SheetRow:
        cells: list[str] = []
        unstruck, column = {}, 0
        if len(element) > limits.LAST_COLUMN:
            raise TableError(_BROKEN)
        for cell in element:
            place = cell.get("r")
            column = column_index_from_string(place.rstrip("0123456789")) if place else column + 1
            if not len(cell):
                self.budget.spend("cells")
                continue
            if column > limits.LAST_COLUMN:
                raise TableError(_BROKEN)
            style = self.styles[int(cell.get("s") or 0)]
            self.place = layout.last_row, column - 1
            value = self._value(cell, style)
            text = value if isinstance(value, str) else value.text
            if not text:
                self._note_hidden(cell)
            else:
                limits.check_columns(column)
                cells += [""] * (column - len(cells))
                cells[column - 1] = text
                if not isinstance(value, str) and value.unread:
                    self._note(NonCellKind.RAISED, value.unread)
                left = (text, "") if isinstance(value, str) else value.left
                if left[style.is_struck] != text:
                    unstruck[column - 1] = left[style.is_struck]
        return SheetRow(layout.last_row, cells, layout.last_row in layout.hidden_rows, unstruck or NOTHING)

    def _note(self, kind: NonCellKind, text: str) -> None:
        self.asides.append(NonCellContent(kind, text, *self.place))

    def _note_hidden(self, cell: Any) -> None:
        """Record a cell value that its number format hides.

        A zero is ignored, because it is hidden only for tidiness.
        """
        value = self._value(cell, excel_styles.Style())
        if value not in ("", "0"):
            self._note(NonCellKind.HIDDEN, value if isinstance(value, str) else value.text)

    def _value(self, cell: Any, style: excel_styles.Style) -> str | _Rich:
        """Return the cell's displayed text, or its formula if the file has no computed value for it."""
        kind, parts = cell.get("t", "n"), {part.tag: part for part in cell}
        typed = parts[_VALUE].text if _VALUE in parts else None
        if _FORMULA in parts:
            is_computed = bool(typed) or _INLINE in parts or (kind == "str" and _VALUE in parts)
            if formula := self._formula(parts[_FORMULA], cell.get("r"), is_wanted=not is_computed):
                self._note(NonCellKind.FORMULA, formula)
                return formula
        if _INLINE in parts:
            value = self._string(parts[_INLINE])
        elif not typed:
            return ""
        elif kind in ("n", "d", "b"):
            if number_formats.is_unsupported_format(style.number_format):
                self._note(NonCellKind.FORMAT, style.number_format)
            return self._number(typed, kind, style)
        else:
            value = self.strings[int(typed)] if kind == "s" else _unescaped(typed)
        return _styled(value, style) if style.changes_text else value

    def _number(self, typed: str, kind: str, style: excel_styles.Style) -> str:
        if kind == "b":
            return number_formats.shown_text(
                ("□■" if style.is_box else ("FALSE", "TRUE"))[int(typed)], style.number_format
            )
        if kind == "d" and style.number_format == "General":
            return moment_text(from_ISO8601(typed))
        if kind == "d":
            return number_formats.shown_number(
                to_excel(from_ISO8601(typed), self.epoch), style.number_format, self.epoch
            )
        value = float(typed) if "." in typed or "e" in typed.lower() else int(typed)
        if style.number_format == "General":
            return number_text(value)
        return number_formats.shown_number(value, style.number_format, self.epoch)

    def _formula(self, element: Any, place: str, *, is_wanted: bool) -> str:
        self.has_formulas = True
        text = f"={element.text or ''}"
        if element.get("t") == "shared":
            first, origin = self.shared.setdefault(element.get("si"), (text, place))
            if is_wanted and origin != place:
                self.budget.spend("nodes", len(first) * _FORMULA_COST)
                text = Translator(first, origin).translate_formula(place)
        return text if is_wanted else ""

    def _string(self, element: Any) -> str | _Rich:
        """Return the text of a string element without its furigana (reading aids); a `_Rich` if it has formatted runs.

        A run with no font of its own uses the cell's.
        """
        runs: list[tuple[str, bool | None]] = []
        levels, unread = {}, ""
        for part in element:
            if part.tag == _TEXT:
                runs.append((part.text or "", None))
            elif part.tag == _RUN:
                inner = {one.tag: one for one in part}
                text = inner[_TEXT].text or "" if _TEXT in inner else ""
                text = symbols.to_unicode(text, excel_styles.symbol_font(inner[_FONT])) if _FONT in inner else text
                if _FONT in inner and (level := excel_styles.vertical_alignment(inner[_FONT])):
                    levels[len(runs)] = level
                runs.append((text, excel_styles.is_struck(inner[_FONT]) if _FONT in inner else None))
        if levels:
            texts, unread = superscripts.to_plain_text([(run, levels.get(at, "")) for at, (run, _) in enumerate(runs)])
            runs = [(run, own) for run, (_, own) in zip(texts, runs, strict=True)]
        text = _unescaped("".join([run for run, _ in runs]))
        self.budget.spend("characters", len(text))
        if not runs or (len(runs) == 1 and runs[0][1] is None):
            return text
        kept = ([run for run, own in runs if not (cell if own is None else own)] for cell in (False, True))
        left = tuple(text if len(left) == len(runs) else _unescaped("".join(left)) for left in kept)
        return _Rich(text, left, unread)


def _styled(value: str | _Rich, style: excel_styles.Style) -> str | _Rich:
    if isinstance(value, str):
        return number_formats.shown_text(symbols.to_unicode(value, style.symbol_font), style.number_format)
    # Apply the cell's font only to the first character: it belongs to the first run, and the others have their own.
    text, *left = (
        number_formats.shown_text(symbols.to_unicode(one[:1], style.symbol_font) + one[1:], style.number_format)
        for one in (value.text, *value.left)
    )
    return _Rich(text, tuple(left), value.unread)


def _unescaped(text: str) -> str:
    limits.check_text(len(text))
    return unescape_formula(_ESCAPED.sub(lambda code: chr(int(code[1], 16)), text) if "_x" in text else text)
