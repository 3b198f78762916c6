"""Sorts a PDF page's marks into layers in which none can hide another, so that one rendering tests a whole layer."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence

from nerima_core.files.redaction.findings import Box
from nerima_core.files.redaction.marks import Mark, Piece

Overlap = tuple[Piece, Piece, float]

_CELL = 24  # points
_TOUCH = 1.0  # points: the bands of a scan may overlap so far
# a stroke's greatest width and length in points, and how many in a cell are a crowd
_FINE, _SHORT, _CROWD = 6.0, 72.0, 7


def overlaps(marks: Sequence[Mark], canvas: Box) -> Iterator[Overlap]:
    """Yield (earlier, later, share) for each overlap between the letters, subpaths and images on a PDF page.

    The share is how much of the smaller one is overlapped. Overlaps of one point or less, between copies of one shape
    and between two thin pen lines are left out.
    """
    grid: dict[tuple[int, int], list[Piece]] = defaultdict(list)
    for piece in (piece for mark in marks for piece in mark.pieces):
        x0, y0, x1, y1 = piece.box.sides
        near: set[Piece] = set()
        for column in range(int(max(x0, canvas.x0) // _CELL), int(min(x1, canvas.x1) // _CELL) + 1):
            for row in range(int(max(y0, canvas.y0) // _CELL), int(min(y1, canvas.y1) // _CELL) + 1):
                near.update(grid[column, row])
                grid[column, row].append(piece)
        for other in near:
            box = other.box
            crosses = box.x0 + _TOUCH < x1 and x0 + _TOUCH < box.x1 and box.y0 + _TOUCH < y1 and y0 + _TOUCH < box.y1
            if crosses and other.shape != piece.shape and not (other.is_thin and piece.is_thin):
                yield other, piece, max(box.shared(piece.box), piece.box.shared(box))


def layers_of(marks: Sequence[Mark], found: Sequence[Overlap], least: float) -> list[list[Mark]]:
    """Group a PDF page's painting operations into layers, separating those that overlap by the fraction `least` or
    more.

    Operations that paint the same path stay together.
    """
    rivals: dict[int, set[int]] = defaultdict(set)
    for earlier, later, share in found:
        if share >= least:
            rivals[later.order].add(earlier.order)
            rivals[earlier.order].add(later.order)
    figures: dict[object, list[Mark]] = defaultdict(list)
    for mark in marks:
        figures[mark.course or mark].append(mark)
    layers: dict[int, list[Mark]] = defaultdict(list)
    numbers: dict[int, int] = {}
    for figure in figures.values():
        orders = [mark.pieces[0].order for mark in figure if mark.pieces]
        taken = {numbers[rival] for order in orders for rival in rivals[order] if rival in numbers}
        number = min(set(range(len(taken) + 1)) - taken)
        layers[number].extend(figure)
        numbers |= dict.fromkeys(orders, number)
    return list(layers.values())


def densely_packed_marks(marks: Sequence[Mark]) -> list[Mark]:
    """Return a PDF page's small painting operations in and around places that look like a barcode or plotted text."""
    cells: dict[tuple[float, float], dict[Box, Mark]] = defaultdict(dict)
    for mark in marks:
        for box in (piece.box for piece in mark.pieces):
            if min(box.width, box.height) <= _FINE and box.longest <= _SHORT:
                cells[box.x0 // _CELL, box.y0 // _CELL][box] = mark
    full = [cell for cell, boxes in cells.items() if len(boxes) >= _CROWD and _is_code(list(boxes))]
    near = {(x + right, y + up) for x, y in full for right in (-1, 0, 1) for up in (-1, 0, 1)}
    return list({mark for cell in near for mark in cells[cell].values()})


def _is_code(boxes: list[Box]) -> bool:
    """Return whether the boxes look like a barcode or a 2D code: many parallel bars, or many dots.

    Dots in two rows and one column are ignored, because a table's dotted lines have those.
    """
    bars = [box for box in boxes if box.longest > _FINE]
    columns, rows = (
        {box.x0 for box in bars if box.height > box.width},
        {box.y0 for box in bars if box.width > box.height},
    )
    if max(len(columns), len(rows)) >= _CROWD:
        return True
    corners = [(box.x0, box.y0) for box in boxes]
    for axis in (1, 1, 0):
        for line, _ in Counter(round(corner[axis]) for corner in corners).most_common(1):
            corners = [corner for corner in corners if abs(corner[axis] - line) > _TOUCH * 1.5]
    return len(corners) >= _CROWD - 2
