"""Distinguishes shadows, glows and gradients from images that can contain information.

Microsoft Office stores a shadow as an image of one colour, whose mask has the shape that casts it. The shadow of a text
box contains its words legibly, even under an opaque fill, so it is harmless only if the page still has the same words.
"""

from collections.abc import Iterator
from functools import reduce
from heapq import nsmallest
from itertools import groupby, product

import pikepdf
from PIL import Image, ImageChops, ImageFilter, ImageOps, ImageStat

from nerima_core.files.redaction.canvas import Canvas, Variant
from nerima_core.files.redaction.marks import Mark, MarkKind, bounds_of_pieces
from nerima_core.files.redaction.rasters import at_least, below, count, differing, dilated, edges, spread
from nerima_core.files.redaction.scans import pixels

_MOST_PIXELS = 3_000_000  # a larger picture is a scan or a photograph
_NOISE = 6  # of 255
_LETTER = 60.0  # points: a smaller ring may be a letter
_FLAT_TOP = 0.25  # the share of a narrow bar's shadow that is at full strength
_OFFSET = 4.0  # points; at least half of a text lies within this distance of its shadow
_DPI = 144
_BLURS = (1, 1.5, 2, 3, 4, 6, 9)  # pixels
_GLOWS = (0, 1, 2, 4, 7, 10, 14)  # pixels by which the letters are thickened
_NUDGES = range(-2, 3)  # pixels
_WINDOW = 8  # pixels to each side, the size of a small letter
_MISFIT = 40  # of 255, on average in a window: Office's shadows have up to 35, and with one other letter 45 or more


def is_decoration(canvas: Canvas, mark: Mark) -> bool:
    """Return whether an image is just a shadow, glow or gradient, which reveals nothing even where it is hidden."""
    colours = _plane(mark.image) if mark.kind is MarkKind.IMAGE else None
    if colours is None:
        return False
    if not mark.unmasked:
        is_smooth = spread(colours) > 0 and edges(colours).getbbox() is None  # a blank one may be a misread scan
        return is_smooth and all(_has_few_peaks(colours, most=1))
    mask = _plane(mark.image.get("/SMask"))
    if mask is None or not _is_one_colour(colours, mask):
        return False
    return _is_plain_shape(mask, mark) or _repeats_text(canvas, mark, mask)


