"""Distinguishes PDF paths that can carry information (letters, handwriting, drawings) from lines, boxes and fills."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise, product
from math import dist
from typing import Any

from nerima_core.files.redaction.marks import Matrix, Piece, Point, bounds

_SMALL = 60.0  # points: a letter, a tick, the ring around a choice
_STEP = 15.0  # points
_PEN = 2.5  # points: a wider stroke may be meant to cover
_STRAIGHT = 0.05  # points


@dataclass
class Subpath:
    """One subpath of a PDF path, as its corners and control points on the page."""

    points: list[Point]
    is_curved: bool = False
    is_closed: bool = False

    def piece(self, order: int, pen: float) -> Piece:
        """Return the subpath as a Piece (its box and shape) of the page's painting operation number `order`.

        `pen` is the stroke's width, or 0 for a fill.
        """
        box = bounds(self.points)
        shape = (len(self.points), round(box.x1 - box.x0), round(box.y1 - box.y0))
        is_thin = 0 < pen < _PEN and 4 * pen * sum(dist(*step) for step in pairwise(self.points)) < box.area
        return Piece(
            box.grown(pen / 2),
            order,
            shape,
            is_thin=is_thin,
            is_line=len(self.points) < 3,
            is_polygon=not (pen or self.is_curved or box.longest <= _SMALL),
        )

    def is_intricate(self, is_filled: bool) -> bool:
        """Return whether the subpath may be part of a letter or a drawing, rather than a rule, a frame or a convex
        area.

        A short slanted stroke, a tick and a small unfilled ring count as such parts.
        """
        if len(self.points) < 3:  # a tablet writes a signature as many short lines
            box = bounds(self.points)
            return not is_filled and min(box.width, box.height) > _STRAIGHT and box.longest <= _STEP
        is_closed = is_filled or self.is_closed or dist(self.points[0], self.points[-1]) < _STRAIGHT
        ends = pairwise([*self.points, self.points[0]] if is_closed else self.points)
        steps = [(x1 - x0, y1 - y0) for (x0, y0), (x1, y1) in ends if dist((x0, y0), (x1, y1)) > _STRAIGHT]
        if not self.is_curved and all(min(abs(x), abs(y)) < _STRAIGHT for x, y in steps):
            return len(steps) > 4 and (self.is_small or len(steps) > 12)
        if not _is_convex(steps):
            return not self._is_frame(steps)
        if not is_closed:  # a tick or an arc, unless it is a frame's rounded corner or side
            return not self.is_curved or not all(min(map(abs, step)) < _STRAIGHT for step in (steps[0], steps[-1]))
        return self.is_curved and self.is_small and not is_filled

    def _is_frame(self, steps: Sequence[Point]) -> bool:
        """Return whether the subpath is only a rectangular frame.

        A printer driver stores a rectangle's contour as a filled path, with a little knot at each corner.
        """
        box = bounds(self.points)
        reach = min(_PEN, box.longest / 12)
        if any(min(abs(x), abs(y)) > _STRAIGHT and max(abs(x), abs(y)) > reach for x, y in steps):
            return False
        corners = list(product((box.x0, box.x1), (box.y0, box.y1)))
        return all(any(dist(point, corner) <= 2 * reach for corner in corners) for point in self.points)

    @property
    def is_small(self) -> bool:
        """Whether the subpath is small enough to be a letter."""
        return bounds(self.points).longest <= _SMALL


def subpaths_of(instructions: Sequence[Any], matrix: Matrix) -> Iterator[Subpath]:
    """Return the subpaths that PDF path construction operators describe, transformed by `matrix`."""
    a, b, c, d, e, f = matrix
    found: list[Subpath] = []
    for instruction in instructions:
        name, numbers = str(instruction.operator), [float(one) for one in instruction.operands]
        if name == "re":
            x, y, width, height = numbers
            numbers = [x, y, x + width, y, x + width, y + height, x, y + height]
        if name in ("m", "re") or not found:
            found.append(Subpath([]))
        last = found[-1]
        last.points += [
            (a * x + c * y + e, b * x + d * y + f) for x, y in zip(numbers[::2], numbers[1::2], strict=True)
        ]
        last.is_curved |= name in ("c", "v", "y")
        last.is_closed |= name in ("h", "re")
    return (one for one in found if len(one.points) > 1)


def informative_subpaths(subpaths: Sequence[Subpath], is_filled: bool) -> list[Subpath]:
    """Return the subpaths of one path that can carry information, such as parts of letters.

    Small shapes with holes count too, because a letter such as 0 or 日 consists only of convex parts.
    """
    found = [one for one in subpaths if one.is_intricate(is_filled)]
    small = [one for one in subpaths if is_filled and one.is_small]
    boxes = [bounds(one.points) for one in small]
    holes = sum(1 + one.is_curved for one, pair in zip(small[1:], pairwise(boxes), strict=True) if _nest(*pair))
    has_holes = holes > 1 or (holes == 1 and len(small) > 2)
    return [*small, *(one for one in found if not (is_filled and one.is_small))] if found or has_holes else []


def _nest(one: Any, other: Any) -> bool:
    return bool(one != other and (one.holds(other, 0) or other.holds(one, 0)))


def _is_convex(steps: Sequence[Point]) -> bool:
    turns = [(x0 * y1 - y0 * x1) / dist((0, 0), (x0, y0)) for (x0, y0), (x1, y1) in pairwise(steps)]
    if any(turn > _STRAIGHT for turn in turns) and any(turn < -_STRAIGHT for turn in turns):
        return False
    # Loops of handwriting turn one way too, but more than once around.
    rising = [y > 0 for _, y in steps if abs(y) > _STRAIGHT]
    return sum(before != after for before, after in pairwise(rising)) <= 2
