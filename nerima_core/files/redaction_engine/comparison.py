"""The pixels of a finished page against those of its original. For use inside the limited process only."""

from collections.abc import Iterator, Sequence
from functools import reduce

from PIL import Image, ImageChops, ImageFilter

from nerima_core.files.redaction.rasters import CONTRAST, Place, at_least, below, narrowed, patches, solid

_STEP = 3  # dots of the page to one of the comparison: at 100 dpi a scanner's noise has averaged out
_GROUND = ImageFilter.BoxBlur(3)
_CELL, _NEAR = 4, ImageFilter.BoxBlur(2)  # 1 mm, and the 5 mm around it
_SPECK = 0.02  # of those 5 mm: less is dust, or the fringe of a stroke
_DARK, _DARKENED, _WHITE = 80, 56, 250  # of 255
_FADED = 3  # times less contrast
_INK = 32  # of 255, from the ground


def losses(original: Image.Image, copy: Image.Image) -> Iterator[tuple[str, Place]]:
    """Where the copy has "vanished" ink or a "blackened" area. `original` has the marks too."""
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
    # Letters on a ground that was dark already. The edge of a black area counts as ink, so only its inside is judged.
    drowned = ImageChops.darker(narrowed(below(copy.reduce(_CELL), 1), 1), at_least(ink.reduce(_CELL), CONTRAST // 2))
    black = ImageChops.lighter(black, drowned)
    for place, _ in patches(at_least(ImageChops.lighter(lost, black).filter(_NEAR), 255 * _SPECK), 2):
        left, top, right, bottom = (side * _CELL * _STEP for side in place)
        yield "blackened" if black.crop(place).getbbox() else "vanished", (left, top, right, bottom)


def is_blank(page: Image.Image, place: Place, black: Sequence[Place] = (), sliver: float = 0.005) -> bool:
    """Whether the place shows no ink beside the `black` rectangles, but for this share of it."""
    part = page.crop(place).convert("L")
    rest = Image.new("L", part.size, 255)
    for left, top, right, bottom in black:
        rest.paste(0, (left - place[0], top - place[1], right - place[0], bottom - place[1]))
    dots = part.histogram(rest)
    ground = dots.index(max(dots))
    return sum(dots[: max(0, ground - _INK)] + dots[ground + _INK :]) <= sliver * part.width * part.height


def _ink(picture: Image.Image) -> Image.Image:
    """How much darker than its surroundings each dot is, in any colour. The ground of light letters counts too."""
    return _brightest(ImageChops.subtract(picture.filter(_GROUND), picture))


def _brightest(picture: Image.Image) -> Image.Image:
    return reduce(ImageChops.lighter, picture.split())
