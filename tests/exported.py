"""Reads an exported file back."""

from typing import NamedTuple

from nerima_core.common.tables.reader import read_book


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
