"""Reads an exported file back."""

import re
from datetime import date
from typing import NamedTuple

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


def days_as_listed(cells):
    """Return the cells with a workbook's dates, which are read as 2022-04-01, spelt as a list spells them: R4.4.1."""
    days = [re.fullmatch(r"[0-9]{4}-[0-9]{2}-[0-9]{2}", cell) for cell in cells]
    return [
        format_date(date.fromisoformat(cell), "short") if day else cell for cell, day in zip(cells, days, strict=True)
    ]
