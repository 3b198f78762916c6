"""Lays out the figure of a workflow (事務処理の流れ): a box for each party, and a numbered arrow for each step.

The boxes stand side by side and every step has a row of its own, so no two arrows ever overlap. Lengths are in quarters
of a millimetre.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from io import BytesIO
from math import ceil
from textwrap import wrap

from nerima_core.common.text import name_key
from nerima_core.printing import glyphs

type Point = tuple[int, int]

FONT_SIZE = 14
RADIUS = 10  # of the circle around a step's number
_WIDTH = 680
_MARGIN = 2
_NARROWEST_BOX = 72
_WIDEST_BOX = 160
_NARROWEST_GAP = 52
_WIDEST_GAP = 140
_LINE = 18
_MOST_LINES = 6
_ROW = 36
_DENSE_ROW = 25
_MOST_SPACIOUS_ROWS = 14
_HEAD = 9  # the length of an arrowhead
_PNG_SCALE = 3  # about 300 dpi


@dataclass(frozen=True)
class Move:
    """A numbered step from one party to another. Both are the same for work that stays with one party."""

    number: int
    source: str
    target: str


@dataclass(frozen=True)
class Label:
    """A line of text, centred on `x` with its baseline at `y`."""

    text: str
    x: int
    y: int


@dataclass(frozen=True)
class Box:
    """A party's box. Its name is in a shaded band of `band_height` at the top."""

    x: int
    y: int
    width: int
    height: int
    band_height: int
    labels: list[Label]


@dataclass(frozen=True)
class Arrow:
    """A step's line, its arrowhead, and its number in a circle around `centre`."""

    line: list[Point]
    head: list[Point]
    centre: Point
    label: Label


@dataclass(frozen=True)
class Figure:
    """The shapes of a figure, and a `description` for those who cannot see it."""

    width: int
    height: int
    boxes: list[Box]
    arrows: list[Arrow]
    description: str

    font_size = FONT_SIZE
    radius = RADIUS


def moves_of(steps: Sequence[Mapping[str, str]]) -> list[Move]:
    """Return the steps that name a party. One that names only its target starts where the step before it ended.

    A party keeps the spelling with which it was first named.
    """
    spellings: dict[str, str] = {}
    moves: list[Move] = []
    for number, step in enumerate(steps, start=1):
        source = step.get("source", "")
        target = step.get("target", "")
        if source or target:
            source = source or (moves[-1].target if moves else target)
            names = [spellings.setdefault(name_key(name), name) for name in (source, target or source)]
            moves.append(Move(number, *names))
    return moves


def lay_out(steps: Sequence[Mapping[str, str]]) -> Figure | None:
    """Return the figure of `steps`, or None if no step names a party. Many parties make it wider than the page."""
    moves = moves_of(steps)
    parties = list(dict.fromkeys(name for move in moves for name in (move.source, move.target)))
    if not parties:
        return None
    count = len(parties)
    room = _WIDTH - 2 * _MARGIN
    box_width = max(_NARROWEST_BOX, min(_WIDEST_BOX, (room - _NARROWEST_GAP * (count - 1)) // count))
    gap = max(_NARROWEST_GAP, min(_WIDEST_GAP, (room - box_width * count) // max(count - 1, 1)))
    used = box_width * count + gap * (count - 1)
    width = max(_WIDTH, used + 2 * _MARGIN)

    names = {party: _wrapped(party, (box_width - 8) // FONT_SIZE) for party in parties}
    band = _LINE * max(map(len, names.values())) + 14
    row = _ROW if len(moves) <= _MOST_SPACIOUS_ROWS else _DENSE_ROW
    box_height = band + row * len(moves) + 12
    boxes = {}
    for place, (party, lines) in enumerate(names.items()):
        x = (width - used) // 2 + place * (box_width + gap)
        top = _MARGIN + (band - _LINE * len(lines)) // 2 + FONT_SIZE
        labels = [Label(line, x + box_width // 2, top + _LINE * at) for at, line in enumerate(lines)]
        boxes[party] = Box(x, _MARGIN, box_width, box_height, band, labels)

    first_row = _MARGIN + band + 6 + row // 2
    arrows = [
        _arrow(move.number, boxes[move.source], boxes[move.target], first_row + row * at, gap)
        for at, move in enumerate(moves)
    ]
    return Figure(width, box_height + 2 * _MARGIN, list(boxes.values()), arrows, "、".join(map(_in_words, moves)))


def as_png(figure: Figure) -> bytes:
    """Return the figure as a picture, for Word, which cannot take the SVG that screens and PDFs get."""
    from PIL import Image, ImageDraw, ImageFont

    def scaled(*points: Point) -> list[Point]:
        return [(x * _PNG_SCALE, y * _PNG_SCALE) for x, y in points]

    picture = Image.new("L", scaled((figure.width, figure.height))[0], "white")
    draw = ImageDraw.Draw(picture)
    for box in figure.boxes:
        for height, fill in ((box.height, "white"), (box.band_height, "#eee")):
            draw.rectangle(scaled((box.x, box.y), (box.x + box.width, box.y + height)), fill, "black", _PNG_SCALE)
    for arrow in figure.arrows:
        draw.line(scaled(*arrow.line), "black", _PNG_SCALE)
        draw.polygon(scaled(*arrow.head), "black")
        draw.circle(scaled(arrow.centre)[0], RADIUS * _PNG_SCALE, "white", "black", _PNG_SCALE)
    path, index = glyphs.find_font(glyphs.FAMILIES[0])
    font = ImageFont.truetype(path, FONT_SIZE * _PNG_SCALE, index=max(index, 0))
    for label in [*(name for box in figure.boxes for name in box.labels), *(arrow.label for arrow in figure.arrows)]:
        draw.text(scaled((label.x, label.y))[0], label.text, "black", font, anchor="ms")
    content = BytesIO()
    picture.save(content, "PNG")
    return content.getvalue()


def _wrapped(name: str, most: int) -> list[str]:
    """Split `name` into lines of about equal length, each of at most `most` characters."""
    length = ceil(len(name) / ceil(len(name) / most))
    lines = wrap(name, length)
    return lines if len(lines) <= _MOST_LINES else [*lines[: _MOST_LINES - 1], "…"]


def _arrow(number: int, source: Box, target: Box, y: int, gap: int) -> Arrow:
    if source is target:  # The arrow leaves its number and turns back to it.
        x = source.x + source.width // 2 - 8
        direction = -1
        line = [(x, y - 6), (x + 28, y - 6), (x + 28, y + 5), (x + RADIUS - 1, y + 5)]
    else:
        direction = 1 if source.x < target.x else -1
        start, end = (source.x + source.width, target.x) if direction == 1 else (source.x, target.x + target.width)
        x = start + direction * (gap - _HEAD) // 2
        line = [(start, y), (end, y)]
    tip_x, tip_y = line[-1]
    base = tip_x - direction * _HEAD
    return Arrow(line, [line[-1], (base, tip_y - 4), (base, tip_y + 4)], (x, y), Label(str(number), x, y + 5))


def _in_words(move: Move) -> str:
    route = f"{move.source}での処理" if move.source == move.target else f"{move.source}から{move.target}へ"
    return f"{move.number} {route}"
