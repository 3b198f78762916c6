"""Geometry on a page, in points from its top left corner as a viewer shows it, before any rotation by the clerk."""

from collections.abc import Iterable
from typing import NamedTuple

TURNS = (0, 90, 180, 270)  # clockwise


class Size(NamedTuple):
    """The width and height of a page, in points."""

    width: float
    height: float

    def turned(self, turn: int) -> Size:
        """Return the page's size after rotating it by `turn` degrees."""
        return Size(self.height, self.width) if turn % 180 else self


class Box(NamedTuple):
    """A rectangle on a page, in points from the top left corner."""

    left: float
    top: float
    right: float
    bottom: float

    @property
    def width(self) -> float:
        """The box's width in points."""
        return self.right - self.left

    @property
    def height(self) -> float:
        """The box's height in points."""
        return self.bottom - self.top

    @property
    def middle(self) -> tuple[float, float]:
        """The (x, y) of the box's centre."""
        return (self.left + self.right) / 2, (self.top + self.bottom) / 2

    def holds(self, x: float, y: float) -> bool:
        """Return whether the point (x, y) lies inside the box or on its edge."""
        return self.left <= x <= self.right and self.top <= y <= self.bottom

    def overlaps_box(self, other: Box) -> bool:
        return (
            self.left < other.right and other.left < self.right and self.top < other.bottom and other.top < self.bottom
        )

    def grown(self, edge: float) -> Box:
        """Return the box enlarged by `edge` on each side."""
        return Box(self.left - edge, self.top - edge, self.right + edge, self.bottom + edge)

    def scaled(self, x: float, y: float) -> Box:
        """Return the box with its horizontal coordinates multiplied by `x` and its vertical ones by `y`."""
        return Box(self.left * x, self.top * y, self.right * x, self.bottom * y)

    def placed(self, x0: float, y0: float, x1: float, y1: float) -> Box:
        """Convert a rectangle in PDF coordinates, with y upwards, to a box measured from this box's top left corner.

        This box is the visible part of the page, in the same PDF coordinates.
        """
        return Box(x0 - self.left, self.bottom - y1, x1 - self.left, self.bottom - y0)

    def within(self, size: Size) -> Box:
        """Return the box clipped to a page of this size, rounded to a hundredth of a point."""
        limits = (*size, *size)
        return Box(*(round(min(max(side, 0.0), limit), 2) for side, limit in zip(self, limits, strict=True)))


class Rule(NamedTuple):
    """A straight ruled line of a table or a form, given by its two end points."""

    x0: float
    y0: float
    x1: float
    y1: float

    def parts(self, one: tuple[float, float], other: tuple[float, float]) -> bool:
        """Return whether this line crosses the segment between the two points."""
        return self._has_between(one, other) and Rule(*one, *other)._has_between(self[:2], self[2:])

    def _has_between(self, one: tuple[float, float], other: tuple[float, float]) -> bool:
        x, y = self.x1 - self.x0, self.y1 - self.y0
        return (x * (one[1] - self.y0) > y * (one[0] - self.x0)) != (
            x * (other[1] - self.y0) > y * (other[0] - self.x0)
        )


def bounding_box(boxes: Iterable[Box]) -> Box:
    """Return the smallest box that contains all the boxes."""
    lefts, tops, rights, bottoms = zip(*boxes, strict=True)
    return Box(min(lefts), min(tops), max(rights), max(bottoms))


def turned(box: Box, size: Size, turn: int) -> Box:
    """Return where the box lies after its page, of this size, is rotated clockwise by `turn` degrees."""
    for _ in range(turn // 90 % 4):
        box, size = Box(size.height - box.bottom, box.left, size.height - box.top, box.right), size.turned(90)
    return box


def unturned(box: Box, size: Size, turn: int) -> Box:
    """Map a box on a page rotated clockwise by `turn` degrees back to the unrotated page, whose size is `size`."""
    return turned(box, size.turned(turn), -turn)
