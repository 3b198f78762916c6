"""Finds the numbers that label the items of a list, as in 「1氏名、2住所」."""

import re
from itertools import pairwise

_NUMBERED = re.compile(
    r"(?:^|(?<=[、，\n]))[ \u3000]*"
    r"(?P<number>(?P<figure>\d{1,3})(?!\d|[.,，．]\d)[.．)）]?[ \u3000]*)"
    r"(?=(?P<item>\w[^、，\n]*|[（(「【][^、，\n]*))"
)


def item_numbers(text: str) -> list[tuple[int, int]]:
    """Return the (start, end) offsets of the item numbers in a numbered list.

    Return [] unless the numbers run 1, 2, 3 and so on; they may restart from 1 at the start of a line. Also return []
    if two neighbouring items have the same text, as in 「1歳児、2歳児」.
    """
    found = list(_NUMBERED.finditer(text))
    expected = 0
    for match in found:
        figure = int(match["figure"])
        starts_list = figure == 1 and text[: match.start()][-1:] in ("", "\n")
        if not (starts_list or figure == expected > 1):
            return []
        expected = figure + 1
    # in 1歳児、2歳児 the digits belong to the items
    is_counted = any(first["item"] == second["item"] for first, second in pairwise(found))
    return [] if is_counted else [match.span("number") for match in found]
