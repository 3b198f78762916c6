"""The data types for what a PDF page paints: marks, and content streams that can be rendered with or without each."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from enum import Enum, auto
from typing import Any

from nerima_core.files.redaction.findings import Box

Matrix = tuple[float, float, float, float, float, float]
Point = tuple[float, float]


class MarkKind(Enum):
    """The kinds of content that a PDF painting operator can draw."""

    TEXT = auto()
    INVISIBLE_TEXT = auto()  # paints nothing, like the OCR text of a scan
    OUTLINE = auto()  # a path that may be a letter, handwriting or a drawing
    PLAIN = auto()  # straight lines, boxes and other convex shapes
    STENCIL = auto()
    IMAGE = auto()


@dataclass(eq=False, slots=True)
class Piece:
    """One letter, subpath or image that a PDF painting operator draws. Pieces with equal `shape` are copies.

    `order` is the index of that operator's `Mark` on the page.
    """

    box: Box
    order: int
    shape: object = None
    text: str = ""
    size: float = 0.0  # of a letter, in points
    is_upright: bool = True
    is_polygon: bool = False  # a large area with straight sides
    is_line: bool = False  # a single line, which carries no information by itself
    is_thin: bool = False  # a pen line that covers little of its box


@dataclass(eq=False)
class Segment:
    """A run of operators in a PDF content stream.

    `drawn` has all of them, and `bare` only those that do not paint, clip or blend.
    """

    drawn: bytes
    bare: bytes = b""


@dataclass(eq=False, kw_only=True)
class Mark(Segment):
    """One painting operator of a PDF page, such as showing text or filling a path.

    `absent` replaces it to render the page without it. `alone` renders its content on an empty page.
    """

    kind: MarkKind
    pieces: Sequence[Piece]
    alone: bytes
    absent: bytes = b""
    is_area: bool = False
    is_contour: bool = False  # a fine line around shapes of the size of letters
    is_annotation: bool = False
    course: frozenset[Point] = frozenset()  # an outline's points, which its fill and its contour share
    image: Any = None
    unmasked: bytes = b""  # the operator that draws a masked image without its mask


@dataclass(eq=False)
class Content:
    """The parsed content of a PDF page, or of one use of a form XObject.

    `objects` are the images and forms that its segments refer to by name.
    """

    form: Any
    resources: Any
    segments: list[Segment] = field(default_factory=list)
    objects: dict[str, Any] = field(default_factory=dict)


def bounds(points: Iterable[Point]) -> Box:
    """Return the smallest box that contains all the points."""
    xs, ys = zip(*points, strict=True)
    return Box(min(xs), min(ys), max(xs), max(ys))


def bounds_of_pieces(pieces: Iterable[Piece]) -> Box:
    """Return the smallest box that contains all the `pieces`, which are letters, subpaths or images of a PDF page."""
    return bounds(corner for one in pieces for corner in ((one.box.x0, one.box.y0), (one.box.x1, one.box.y1)))


def transformed(matrix: Matrix, sides: Iterable[Any]) -> Box:
    """Return the bounding box of a rectangle after applying `matrix`. `sides` gives any two opposite corners."""
    a, b, c, d, e, f = matrix
    x0, y0, x1, y1 = map(float, sides)
    xs = (a * x0 + c * y0, a * x1 + c * y0, a * x0 + c * y1, a * x1 + c * y1)
    ys = (b * x0 + d * y0, b * x1 + d * y0, b * x0 + d * y1, b * x1 + d * y1)
    return Box(min(xs) + e, min(ys) + f, max(xs) + e, max(ys) + f)
