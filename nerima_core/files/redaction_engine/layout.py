"""Groups the characters of a page into cells, rows, and passages that continue over wrapped lines.

A character's "place" is its index in the page's character list. Cells are measured in a rotated frame in which their
text runs to the right and the next line lies below. So vertical writing, rotated pages and skewed scans need no special
cases.
"""

import re
import unicodedata
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import groupby, pairwise, product, takewhile
from statistics import median, median_low

from nerima_core.files.redaction_engine.characters import PageText, comparable, folded, folded_character
from nerima_core.files.redaction_engine.geometry import Box, Size, bounding_box, turned
from nerima_core.files.redaction_engine.patterns import HIRAGANA, KANJI, KATAKANA

KANA = KATAKANA + HIRAGANA
EDGE = 3  # cells at each end of a page whose text may cross the page break; some will be the page number or a header
_SPACED = re.compile(rf"(?<![{KANJI}{KATAKANA}])[{KANJI}{KANA}](?: [{KANJI}{KANA}]){{2,}}")
_SPREAD = 5  # em between two letters of a spaced word, at most
_APART = 1.6  # em between two cells; a full-width space stays inside one
_NEXT_LINE = 2.6  # em from a line to the next, at most
_PROSE = 18  # characters: a shorter line is a value in a table
_LONGEST = 8000  # maximum characters in a passage; the dictionary's tokenizer limits its input


@dataclass(eq=False)
class Cell:
    """A run of adjacent characters on one line.

    `places` are their indexes in the page's character list. `boxes` are rotated so that the text runs to the right.
    """

    places: list[int]
    boxes: list[Box]
    turn: int  # clockwise degrees from the page to the frame
    # the cells of its row from left to right, including this one
    row: list[Cell] = field(default_factory=list, repr=False)
    below: list[Cell] = field(default_factory=list, repr=False)  # the next row

    @cached_property
    def box(self) -> Box:
        """The bounding box of the cell's characters."""
        return bounding_box(self.boxes)

    @cached_property
    def em(self) -> float:
        """The cell's font size, taken as the median height of its characters."""
        return max(1.0, median(box.height for box in self.boxes))

    def next_lines(self) -> Iterator[list[Cell]]:
        """Yield the lines below this run of text that are close enough to be its wrapped continuation."""
        reach = self.box.middle[1] + _NEXT_LINE * self.em
        return takewhile(lambda row: row[0].box.middle[1] <= reach, self.rows_below())

    def rows_below(self) -> Iterator[list[Cell]]:
        """Yield every row below the cell, nearest first."""
        row = self.below
        while row:
            yield row
            row = row[0].below


@dataclass(frozen=True)
class Passage:
    """The normalized text of one or more cells, with a space at each gap within a cell but none between cells.

    `places` gives, for each letter of `text`, the indexes of the page's characters that it came from.
    """

    text: str
    places: Sequence[tuple[int, ...]]
    cells: Sequence[Cell]

    def at(self, start: int, end: int) -> tuple[int, ...]:
        """Return the indexes in the page's character list of the characters of `text[start:end]`."""
        return tuple(dict.fromkeys(place for letter in self.places[start:end] for place in letter))

    @cached_property
    def comparable(self) -> str:
        """The passage's text with letter case and kana normalized, for searching."""
        return comparable(self.text)

    @cached_property
    def offsets(self) -> dict[int, int]:
        """A dict from a character's index in the page to its offset in `text`."""
        return {place: offset for offset, letter in enumerate(self.places) for place in letter}


