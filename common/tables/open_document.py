"""Reads an .ods (LibreOffice Calc). The libraries that read it give no merged, hidden or struck-through cells."""

import io
import zipfile
from collections.abc import Iterator
from datetime import datetime
from typing import Any

from defusedxml import DefusedXmlException
from defusedxml.ElementTree import iterparse

from common.tables import archives, limits
from common.tables.guards import unguard
from common.tables.shapes import TableError
from common.tables.sheets import NOTHING, Book, Merge, SheetBuilder, SheetRow
from common.tables.values import moment_text

OFFICE, STYLE, TABLE, TEXT = (
    f"{{urn:oasis:names:tc:opendocument:xmlns:{name}:1.0}}" for name in ("office", "style", "table", "text")
)
_BROKEN = "LibreOfficeのファイル（.ods）として開けません。パスワードを外して保存し直してください。"
_BLANKS = {f"{TEXT}s": " ", f"{TEXT}tab": "\t", f"{TEXT}line-break": "\n"}


def read(name: str, content: bytes) -> Book:
    """TableError when it is no .ods, or too large."""
    archives.check(content, "content.xml", _BROKEN)
    try:
        with zipfile.ZipFile(io.BytesIO(content)) as archive, archive.open("content.xml") as stream:
            reader = _Reader(iterparse(stream, events=("start", "end")))
            reader.read()
    except TableError:
        raise
    except (SyntaxError, DefusedXmlException, ValueError, KeyError, RecursionError) as error:
        raise TableError(_BROKEN) from error
    return Book(name, "ods", reader.builder.sheets)


class _Reader:
    """One pass over content.xml, whose styles stand before its tables."""

    def __init__(self, events: Iterator[tuple[str, Any]]) -> None:
        self.events, self.builder = events, SheetBuilder()
        self.struck: set[str] = set()
        self.hidden: set[str] = set()

    def read(self) -> None:
        for event, element in self.events:
            if (event, element.tag) == ("end", f"{STYLE}style"):
                self._learn(element)
            elif (event, element.tag) == ("start", f"{TABLE}table"):
                merges: list[Merge] = []
                hidden = element.get(f"{TABLE}style-name") in self.hidden
                self.builder.add(element.get(f"{TABLE}name", ""), self._rows(merges), merges, hidden=hidden)

    def _learn(self, style: Any) -> None:
        for properties in style:
            if any(properties.get(f"{STYLE}text-line-through-{name}", "none") != "none" for name in ("style", "type")):
                self.struck.add(style.get(f"{STYLE}name"))
            if properties.get(f"{TABLE}display") == "false":
                self.hidden.add(style.get(f"{STYLE}name"))

    def _rows(self, merges: list[Merge]) -> Iterator[SheetRow]:
        number = 1
        for event, element in self.events:
            if (event, element.tag) == ("end", f"{TABLE}table"):
                return
            if (event, element.tag) != ("end", f"{TABLE}table-row"):
                continue
            cells, unstruck = self._cells(element, number, merges)
            hidden = element.get(f"{TABLE}visibility", "visible") != "visible"
            times = int(element.get(f"{TABLE}number-rows-repeated", 1))
            for again in range(times if cells else 0):
                yield SheetRow(number + again, list(cells), hidden, unstruck or NOTHING)
            number += times
            element.clear()

    def _cells(self, row: Any, number: int, merges: list[Merge]) -> tuple[list[str], dict[int, str]]:
        cells: list[str] = []
        unstruck: dict[int, str] = {}
        at = 0
        for cell in row:
            times = int(cell.get(f"{TABLE}number-columns-repeated", 1))
            text, left = self._texts(cell)
            if text:
                limits.check_columns(at + times)
                cells += [""] * (at - len(cells)) + [text] * times
                unstruck |= dict.fromkeys(range(at, at + times), left) if left != text else {}
            down, across = (int(cell.get(f"{TABLE}number-{way}-spanned", 1)) - 1 for way in ("rows", "columns"))
            if down or across:
                merges.append(Merge(number, at, number + down, at + across))
            at += times
        return cells, unstruck

    def _texts(self, cell: Any) -> tuple[str, str]:
        """As it is shown, and without what is struck through."""
        is_struck = cell.get(f"{TABLE}style-name") in self.struck
        if day := cell.get(f"{OFFICE}date-value"):
            text = moment_text(datetime.fromisoformat(day))
            return text, "" if is_struck else text
        lines = [list(self._runs(paragraph, is_struck)) for paragraph in cell.findall(f"{TEXT}p")]
        text = "\n".join("".join(run for run, _ in line) for line in lines)
        left = "\n".join("".join(run for run, struck in line if not struck) for line in lines)
        return unguard(text), unguard(left)

    def _runs(self, element: Any, is_struck: bool) -> Iterator[tuple[str, bool]]:
        is_struck = is_struck or element.get(f"{TEXT}style-name") in self.struck
        blanks = min(int(element.get(f"{TEXT}c", 1)), limits.MAX_COLUMNS)
        yield _BLANKS.get(element.tag, "") * blanks + (element.text or ""), is_struck
        for child in element:
            yield from self._runs(child, is_struck)
            yield child.tail or "", is_struck
