"""測定の図: how much of its target each line takes, as bars in a file of their own (templates/bench/bench.svg).

The bars of common.charts have no mark that all of them are held against.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from nerima_privacy.bench.timing import STATEMENTS, Line

ROW, HEAD = 20, 56  # heights
NAMES, WIDTH = 470, 900  # where the bars begin and end
LIMIT = 150  # how long a bar is that takes its whole target
_ROOM = 160  # behind the longest bar, for its figures


@dataclass(frozen=True)
class Bar:
    """横棒: of a line, with its height in the picture."""

    line: Line
    y: int
    length: int


@dataclass(frozen=True)
class Picture:
    """測定の図: what is over its target stands first; SQL statements, which tests hold, are left out."""

    height: int
    bars: list[Bar]
    width: int = WIDTH
    names: int = NAMES
    limit: int = NAMES + LIMIT


def drawn(lines: Sequence[Line]) -> Picture:
    """A bar for each line; one that would leave the picture ends at its edge."""
    shown = sorted((line for line in lines if line.unit != STATEMENTS), key=lambda line: -line.share)
    longest = WIDTH - NAMES - _ROOM
    bars = [Bar(line, HEAD + ROW * place, round(min(line.share * LIMIT, longest))) for place, line in enumerate(shown)]
    return Picture(HEAD + ROW * len(bars) + 8, bars)
