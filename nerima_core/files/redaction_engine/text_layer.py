"""Extracts the text layer of a PDF page, and determines whether the page shows any writing that is not in it."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

import pikepdf
from PIL import Image, ImageChops, ImageFilter

from nerima_core.files.redaction import rasters
from nerima_core.files.redaction.glyphs import Font, Glyph
from nerima_core.files.redaction.interpreter import Painting
from nerima_core.files.redaction.marks import MarkKind, Piece
from nerima_core.files.redaction.objects import is_hidden
from nerima_core.files.redaction_engine.characters import MOST_RULES, Character, folded_character
from nerima_core.files.redaction_engine.geometry import Box, Rule, bounding_box
from nerima_core.files.redaction_engine.sources import PdfSource

_DPI = 100
_RULE = 7  # pixels to each side: a straight edge of 4 mm is no stroke of a letter
_WRITTEN = 0.06  # a window has writing if this share of its pixels are edges, not counting ruled lines
_MARGIN, _SHORTEST_RULE = 0.5, 9  # points
# ASCII, symbols, kana and kanji. Anything else comes from a font without a Unicode mapping.
_SENSIBLE = re.compile("[ -~¥§°±×÷\u2010-\u9fff\uf900-\ufaff\ufe00-\uffef\U00020000-\U0003ffff\U000e0100-\U000e01ef]+")
_RADICAL = re.compile("[\u2027\u2e80-\u2fdf]")  # a font may map a kanji's glyph to the radical that looks the same
_SENSELESS = re.compile("[\x00-\x1f\x7f-\x9f\ue000-\uf8ff\ufffd]")


@dataclass(frozen=True)
class TextLayer:
    """The characters and ruled lines extracted from a PDF page.

    `shown` is the visible text. `recognised` is a scanner's OCR text, which lies unseen under or over the page's image.
    """

    shown: Sequence[Character] = ()
    recognised: Sequence[Character] = ()
    is_whole: bool = False  # the page shows no other writing
    rules: Sequence[Rule] = ()


class _InkFont(Font):
    """A font whose glyph boxes cover all the ink. Boxes based on the declared descent can miss the tops of kanji."""

    def _glyph(self, code: int) -> Glyph:
        glyph = super()._glyph(code)
        if self.is_vertical:
            return glyph
        # A Type 3 glyph's box is only its ink, so a blacked-out 一 would still be readable.
        if "/CharProcs" in self.spec:
            em = glyph.advance * (2 if "ｦ" <= glyph.text <= "ﾟ" else 1)
            square = bounding_box([Box(*glyph.sides), Box(0.0, -0.12 * em, glyph.advance, 0.87 * em)])
            return glyph._replace(sides=square) if square.height < 1.2 * em else glyph
        bottom = -0.29 if set(glyph.text) & set("gjpqyQ@_,;()[]ｇｊｐｑｙ") else -0.12
        return glyph._replace(sides=(0.0, bottom, glyph.sides[2], 0.87))


class _Painting(Painting):
    """A `Painting` (the marks that a PDF page draws) that includes all annotations but hidden ones and pop-ups."""

    font_class = _InkFont

    def is_read(self, annotation: Any) -> bool:
        """Return whether to include the annotation. Hidden ones are skipped, and so are pop-ups, which do not print."""
        return annotation.get("/Subtype") != "/Popup" and not is_hidden(annotation)


def text_layer(source: PdfSource, number: int, fonts: dict[object, Font]) -> TextLayer:
    """Extract the characters and ruled lines of a PDF page. `fonts` is a cache shared by the pages of the file."""
    page = source.pages[number - 1]
    painting = _Painting.of(page, source.pdf, fonts)
    images = [mark.pieces[0] for mark in painting.marks if mark.kind is MarkKind.IMAGE and not mark.unmasked]
    letters = [(mark.kind, one) for mark in painting.marks for one in mark.pieces if one.text]
    is_garbled = sum(not _SENSIBLE.fullmatch(one.text) for _, one in letters) > 0.3 * len(letters)
    shown: list[Piece] = []
    recognised: list[Piece] = []
    for kind, one in letters:
        if not is_garbled and not _SENSELESS.search(one.text):
            is_covered = any(image.order > one.order and image.box.shared(one.box) > 0.5 for image in images)
            (shown if kind is MarkKind.TEXT and not is_covered else recognised).append(one)
    characters = list(_characters(shown, source, number))
    is_plain = len(shown) == len(letters) and not _draws_more(painting, page)
    is_whole = is_plain if is_plain or not characters else not _shows_more(source, number, characters)
    return TextLayer(
        characters, list(_characters(recognised, source, number)), is_whole, _rules(painting, source.shown(number))
    )


def erase(picture: Image.Image, characters: Iterable[Character], dots: float, colour: int) -> None:
    """Paint over the characters' boxes in the image with `colour`. `dots` is the number of pixels per point."""
    for one in characters:
        left, top, right, bottom = map(round, one.box.scaled(dots, dots).grown(1))
        picture.paste(colour, (left, top, right, bottom))


