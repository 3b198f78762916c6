"""How the characters of a page hang together: cells, rows, and passages that run on over wrapped lines.

Cells are measured in a frame in which their text runs to the right and the next line lies below. So vertical writing,
turned pages and skewed scans need no rules of their own.
"""

import unicodedata
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from itertools import groupby, pairwise
from statistics import median, median_low

from files.blackout.characters import Character, PageText, folded_character
from files.blackout.geometry import Box, Size, around, turned

_APART = 1.6  # em between two cells; a full-width space stays inside one
_NEXT_LINE = 2.6  # em from a line to the next, at most
_PROSE = 18  # characters: a shorter line is a value in a table
_LONGEST = 8000  # characters of a passage; the dictionary takes no more at once


@dataclass(eq=False)
class Cell:
    """Characters that stand together on one line: their places in the page's list, and their boxes in the frame."""

    places: list[int]
    boxes: list[Box]
    row: list["Cell"] = field(default_factory=list, repr=False)  # from left to right, with itself
    below: list["Cell"] = field(default_factory=list, repr=False)  # the next row

    @cached_property
    def box(self) -> Box:
        """Around all of it."""
        return around(self.boxes)

    @cached_property
    def em(self) -> float:
        """The size of its characters."""
        return max(1.0, median(box.height for box in self.boxes))

    def rows_below(self) -> Iterator[list["Cell"]]:
        """From the next one down."""
        row = self.below
        while row:
            yield row
            row = row[0].below


@dataclass(frozen=True)
class Passage:
    """The folded text of one cell or of wrapped ones, with a space at each gap, and the places behind each letter."""

    text: str
    places: Sequence[tuple[int, ...]]
    cells: Sequence[Cell]

    def at(self, start: int, end: int) -> tuple[int, ...]:
        """The places of the characters of `text[start:end]`."""
        return tuple(dict.fromkeys(place for letter in self.places[start:end] for place in letter))


class Layout:
    """Of one page."""

    def __init__(self, page: PageText) -> None:
        self.page = page
        self.cells = cells_of(page.characters)

    @cached_property
    def alone(self) -> dict[Cell, Passage]:
        """Each cell by itself."""
        return {cell: self.passage([cell]) for cell in self.cells}

    @cached_property
    def passages(self) -> list[Passage]:
        """Every cell once, joined with those that seem to continue it."""
        passages, taken = [], set[Cell]()
        for cell in self.cells:
            if cell in taken:
                continue
            chain, length = [cell], len(cell.places)
            while length < _LONGEST and (following := self._continuation(chain[-1])) and following not in taken:
                chain.append(following)
                length += len(following.places)
            taken.update(chain)
            passages.append(self.passage(chain) if len(chain) > 1 else self.alone[cell])
        return passages

    def passage(self, cells: Sequence[Cell]) -> Passage:
        """These cells as one text."""
        letters: list[str] = []
        places: list[tuple[int, ...]] = []
        for cell in cells:
            for place, is_spaced in zip(cell.places, self._spaces(cell), strict=True):
                if is_spaced:
                    letters.append(" ")
                    places.append(())
                for letter in folded_character(self.page.characters[place].text):
                    if letters and unicodedata.combining(letter):  # the ﾞ of half-width kana
                        letters[-1] = unicodedata.normalize("NFC", letters[-1] + letter)[0]
                        places[-1] += (place,)
                    else:
                        letters.append(letter)
                        places.append((place,))
        return Passage("".join(letters), places, cells)

    def _spaces(self, cell: Cell) -> list[bool]:
        """Whether a space stands before each character; letters that are spread evenly have none."""
        gaps = [(after.left - before.right) / cell.em for before, after in pairwise(cell.boxes)]
        usual = median_low(gaps) if len(gaps) > 1 else 0.0
        return [False, *(gap - usual > (0.17 if self.page.how == "text" else 0.33) for gap in gaps)]

    def _continuation(self, cell: Cell) -> Cell | None:
        """The cell under a line that is as long as its neighbours."""
        box, em = cell.box, cell.em
        if self.page.characters[cell.places[-1]].text == "。" or len(cell.places) < 4:
            return None
        near = []
        for row in cell.rows_below():
            if row[0].box.middle[1] - box.middle[1] > 3 * _NEXT_LINE * em:
                break
            near += [one for one in row if one.box.left < box.right - em and one.box.right > box.left - 2 * em]
        if not near or near[0].box.middle[1] - box.middle[1] > _NEXT_LINE * em:
            return None
        following = min(near[:2], key=lambda one: (one.row is not near[0].row, abs(one.box.left - box.left)))
        is_prose = len(cell.places) >= _PROSE
        if not is_prose and (
            len(following.row) >= max(2, len(cell.row)) or abs(following.box.left - box.left) > 3 * em
        ):
            return None
        return following if box.right > following.box.right - 2.5 * em else None


