"""Analyzes the pixels of a scan: whether its OCR text lies on ink, and whether writing shows through a painted box."""

import warnings
from collections.abc import Iterator, Sequence
from functools import cache
from io import BytesIO
from itertools import groupby
from math import sqrt
from typing import Any

import pikepdf
from PIL import Image, ImageChops, ImageStat

from nerima_core.files.redaction.canvas import Canvas, Variant
from nerima_core.files.redaction.findings import Box
from nerima_core.files.redaction.glyphs import UNKNOWN
from nerima_core.files.redaction.marks import MarkKind, Piece, bounds_of_pieces
from nerima_core.files.redaction.mask_patterns import masked_letters
from nerima_core.files.redaction.rasters import (
    WRITTEN,
    at_least,
    below,
    count,
    dense_regions,
    edges,
    eroded,
    patches,
    solid,
)

_DPI = 150
_BODY = 36  # pixels; a larger letter is examined in a reduced image
_STROKE = 3  # there is paper this many pixels to either side of a stroke
_INK = 48  # of 255, darker than that paper
_LEAST = 0.25  # em; the least length of strokes that makes a letter
_DARK = 128
_ONE_WAY = frozenset("一二三ー1lIiｌ１Ｉ")  # their strokes run in one direction, like a ruled line
_WIDTHS = 12  # more widths of letters than a font has
_MARKER = 120  # of 255: what is darker may be a painted box
_FAINT = 10
_TALLEST = 70  # pixels at 100 dpi (18 mm); a taller dark area is a photograph


def letters_on_ink(canvas: Canvas, letters: Sequence[Piece]) -> set[Piece]:
    """Return the invisible OCR letters at which the scan shows writing, rather than a blank, box, pattern or label.

    A blank is tolerated under a few symbols, and under a letter that OCR has merely placed beside its ink.
    """
    canvas = Canvas(canvas.painting, canvas.sheet, _DPI)
    typed = {one: one.absent for one in canvas.painting.marks if one.kind is MarkKind.TEXT}
    (page,) = canvas.draw([Variant(typed)], smooth=True)

    @cache
    def masks(reduction: int) -> tuple[Image.Image, ...]:
        drawing = page.reduce(reduction)
        dark = below(drawing, _DARK)
        return _strokes(drawing, _STROKE, 0), _strokes(drawing, 0, _STROKE), dark, solid(dark, 4)

    def look(box: Box, size: float) -> tuple[float, float, bool]:
        """Measure the ink in a box of the scan, and return (shorter, longer, whether the box is filled dark).

        The first two are the total lengths of its vertical and of its horizontal strokes, in em, smaller first.
        """
        reduction = 1 + int(size * canvas.dots // _BODY)
        x0, y0, x1, y1 = (side // reduction for side in canvas.place(box))
        upright, level, dark, boxed = (count(mask.crop((x0, y0, x1, y1))) for mask in masks(reduction))
        area, em = max(1, (x1 - x0) * (y1 - y0)), max(1.0, size * canvas.dots / reduction)
        return min(upright, level) / em, max(upright, level) / em, boxed > 0.3 * area or dark > 0.75 * area

    blank, boxed = set(), set()
    for letter in letters:
        weaker, stronger, is_box = look(letter.box, letter.size)
        if is_box:
            boxed.add(letter)
        elif (weaker if letter.text.isalnum() and letter.text not in _ONE_WAY else stronger) < _LEAST:
            blank.add(letter)
    return set(letters) - boxed - set(_gaps(letters, blank)) - masked_letters(canvas, page, letters)


def _gaps(letters: Sequence[Piece], blank: set[Piece]) -> Iterator[Piece]:
    """Yield the OCR characters in `blank`, those with no ink at their position, that are really missing from the scan.

    A lone symbol is skipped, and so is a character that OCR has merely placed beside its ink.
    """
    # Where each word is stretched to its own width, a letter may be a whole em off.
    is_rough = len({round(one.box.area / one.size**2, 2) for one in letters if one.size}) > _WIDTHS
    for is_blank, group in groupby(letters, blank.__contains__):
        run = list(group)
        if not is_blank or not (len(run) > 3 or any(one.text.isalnum() or one.text == UNKNOWN for one in run)):
            continue
        box = bounds_of_pieces(run)
        size = run[0].size
        is_short = len(run) < 3 and box.area < (1.2 if is_rough else 0.5) * size * size
        if not (is_short and any(one not in blank and box.grown(size).shared(one.box) for one in letters)):
            yield from run


def _strokes(drawing: Image.Image, x: int, y: int) -> Image.Image:
    """Return a mask of the pixels that are darker than both neighbours at the offset (x, y).

    These are strokes, which a blurred or pixelated area lacks.
    """
    sides = ImageChops.darker(ImageChops.offset(drawing, x, y), ImageChops.offset(drawing, -x, -y))
    return at_least(ImageChops.subtract(sides, drawing), _INK)


def shows_through(image: Any, box: Box) -> bool:
    """Return whether a dark bar in a scanned image has faint writing in it, as a marker pen leaves it.

    It is false for a black-and-white image, and for one that cannot be decoded.
    """
    if image.get("/BitsPerComponent", 8) == 1 or not box.area:
        return False
    drawing = pixels(image, sqrt(box.area / (image.Width * image.Height)) * 100 / 72)
    if drawing is None:
        return False
    inner = eroded(below(drawing, _MARKER), 3)
    for (x0, y0, x1, y1), _ in patches(inner, share=0.5) if inner.getbbox() else ():
        bar, area = inner.crop((x0, y0, x1, y1)), (x1 - x0) * (y1 - y0)
        if min(bar.size) > _TALLEST or max(bar.size) < 20 or count(bar) < 0.6 * area:
            continue
        frame = drawing.crop((x0 - 12, y0 - 12, x1 + 12, y1 + 12))
        is_on_paper = count(at_least(frame, 190)) >= 0.35 * (frame.width * frame.height - area)
        part = drawing.crop((x0, y0, x1, y1))
        noise = ImageStat.Stat(ImageChops.difference(part, ImageChops.offset(part, 1, 0)), bar).median[0]
        faint = ImageChops.darker(edges(part, _FAINT + 5 * noise), eroded(bar, 1))
        if is_on_paper and count(faint) >= max(60, 0.05 * count(bar)):
            return True
    return False


def may_hold_writing(image: Any) -> bool:
    """Return whether the image of a pattern or soft mask may contain writing, rather than just a shadow
    or a gradient.
    """
    drawing = pixels(image, min(1.0, 1200 / max(image.Width, image.Height)))
    return drawing is None or dense_regions(edges(drawing), WRITTEN).getbbox() is not None


def pixels(image: Any, scale: float) -> Image.Image | None:
    """Decode a PDF image to greyscale, reduced by `scale`. Return None if it cannot be decoded."""
    size = max(1, round(image.Width * min(1, scale))), max(1, round(image.Height * min(1, scale)))
    try:
        if image.get("/Filter") in ("/DCTDecode", pikepdf.Array([pikepdf.Name.DCTDecode])):
            picture: Image.Image = Image.open(BytesIO(image.read_raw_bytes()))
            picture.draft("L", size)  # decodes at a fraction of the cost
        else:
            with warnings.catch_warnings(action="ignore"):  # pikepdf warns about the modes that it converts
                picture = pikepdf.PdfImage(image).as_pil_image()
        return picture.convert("L").resize(size, Image.Resampling.BOX)
    except Exception:  # pikepdf and Pillow have no common class for the formats that they lack
        return None
