"""見えるもの: which letters and which parts of pictures one sees, told by drawing a page with them and without them.

Why something cannot be seen does not matter: it lies under a box, a line or a shading, has the colour of its ground or
no opacity, or is clipped away. What changes nothing in the drawing when it is taken out is hidden.
"""

import subprocess
from collections.abc import Callable, Iterator, Set
from dataclasses import dataclass
from io import BytesIO
from typing import Any

import pikepdf
from PIL import Image, ImageChops, ImageDraw, ImageFilter

from files.redaction.findings import Box
from files.redaction.painting import Painted

_DOTS = 100  # an inch: the smallest letters still have their strokes
_LONGEST = 2000  # dots of the longer side, however large the sheet is
_CONTRAST = 20  # of 255, in brightness: with less, nobody reads it
_HALF = 0.5  # a letter is hidden when that much of its strokes is
_CELL = 4  # dots, 1 mm: what covers less of a picture is a rule or a frame
_SOLID = 7  # dots, 2 mm: no stroke of a letter is as wide
_BLACK = 48  # of 255
_FAR = 100_000  # points

_WRITING = frozenset({"Tj", "TJ", "'", '"'})
_PLACING = frozenset({"BT", "ET", "Tf", "Td", "TD", "Tm", "T*", "Tc", "Tw", "Tz", "TL", "Ts"})
_NESTING = frozenset({"q", "Q", "cm", "Do"})


@dataclass(frozen=True)
class _Drawing:
    """A way to draw a page: without some operators, or with these `only`; with pictures of one `grey` (0 or 1)."""

    without: Set[str] = frozenset()
    only: Set[str] = frozenset()  # nothing covers, colours or clips then
    grey: int | None = None

    def of(self, page: pikepdf.Page) -> pikepdf.Pdf:
        """A document with this drawing alone, and nothing laid over it."""
        pdf = pikepdf.Pdf.new()
        pdf.pages.append(page)
        drawn = pdf.pages[0]
        for key in {"/Annots", "/UserUnit"} & set(drawn.obj.keys()):
            del drawn[key]
        drawn.externalize_inline_images()
        drawn.Contents = pdf.make_stream(self._content(drawn))
        masks = masks_of(pdf)
        for item in pdf.objects:
            kind = item.get("/Subtype") if isinstance(item, pikepdf.Stream) else None
            if kind == "/Form":
                item.write(self._content(item))
                if self.only:
                    item.BBox = [-_FAR, -_FAR, _FAR, _FAR]
            elif kind == "/Image" and item.objgen not in masks:
                self._paint(item)
        return pdf

    def _content(self, stream: Any) -> bytes:
        kept: list[Any] = []
        for instruction in pikepdf.parse_content_stream(stream):
            name = str(instruction.operator)
            if name not in self.without and (not self.only or name in self.only):
                kept.append(instruction)
        return pikepdf.unparse_content_stream(kept)

    def _paint(self, picture: Any) -> None:
        """Make it one dot of the grey, as opaque as it was; without pictures, something that is not drawn."""
        if self.grey is not None:
            for key in {"/ImageMask", "/Decode"} & set(picture.keys()):
                del picture[key]
            picture.write(bytes([255 * self.grey]))
            picture.Width, picture.Height, picture.BitsPerComponent = 1, 1, 8
            picture.ColorSpace = pikepdf.Name.DeviceGray
        elif self.only:
            picture.write(b"")
            picture.Subtype = pikepdf.Name.PS


def masks_of(pdf: pikepdf.Pdf) -> set[tuple[int, int]]:
    """Pictures that only say how opaque something else is: a picture, or what is drawn in a state."""
    found = set()
    for item in pdf.objects:
        if not isinstance(item, pikepdf.Dictionary | pikepdf.Stream):
            continue
        found |= {item[key].objgen for key in ("/SMask", "/Mask") if isinstance(item.get(key), pikepdf.Stream)}
        for state in _resources(item, "/ExtGState"):
            if isinstance(mask := state.get("/SMask"), pikepdf.Dictionary):
                found |= {drawn.objgen for drawn in _resources(mask["/G"], "/XObject")}
    return found


def _resources(item: Any, kind: str) -> list[Any]:
    return list(item.get("/Resources", {}).get(kind, {}).values())


_AS_IT_IS = _Drawing()
_WITHOUT_WORDS = _Drawing(without=_WRITING)
_WORDS = _Drawing(only=_WRITING | _PLACING | _NESTING)
_BLACK_PICTURES, _WHITE_PICTURES = _Drawing(without=_WRITING, grey=0), _Drawing(without=_WRITING, grey=1)
_PICTURES = _Drawing(only=_NESTING, grey=0)


