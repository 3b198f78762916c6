"""Reads an .ods (LibreOffice Calc). The libraries that read it give no merged, hidden or struck-through cells."""

from collections.abc import Iterable, Iterator
from datetime import datetime
from itertools import groupby
from typing import Any

from common.tables import archives, limits
from common.tables.budget import Budget
from common.tables.guards import unguard
from common.tables.shapes import TableError
from common.tables.sheets import NOTHING, Book, Merge, SheetBuilder, SheetRow
from common.tables.values import moment_text

OFFICE, STYLE, TABLE, TEXT = (
    f"{{urn:oasis:names:tc:opendocument:xmlns:{name}:1.0}}" for name in ("office", "style", "table", "text")
)
_BROKEN = "LibreOfficeのファイル（.ods）として開けません。パスワードを外して保存し直してください。"
_BLANKS = {f"{TEXT}s": " ", f"{TEXT}tab": "\t", f"{TEXT}line-break": "\n"}
_NODE_COST = 2  # against one of Excel


def read(name: str, content: bytes, budget: Budget | None = None) -> Book:
    """TableError when it is no .ods, or too large."""
    reader = _Reader(budget or Budget())
    try:
        with archives.opened(content, "content.xml", _BROKEN, reader.budget, cost=_NODE_COST) as package:
            reader.read(package.elements("content.xml", f"{STYLE}style", f"{TABLE}table-row"))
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
    """One pass over content.xml, whose styles stand before its tables."""

    def __init__(self, budget: Budget) -> None:
        self.budget, self.builder = budget, SheetBuilder(budget)
        self.struck: set[str] = set()
        self.hidden: set[str] = set()

    def read(self, elements: Iterable[Any]) -> None:
        for table, within in groupby(elements, lambda one: archives.ancestor(one, f"{TABLE}table")):
            if table is None:
                for style in within:
                    self._learn(style)
            else:
                merges: list[Merge] = []
                hidden = table.get(f"{TABLE}style-name") in self.hidden
                self.builder.add(table.get(f"{TABLE}name", ""), self._rows(within, merges), merges, hidden=hidden)

    def _learn(self, style: Any) -> None:
        for properties in style:
            if any(properties.get(f"{STYLE}text-line-through-{name}", "none") != "none" for name in ("style", "type")):
                self.struck.add(style.get(f"{STYLE}name"))
            if properties.get(f"{TABLE}display") == "false":
                self.hidden.add(style.get(f"{STYLE}name"))

    def _rows(self, rows: Iterable[Any], merges: list[Merge]) -> Iterator[SheetRow]:
        number = 1
        for row in rows:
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
            text, left = self._texts(cell) if len(cell) or cell.get(f"{OFFICE}date-value") else ("", "")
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

    def _texts(self, cell: Any) -> tuple[str, str]:
        """As it is shown, and without what is struck through."""
        is_struck = cell.get(f"{TABLE}style-name") in self.struck
        if day := cell.get(f"{OFFICE}date-value"):
            text = moment_text(datetime.fromisoformat(day))
            return text, "" if is_struck else text
        lines = [self._runs(paragraph, is_struck, []) for paragraph in cell if paragraph.tag == f"{TEXT}p"]
        limits.check_text(sum(len(run) for line in lines for run, _ in line))
        text = "\n".join("".join(run for run, _ in line) for line in lines)
        left = "\n".join("".join(run for run, struck in line if not struck) for line in lines)
        return unguard(text), unguard(left)

    def _runs(self, element: Any, is_struck: bool, runs: list[tuple[str, bool]]) -> list[tuple[str, bool]]:
        """`runs` with those of `element` added."""
        limits.check_text(len(runs))
        is_struck = is_struck or element.get(f"{TEXT}style-name") in self.struck
        blanks = _BLANKS.get(element.tag, "") * min(int(element.get(f"{TEXT}c", 1)), limits.MAX_COLUMNS)
        self.budget.spend("nodes", _NODE_COST + len(blanks))
        runs.append((blanks + (element.text or ""), is_struck))
        for child in element:
            self._runs(child, is_struck, runs).append((child.tail or "", is_struck))
        return runs
