"""Finds the ink on a scanned page that the OCR did not read: seals, signatures and missed lines.

Import it only inside the resource-limited subprocess. Lengths are pixels at 200 dpi, where a 10-point letter is 28.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

import cv2
import numpy as np
from cv2.typing import MatLike

from nerima_core.files.redaction_engine.geometry import Box, bounding_box

_STROKE = 15  # dark areas wider than this are background: shading, a black bar, a punched hole
_CONTRAST = 36  # how much darker than the background ink must be, out of 255
_CELL = 45, 151  # minimum height and width of a shaded area
_STRAIGHT, _RULE = 61, 101  # longer than a pen stroke; longer than a row of strokes across a seal
_SPECK = 9  # a smaller piece is dust, and a narrower one a dash
_RIM = 5  # the width of an outline
_WRITTEN = 45  # minimum ink pixels inside a region's outlines for it to count as writing
_REACH = 20  # pieces closer than this belong to one region
_SMALLEST_SEAL, _LARGEST_SEAL = 42, 260
_MARGIN = 4


class _Piece(NamedTuple):
    """A connected patch of ink. `dots` is its pixel mask, and `at` the slices of the page that the mask covers."""

    box: Box
    at: tuple[slice, slice]
    dots: MatLike


class Ink:
    """The ink of a greyscale page image, without ruled lines and shading."""

    def __init__(self, page: MatLike) -> None:
        soft = cv2.GaussianBlur(page, (0, 0), 1.1)  # blurs halftone dots into an even grey
        depth = cv2.morphologyEx(soft, cv2.MORPH_BLACKHAT, _square(_STROKE))
        # A coarse halftone stays uneven over a whole table cell, so the threshold is raised there.
        grain = cv2.morphologyEx(cv2.dilate(depth, _square(_SPECK)), cv2.MORPH_OPEN, np.ones(_CELL, np.uint8))
        ink = (depth > _CONTRAST + np.minimum(grain, _CONTRAST)).astype(np.uint8)
        # Morphological closing restores the strokes that cross a ruled line.
        closed = cv2.morphologyEx(cv2.subtract(ink, _rules(ink)), cv2.MORPH_CLOSE, _square(_STROKE))
        self._ink = cv2.bitwise_and(ink, closed)
        self._pieces = list(_pieces(self._ink))
        # Search with and without ruled lines: a square seal's frame is removed as lines, and a round seal that touches
        # a line is connected to the table.
        self._seals = {one.box for one in (*_pieces(ink), *self._pieces) if self._is_seal(one)}

    def unread(self, characters: Sequence[Box], certain: Sequence[Box]) -> list[Box]:
        """Return the regions with writing that the recognised `characters` do not cover.

        `certain` are the characters read with high confidence. The OCR may mistake a seal or a flourish for a letter,
        so seal-sized ink counts as read only in a heading, beside letters of similar size.
        """
        covered = np.zeros_like(self._ink)
        for box in characters:
            covered[_part(box)] = 1
        read = {one.box for one in self._pieces if covered[one.at][one.dots > 0].mean() >= 0.7}
        large = {box for box in read | self._seals if min(box.width, box.height) >= _SMALLEST_SEAL}
        strays = {box for box in large if not self._is_in_heading(box, certain)}
        left = [one for one in self._pieces if one.box not in read or one.box in strays]
        shapes = {one.box: self._count_ink_inside(one) for one in left if _could_be_writing(one)}
        shapes |= dict.fromkeys(self._seals & strays, _WRITTEN)
        misread = [box for box in characters if any(box.holds(*stray.middle) for stray in strays)]
        rest = [*(one.box for one in left), *(box for box in read if any(one.holds(*box.middle) for one in misread))]
        return [
            bounding_box([place, *filter(place.grown(_REACH / 2).overlaps_box, rest)]).grown(_MARGIN)
            for place in _merge_nearby(shapes)
            if sum(inside for box, inside in shapes.items() if box.overlaps_box(place)) >= _WRITTEN
        ]

    def _is_in_heading(self, box: Box, characters: Sequence[Box]) -> bool:
        """Return whether the box is a letter of a heading, with characters of similar size beside it.

        Sizes are measured by the ink, because the OCR's boxes grow in a line that has a seal.
        """
        size, (x, y) = min(box.width, box.height), box.middle
        line = (
            Box(box.left - 2 * size, y, box.right + 2 * size, y),
            Box(x, box.top - size / 2, x, box.bottom + size / 2),
        )
        near = [one for one in characters if any(map(one.overlaps_box, line))]
        beside = [one for one in near if not one.overlaps_box(box.grown(-_SPECK))]
        sizes = (min(cv2.boundingRect(self._ink[_part(one)])[2:]) for one in beside)
        return len(beside) < len(near) and max(sizes, default=0) > 0.75 * size

    def _count_ink_inside(self, piece: _Piece) -> int:
        """Count the ink pixels inside the piece's outline. There are none in ○, □, an arc or a frame's corner."""
        is_large = max(piece.box.width, piece.box.height) > _STRAIGHT  # a frame may be bold
        hull, rim = _outline(piece, cv2.FILLED), _outline(piece, 2 * (_SPECK if is_large else _RIM))
        return cv2.countNonZero(cv2.bitwise_and(self._ink[piece.at], cv2.subtract(hull, rim)))

    def _is_seal(self, piece: _Piece) -> bool:
        """Return whether the piece looks like a seal: a ring or square of a seal's size with ink inside."""
        short, long = sorted((piece.box.width, piece.box.height))
        if not _SMALLEST_SEAL <= short <= long <= min(_LARGEST_SEAL, 1.4 * short):
            return False
        outline = _outline(piece, 1)
        is_closed = cv2.bitwise_and(outline, cv2.dilate(piece.dots, _square(3))).sum() > 0.75 * outline.sum()
        return bool(is_closed) and self._count_ink_inside(piece) > 0.1 * short * long