def is_blurred(mask: Image.Image) -> bool:
    """Return whether the mask fades out, and has no sharp edge."""
    fades_out = below(mask, _NOISE).getbbox() is not None
    return fades_out and edges(mask, 2 * spread(mask) // 5).getbbox() is None


def _plane(image: object) -> Image.Image | None:
    if not isinstance(image, pikepdf.Stream) or int(image.Width) * int(image.Height) > _MOST_PIXELS:
        return None
    return pixels(image, 1)


def _is_one_colour(colours: Image.Image, mask: Image.Image) -> bool:
    """Return whether a masked image has a single colour.

    The colour may fill the image, fill only the mask's shape, or be multiplied by the mask.
    """
    if spread(colours) <= _NOISE:
        return True
    mask = mask.resize(colours.size)
    shape = at_least(mask, 1)
    rim = dilated(edges(shape), 3)  # resampling leaves ripples there
    if all(spread(colours, ImageChops.subtract(part, rim)) <= _NOISE for part in (shape, ImageChops.invert(shape))):
        return True
    return differing(colours, _as_bright_as(colours, mask), _NOISE).getbbox() is None


def _is_plain_shape(mask: Image.Image, mark: Mark) -> bool:
    """Return whether a PDF image's transparency mask is a shape that cannot be writing, such as a box or a disc.

    A frame, an arrow or bars count only if they are blurred and larger than a letter.
    """
    left, top, right, bottom = mask.getbbox() or (0, 0, *mask.size)
    if 4 * (right - left) * (bottom - top) < mask.width * mask.height:
        return False  # such as a tick on a clear sheet
    if mark.pieces[0].box.longest <= _LETTER or not is_blurred(mask):
        return all(_has_few_peaks(mask, most=1))
    return all(_has_few_peaks(mask, most=2)) or _is_bar_chart(mask)


def _is_bar_chart(mask: Image.Image) -> bool:
    """Return whether the mask looks like the shadow of a bar chart.

    Bars are side by side as blurred letters are, but they have a flat plateau of brightness.
    """
    peak = spread(mask)
    is_flat = count(at_least(mask, 0.95 * peak)) > _FLAT_TOP * count(at_least(mask, peak / 2))
    return is_flat and any(_has_few_peaks(mask, most=1))


def _has_few_peaks(plane: Image.Image, *, most: int) -> Iterator[bool]:
    """Yield whether every row, then whether every column, has at most `most` peaks of brightness.

    Writing has a peak at each stroke.
    """
    for turned in (plane, plane.transpose(Image.Transpose.TRANSPOSE)):
        data = turned.tobytes()
        lines = {data[start : start + turned.width] for start in range(0, len(data), turned.width)}
        yield all(_slopes(line) <= 2 * most for line in lines)


def _slopes(line: bytes) -> int:
    slopes = 0
    direction = 0
    extreme = line[0]
    for value, _ in groupby(line):
        if (value - extreme) * direction > 0:
            extreme = value
        elif abs(value - extreme) > _NOISE:
            slopes += 1
            direction = value - extreme
            extreme = value
    return slopes


def _repeats_text(canvas: Canvas, mark: Mark, mask: Image.Image) -> bool:
    """Return whether a PDF image's transparency mask is just a shadow or glow of the page's text at that place.

    That text is checked separately.
    """
    canvas = Canvas(canvas.painting, mark.pieces[0].box, _DPI)
    texts = [text for text in canvas.painting.marks if text.kind is MarkKind.TEXT and text.pieces]
    texts = [text for text in texts if canvas.sheet.shared(bounds_of_pieces(text.pieces))]
    if not texts:
        return False
    data = ImageChops.invert(ImageOps.autocontrast(mask)).tobytes().hex()
    picture = f"BI /W {mask.width} /H {mask.height} /BPC 8 /CS /G /I true /F /AHx ID {data}> EI"
    shadow = _ink(canvas, {mark: picture.encode()})
    place = at_least(shadow, 64).getbbox()
    if place is None:
        return False
    box = canvas.box_at(place).grown(_OFFSET)
    letters = _ink(canvas, {text: text.alone for text in texts if box.shared(bounds_of_pieces(text.pieces)) >= 0.5})
    if at_least(letters, 64).getbbox() is None:
        return False
    shadow = ImageOps.autocontrast(shadow.filter(ImageFilter.GaussianBlur(1)))
    casts = _casts(letters, shadow)
    nearest = nsmallest(6, casts, key=lambda cast: ImageStat.Stat(ImageChops.difference(shadow, cast)).sum[0])
    return any(_worst_difference(shadow, cast) < _MISFIT for cast in nearest)


def _ink(canvas: Canvas, replaced: dict[Mark, bytes]) -> Image.Image:
    (drawing,) = canvas.draw([Variant(replaced, is_bare=True)], smooth=True)
    return ImageChops.invert(drawing)


def _casts(letters: Image.Image, shadow: Image.Image) -> Iterator[Image.Image]:
    """Yield the shadows and glows that the letters could have at the place of `shadow`."""
    shadow_x, shadow_y = _centre(shadow)
    for glow in _GLOWS:
        thick = dilated(dilated(at_least(letters, 64), glow // 2), glow - glow // 2) if glow else letters
        x, y = _centre(thick)
        shift = (1, 0, x - shadow_x, 0, 1, y - shadow_y)
        moved = thick.transform(thick.size, Image.Transform.AFFINE, shift, Image.Resampling.BILINEAR)
        for blur in _BLURS:
            yield _as_bright_as(shadow, moved.filter(ImageFilter.GaussianBlur(blur)))


def _centre(ink: Image.Image) -> list[float]:
    centre = []
    for size in ((ink.width, 1), (1, ink.height)):
        weights = memoryview(ink.convert("F").resize(size, Image.Resampling.BOX).tobytes()).cast("f")
        centre.append(sum(index * weight for index, weight in enumerate(weights)) / sum(weights))
    return centre


def _as_bright_as(model: Image.Image, plane: Image.Image) -> Image.Image:
    factor = ImageStat.Stat(model).sum[0] / max(1, ImageStat.Stat(plane).sum[0])
    return plane.point([min(255, round(value * factor)) for value in range(256)])


def _worst_difference(shadow: Image.Image, cast: Image.Image) -> int:
    """Return how much the actual `shadow` differs from the simulated `cast` at their worst place, out of 255.

    Each letter may shift slightly, because Microsoft Office spaces a shadow's letters differently.
    """
    nudged = (ImageChops.offset(cast, x, y) for x, y in product(_NUDGES, repeat=2))
    differences = (ImageChops.difference(shadow, moved).filter(ImageFilter.BoxBlur(_WINDOW)) for moved in nudged)
    return spread(reduce(ImageChops.darker, differences))