class Layout:
    """The text layout of one page. `tails` are the previous page's last lines, and `heads` the next page's first."""

    def __init__(self, page: PageText, tails: Sequence[str] = (), heads: Sequence[str] = ()) -> None:
        self.page, self._tails, self._heads = page, tails, heads
        self.letters = folded("".join(one.text for one in page.characters))
        self.alphabet = set(comparable("".join((self.letters, *tails, *heads))))

    @cached_property
    def cells(self) -> list[Cell]:
        """The page's cells (runs of adjacent characters) in reading order."""
        return cells_of(self.page)

    @cached_property
    def cell_at(self) -> dict[int, Cell]:
        """A dict from a character's index in the page to the cell that contains it."""
        return {place: cell for cell in self.cells for place in cell.places}

    @cached_property
    def ruby(self) -> set[Cell]:
        """The cells that are ruby (ふりがな): small kana just above a line. Running text skips them."""
        return {
            cell
            for cell in self.cells
            if any(cell.em < 0.75 * one.em and one.box.top - cell.box.bottom < one.em / 2 for one in cell.below)
            and re.fullmatch(f"[{KANA} ・]+", self.alone[cell].text)
        }

    @cached_property
    def whole(self) -> Passage:
        """The whole page as one passage, without its ruby (ふりがな)."""
        return self.passage([cell for cell in self.cells if cell not in self.ruby])

    @cached_property
    def page_break_passages(self) -> list[Passage]:
        """Passages that join the page's first and last cells to lines of the previous and next page.

        The letters from the other page have no character indexes: their entries in `places` are empty or missing.
        """
        own = [self.alone[cell] for cell in self.cells if cell.turn == self.cells[0].turn]
        joins = (*product(self._tails, own[:EDGE], [""]), *product([""], own[-EDGE:], self._heads))
        return [Passage(a + one.text + b, [*[()] * len(a), *one.places], one.cells) for a, one, b in joins]

    @cached_property
    def upright(self) -> list[Passage]:
        """The texts obtained by reading a page's widely spaced letters at right angles to its main direction.

        The positions of such letters do not show whether they run across or down. Text that does run at right angles is
        included, since the other half of a name may be such a letter.
        """
        main = self.cells[0].turn if self.cells else 0
        loose = [
            (place, self.page.characters[place].box)
            for cell in self.cells
            if len(cell.places) < _PROSE or not re.search("[、。のをには]", self.alone[cell].text)
            for at, place in enumerate(cell.places)
            if (cell.turn - main) % 180
            or all(b.left - a.right > 0.15 * cell.em for a, b in pairwise(cell.boxes[max(0, at - 1) : at + 2]))
        ]
        return [
            self.passage(cells)
            # 270 is vertical writing, or a page on its side
            for turn in ((0, 180) if main == 270 else ((main + 270) % 360,))
            for row in _rows([Cell([at], [turned(box, Size(0, 0), turn)], turn) for at, box in loose], self.page)
            for cells in _split_at_wide_gaps(row)
        ]

    @cached_property
    def spread(self) -> list[Passage]:
        """The page's letter-spaced words, such as 「山 田 太 郎」, each as a Passage with the spaces removed.

        Letters that adjoin the word without a space are included.
        """
        found = []
        for cells in (some for cell in self.cells if cell is cell.row[0] for some in _split_at_wide_gaps(cell.row)):
            line = Cell([at for one in cells for at in one.places], [box for one in cells for box in one.boxes], 0)
            text = self.passage([line], has_every_gap=len(line.places) < _PROSE)
            for word in _SPACED.finditer(text.text):
                start, end = text.text.rfind(" ", 0, word.start()) + 1, f"{text.text} ".find(" ", word.end())
                places = [own for own in text.places[start:end] if own]
                found.append(Passage(text.text[start:end].replace(" ", ""), places, cells))
        return found

    def lines_of(self, places: Sequence[int]) -> list[Cell]:
        """Group the characters of a word into one new Cell for each line, ignoring the cells that they belong to."""
        boxes = [self.page.characters[place].box for place in places]
        is_upright = any(len(places) > 1 and set(places) <= one.offsets.keys() for one in self.upright)
        turn = _turn(boxes[0], boxes[-1]) if is_upright else self.cell_at[places[0]].turn
        lines: list[Cell] = []
        for place, box in zip(places, (turned(one, Size(0, 0), turn) for one in boxes), strict=True):
            if not lines or abs(box.middle[1] - lines[-1].boxes[-1].middle[1]) > box.height / 2:
                lines.append(Cell([], [], turn))
            lines[-1].places.append(place)
            lines[-1].boxes.append(box)
        return lines

    @cached_property
    def alone(self) -> dict[Cell, Passage]:
        """A dict from each cell to a passage of that cell alone."""
        return {cell: self.passage([cell]) for cell in self.cells}

    @cached_property
    def passages(self) -> list[Passage]:
        """The page's passages: each cell appears once, joined with the cells that seem to continue it."""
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

    def passage(self, cells: Sequence[Cell], *, has_every_gap: bool = False) -> Passage:
        """Join the cells into one Passage. With `has_every_gap`, evenly spread letters get spaces between them too."""
        letters: list[str] = []
        places: list[tuple[int, ...]] = []
        for cell in cells:
            for place, is_spaced in zip(cell.places, self._spaces(cell, has_every_gap), strict=True):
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

    def _spaces(self, cell: Cell, has_every_gap: bool) -> list[bool]:
        """Return, for each character of the cell, whether a space precedes it.

        Evenly spread letters get no spaces unless `has_every_gap` is set.
        """
        gaps = [(after.left - before.right) / cell.em for before, after in pairwise(cell.boxes)]
        usual = median_low(gaps) if len(gaps) > 1 and not has_every_gap else 0.0
        return [False, *(gap - usual > (0.17 if self.page.how == "text" else 0.33) for gap in gaps)]

    def is_ruled(self, cell: Cell, reach: float) -> bool:
        """Return whether a ruled line lies within `reach` em after the cell, or before it if `reach` is negative."""
        x, y = self.page.characters[cell.places[-1 if reach > 0 else 0]].box.middle
        across, down = turned(Box(1, 0, 1, 0), Size(0, 0), -cell.turn).middle
        end = x + across * reach * cell.em, y + down * reach * cell.em
        return any(rule.parts((x, y), end) for rule in self.page.rules)

    def _continuation(self, cell: Cell) -> Cell | None:
        """Return the cell below in which this cell's text seems to continue after a line wrap, or None."""
        following = _cell_below(cell, self.ruby)
        length = len(cell.places)
        if not following or cell in self.ruby or length < 2 or self.page.characters[cell.places[-1]].text == "。":
            return None
        is_prose = length >= _PROSE
        # a ruled line ends the text, except for prose on lined paper
        if _has_rule_between(self.page, cell.places[0], following.places[0]):
            return following if is_prose and len(cell.row) == len(following.row) == 1 else None
        # a Latin word wraps as a whole, so the line may end early
        is_word = self.page.characters[following.places[0]].text.isascii()
        if self.is_ruled(cell, 2.8 + is_word * min(6, following.box.width / cell.em)):
            return following
        is_next_record = len(following.row) >= max(2, len(cell.row))
        if not is_prose and (length < 4 or is_next_record or abs(following.box.left - cell.box.left) > 3 * cell.em):
            return None
        return following if cell.box.right > following.box.right - 2.5 * cell.em else None


