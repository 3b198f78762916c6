"""Marks the cells of a table that count something, so that a workbook can add them up."""

import re
from typing import NamedTuple

# A spreadsheet keeps fifteen digits. 約100人 and 1,000人以上 are no exact figures.
_EXACT = re.compile(
    r"(?P<digits>0|-?[1-9][0-9]{0,14}|-?[1-9][0-9]{0,2}(?:,[0-9]{3}){1,4})"
    r"(?P<unit>(?:[件人名課回円枚日通]|世帯|業務|事務|ファイル)?分?(?:（移行値）|（対象[0-9,]+人）)?)"
)


class FigureText(str):
    """A count as a page words it (1,234件). It is a text in CSV and JSON, and a number in a workbook."""

    __slots__ = ()


class Number(NamedTuple):
    value: int
    number_format: str


def number_in(cell: str) -> Number | None:
    """Return an exact figure with the format that shows it as it was worded; None for any other cell."""
    if not isinstance(cell, FigureText) or not (found := _EXACT.fullmatch(cell)):
        return None
    number_format = "0"
    if "," in found["digits"]:
        number_format = "#,##0"
    if found["unit"]:
        number_format += f'"{found["unit"]}"'
    return Number(int(found["digits"].replace(",", "")), number_format)
