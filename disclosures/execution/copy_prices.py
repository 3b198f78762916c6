"""Counts and prices copies, so that the letter, the case page and the receipt agree."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import NamedTuple

from disclosures.models import Document, Execution, FeeSchedule, Method


@dataclass(frozen=True)
class Quantity:
    """An amount of copies in sheets and discs.

    `sheets` includes `colour_sheets`. The fields are named as on Execution.
    """

    sheets: int = 0
    colour_sheets: int = 0
    discs: int = 0

    def __add__(self, other: Quantity) -> Quantity:
        return Quantity(self.sheets + other.sheets, self.colour_sheets + other.colour_sheets, self.discs + other.discs)

    def __bool__(self) -> bool:
        return bool(self.sheets or self.discs)

    def __str__(self) -> str:
        if self.is_plain:
            return f"{self.sheets:,}枚" if self.sheets else ""
        return "、".join(f"{line.medium}{line.number:,}枚" for line in price_lines(self, None))

    @property
    def is_plain(self) -> bool:
        return not (self.colour_sheets or self.discs)


class PriceLine(NamedTuple):
    """The number of copies in one medium, with the unit price in yen.

    `price` is None if the municipality has set none.
    """

    medium: str
    number: int
    price: int | None


def quantity_of(document: Document, sheets: int | None) -> Quantity:
    """Return the Quantity for copying the document.

    `sheets` is its copy's sheet count, which may differ from the entered one.
    """
    sheets = sheets or 0
    return Quantity(sheets, min(document.colour_pages or 0, sheets), document.discs or 0)


def handed_quantity(execution: Execution) -> Quantity:
    return Quantity(execution.sheets or 0, execution.colour_sheets or 0, execution.discs or 0)


def total_of(quantities: Iterable[Quantity]) -> Quantity:
    """Return the sum of the quantities, or an empty Quantity if any of them is empty, meaning not counted."""
    counted = list(quantities)
    return sum(counted, Quantity()) if all(counted) else Quantity()


def price_lines(quantity: Quantity, schedule: FeeSchedule | None) -> list[PriceLine]:
    lines = [
        PriceLine("白黒", quantity.sheets - quantity.colour_sheets, schedule.sheet_cost if schedule else None),
        PriceLine("カラー", quantity.colour_sheets, schedule.colour_cost if schedule else None),
        PriceLine("光ディスク", quantity.discs, schedule.disc_cost if schedule else None),
    ]
    return [line for line in lines if line.number]


def cost_of(quantity: Quantity, schedule: FeeSchedule | None, method: str = Method.COPY) -> int | None:
    """Return the cost in yen of making the copies, or None if a needed count or unit price is missing.

    Viewing costs 0, and online delivery is charged only for discs.
    """
    if method == Method.READING or (method == Method.ONLINE and not quantity.discs):
        return 0
    lines = price_lines(Quantity(discs=quantity.discs) if method == Method.ONLINE else quantity, schedule)
    costs = [line.number * line.price for line in lines if line.price is not None]
    return sum(costs) if lines and len(costs) == len(lines) else None
