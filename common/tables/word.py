"""Reads the tables of a .docx, each as a sheet; the text between them is no part of a register."""

import io
import zipfile
from collections.abc import Iterator
from typing import Any

from docx import Document
from docx.opc.exceptions import OpcError
from docx.oxml.ns import qn

from common.tables import archives, limits
from common.tables.shapes import TableError
from common.tables.sheets import NOTHING, Book, Merge, SheetBuilder, SheetRow

_BROKEN = "Wordファイルとして開けません。Wordで開いて保存し直してください。"
_UNREADABLE = (OpcError, zipfile.BadZipFile, SyntaxError, ValueError, KeyError, AttributeError)
_BLANKS = {qn("w:br"): "\n", qn("w:cr"): "\n", qn("w:tab"): "\t"}
_OFF = ("0", "false", "off")


def read(name: str, content: bytes) -> Book:
    """TableError when it is no .docx, too large, or has no table."""
    archives.check(content, "word/document.xml", _BROKEN, most=limits.MAX_WORD_TEXT)
    builder = SheetBuilder()
    try:
        body = Document(io.BytesIO(content)).element.body
        for number, table in enumerate(_outermost(body, "w:tbl"), start=1):
            merges: list[Merge] = []
            builder.add(f"表{number}", _rows(table, merges), merges)
    except TableError:
        raise
    except _UNREADABLE as error:
        raise TableError(_BROKEN) from error
    if not builder.sheets:
        raise TableError("Wordファイルに表がありません。取り込めるのは、表に書かれた内容だけです。")
    return Book(name, "docx", builder.sheets)


def _outermost(parent: Any, tag: str) -> Iterator[Any]:
    """Also within content controls, which wrap tables, rows and cells."""
    for child in parent:
        yield from [child] if child.tag == qn(tag) else _outermost(child, tag)


def _rows(table: Any, merges: list[Merge]) -> Iterator[SheetRow]:
    above: dict[int, int] = {}  # position → which of `merges` began there last
    for number, row in enumerate(_outermost(table, "w:tr"), start=1):
        cells, unstruck = [""] * min(row.grid_before, limits.MAX_COLUMNS), {}
        for cell in _outermost(row, "w:tc"):
            at = len(cells)
            limits.check_columns(at + cell.grid_span)
            text, left = _texts(cell)
            cells += [text, *[""] * (cell.grid_span - 1)]
            if left != text:
                unstruck[at] = left
            if cell.vMerge == "continue" and at in above:
                merges[above[at]] = merges[above[at]]._replace(bottom=number)
            elif cell.vMerge or cell.grid_span > 1:
                above[at] = len(merges)
                merges.append(Merge(number, at, number, at + cell.grid_span - 1))
        yield SheetRow(number, cells, unstruck=unstruck or NOTHING)


def _texts(cell: Any) -> tuple[str, str]:
    """As it is shown, and without what is struck through. A table within the cell gives a line for each paragraph."""
    lines = [[(_text(run), _is_struck(run)) for run in _outermost(line, "w:r")] for line in _outermost(cell, "w:p")]
    text = "\n".join("".join(run for run, _ in line) for line in lines)
    return text.strip(), "\n".join("".join(run for run, struck in line if not struck) for line in lines).strip()


def _text(run: Any) -> str:
    """With the check boxes of Word's old forms, and the base text of a ruby."""
    for box in run.iter(qn("w:checkBox")):
        state = next((one for tag in ("w:checked", "w:default") for one in box.iter(qn(tag))), None)
        return "□" if state is None or state.get(qn("w:val")) in _OFF else "■"
    readings = {text for reading in run.iter(qn("w:rt")) for text in reading.iter()}
    parts = (part for part in run.iter(qn("w:t"), *_BLANKS) if part not in readings)
    return "".join(_BLANKS.get(part.tag, part.text or "") for part in parts)


def _is_struck(run: Any) -> bool:
    marks = (run.find(f"{qn('w:rPr')}/{qn(tag)}") for tag in ("w:strike", "w:dstrike"))
    return any(mark is not None and mark.get(qn("w:val")) not in _OFF for mark in marks)