def _rules(ink: MatLike) -> MatLike:
    """Return a mask of the long horizontal and vertical lines, allowing for a skew of up to three degrees."""
    found = np.zeros_like(ink)
    for along, across in (((1, _STRAIGHT), (3, 1)), ((_STRAIGHT, 1), (1, 3))):
        thick = cv2.dilate(ink, np.ones(across, np.uint8))
        for line in _pieces(cv2.morphologyEx(thick, cv2.MORPH_OPEN, np.ones(along, np.uint8))):
            if max(line.box.width, line.box.height) >= _RULE:
                found[line.at][line.dots > 0] = 1
    return found


def _pieces(ink: MatLike) -> Iterator[_Piece]:
    _, labels, stats, _ = cv2.connectedComponentsWithStats(ink)
    for label in np.flatnonzero(stats[1:, 2:4].max(axis=1) > _SPECK) + 1:
        left, top, width, height, _ = stats[label].tolist()
        at = _part(box := Box(left, top, left + width, top + height))
        yield _Piece(box, at, (labels[at] == label).astype(np.uint8))


def _square(side: int) -> MatLike:
    return np.ones((side, side), np.uint8)


def _part(box: Box) -> tuple[slice, slice]:
    left, top, right, bottom = (max(0, round(side)) for side in box)
    return slice(top, bottom), slice(left, right)


def _outline(piece: _Piece, width: int) -> MatLike:
    """Return the piece's convex hull as a mask, drawn with this line width or `cv2.FILLED`."""
    hull = cv2.convexHull(cv2.findNonZero(piece.dots))
    return cv2.drawContours(np.zeros_like(piece.dots), [hull], 0, (1,), width)


def _could_be_writing(piece: _Piece) -> bool:
    """Return whether the piece could be writing: not a straight line, a blot, or a small cross of dashed lines."""
    dots = cv2.findNonZero(piece.dots)
    across = 2 * cv2.minEnclosingCircle(dots)[1]
    edges, _ = cv2.findContours(piece.dots, cv2.RETR_LIST, cv2.CHAIN_APPROX_SIMPLE)
    is_cross = across < _STRAIGHT and sum(cv2.arcLength(edge, closed=True) for edge in edges) < 4.2 * across
    is_blot = piece.dots.sum() > 0.9 * _outline(piece, cv2.FILLED).sum()
    return min(cv2.minAreaRect(dots)[1]) > _SPECK and not is_cross and not is_blot


def _merge_nearby(boxes: Iterable[Box]) -> list[Box]:
    """Merge the boxes that lie close to each other into their bounding boxes."""
    places: list[Box] = []
    for box in boxes:
        while near := [one for one in places if one.overlaps_box(box.grown(_REACH))]:
            places = [one for one in places if one not in near]
            box = bounding_box([box, *near])
        places.append(box)
    return places
