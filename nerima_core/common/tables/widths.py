"""Measures how wide a table's columns must be for their texts."""

from collections.abc import Sequence
from math import ceil

NARROW = 8
WIDE = 44
_SAMPLE = 500  # the number of rows that are measured, spread over the table


def measure_columns(rows: Sequence[Sequence[str]], column_count: int) -> list[int]:
    """Return the width of each column's longest line, in half-width characters and at most WIDE."""
    longest = [0] * column_count
    for cells in rows[:: len(rows) // _SAMPLE + 1]:
        for position, cell in enumerate(cells):
            longest[position] = max(longest[position], measure_text(cell))
    return longest


def measure_text(text: str) -> int:
    """Return the width of the text's longest line, in half-width characters and at most WIDE."""
    return min(WIDE, max(_measure_line(line[:WIDE]) for line in text.split("\n")))


def count_lines(text: str, width: int) -> int:
    """Return the number of lines that the text takes in a column of `width` half-width characters."""
    if 2 * len(text) <= width and "\n" not in text:
        return 1
    return sum(max(ceil(_measure_line(line) / width), 1) for line in text.split("\n"))


def _measure_line(line: str) -> int:
    # In CP932 a character has as many bytes as it is wide, which is far quicker to count than its Unicode width.
    return len(line.encode("cp932", "replace"))
