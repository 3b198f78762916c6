"""Erases content that is too faint to read from a page's image, where raising the contrast would make it legible."""

from collections.abc import Iterable

from PIL import Image, ImageChops, ImageStat

from nerima_core.files.redaction.findings import Box
from nerima_core.files.redaction.rasters import at_least, below

Trace = tuple[Box, Image.Image]  # a box on the page, and a mask that is stretched over it

_FAINT = 60  # of 255, in brightness, with what JPEG adds at an edge
_OTHER_HUE = 64  # in Cb and Cr together: red is read on a green of the same brightness


def erase(picture: Image.Image, sheet: Box, traces: Iterable[Trace]) -> None:
    """Paint over the barely visible pixels in parts of a page's image with their background colour, in place.

    Each of `traces` is a box on the page and a mask of the pixels to examine there. `sheet` is the area that `picture`
    shows. Lines and letters that stand out from the background stay.
    """
    scale = picture.width / sheet.width
    for box, mask in traces:
        sides = (box.x0 - sheet.x0, sheet.y1 - box.y1, box.x1 - sheet.x0, sheet.y1 - box.y0)
        left, top, right, bottom = (round(side * scale) for side in sides)
        part = picture.crop((left, top, right + 1, bottom + 1))
        area = mask.resize(part.size, Image.Resampling.NEAREST)
        ground = Image.new("RGB", part.size, tuple(ImageStat.Stat(part, area).median))
        brightness, blue, red = ImageChops.difference(part.convert("YCbCr"), ground.convert("YCbCr")).split()
        faint = ImageChops.subtract(below(brightness, _FAINT), at_least(ImageChops.add(blue, red), _OTHER_HUE))
        picture.paste(ground, (left, top), ImageChops.darker(area, faint))
