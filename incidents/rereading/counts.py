"""Finds the numbers in a text that match a superseded count of an incident."""

import re
import unicodedata
from collections.abc import Iterable, Sequence

from incidents.cases.figures import UNITS
from incidents.models import Quantity
from incidents.models.quantities import total_persons

_FIGURE = re.compile(rf"([0-9][0-9,]{{0,12}}) ?(?={'|'.join(UNITS)})")


def figures_in(text: str) -> set[int]:
    """Return the numbers that are followed by a unit, such as the 150 of 「150名分」."""
    return {int(digits.replace(",", "")) for digits in _FIGURE.findall(unicodedata.normalize("NFKC", text))}


def replaced_figures(before: str, after: str) -> list[tuple[int, int]]:
    """Return each count that differs between two texts as (old, new), or an empty list if anything else differs."""
    old, new = (_FIGURE.split(unicodedata.normalize("NFKC", text)) for text in (before, after))
    if old[::2] != new[::2]:
        return []
    numbers = ([int(digits.replace(",", "")) for digits in pieces[1::2]] for pieces in (old, new))
    return [(first, second) for first, second in zip(*numbers, strict=True) if first != second]


def former_counts(earlier_figures: Iterable[str], counts: Sequence[Quantity]) -> set[int]:
    """Return the numbers in `earlier_figures`, an incident's former counts as text, that are no longer current.

    A number is current if it equals one of `counts` or their total of persons.
    """
    total = total_persons(counts)
    current = {total and total.value, *(row.value for row in counts)}
    return {number for words in earlier_figures for number in figures_in(words) if number not in current}