def is_blank(picture: Image.Image) -> bool:
    """Return whether a greyscale image of about 200 dpi shows nothing but dust."""
    return rasters.dense_regions(rasters.edges(picture.reduce(2)), _WRITTEN / 2).getbbox() is None


def _rules(painting: Painting, shown: Box) -> list[Rule]:
    """Return the page's ruled lines: thin shapes and the sides of larger ones. Return `[]` if there are too many."""
    rules = set()
    for piece in (
        one for mark in painting.marks if mark.kind in (MarkKind.PLAIN, MarkKind.OUTLINE) for one in mark.pieces
    ):
        box = Box(*(float(round(side)) for side in shown.placed(*piece.box.sides)))
        x, y = box.middle
        if box.width > _SHORTEST_RULE:
            rules |= {Rule(box.left, at, box.right, at) for at in ((y,) if box.height < 4 else (box.top, box.bottom))}
        if box.height > _SHORTEST_RULE:
            rules |= {Rule(at, box.top, at, box.bottom) for at in ((x,) if box.width < 4 else (box.left, box.right))}
    return sorted(rules) if len(rules) <= MOST_RULES else []


def _draws_more(painting: Painting, page: pikepdf.Page) -> bool:
    """Return whether the page may draw more than text and plain shapes: images, outlines, patterns or annotations.

    Any annotation but a link counts, because a viewer may generate an appearance for it.
    """
    return (
        painting.is_unclear
        or bool(painting.placeless_images)
        or any(mark.kind not in (MarkKind.TEXT, MarkKind.PLAIN) for mark in painting.marks)
        or any(one.get("/Subtype") != "/Link" for one in page.obj.get("/Annots", []))
    )


def _shows_more(source: PdfSource, number: int, characters: Sequence[Character]) -> bool:
    """Render the page, and return whether it seems to have writing other than these characters and ruled lines."""
    (page,) = source.draw([number], _DPI, colour=False)
    edges = rasters.edges(page)
    rules = [rasters.at_least(edges.filter(ImageFilter.BoxBlur(reach)), 255) for reach in ((_RULE, 0), (0, _RULE))]
    rest = ImageChops.subtract(edges, ImageChops.lighter(*rules))
    erase(rest, characters, page.width / source.size(number).width, 0)
    return rasters.dense_regions(rest, _WRITTEN).getbbox() is not None


def _characters(pieces: Sequence[Piece], source: PdfSource, number: int) -> Iterator[Character]:
    """Yield a Character for each piece of text on the visible part of the page.

    Overprinted duplicates are skipped, because word processors print bold letters twice.
    """
    shown, size = source.shown(number), source.size(number)
    line, run = 0, list[Box]()
    seen: set[tuple[str, int, int]] = set()
    for piece in pieces:
        box = shown.placed(*piece.box.sides).grown(_MARGIN).within(size)
        x, y = (round(2 * side) for side in box.middle)
        is_copy = any((piece.text, x + across, y + down) in seen for across in (-1, 0, 1) for down in (-1, 0, 1))
        if is_copy or min(box.width, box.height) <= _MARGIN:
            continue
        seen.add((piece.text, x, y))
        if run and not _continues_run(run, box):
            line, run = line + 1, []
        run.append(box)
        yield Character(_RADICAL.sub(lambda one: folded_character(one[0]), piece.text), box, line)


def _continues_run(run: Sequence[Box], box: Box) -> bool:
    """Return whether the box closely follows the run of characters, in the direction that the run has so far."""
    last = run[-1]
    em = max(last.width, last.height, box.width, box.height)
    x, y = (end - start for start, end in zip(last.middle, box.middle, strict=True))
    if min(abs(x), abs(y)) > 0.35 * em or max(abs(x), abs(y)) > 1.25 * em:
        return False
    so_far = [end - start for start, end in zip(run[0].middle, last.middle, strict=True)]
    along = so_far[0] * x + so_far[1] * y
    return len(run) == 1 or along > 0.7 * max(map(abs, so_far)) * max(abs(x), abs(y))
