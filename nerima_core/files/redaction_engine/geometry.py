"""Places on a page: points from its top left corner as a viewer shows it, before the clerk's own turn."""

from collections.abc import Iterable
from typing import NamedTuple

TURNS = (0, 90, 180, 270)  # clockwise


class Size(NamedTuple):
    """Of a page, in points."""

    width: float
    height: float

    def turned(self, turn: int) -> Size:
        """Its size after the turn."""
        return Size(self.height, self.width) if turn % 180 else self


class Box(NamedTuple):
    """A rectangle on a page."""

    left: float
    top: float
    right: float
    bottom: float

    @property
    def width(self) -> float:
        """In points."""
        return self.right - self.left

    @property
    def height(self) -> float:
        """In points."""
        return self.bottom - self.top

    @property
    def middle(self) -> tuple[float, float]:
        """x and y."""
        return (self.left + self.right) / 2, (self.top + self.bottom) / 2

    def holds(self, x: float, y: float) -> bool:
        """Whether the point lies in it."""
        return self.left <= x <= self.right and self.top <= y <= self.bottom

    def meets(self, other: Box) -> bool:
        """Whether they overlap."""
        return (
            self.left < other.right and other.left < self.right and self.top < other.bottom and other.top < self.bottom
        )

    def grown(self, edge: float) -> Box:
        """With so much more on each side."""
        return Box(self.left - edge, self.top - edge, self.right + edge, self.bottom + edge)

    def scaled(self, x: float, y: float) -> Box:
        """In other units."""
        return Box(self.left * x, self.top * y, self.right * x, self.bottom * y)

    def placed(self, x0: float, y0: float, x1: float, y1: float) -> Box:
        """Where a rectangle in a PDF's own places, with y upwards, lies in this part of its sheet."""
        return Box(x0 - self.left, self.bottom - y1, x1 - self.left, self.bottom - y0)

    def within(self, size: Size) -> Box:
        """What lies on the page, to a hundredth of a point."""
        limits = (*size, *size)
        return Box(*(round(min(max(side, 0.0), limit), 2) for side, limit in zip(self, limits, strict=True)))


class Rule(NamedTuple):
    """A straight line of a table or a form, from one end to the other."""

    x0: float
    y0: float
    x1: float
    y1: float

    def parts(self, one: tuple[float, float], other: tuple[float, float]) -> bool:
        """Whether it crosses the way between two points."""
        return self._has_between(one, other) and Rule(*one, *other)._has_between(self[:2], self[2:])

    def _has_between(self, one: tuple[float, float], other: tuple[float, float]) -> bool:
        x, y = self.x1 - self.x0, self.y1 - self.y0
        return (x * (one[1] - self.y0) > y * (one[0] - self.x0)) != (
            x * (other[1] - self.y0) > y * (other[0] - self.x0)
        )


def bounding_box(boxes: Iterable[Box]) -> Box:
    """The smallest box that holds them all."""
    lefts, tops, rights, bottoms = zip(*boxes, strict=True)
    return Box(min(lefts), min(tops), max(rights), max(bottoms))


def turned(box: Box, size: Size, turn: int) -> Box:
    """Where the box lies once its page, of this size, is turned clockwise."""
    for _ in range(turn // 90 % 4):
        box, size = Box(size.height - box.bottom, box.left, size.height - box.top, box.right), size.turned(90)
    return box


def unturned(box: Box, size: Size, turn: int) -> Box:
    """The reverse of `turned`; `size` is again that of the page before the turn."""
    return turned(box, size.turned(turn), -turn)
