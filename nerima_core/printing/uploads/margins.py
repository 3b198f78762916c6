"""Shrinks pages that have content where the packet stamps the paper's number (資料番号) and page numbers.

`printing.stamps` draws the stamps.
"""

import subprocess
from collections.abc import Iterator
from io import BytesIO

import pikepdf
from PIL import Image

from nerima_core.printing.uploads import page_boxes
from nerima_core.printing.uploads.layers import members

# In points, on the page as it is displayed.
_TOP = 46
_BOTTOM = 32
_LABEL_WIDTH = 150

_LONGER_SIDE = 840  # pixels; about one per point on A4
_PAPER = 245  # grey level out of 255; anything darker counts as ink
_SMALLEST_SCALE = 0.25
_PAGES_AT_ONCE = 50
_SECONDS = 120


def make_room_for_stamps(pdf: pikepdf.Pdf, content: bytes) -> None:
    """Shrink, in place, each page of `pdf` that has content where the paper and page numbers will be stamped.

    `content` is the bytes of `pdf`.
    """
    for page, picture in zip(pdf.pages, _pictures(content, len(pdf.pages)), strict=True):
        area = page_boxes.visible_area(page)
        height = area.width if page.rotation % 180 else area.height
        if _has_ink_under_stamps(picture, picture.height / height):
            _shrink(pdf, page, max(_SMALLEST_SCALE, 1 - 2 * _TOP / height))


def _pictures(content: bytes, count: int) -> Iterator[Image.Image]:
    for first in range(1, count + 1, _PAGES_AT_ONCE):
        pages = ["-f", str(first), "-l", str(first + _PAGES_AT_ONCE - 1)]
        command = ["pdftoppm", "-gray", "-cropbox", "-scale-to", str(_LONGER_SIDE), *pages, "-"]
        result = subprocess.run(command, input=content, capture_output=True, check=True, timeout=_SECONDS)  # noqa: S603
        yield from grey_pictures(result.stdout)


def grey_pictures(output: bytes) -> Iterator[Image.Image]:
    """Yield one greyscale image per page from the standard output of `pdftoppm -gray`."""
    stream = BytesIO(output)
    while stream.readline():  # a PGM image: "P5", the size, the depth, then the pixels
        width, height = map(int, stream.readline().split())
        stream.readline()
        yield Image.frombytes("L", (width, height), stream.read(width * height))


def _has_ink_under_stamps(picture: Image.Image, pixels_a_point: float) -> bool:
    ink = picture.point(lambda value: 255 if value < _PAPER else 0)
    label = (ink.width - _LABEL_WIDTH * pixels_a_point, 0, ink.width, _TOP * pixels_a_point)
    footer = (0, ink.height - _BOTTOM * pixels_a_point, ink.width, ink.height)
    return bool(ink.crop(label).getbbox() or ink.crop(footer).getbbox())


def _shrink(pdf: pikepdf.Pdf, page: pikepdf.Page, scale: float) -> None:
    area = page_boxes.visible_area(page)
    middle_x = area.llx + area.width / 2
    middle_y = area.lly + area.height / 2
    matrix = pikepdf.Matrix().translated(middle_x, middle_y).scaled(scale, scale).translated(-middle_x, -middle_y)
    page_boxes.replace_content(pdf, page, [(page_boxes.content_as_form(pdf, page), matrix)])
    for link in members(page.obj.get("/Annots")):
        link.Rect = matrix.transform(page_boxes.rectangle(link.Rect)).as_array()
