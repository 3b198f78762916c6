"""Reads an exported file back."""

from io import BytesIO
from typing import NamedTuple

from openpyxl import load_workbook

from nerima_core.common.tables.reader import read_book
from nerima_core.common.wareki import format_date


class Row(NamedTuple):
    number: int
    cells: list[str]


class Table(NamedTuple):
    columns: list[str]
    rows: list[Row]
    encoding: str


def read_table(name, content):
    """Return the first sheet: its first row, and the others filled up to that width."""
    book = read_book(name, content)
    header, *rows = book.sheets[0].rows
    width = len(header.cells)
    filled = [Row(row.number, row.cells + [""] * (width - len(row.cells))) for row in rows]
    return Table(header.cells, filled, book.encoding)


def read_as_shown(name, content):
    """Like `read_table`, but with a workbook's dates as Excel shows them (R4.4.1) and not as 2022-04-01."""
    table = read_table(name, content)
    if table.encoding == "xlsx":
        sheet = load_workbook(BytesIO(content)).active
        for row in table.rows:
            for place, cell in enumerate(sheet[row.number]):
                if cell.is_date and cell.value:
                    day = format_date(cell.value.date(), "long" if "ggg" in cell.number_format else "short")
                    time = f" {cell.value.hour}:{cell.value.minute:02}" if "h" in cell.number_format else ""
                    row.cells[place] = day + time
    return table
