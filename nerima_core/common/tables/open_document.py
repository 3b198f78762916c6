"""Reads an .ods file (LibreOffice Calc).

Existing libraries are not used, because they do not report merged, hidden or struck-through cells.
"""

import re
from collections.abc import Iterable, Iterator
from datetime import datetime
from functools import partial
from itertools import groupby
from typing import Any

from nerima_core.common.tables import archives, limits, number_formats, superscripts, symbols
from nerima_core.common.tables.budget import Budget
from nerima_core.common.tables.controls import UNREAD, Control, with_controls
from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.tables.formula_escaping import unescape_formula
from nerima_core.common.tables.sheets import NOTHING, Book, Merge, NonCellContent, NonCellKind, SheetBuilder, SheetRow

OFFICE, STYLE, TABLE, TEXT, FORM, DRAW = (
    f"{{urn:oasis:names:tc:opendocument:xmlns:{name}:1.0}}"
    for name in ("office", "style", "table", "text", "form", "drawing")
)
_ROW, _COLUMN, _SHAPES = (f"{TABLE}{name}" for name in ("table-row", "table-column", "shapes"))
_BOXES = (f"{FORM}checkbox", f"{FORM}radio")
_X, _Y = (f"{{urn:oasis:names:tc:opendocument:xmlns:svg-compatible:1.0}}{name}" for name in "xy")
_PIXELS = {"cm": 37.8, "mm": 3.78, "in": 96, "pt": 4 / 3}
_WITHOUT_DAY = re.compile(r"\D*(?:\d+|元)\s*年(?:\s*\d+\s*月)?[^\d日]*|[RHS]\d+(?:[./]\d+)?|\d{4}(?:[./-]\d\d?)?")
_AROUND_DAY = re.compile(r"([^\dA-Za-z]*).*\d(?:日?\s*[（(]?[月火水木金土日](?:曜日?)?[)）]|日)?([^\dA-Za-z]*)")
_BROKEN = "LibreOfficeのファイル（.ods）として開けません。パスワードを外して保存し直してください。"
_BLANKS = {f"{TEXT}s": " ", f"{TEXT}tab": "\t", f"{TEXT}line-break": "\n"}
_NODE_COST = 2  # budget cost of one XML node; a node of an Excel file costs 1
_Run = tuple[str, bool, str]  # the text, whether it is struck through, and its superscript or subscript level


def read(name: str, content: bytes, budget: Budget | None = None) -> Book:
    """Read the sheets of an .ods file. Raises TableError if the file is not a valid .ods or is too large."""
    reader = _Reader(budget or Budget())
    try:
        with archives.opened(content, "content.xml", _BROKEN, reader.budget, cost=_NODE_COST) as package:
            reader.read(package.elements("content.xml", f"{STYLE}style", _ROW, _COLUMN, _SHAPES, *_BOXES))
    except TableError:
        raise
    except (SyntaxError, ValueError) as error:
        raise TableError(_BROKEN) from error
    return Book(name, "ods", reader.builder.sheets)


def _count(element: Any, name: str) -> int:
    count = int(element.get(f"{TABLE}number-{name}", 1))
    if count < 1:
        raise ValueError(name)
    return count


