"""Marks exported cells that contain a count, so that they are written to a workbook as numbers that can be summed."""

import re
from typing import NamedTuple

# A spreadsheet keeps fifteen digits. 約100人 and 1,000人以上 are not exact numbers.
_EXACT = re.compile(
    r"(?P<digits>0|-?[1-9][0-9]{0,14}|-?[1-9][0-9]{0,2}(?:,[0-9]{3}){1,4})"
    r"(?P<unit>(?:[件人名課回円枚日通]|世帯|業務|事務|ファイル)?分?(?:（移行値）|（対象[0-9,]+人）)?)"
)


class FigureText(str):
    """A string that contains a formatted count (1,234件).

    It is exported as text in CSV and JSON, and as a number in Excel.
    """

    __slots__ = ()


class Number(NamedTuple):
    value: int
    number_format: str


def number_in(cell: str) -> Number | None:
    """Return the integer in a FigureText cell with an Excel number format that reproduces its text.

    Return None for any other cell, and for a count that is not exact.
    """
    if not isinstance(cell, FigureText) or not (found := _EXACT.fullmatch(cell)):
        return None
    number_format = "0"
    if "," in found["digits"]:
        number_format = "#,##0"
    if found["unit"]:
        number_format += f'"{found["unit"]}"'
    return Number(int(found["digits"].replace(",", "")), number_format)
