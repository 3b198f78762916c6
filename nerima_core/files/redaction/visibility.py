"""Finds what a PDF page stores but does not show, by rendering it with and without each layer of marks.

What hides a mark does not matter: a box, a stroke, an image, a glyph, a form field, a clip, a mask, a blend mode or the
colour of its background. A mark is hidden if removing it does not change the rendering.
"""

from collections.abc import Iterator, Sequence
from functools import cached_property
from itertools import islice

import pikepdf
from PIL import Image, ImageChops

from nerima_core.files.redaction import rasters
from nerima_core.files.redaction.canvas import Canvas, Variant
from nerima_core.files.redaction.findings import Box
from nerima_core.files.redaction.layers import Overlap, densely_packed_marks, layers_of, overlaps
from nerima_core.files.redaction.marks import Mark, MarkKind, Piece, bounds_of_pieces
from nerima_core.files.redaction.rasters import (
    below,
    count,
    dense_regions,
    differing,
    dilated,
    edges,
    eroded,
    patches,
    solid,
    spread,
)
from nerima_core.files.redaction.shadows import is_decoration

_HALF = 0.5  # a letter is hidden if this share of its strokes is
_HATCHED = 0.65  # or if this share is, even by a fine mesh
_MOSTLY = 0.85  # the share for a large drawing, which others may overlap
_WHOLLY = 0.99  # the share for a polygon, because the areas of a chart lie behind each other
_CODE = 0.11  # share of edge pixels in a barcode with large modules
_LARGE = 100.0  # points
_SMALLEST_LETTER = 2.0  # points
_HEADLINE = 24.0  # points: its strokes may be as wide as a box
_SMALLEST = 20.0  # square points; a smaller part of an image is a dot or a line
_FEW = 30  # pixels; the strokes of one small letter
_BLACK = 48  # of 255
_FLAT = 12  # of 255: the noise of a blanked place
_INK = 48  # of 255: more than the noise of paper
_PAPER = 200  # of 255
_RULE_ENDS = 4  # pixels
_UNRULED = 0.6  # share of a hidden part that must remain; closer lines are hatching or a barcode
_MOST_LAYERS = 12
_COARSEST = 0.45  # pixels per point
# How much two marks must overlap to be rendered in separate layers.
_OVERLAP = {MarkKind.TEXT: 0.3, MarkKind.OUTLINE: 0.3, MarkKind.STENCIL: 0.0, MarkKind.IMAGE: 0.0}
# Squared, because pale shapes on white are visible but dark ones on black are not.
_LIGHTNESS = [value * value // 255 for value in range(256)]
_PALEST = 24  # of that lightness: a tint of 5 % is seen, one of 4 % is not
_TINT = 3  # of 255
_PLACING = frozenset({"q", "Q", "cm", "Do", "BT", "ET", "Tf", "Tm", "Td", "TD", "Tr", "Tz", "Tj", "TJ", "g", "rg"})


class Visibility:
    """The hidden `letters`, `drawings` and parts of `images` on a PDF page, and the `unclear` places it
    cannot judge.
    """

    def __init__(self, canvas: Canvas) -> None:
        self._canvas, self._marks = canvas, canvas.painting.marks
        self.letters: set[Piece] = set()
        self.drawings: list[Box] = []
        self.images: list[Box] = []
        self.unclear: list[Box] = []
        self.overlaps: dict[MarkKind, list[Overlap]] = {}
        self.traces: list[Image.Image] = []  # where hidden drawings and images still change the page a little
        self.faint_letters: set[Piece] = set()
        self._writing: list[tuple[Image.Image, Sequence[Mark]]] = []
        if canvas.dots < _COARSEST:
            self.unclear.append(canvas.sheet)
        if not self._is_plain_scan():
            self._judge()

    @cached_property
    def page(self) -> Image.Image:
        """A greyscale rendering of the unmodified page."""
        return self._canvas.draw([Variant()])[0]

    @cached_property
    def black(self) -> Image.Image:
        """A mask of the page's solid black areas."""
        return solid(below(self.page, _BLACK))

    def _is_plain_scan(self) -> bool:
        """Return whether the page is a single image that nothing can cover or clip, and so need not be rendered."""
        painted = [one for one in self._marks if one.kind is not MarkKind.INVISIBLE_TEXT]
        if len(painted) != 1 or painted[0].kind is not MarkKind.IMAGE or painted[0].unmasked:
            return False
        painting = self._canvas.painting
        is_in_form = painted[0] not in painting.root.objects["/X0"].segments
        return (
            not is_in_form
            and painting.operators <= _PLACING
            and self._canvas.sheet.holds(bounds_of_pieces(painted[0].pieces), 2)
        )

    def _layers(self, kind: MarkKind) -> list[list[Mark]]:
        marks = [one for one in self._marks if one.kind is kind]
        if kind is MarkKind.PLAIN:
            return [layer] if (layer := densely_packed_marks(marks)) else []
        self.overlaps[kind] = list(overlaps(marks, self._canvas.box))
        layers = layers_of(marks, self.overlaps[kind], _OVERLAP[kind])
        if rest := [piece for layer in layers[_MOST_LAYERS:] for mark in layer for piece in mark.pieces]:
            self.unclear.append(bounds_of_pieces(rest))
        return layers[:_MOST_LAYERS]

    def _judge(self) -> None:
        judges = {
            MarkKind.TEXT: self._text,
            MarkKind.OUTLINE: self._paths,
            MarkKind.PLAIN: self._paths,
            MarkKind.STENCIL: self._stencils,
        }
        layers = [layer for kind in judges for layer in self._layers(kind)]
        images = self._layers(MarkKind.IMAGE)
        variants = [Variant()] if layers else []
        for layer in layers:
            variants += [Variant({one: one.absent for one in layer}), _alone(layer)]
        for layer in images:
            variants += _as_boxes(layer)
        drawings = iter(self._canvas.draw(variants) if variants else ())
        if layers:
            self.page = next(drawings)
        for layer in layers:
            judges[layer[0].kind](layer, next(drawings), next(drawings))
        for layer in images:
            self.images += self._hidden_parts(layer, list(islice(drawings, 3)))

    def _text(self, layer: Sequence[Mark], without: Image.Image, alone: Image.Image) -> None:
        strokes = below(alone, 128)
        self._writing.append((strokes, layer))
        unchanged = ImageChops.subtract(strokes, differing(self.page, without))
        hidden = _hidden_strokes(strokes, unchanged)
        letters = [piece for mark in layer for piece in mark.pieces]
        lost = {one for one in letters if self._is_lost(one, strokes, unchanged, hidden)}
        self.letters |= self._lost_without_contours(layer, lost, strokes)
        if lost:
            changed = differing(self.page, without, 1)
            self.faint_letters |= {letter for letter in lost if changed.crop(self._canvas.place(letter.box)).getbbox()}
        if hidden and not lost:  # glyphs that are not where their font says, or that it declares as blanks
            for letter in letters:
                hidden.paste(0, self._canvas.place(letter.box.grown(letter.size / 3)))
            self.unclear += self._clusters(hidden)

    def _lost_without_contours(self, layer: Sequence[Mark], lost: set[Piece], strokes: Image.Image) -> set[Piece]:
        """Return the letters in `lost` that stay hidden when the page is rendered without fine contour lines.

        Acrobat makes a letter bold with a path around it, which can cover the whole of a thin stroke.
        """
        contours = {mark: mark.absent for mark in self._marks if mark.is_contour}
        if not lost or not contours:
            return lost
        absent = {mark: mark.absent for mark in layer}
        page, without = self._canvas.draw([Variant(contours), Variant(contours | absent)])
        unchanged = ImageChops.subtract(strokes, differing(page, without))
        hidden = _hidden_strokes(strokes, unchanged)
        return {letter for letter in lost if self._is_lost(letter, strokes, unchanged, hidden)}

    def _is_lost(self, letter: Piece, strokes: Image.Image, unchanged: Image.Image, hidden: Image.Image | None) -> bool:
        place = self._canvas.place(letter.box)
        own = strokes.crop(place)
        if own.getbbox() is None or (letter.size < _SMALLEST_LETTER and letter.box.longest < _SMALLEST_LETTER):
            return letter.text.isalnum()  # a blank, or punctuation drawn outside its box, hides nothing
        if hidden is None or (lost := unchanged.crop(place)).getbbox() is None:
            return False
        return count(hidden.crop(place)) >= _HALF * count(own) or count(lost) >= _HATCHED * count(own)

    def _paths(self, layer: Sequence[Mark], without: Image.Image, alone: Image.Image) -> None:
        """Add to `drawings` the boxes of the vector paths in `layer` that the PDF page stores but does not show.

        `without` is the page rendered without those paths, and `alone` with only them. A path is visible if removing it
        changes the page along its contour.
        """
        is_outline = layer[0].kind is MarkKind.OUTLINE
        if is_outline:
            self._writing.append((dilated(below(alone, 128), 1), ()))
        contours = edges(alone)
        seen = dilated(differing(self.page.point(_LIGHTNESS), without.point(_LIGHTNESS), _PALEST), 2)
        self._note_trace(ImageChops.subtract(contours, seen), without)
        if is_outline:
            # A chart's slice is visible in a tint too pale for a letter's strokes.
            seen = ImageChops.lighter(seen, dilated(solid(differing(self.page, without, _TINT)), 3))
            # A box and the letters under it may be one path.
            seen = ImageChops.subtract(seen, eroded(self.black, 4))
        hidden = ImageChops.subtract(contours, seen)
        pieces = [piece for mark in layer for piece in mark.pieces]
        if outside := [one for one in pieces if not self._canvas.box.shared(one.box)]:
            self.drawings.append(bounds_of_pieces(outside))
        if hidden.getbbox() is None:
            return
        lost = dense_regions(hidden) if is_outline else dense_regions(hidden, _CODE)
        for piece in (one for one in pieces if is_outline and not one.is_line):
            place = self._canvas.place(piece.box.grown(1))
            share = _WHOLLY if piece.is_polygon else _HALF if piece.box.longest <= _LARGE else _MOSTLY
            if count(hidden.crop(place)) >= max(_FEW / 2, share * count(contours.crop(place))):
                lost.paste(255, place)
        for place, _ in patches(ImageChops.darker(hidden, self.black), 8) if is_outline else ():
            if count(hidden.crop(place)) >= 2 * _FEW:  # under a black box, a part of a drawing is enough
                lost.paste(255, place)
        self.drawings += [self._canvas.box_at(place) for place, _ in patches(dilated(lost, 6))]

    def _stencils(self, layer: Sequence[Mark], without: Image.Image, alone: Image.Image) -> None:
        ink = below(alone, 192)
        self._writing.append((ink, ()))
        if hidden := _hidden_strokes(ink, ImageChops.subtract(ink, differing(self.page, without))):
            self.images += self._clusters(ImageChops.subtract(hidden, dilated(solid(ink), 1)))
            self._note_trace(hidden, without)

    def _note_trace(self, hidden: Image.Image, without: Image.Image) -> None:
        self.traces.append(ImageChops.darker(hidden, differing(self.page, without, 1)))

    def _clusters(self, hidden: Image.Image) -> Iterator[Box]:
        """Yield the box of each cluster in the mask `hidden` that has at least as many pixels as a small letter."""
        for place, _ in patches(dilated(hidden, 3)):
            if count(hidden.crop(place)) >= _FEW:
                yield self._canvas.box_at(place)

    def _hidden_parts(self, layer: Sequence[Mark], drawings: Sequence[Image.Image]) -> list[Box]:
        """Return the boxes of the hidden parts of the PDF images in `layer`, ignoring shadows and other decoration.

        Detecting decoration is slow, so it is done only if something is hidden.
        """
        boxes = list(self._images(layer, drawings))
        pictures = [mark for mark in layer if not (boxes and is_decoration(self._canvas, mark))]
        if len(pictures) == len(layer):
            return boxes
        return list(self._images(pictures, self._canvas.draw(_as_boxes(pictures)))) if pictures else []

    def _images(self, layer: Sequence[Mark], drawings: Sequence[Image.Image]) -> Iterator[Box]:
        """Yield the boxes in which the PDF images in `layer` have content that the page does not show.

        An image is visible wherever the page changes when the image is turned from black to white. `drawings` are those
        two renderings, and one of only the images' areas.
        """
        black, white, bare = drawings
        effect = ImageChops.difference(black, white)
        area = below(bare, 128)
        hidden = ImageChops.darker(area, below(effect, max(rasters.CONTRAST, spread(effect) // 3)))
        masked = {one: one.unmasked for one in layer if one.unmasked}
        if not masked and eroded(hidden, 1).getbbox() is None:
            return
        self.traces.append(ImageChops.darker(hidden, rasters.at_least(effect, 1)))
        hidden = ImageChops.subtract(hidden, self._thin_writing)
        beyond = hidden.copy()
        beyond.paste(0, self._canvas.place(self._canvas.sheet))
        hidden = ImageChops.subtract(hidden, beyond)
        # A close hatching covers like a box.
        hatched = rasters.at_least(hidden.reduce(8), 160).resize(hidden.size, Image.Resampling.NEAREST)
        found = list(
            patches(ImageChops.lighter(hidden, ImageChops.subtract(hatched, dilated(solid(hidden, 1), 7))), share=1)
        )
        found = [one for one in found if self._canvas.box_at(one[0]).area >= _SMALLEST]
        if not (found or masked or eroded(beyond, 1).getbbox()):
            return
        whole = Variant({**_alone(layer).replaced, **masked}, is_bare=True)
        stored = self._canvas.draw([_alone(layer), *([whole] if masked else [])])
        yield from (self._canvas.box_at(part[0]) for part in found if self._has_hidden_content(stored, area, *part))
        # Beyond the sheet a straightened scan has blank paper and the shadow of its edge.
        paper = ImageChops.darker(rasters.at_least(stored[-1], _PAPER), eroded(beyond, 1))
        lost = ImageChops.darker(edges(stored[-1], _INK), dilated(paper, 1))
        if masked:
            # Poppler leaves a pale fringe of what a colour key removes.
            is_keyed = any(isinstance(one.image.get("/Mask"), pikepdf.Array) for one in masked)
            contrast = 2 * _INK if is_keyed else rasters.CONTRAST
            shown = dilated(edges(stored[0], contrast), 6)
            lost = ImageChops.lighter(lost, ImageChops.subtract(edges(stored[-1], contrast), shown))
        yield from (
            self._canvas.box_at(place) for place, _ in patches(dilated(dense_regions(lost, rasters.WRITTEN), 6))
        )

    @cached_property
    def _thin_writing(self) -> Image.Image:
        """A mask of the page's thin text and drawing strokes, which do not count as covering an image.

        Solid glyphs such as ■ do cover it, and are left out.
        """
        thin = Image.new("L", self._writing[0][0].size if self._writing else self.page.size)
        for strokes, marks in self._writing:
            wide = solid(strokes)
            for letter in (piece for mark in marks for piece in mark.pieces if piece.size > _HEADLINE):
                own = strokes.crop(place := self._canvas.place(letter.box))
                if letter.text.isalnum() and count(own) < 0.7 * (own := own.crop(own.getbbox())).width * own.height:
                    wide.paste(0, place)
            thin = ImageChops.lighter(thin, ImageChops.subtract(strokes, wide))
        return thin

    def _has_hidden_content(
        self, stored: Sequence[Image.Image], area: Image.Image, place: rasters.Place, patch: Image.Image
    ) -> bool:
        """Return whether a hidden part of an image has content: it is neither blank nor a copy of what is shown there.

        An image that is blank all over may count as having content, because Poppler may have failed to decode it.
        """
        framed = Image.new("L", (patch.width + 2, patch.height + 2))
        framed.paste(patch, (1, 1))
        inner = next((one for reach in (2, 1) if (one := eroded(framed, reach)).getbbox()), framed)
        inner = inner.crop((1, 1, patch.width + 1, patch.height + 1))
        # An image that is blank all over may be one that poppler could not decode, unless it is a black cover or
        # the background of a mixed-raster scan.
        is_mixed = any(one.kind is MarkKind.STENCIL or one.unmasked for one in self._marks)
        if not is_mixed and spread(stored[0], eroded(area, 2)) < _FLAT and below(stored[0], _BLACK).getbbox() is None:
            return True
        shown = self.page.crop(place)
        for picture in stored:
            part = picture.crop(place)
            rest = _without_ruled_lines(picture, place, inner)
            if spread(part, rest) >= _FLAT and ImageChops.darker(differing(part, shown, _FLAT), rest).getbbox():
                return True
        return False


def _without_ruled_lines(picture: Image.Image, place: rasters.Place, hidden: Image.Image) -> Image.Image:
    """Return the mask `hidden` of an image's covered pixels, less any thin lines that run past it on both sides.

    The whole mask is returned unless those lines are a small part of it. Such lines are a table's rules under the
    shadow of a call-out shape.
    """
    left, top, right, bottom = place
    rest = hidden
    for wider, size in (
        ((left - _RULE_ENDS, top, right + _RULE_ENDS, bottom), (1, hidden.height)),
        ((left, top - _RULE_ENDS, right, bottom + _RULE_ENDS), (hidden.width, 1)),
    ):
        ink = below(picture.crop(wider), _PAPER).resize(size, Image.Resampling.BOX)
        lines = rasters.at_least(ink, 255).resize(hidden.size, Image.Resampling.NEAREST)
        rest = ImageChops.subtract(rest, dilated(ImageChops.subtract(lines, solid(lines, 2)), 1))
    return rest if count(rest) >= _UNRULED * count(hidden) else hidden


def _hidden_strokes(strokes: Image.Image, unchanged: Image.Image) -> Image.Image | None:
    """Return a mask of the text or ink `strokes` that a PDF page hides, or None if all are visible.

    `unchanged` marks the strokes whose removal does not change the page. Those right beside a visible stroke are left
    out, because they are a letter's shadow.
    """
    if unchanged.getbbox() is None:
        return None
    return ImageChops.subtract(strokes, dilated(ImageChops.subtract(strokes, unchanged), 1))


def _as_boxes(images: Sequence[Mark]) -> list[Variant]:
    black, white = (dict.fromkeys(images, b"q %d g 0 0 1 1 re f Q" % grey) for grey in (0, 1))
    return [Variant(black), Variant(white), Variant(black, is_bare=True)]


def _alone(layer: Sequence[Mark]) -> Variant:
    return Variant({one: one.alone for one in layer}, is_bare=True)
