"""What a page paints: marks, and the content streams from which the page can be drawn again with or without each."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from enum import Enum, auto
from typing import Any

from nerima_core.files.redaction.findings import Box

Matrix = tuple[float, float, float, float, float, float]
Point = tuple[float, float]


class MarkKind(Enum):
    """What a mark is made of."""

    TEXT = auto()
    INVISIBLE_TEXT = auto()  # paints nothing, as the recognised words of a scan
    OUTLINE = auto()  # a path that may be a letter, handwriting or a drawing
    PLAIN = auto()  # rules, boxes and other convex shapes
    STENCIL = auto()
    IMAGE = auto()


@dataclass(eq=False, slots=True)
class Piece:
    """A letter, a subpath or an image, of the mark at `order`. Pieces with the same `shape` are copies."""

    box: Box
    order: int
    shape: object = None
    text: str = ""
    size: float = 0.0  # of a letter, in points
    is_upright: bool = True
    is_polygon: bool = False  # a large area with straight sides
    is_line: bool = False  # says nothing by itself
    is_thin: bool = False  # a pen line that covers little of its box


@dataclass(eq=False)
class Segment:
    """Operators of a content stream, and the `bare` ones among them: those that neither paint, clip nor blend."""

    drawn: bytes
    bare: bytes = b""


@dataclass(eq=False, kw_only=True)
class Mark(Segment):
    """One painting operator. `absent` replaces it in the page; `alone` shows what it stores, on an empty sheet."""

    kind: MarkKind
    pieces: Sequence[Piece]
    alone: bytes
    absent: bytes = b""
    is_area: bool = False
    is_contour: bool = False  # a fine line around shapes of the size of letters
    is_annotation: bool = False
    course: frozenset[Point] = frozenset()  # of an outline; its fill and its contour have the same
    image: Any = None
    unmasked: bytes = b""  # of an image with a mask


@dataclass(eq=False)
class Content:
    """A page, or one use of a form XObject; `objects` are the images and forms that its segments name."""

    form: Any
    resources: Any
    segments: list[Segment] = field(default_factory=list)
    objects: dict[str, Any] = field(default_factory=dict)


def bounds(points: Iterable[Point]) -> Box:
    """The smallest box that holds the points."""
    xs, ys = zip(*points, strict=True)
    return Box(min(xs), min(ys), max(xs), max(ys))


def around(pieces: Iterable[Piece]) -> Box:
    """The smallest box that holds the pieces."""
    return bounds(corner for one in pieces for corner in ((one.box.x0, one.box.y0), (one.box.x1, one.box.y1)))


def transformed(matrix: Matrix, sides: Iterable[Any]) -> Box:
    """The box around a rectangle, given by any two opposite corners, after the transformation."""
    a, b, c, d, e, f = matrix
    x0, y0, x1, y1 = map(float, sides)
    xs = (a * x0 + c * y0, a * x1 + c * y0, a * x0 + c * y1, a * x1 + c * y1)
    ys = (b * x0 + d * y0, b * x1 + d * y0, b * x0 + d * y1, b * x1 + d * y1)
    return Box(min(xs) + e, min(ys) + f, max(xs) + e, max(ys) + f)