def in_reading_order(page: PageText) -> PageText:
    """Return a copy of the page with its characters in reading order and one `line` number for each cell."""
    cells = enumerate(cells_of(page))
    return replace(
        page, characters=[page.characters[at]._replace(line=line) for line, cell in cells for at in cell.places]
    )


def _split_at_wide_gaps(row: Sequence[Cell]) -> Iterator[Sequence[Cell]]:
    """Split the row at the gaps that are too wide to lie inside a letter-spaced word."""
    cuts = [at for at, (a, b) in enumerate(pairwise(row), 1) if b.box.left - a.box.right > _SPREAD * a.em]
    return (row[start:end] for start, end in pairwise([0, *cuts, len(row)]))


def _cell_below(cell: Cell, ruby: set[Cell]) -> Cell | None:
    box, em = cell.box, cell.em
    for row in cell.next_lines():
        lines = (one for one in row if one not in ruby)
        if near := [one for one in lines if one.box.left < box.right - em and one.box.right > box.left - em / 2]:
            return min(near, key=lambda one: abs(one.box.left - box.left))
    return None


def _has_rule_between(page: PageText, one: int, other: int) -> bool:
    ends = page.characters[one].box.middle, page.characters[other].box.middle
    return any(rule.parts(*ends) for rule in page.rules)


def _is_ruby(page: PageText, one: int, other: int) -> bool:
    """Return whether one of two adjacent characters is ruby (ふりがな): a half-size kana beside a kanji."""
    small, large = page.characters[one], page.characters[other]
    if small.box.height > large.box.height:
        small, large = large, small
    is_half = small.box.height < 0.65 * large.box.height and small.box.width < 0.65 * large.box.width
    return is_half and bool(re.match(f"[{KANA}][{KANJI}]", small.text + large.text))


