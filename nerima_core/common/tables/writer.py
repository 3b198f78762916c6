"""Writes a list as a CSV or .xlsx file that Excel can open and `read_book` can read back."""

import csv
import io
from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from typing import BinaryIO

from nerima_core.common import progress
from nerima_core.common.tables.cp932 import code_points, in_cp932, twins, units, with_windows_forms
from nerima_core.common.tables.datatypes import Replacement, Table, Written
from nerima_core.common.tables.formula_escaping import escape_formula

CSV_ENCODINGS = ("cp932", "utf-8-sig", "utf-8")
_FIRST_ROW = 2  # the header is row 1


def csv_bytes(columns: Sequence[str], rows: Iterable[Sequence[str]], encoding: str) -> Written:
    """Return the table as CSV, with formulas escaped, together with the characters that had to be replaced.

    `encoding` is "cp932", "utf-8-sig" (with the BOM that Excel needs) or "utf-8"; any other raises ValueError. In
    CP932, characters such as 〜 become their Windows equivalents, an ideographic variation sequence loses its selector,
    and any other unsupported character becomes 〓. Each replacement is reported with its row and column: equivalents in
    `twins`, losses in `replaced`.
    """
    if encoding not in CSV_ENCODINGS:
        raise ValueError(f"{encoding} is none of {CSV_ENCODINGS}")
    text = io.StringIO(newline="")
    writer = csv.writer(text, quoting=csv.QUOTE_ALL)
    written = Written(b"", [], [])
    for number, cells in enumerate(progress.tracked((columns, *progress.tracked(rows))), start=_FIRST_ROW - 1):
        if encoding == "cp932":
            cells = [_to_cp932(number, name, cell, written) for name, cell in zip(columns, cells, strict=True)]
        writer.writerow([escape_formula(cell) for cell in cells])
    return replace(written, content=text.getvalue().encode(encoding))


def write_csv(file: BinaryIO, columns: Sequence[str], rows: Iterable[Sequence[str]]) -> int:
    """Stream the table to `file` as UTF-8 CSV with a BOM, close `file`, and return the number of data rows.

    The format is that of `csv_bytes`, with formulas escaped, but the table may be of any length.
    """
    count = 0
    with io.TextIOWrapper(file, "utf-8-sig", newline="") as text:
        writer = csv.writer(text, quoting=csv.QUOTE_ALL)
        writer.writerow([escape_formula(name) for name in columns])
        for cells in rows:
            writer.writerow([escape_formula(cell) for cell in cells])
            count += 1
    return count


def xlsx_bytes(
    columns: Sequence[str],
    rows: Iterable[Sequence[str]],
    title: str = "一覧",
    conditions: Sequence[Sequence[str]] = (),
    figure_columns: Collection[str] = (),
    tally: Table | None = None,
) -> bytes:
    """Return the table as an .xlsx file. An exact `FigureText` becomes a number, a whole `DateText` a date.

    Every other cell is text, and so is later input, except in columns of such values and in `figure_columns`.
    `conditions` go on a second sheet, and `tally` on a third. Raises TableError for a cell that is too long for Excel.
    """
    from nerima_core.common.tables.workbook import ExportWorkbook  # openpyxl is seldom needed, and slow to load

    table = Table(title, columns, list(progress.tracked(rows)))
    book = ExportWorkbook()
    try:
        book.add_list(table, figure_columns)
        if conditions:
            book.add_conditions(title, conditions)
        if tally:
            book.add_tally(tally)
    finally:
        content = book.save()  # also after an error, because only saving removes the sheets' temporary files
    return content


def _to_cp932(number: int, column: str, cell: str, written: Written) -> str:
    """Return the cell's text with only CP932 characters, and record each replaced character in `written`."""
    if in_cp932(cell):
        return cell
    for character, form in twins(cell):
        written.twins.append(Replacement(number, column, character, code_points(character), form))
    cell = with_windows_forms(cell)
    if in_cp932(cell):
        return cell
    forms = list(units(cell))
    written.replaced.extend(
        Replacement(number, column, character, code_points(character), form)
        for character, form in forms
        if form != character
    )
    return "".join(form for _, form in forms)