def in_reading_order(characters: Sequence[Character]) -> list[Character]:
    """Row by row, with one `line` for each cell."""
    cells = enumerate(cells_of(characters))
    return [characters[place]._replace(line=line) for line, cell in cells for place in cell.places]


def cells_of(characters: Sequence[Character]) -> list[Cell]:
    """In reading order; first those that run in the page's main direction."""
    runs = [list(run) for _, run in groupby(range(len(characters)), lambda place: characters[place].line)]
    turns = [_turn(characters[run[0]].box, characters[run[-1]].box) if len(run) > 1 else None for run in runs]
    weights = Counter(turn for run, turn in zip(runs, turns, strict=True) for _ in run if turn is not None)
    order = [turn for turn, _ in weights.most_common()] or [0]
    by_turn = defaultdict(list)
    for run, turn in zip(runs, turns, strict=True):
        own = order[0] if turn is None else turn
        by_turn[own].append(Cell(run, [turned(characters[place].box, Size(0, 0), own) for place in run]))
    return [cell for turn in order for row in _rows(_levelled(by_turn[turn])) for cell in row]


def _turn(first: Box, last: Box) -> int:
    """The turn after which a run goes to the right."""
    x, y = (end - start for start, end in zip(first.middle, last.middle, strict=True))
    return (0 if x >= 0 else 180) if abs(x) >= abs(y) else (270 if y > 0 else 90)


def _levelled(runs: list[Cell]) -> list[Cell]:
    """Without the skew of a scan."""
    ends = [(run.boxes[0].middle, run.boxes[-1].middle) for run in runs if run.box.width > 5 * run.em]
    slopes = [(y1 - y0) / (x1 - x0) for (x0, y0), (x1, y1) in ends if x1 > x0]
    slope = median(slopes) if slopes else 0.0

    def level(box: Box) -> Box:
        x, y = slope * box.middle[1], -slope * box.middle[0]
        return Box(box.left + x, box.top + y, box.right + x, box.bottom + y)

    return [Cell(run.places, list(map(level, run.boxes))) for run in runs]


def _rows(runs: list[Cell]) -> list[list[Cell]]:
    lines: list[list[Cell]] = []
    for run in sorted(runs, key=lambda run: run.box.middle[1]):
        if lines and run.box.middle[1] - lines[-1][0].box.middle[1] < 0.55 * max(run.em, lines[-1][0].em):
            lines[-1].append(run)
        else:
            lines.append([run])
    rows = list(map(_cells, lines))
    for row, below in pairwise([*rows, []]):
        for cell in row:
            cell.row, cell.below = row, below
    return rows


def _cells(runs: list[Cell]) -> list[Cell]:
    """The runs of one row, cut and joined by their gaps."""
    cells: list[Cell] = []
    for run in sorted(runs, key=lambda run: run.box.left):
        for place, box in zip(run.places, run.boxes, strict=True):
            if not cells or not -2 * run.em < box.left - cells[-1].boxes[-1].right < _APART * run.em:
                cells.append(Cell([], []))
            cells[-1].places.append(place)
            cells[-1].boxes.append(box)
    return cells
