"""Detects what an office puts into a scan in place of a word: hatching, a repeated symbol, or a label such as 非開示.

The check cannot read a scan, so it recognizes these by their appearance. OCR text at such a place is the redacted word.
"""

import re
from collections.abc import Iterator, Sequence
from functools import cache, reduce
from itertools import groupby, pairwise
from math import dist
from statistics import median

from PIL import Image, ImageChops, ImageDraw, ImageFilter, ImageFont

from nerima_core.files.redaction.canvas import Canvas
from nerima_core.files.redaction.marks import Piece, bounds_of_pieces
from nerima_core.files.redaction.rasters import Place, at_least, below, dilated
from nerima_core.printing.glyphs import find_font

_LABELS = ("開示", "公開", "削除", "省略", "墨塗", "黒塗")  # these also match 非開示, 不開示, 非公開 and 墨塗り
_FAMILIES = ("BIZ UDGothic", "BIZ UDMincho")
_SIDE = 16  # pixels per side to which a letter is scaled for comparison
_NEAR = 0.9  # between unit vectors; other pairs of letters are about 1 or more away
_INK = 160  # of 255
_SHIFTS = range(13, 27)  # pixels at 150 dpi; every period up to 12 points has a multiple here
_NUDGES = (3, 5)  # pixels; any ink changes when it is shifted this far
_CELL = 4  # pixels
_WINDOW = (5, 2)  # cells to each side, along the line and across it
_CHANGE = 16  # of 255, on average; less is blank paper or a ruled line
_REPEATS = 0.2  # ink repeats if a shift changes it by less than this share of what a nudge does


def masked_letters(canvas: Canvas, page: Image.Image, letters: Sequence[Piece]) -> set[Piece]:
    """Return the OCR letters at which the rendered `page` shows a masking pattern or a label such as 非開示 instead.

    The result is empty if there are fewer than two `letters`.
    """
    return {*_on_pattern(canvas, page, letters), *_on_label(canvas, page, letters)} if len(letters) > 1 else set()


def _on_pattern(canvas: Canvas, page: Image.Image, letters: Sequence[Piece]) -> Iterator[Piece]:
    """Yield runs of differing OCR letters that lie on ink that repeats along the line, such as hatching."""
    is_down = median(abs(a.box.y0 - b.box.y0) - abs(a.box.x0 - b.box.x0) for a, b in pairwise(letters)) > 0
    left, top, *_ = place = canvas.place(bounds_of_pieces(letters).grown(12))
    part = page.crop(place).filter(ImageFilter.BoxBlur(1))
    window = ImageFilter.BoxBlur(_WINDOW[::-1] if is_down else _WINDOW)

    def change(shift: int) -> Image.Image:
        moved = ImageChops.offset(part, *((0, -shift) if is_down else (-shift, 0)))
        return ImageChops.difference(part, moved).reduce(_CELL).filter(window)

    least, most = reduce(ImageChops.darker, map(change, _SHIFTS)), reduce(ImageChops.lighter, map(change, _NUDGES))
    repeats = at_least(ImageChops.subtract(most.point(lambda value: value * _REPEATS), least), 1)
    repeats = dilated(ImageChops.darker(repeats, at_least(most, _CHANGE)), 1)

    def is_on(letter: Piece) -> bool:
        x0, y0, x1, y1 = canvas.place(letter.box)
        cells = (x0 - left) // _CELL, (y0 - top) // _CELL, (x1 - left) // _CELL, (y1 - top) // _CELL
        return repeats.crop(cells).getbbox() is not None

    for is_pattern, group in groupby(letters, is_on):
        run = [one for one in group if one.text.isalnum()]
        if is_pattern and len({one.text for one in run}) > max(1, len(run) / 2):  # 10000 repeats itself too
            yield from run


def _on_label(canvas: Canvas, page: Image.Image, letters: Sequence[Piece]) -> Iterator[Piece]:
    """Yield the OCR letters that lie on a label such as 非開示 (withheld), where the OCR text is not that label."""
    ink = below(page, _INK)
    for place in {place for one in letters for place in _pairs(ink, canvas.place(one.box), one.size * canvas.dots)}:
        if label := _label(page.crop(place)):
            box = canvas.box_at(place)
            near = [one for one in letters if box.grown(box.height).shared(one.box)]
            under = [one for one in near if one.text.isalnum() and box.shared(one.box)]
            if sum(one.box.shared(box) for one in under) >= 0.4 and not any(one.text in label for one in near):
                yield from under


def _pairs(ink: Image.Image, letter: Place, size: float) -> Iterator[Place]:
    """Yield the pixel rectangles of a scan that begin at `letter` and may hold a two-letter redaction label.

    Their ink is shaped like two squares side by side, amid blank paper.
    """
    em, middle = round(size), (letter[1] + letter[3]) // 2
    left, top = letter[0] - em // 2, middle - em
    columns = bytes(ink.crop((left, middle - em // 3, letter[2] + 3 * em, middle + em // 3)).getprojection()[0])
    runs = [(left + run.start(), left + run.end()) for run in re.finditer(b"\1+", columns)]
    for x0 in (start for start, _ in runs if left < start < letter[2]):
        for x1 in (end for _, end in runs if 1.2 * em < end - x0 < 3 * em):
            rows = bytes(ink.crop((x0, top, x1, middle + em)).getprojection()[1])
            y0, y1 = rows.rfind(0, 0, em) + 1, rows.find(0, em)
            if 1.8 * (y1 - y0) < x1 - x0 < 2.4 * (y1 - y0):
                yield x0, top + y0, x1, top + y1


def _label(part: Image.Image) -> str:
    """Return the two-letter redaction label, such as 削除 (deleted), that the image resembles, or "" if none."""
    first, second = _halves(part)
    return next((text for text, (one, other) in _models() if dist(first, one) < _NEAR > dist(second, other)), "")


def _halves(part: Image.Image) -> list[tuple[float, ...]]:
    """Convert each half of an image of two letters to a unit vector, independent of size and contrast."""
    small = part.resize((2 * _SIDE, _SIDE), Image.Resampling.BICUBIC)
    halves = []
    for x in (0, _SIDE):
        dots = small.crop((x, 0, x + _SIDE, _SIDE)).tobytes()
        mean = sum(dots) / len(dots)
        length = dist(dots, [mean] * len(dots)) or 1
        halves.append(tuple([(dot - mean) / length for dot in dots]))
    return halves


@cache
def _models() -> list[tuple[str, list[tuple[float, ...]]]]:
    models = []
    for font in (ImageFont.truetype(find_font(family)[0], 48) for family in _FAMILIES):
        for text in _LABELS:
            drawing = Image.new("L", (120, 72), 255)
            ImageDraw.Draw(drawing).text((8, 8), text, 0, font, stroke_width=1)
            models.append((text, _halves(drawing.crop(below(drawing, _INK).getbbox()))))
    return models