@dataclass(frozen=True)
class Words:
    """What one sees of a page's letters."""

    strokes: Image.Image
    hidden: Image.Image  # those of the strokes that nobody sees
    dots: float  # a point

    def hide(self, letter: Painted) -> bool:
        """Whether most of a letter is hidden, or it has no strokes at all."""
        box, height = letter.box, self.strokes.height
        left, right = round(box.x0 * self.dots), round(box.x1 * self.dots)
        place = (left, height - round(box.y1 * self.dots), right, height - round(box.y0 * self.dots))
        strokes, hidden = self.strokes.crop(place), self.hidden.crop(place)
        if strokes.getbbox() is None:
            return letter.text.isalnum()  # a blank, or a dot beside its place, hides nothing
        if hidden.getbbox() is None:
            return False
        # The shadow of a letter is often the letter itself, unseen, a dot beside the one that is read.
        read = ImageChops.subtract(strokes, hidden).filter(ImageFilter.MaxFilter(3))
        return ImageChops.subtract(strokes, read).histogram()[255] >= _HALF * strokes.histogram()[255]


def words_of(page: pikepdf.Page) -> Words:
    """Draw the letters of a page, and what one sees of them. Raises CalledProcessError."""
    dots = _dots(page)
    page_as_it_is, without, words = _draw(page, dots, _AS_IT_IS, _WITHOUT_WORDS, _WORDS)
    strokes = _painted(words)
    return Words(strokes, ImageChops.subtract(strokes, _difference(page_as_it_is, without)), dots)


def lost_pictures(page: pikepdf.Page) -> Iterator[Box]:
    """Where a picture is stored and not seen. Raises CalledProcessError."""
    dots = _dots(page)
    black, white, pictures = _draw(page, dots, _BLACK_PICTURES, _WHITE_PICTURES, _PICTURES)
    hidden = ImageChops.subtract(_painted(pictures), _difference(black, white))
    # A cell counts when all of it is hidden.
    cells = hidden.reduce(_CELL).point(_at_least(255))
    size = _CELL / dots
    while spots := cells.getbbox():
        first = cells.crop((0, spots[1], cells.width, spots[1] + 1)).getbbox()
        before = cells.copy()
        ImageDraw.floodfill(cells, (first[0], spots[1]), 0)
        x0, y0, x1, y1 = ImageChops.subtract(before, cells).getbbox()
        top = hidden.height / dots
        yield Box(x0 * size, top - y1 * size, x1 * size, top - y0 * size)


def black_boxes(page: pikepdf.Page) -> Callable[[Box], bool]:
    """Tells whether a place of the page touches an area of solid black. Raises CalledProcessError."""
    dots = _dots(page)
    (drawing,) = _draw(page, dots, _AS_IT_IS)

    def touches(box: Box) -> bool:
        left, right = round(box.x0 * dots), round(box.x1 * dots)
        top, bottom = drawing.height - round(box.y1 * dots), drawing.height - round(box.y0 * dots)
        place = drawing.crop(
            (max(left, 0), max(top, 0), max(left + 1, min(right, drawing.width)), max(top + 1, bottom))
        )
        return place.filter(ImageFilter.MaxFilter(_SOLID)).getextrema()[0] < _BLACK

    return touches


def _dots(page: pikepdf.Page) -> float:
    x0, y0, x1, y1 = (float(side) for side in page.mediabox)
    return min(_DOTS / 72, _LONGEST / max(abs(x1 - x0), abs(y1 - y0)))


def _draw(page: pikepdf.Page, dots: float, *drawings: _Drawing) -> list[Image.Image]:
    content = BytesIO()
    with pikepdf.Pdf.new() as together:
        drawn = [drawing.of(page) for drawing in drawings]  # each lives until all are saved
        for pdf in drawn:
            together.pages.extend(pdf.pages)
        together.save(content)
    command = ["pdftoppm", "-gray", "-r", str(dots * 72), "-aa", "no", "-aaVector", "no", "-"]
    done = subprocess.run(command, input=content.getvalue(), capture_output=True, check=True)  # noqa: S603
    size = len(done.stdout) // len(drawings)
    return [Image.open(BytesIO(done.stdout[start : start + size])) for start in range(0, len(done.stdout), size)]


def _difference(one: Image.Image, other: Image.Image) -> Image.Image:
    """White where both differ enough to be told apart."""
    return ImageChops.difference(one, other).point(_at_least(_CONTRAST))


def _painted(drawing: Image.Image) -> Image.Image:
    """White where something black was drawn on the empty sheet."""
    return ImageChops.invert(drawing).point(_at_least(128))


def _at_least(least: int) -> list[int]:
    return [255 * (value >= least) for value in range(256)]