def cells_of(page: PageText) -> list[Cell]:
    """Group the page's characters into cells, in reading order. Cells in the page's main direction come first."""
    characters = page.characters
    runs = [list(run) for _, run in groupby(range(len(characters)), lambda place: characters[place].line)]
    turns = [_turn(characters[run[0]].box, characters[run[-1]].box) if len(run) > 1 else None for run in runs]
    weights = Counter(turn for run, turn in zip(runs, turns, strict=True) for _ in run if turn is not None)
    order = [turn for turn, _ in weights.most_common()] or [0]
    by_turn = defaultdict(list)
    directed = [(run, turn) for run, turn in zip(runs, turns, strict=True) if turn is not None]
    crossing = [(run, turn) for run, turn in directed if turn != order[0]]
    for run, turn in zip(runs, turns, strict=True):
        own = order[0] if turn is None else turn
        # A lone 誠 under a vertical 野口 is vertical too, unless a row is nearer.
        if turn is None and _in_line_with(page, run[0], crossing):
            own = min(_in_line_with(page, run[0], directed))[1]
        by_turn[own].append(Cell(run, [turned(characters[place].box, Size(0, 0), own) for place in run], own))
    return [cell for turn in order for row in _rows(_deskewed(by_turn[turn]), page) for cell in row]


def _in_line_with(page: PageText, place: int, runs: Sequence[tuple[list[int], int]]) -> list[tuple[float, int]]:
    """Return (distance, rotation) for each nearby run of text that a PDF page's lone character could begin or end.

    `place` is the character's index in the page. Each of `runs` is (character indexes, rotation).
    """
    box = page.characters[place].box
    reach = box.grown(_APART * max(box.width, box.height))
    near = []
    for end, turn in ((end, turn) for run, turn in runs for end in (run[0], run[-1])):
        if page.characters[end].box.overlaps_box(reach):
            own, other = (turned(page.characters[at].box, Size(0, 0), turn) for at in (place, end))
            along, across = (abs(a - b) for a, b in zip(own.middle, other.middle, strict=True))
            if across < 0.3 * other.height and not _has_rule_between(page, place, end):
                near.append((along, turn))
    return near


def _turn(first: Box, last: Box) -> int:
    """Return the clockwise rotation, in degrees, after which text from `first` to `last` runs to the right."""
    x, y = (end - start for start, end in zip(first.middle, last.middle, strict=True))
    return (0 if x >= 0 else 180) if abs(x) >= abs(y) else (270 if y > 0 else 90)


def _deskewed(runs: list[Cell]) -> list[Cell]:
    """Return copies of the cells with their boxes corrected for the skew of a scan."""
    ends = [(run.boxes[0].middle, run.boxes[-1].middle) for run in runs if run.box.width > 5 * run.em]
    slopes = [(y1 - y0) / (x1 - x0) for (x0, y0), (x1, y1) in ends if x1 > x0]
    slope = median(slopes) if slopes else 0.0

    def level(box: Box) -> Box:
        x, y = slope * box.middle[1], -slope * box.middle[0]
        return Box(box.left + x, box.top + y, box.right + x, box.bottom + y)

    return [Cell(run.places, list(map(level, run.boxes)), run.turn) for run in runs]


def _rows(runs: list[Cell], page: PageText) -> list[list[Cell]]:
    lines: list[list[Cell]] = []
    for run in sorted(runs, key=lambda run: run.box.middle[1]):
        if lines and run.box.middle[1] - lines[-1][0].box.middle[1] < 0.55 * max(run.em, lines[-1][0].em):
            lines[-1].append(run)
        else:
            lines.append([run])
    rows = [_cells(line, page) for line in lines]
    for row, below in pairwise([*rows, []]):
        for cell in row:
            cell.row, cell.below = row, below
    return rows


def _cells(runs: list[Cell], page: PageText) -> list[Cell]:
    """Regroup the characters of one row into cells, splitting at wide gaps, ruled lines and ruby (ふりがな)."""
    cells: list[Cell] = []
    for run in sorted(runs, key=lambda run: run.box.left):
        for place, box in zip(run.places, run.boxes, strict=True):
            gap = (box.left - cells[-1].boxes[-1].right) / run.em if cells else _APART
            last = cells[-1].places[-1] if cells else place
            if (
                not -2 < gap < _APART
                or (gap > 0 and _has_rule_between(page, last, place))
                or _is_ruby(page, last, place)
            ):
                cells.append(Cell([], [], run.turn))
            cells[-1].places.append(place)
            cells[-1].boxes.append(box)
    return cells
