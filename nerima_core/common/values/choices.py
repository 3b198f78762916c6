"""Reads a text that names several choices, such as 紙・電子."""

import re
from collections.abc import Callable, Sequence

_SEPARATORS = frozenset("、,，;；・･/／\n")
_PIECES = re.compile("([（()）、,，;；・･/／\n])")
_LONGEST_CHOICE = 200  # characters


def listed_choices(text: str, is_known: Callable[[str], bool] | None = None) -> list[str]:
    """Split the text into choices at the separators outside brackets.

    A choice that `is_known` accepts stays whole, even if it contains a separator.
    """
    pieces = [piece for piece in _PIECES.split(text) if piece]
    items = [""]
    depth = 0
    position = 0
    while position < len(pieces):
        if is_known and not items[-1].strip():
            length = _known_length(pieces[position : position + _LONGEST_CHOICE], is_known)
            if length:
                items[-1] = "".join(pieces[position : position + length])
                position += length
                continue
        piece = pieces[position]
        position += 1
        depth = max(0, depth + (piece in "（(") - (piece in "）)"))
        if piece in _SEPARATORS and not depth:
            items.append("")
        else:
            items[-1] += piece
    return [item.strip() for item in items if item.strip()]


def _known_length(pieces: Sequence[str], is_known: Callable[[str], bool]) -> int:
    """Return how many leading pieces make up the longest choice that `is_known` accepts; 0 if there is none."""
    words = ""
    longest = 0
    for length, piece in enumerate(pieces, start=1):
        words += piece
        if piece == "\n" or len(words) > _LONGEST_CHOICE:
            break
        if is_known(words):
            longest = length
    return longest
