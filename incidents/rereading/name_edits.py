"""Tells the removal of a name from a real edit. Whoever only removes a name has not checked the text's facts."""

import re

from nerima_core.files.likely_names import find_names
from nerima_core.printing.prose.placeholders import alphanumerics

_LONGEST_SUBSTITUTE = 12  # letters that may take a name's place, such as 「区内にお住まいの方」


def words_around_names(text: str) -> list[str]:
    """Split a text at its likely names, each with the particle after it, and return each piece's letters and digits."""
    names = "|".join(map(re.escape, sorted(find_names(text), key=len, reverse=True)))
    pieces = re.split(f"(?:{names})[ぁ-ん]{{0,3}}", text) if names else [text]
    return [alphanumerics(piece) for piece in pieces]


def is_reworded(before: str, after: str) -> bool:
    """Return whether the text changed in more than its punctuation, its spaces and its likely names."""
    rest = alphanumerics(after)
    if rest == alphanumerics(before):
        return False
    first, *others = words_around_names(before)
    if not others or not rest.startswith(first):
        return True
    rest = rest.removeprefix(first)
    for piece in others:
        position = rest.find(piece)
        if not 0 <= position <= _LONGEST_SUBSTITUTE:
            return True
        rest = rest[position + len(piece) :]
    return len(rest) > (0 if others[-1] else _LONGEST_SUBSTITUTE)
