"""同上: a cause that repeats the one above, as the yearly table prints it, and what it stands for (domain §5.1)."""

import re
import unicodedata
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass

DITTO = "同上"
_MARKS = frozenset({DITTO, "〃", "″", "′′", "仝上", "同前", "上に同じ", "上と同じ", "上記と同じ", "上に同じく"})
_FRAME = re.compile(r"[\s()（）「」。、.・]")


@dataclass(frozen=True)
class Expanded:
    """同上の展開.

    text   the words that are meant; None for a 「同上」 with nothing above it
    above  the place (from 0) of the row whose own words they are; None where the row has words of its own
    """

    text: str | None
    above: int | None = None


def is_ditto(cause: str) -> bool:
    """Whether the cell only points at the one above, in any spelling: 「同上」, 「（同 上）。」, 「〃」."""
    text = unicodedata.normalize("NFKC", cause)
    return bool(text.strip()) and _FRAME.sub("", text) in _MARKS


def expand(causes: Iterable[str]) -> list[Expanded]:
    """What each cell means: 「同上」 goes up to the nearest words, through other 「同上」 and across kinds.

    An empty cell has no words: 「同上」 below it means nothing.
    """
    found: list[Expanded] = []
    above: int | None = None
    for place, cause in enumerate(causes):
        if not is_ditto(cause):
            above = place if cause else None
            found.append(Expanded(cause))
        else:
            found.append(Expanded(None if above is None else found[above].text, above))
    return found


def contract(causes: Sequence[str], breaks: Collection[int] = ()) -> list[str]:
    """As the table prints them: 「同上」 for a cause equal to the one above, also one of another kind.

    `breaks` are the places (from 0) of the rows that begin another printed table: they keep their words.
    """
    return [
        DITTO if place and place not in breaks and cause and cause == causes[place - 1] else cause
        for place, cause in enumerate(causes)
    ]