class _Reader:
    """A single-pass reader of an .ods file's content.xml, in which the styles come before the tables."""

    def __init__(self, budget: Budget) -> None:
        self.budget, self.builder = budget, SheetBuilder(budget)
        self.struck: set[str] = set()
        self.hidden: set[str] = set()
        self.fonts: dict[str, str] = {}  # style name → font, for the styles that use a symbol font
        self.levels: dict[str, str] = {}  # style name → level, for superscript and subscript styles

    def read(self, elements: Iterable[Any]) -> None:
        for table, within in groupby(elements, lambda one: archives.ancestor(one, f"{TABLE}table")):
            if table is None:
                for style in within:
                    self._record_style(style)
            else:
                self._add(table, within)

    def _add(self, table: Any, elements: Iterable[Any]) -> None:
        merges: list[Merge] = []
        self.asides: list[NonCellContent] = []
        self.controls: list[Control] = []
        self.boxes: dict[str, tuple[bool, str]] = {}
        self.hidden_columns: set[int] = set()
        self.builder.add(
            table.get(f"{TABLE}name", ""),
            self._rows(elements, merges),
            merges,
            hidden=table.get(f"{TABLE}style-name") in self.hidden,
            hidden_columns=self.hidden_columns,
            asides=self.asides,
            complete=partial(
                with_controls, controls=self.controls, merges=merges, asides=self.asides, budget=self.budget
            ),
        )

    def _record_style(self, style: Any) -> None:
        for properties in style:
            if any(properties.get(f"{STYLE}text-line-through-{name}", "none") != "none" for name in ("style", "type")):
                self.struck.add(style.get(f"{STYLE}name"))
            if properties.get(f"{TABLE}display") == "false":
                self.hidden.add(style.get(f"{STYLE}name"))
            if symbols.is_symbol_font(font := properties.get(f"{STYLE}font-name", "")):
                self.fonts[style.get(f"{STYLE}name")] = font
            if (lift := properties.get(f"{STYLE}text-position", "0"))[:1] != "0":
                self.levels[style.get(f"{STYLE}name")] = (
                    superscripts.DOWN if lift.startswith(("sub", "-")) else superscripts.UP
                )

    def _only_rows(self, elements: Iterable[Any]) -> Iterator[Any]:
        """Yield the row elements, and record the hidden columns, shapes and checkboxes that come before them."""
        column = 0
        for one in elements:
            if one.tag == _ROW:
                yield one
            elif one.tag == _COLUMN:
                first, column = column, column + _count(one, "columns-repeated")
                if one.get(f"{TABLE}visibility", "visible") != "visible":
                    self.hidden_columns.update(range(first, min(column, limits.MAX_COLUMNS)))
            elif one.tag == _SHAPES:
                self._collect_floating_objects(one, 0, None)
            elif one.tag in _BOXES:
                is_ticked = one.get(f"{FORM}current-state") == "checked" or one.get(f"{FORM}current-selected") == "true"
                key = one.get(f"{FORM}id") or one.get("{http://www.w3.org/XML/1998/namespace}id")
                self.boxes[key] = is_ticked, one.get(f"{FORM}label", "")

    def _collect_floating_objects(self, parent: Any, row: int, column: int | None) -> None:
        """Collect the comments, form controls and shapes under `parent`.

        `column` is None for objects that are anchored to the page and not to a cell.
        """
        for one in parent:
            if one.tag == f"{DRAW}g":
                self._collect_floating_objects(one, row, column)
            elif one.tag == f"{DRAW}control":
                box = self.boxes.get(one.get(f"{DRAW}control"))
                if box and column is not None:
                    self.controls.append(Control(row, column, *box, _pixels(one.get(_X)), _pixels(one.get(_Y))))
                else:
                    self.asides.append(
                        NonCellContent(NonCellKind.PICTURE, "□■"[box[0]] + box[1] if box else UNREAD, row, column)
                    )
            elif one.tag == f"{OFFICE}annotation" or one.tag.startswith(DRAW):
                text = "\n".join("".join(line.itertext()) for line in one.iter(f"{TEXT}p")).strip()
                kind = NonCellKind.NOTE if one.tag.startswith(OFFICE) else NonCellKind.TEXT_BOX
                self.asides.append(NonCellContent(kind if text else NonCellKind.PICTURE, text or "（図）", row, column))

    def _rows(self, rows: Iterable[Any], merges: list[Merge]) -> Iterator[SheetRow]:
        number = 1
        for row in self._only_rows(rows):
            cells, unstruck = self._cells(row, number, merges)
            times = _count(row, "rows-repeated")
            if cells:
                self.budget.spend("repeated", times - 1)
                hidden = row.get(f"{TABLE}visibility", "visible") != "visible"
                yield from (SheetRow(number + at, list(cells), hidden, unstruck or NOTHING) for at in range(times))
            number += times
            if number > 2**31:  # LibreOffice's largest sheets have 2**24 rows
                raise ValueError(number)

    def _cells(self, row: Any, number: int, merges: list[Merge]) -> tuple[list[str], dict[int, str]]:
        cells: list[str] = []
        unstruck: dict[int, str] = {}
        at = 0
        for cell in row:
            times = _count(cell, "columns-repeated")
            text, left = self._texts(cell, number, at) if len(cell) or cell.get(f"{OFFICE}date-value") else ("", "")
            if len(cell) > 1 or (len(cell) and cell[0].tag != f"{TEXT}p"):
                self._collect_floating_objects(cell, number, at)
            if text:
                limits.check_columns(at + times)
                cells += [""] * (at - len(cells)) + [text] * times
                unstruck |= dict.fromkeys(range(at, at + times), left) if left != text else {}
            else:
                self.budget.spend("elements")
            down, across = _count(cell, "rows-spanned") - 1, _count(cell, "columns-spanned") - 1
            if down or across:
                self.budget.spend("ranges")
                merges.append(Merge(number, at, number + down, at + across))
            at += times
        return cells, unstruck

    def _texts(self, cell: Any, row: int, column: int) -> tuple[str, str]:
        """Return the cell's displayed text, and that text without its struck-through parts."""
        is_struck = cell.get(f"{TABLE}style-name") in self.struck
        font = self.fonts.get(cell.get(f"{TABLE}style-name"), "")
        lines = [self._runs(paragraph, is_struck, font, []) for paragraph in cell if paragraph.tag == f"{TEXT}p"]
        limits.check_text(sum(len(run[0]) for line in lines for run in line))
        for line in lines if self.levels else ():
            texts, unread = superscripts.to_plain_text([(run, level) for run, _, level in line])
            line[:] = [(text, *run[1:]) for text, run in zip(texts, line, strict=True)]
            self.asides += [NonCellContent(NonCellKind.RAISED, unread, row, column)] * bool(unread)
        text = "\n".join("".join(run[0] for run in line) for line in lines)
        if day := cell.get(f"{OFFICE}date-value"):
            text = _date(text.strip(), datetime.fromisoformat(day))
            return text, "" if is_struck else text
        if (number := cell.get(f"{OFFICE}value")) and number != text:
            text = number_formats.in_full(text, value := float(number))
            if re.search(r"[\d千万]", text) and abs(value) >= 10 ** min(len(re.findall(r"\d", text)), 300):
                self.asides.append(
                    NonCellContent(NonCellKind.FORMAT, text, row, column)
                )  # the value has more digits than the cell shows
            return unescape_formula(text), "" if is_struck else unescape_formula(text)
        left = "\n".join("".join(run for run, struck, _ in line if not struck) for line in lines)
        return unescape_formula(text), unescape_formula(left)

    def _runs(self, element: Any, is_struck: bool, font: str, runs: list[_Run]) -> list[_Run]:
        """Append the text runs of `element` and its descendants to `runs`, and return `runs`."""
        limits.check_text(len(runs))
        is_struck = is_struck or element.get(f"{TEXT}style-name") in self.struck
        blanks = _BLANKS.get(element.tag, "") * min(int(element.get(f"{TEXT}c", 1)), limits.MAX_COLUMNS)
        self.budget.spend("nodes", _NODE_COST + len(blanks))
        font = self.fonts.get(name, "") if (name := element.get(f"{TEXT}style-name")) else font
        text, level = element.text or "", self.levels.get(name, "")
        runs.append((blanks + (symbols.to_unicode(text, font) if font else text), is_struck, level))
        for child in element:
            self._runs(child, is_struck, font, runs).append(
                (symbols.to_unicode(child.tail or "", font), is_struck, level)
            )
        return runs


def _date(shown: str, moment: datetime) -> str:
    """Return a date cell's text as an ISO date, keeping the words around it, as `number_formats` does for Excel.

    A cell that shows no day, only a year or month, is returned as shown.
    """
    if _WITHOUT_DAY.fullmatch(shown[:100]):
        return shown
    around = _AROUND_DAY.fullmatch(shown[:100])
    is_timed = not shown or re.search("[:時]", shown)
    day = moment if is_timed else datetime.combine(moment, datetime.min.time())
    return number_formats.whole_day(day, *(around.groups() if around else ()))


def _pixels(length: str | None) -> float:
    found = re.fullmatch(r"(-?\d+(?:\.\d+)?)(cm|mm|in|pt)", length or "")
    return float(found[1]) * _PIXELS[found[2]] if found else 0
