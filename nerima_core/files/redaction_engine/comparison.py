"""Compares the pixels of a redacted page with those of its original. Use it only in the resource-limited process."""

from collections.abc import Iterator, Sequence
from functools import reduce

from PIL import Image, ImageChops, ImageFilter

from nerima_core.files.redaction.rasters import CONTRAST, Place, at_least, below, eroded, patches, solid

_STEP = 3  # page pixels per comparison pixel; at 100 dpi a scanner's noise has averaged out
_GROUND = ImageFilter.BoxBlur(3)
_CELL, _NEAR = 4, ImageFilter.BoxBlur(2)  # 1 mm, and the 5 mm around it
_SPECK = 0.02  # of those 5 mm: less is dust, or the fringe of a stroke
_DARK, _DARKENED, _WHITE = 80, 56, 250  # of 255
_FADED = 3  # ink has vanished if its contrast falls by this factor
_INK = 32  # of 255, the difference from the background


def losses(original: Image.Image, copy: Image.Image) -> Iterator[tuple[str, Place]]:
    """Yield (kind, pixel rectangle) for each area where the copy has lost content: "vanished" ink or a "blackened"
    area.

    `original` must already have the redaction boxes painted on it.
    """
    original, is_mono = original.reduce(_STEP), copy.mode == "1"
    copy = (copy.convert("L") if is_mono else copy).reduce(_STEP)
    ink = _ink(original)
    if is_mono:
        lost = ImageChops.darker(at_least(ink, CONTRAST), at_least(copy, _WHITE)).reduce(_CELL)
    else:
        had, has = (one.point(lambda value: value - CONTRAST // 2).reduce(_CELL) for one in (ink, _ink(copy)))
        lost = at_least(ImageChops.subtract(had, has.point(lambda value: value * _FADED)), 2)
    copy = _brightest(copy)
    black = ImageChops.darker(below(copy, _DARK), at_least(ImageChops.subtract(_brightest(original), copy), _DARKENED))
    black = solid(at_least(black.reduce(2), 255), 1).reduce(_CELL // 2)
    # Find letters lost on a background that was dark already. The edge of a black area counts as ink, so only its
    # inside is judged.
    drowned = ImageChops.darker(eroded(below(copy.reduce(_CELL), 1), 1), at_least(ink.reduce(_CELL), CONTRAST // 2))
    black = ImageChops.lighter(black, drowned)
    for place, _ in patches(at_least(ImageChops.lighter(lost, black).filter(_NEAR), 255 * _SPECK), 2):
        left, top, right, bottom = (side * _CELL * _STEP for side in place)
        yield "blackened" if black.crop(place).getbbox() else "vanished", (left, top, right, bottom)


def is_blank(page: Image.Image, place: Place, black: Sequence[Place] = (), sliver: float = 0.005) -> bool:
    """Return whether the rectangle `place` has no ink outside the `black` rectangles, tolerating the
    fraction `sliver`.
    """
    part = page.crop(place).convert("L")
    rest = Image.new("L", part.size, 255)
    for left, top, right, bottom in black:
        rest.paste(0, (left - place[0], top - place[1], right - place[0], bottom - place[1]))
    dots = part.histogram(rest)
    ground = dots.index(max(dots))
    return sum(dots[: max(0, ground - _INK)] + dots[ground + _INK :]) <= sliver * part.width * part.height


def _ink(picture: Image.Image) -> Image.Image:
    """Return an image of how much darker each pixel is than its surroundings, in any colour channel.

    The background around light letters counts too.
    """
    return _brightest(ImageChops.subtract(picture.filter(_GROUND), picture))


def _brightest(picture: Image.Image) -> Image.Image:
    return reduce(ImageChops.lighter, picture.split())
