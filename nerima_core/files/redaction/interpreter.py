"""Parses a PDF page's content streams and form fields into marks (painting operations), in painting order."""

from collections.abc import Callable, Iterator
from copy import copy
from dataclasses import dataclass
from math import hypot, sqrt
from typing import Any, cast

import pikepdf
from pdfminer.utils import MATRIX_IDENTITY, mult_matrix, translate_matrix
from pikepdf import Dictionary, Name

from nerima_core.files.redaction.findings import Box
from nerima_core.files.redaction.glyphs import Font, font_key
from nerima_core.files.redaction.marks import Content, Mark, MarkKind, Matrix, Piece, Segment, transformed
from nerima_core.files.redaction.objects import children, is_hidden
from nerima_core.files.redaction.paths import informative_subpaths, subpaths_of

_PATH = frozenset({"m", "l", "c", "v", "y", "h", "re", "W", "W*"})
_FILLS = frozenset({"f", "F", "f*", "B", "B*", "b", "b*"})
_STROKES = frozenset({"S", "s", "B", "B*", "b", "b*"})
_NOT_BARE = frozenset({"gs", "sh", "BDC", "BMC", "EMC", "Tr"})
_NUMBERS = {
    "w": "pen", "Tc": "letter_space", "Tw": "word_space", "Tz": "stretch", "TL": "leading", "Ts": "rise", "Tr": "mode",
}  # fmt: skip
_COLOUR_OPERATORS = {1: "g", 3: "rg", 4: "k"}
_GRADIENTS = (2, 3)  # shading types; the others can contain an image
_FINE_PEN = 1.2  # points
_TILE = 64  # pixels: a smaller image in a pattern is a hatching


@dataclass
class _State:
    matrix: Matrix
    pen: float = 1.0
    opacity: float = 1.0
    has_opaque_tiles: bool = False
    font: Font | None = None
    size: float = 0.0
    letter_space: float = 0.0
    word_space: float = 0.0
    stretch: float = 100.0
    leading: float = 0.0
    rise: float = 0.0
    mode: float = 0.0


class Painting:
    """A parsed page of `pdf`, as a list of marks (painting operations). Parsing adds objects to `pdf`.

    `fonts` is a cache shared by the pages of a file. Coordinates are in points from the lower left corner of the page
    as it is displayed. `is_unclear` says that something could not be split into marks. `placeless_images` are the
    images of more than 64 pixels on a side in patterns, soft masks and unused annotation appearances.
    """

    font_class = Font

    def __init__(self, pdf: pikepdf.Pdf, fonts: dict[object, Font]) -> None:
        self.pdf, self._fonts = pdf, fonts
        self.marks: list[Mark] = []
        self.operators: set[str] = set()
        self.placeless_images: list[Any] = []
        self.is_unclear = False
        self.root = self._content = Content(Dictionary(), Dictionary())
        self.matrix = self._line = self._pen = MATRIX_IDENTITY
        self._state = _State(MATRIX_IDENTITY)
        self._path: list[Any] = []
        self._gap: list[Any] = []
        self._inspected: dict[object, list[Mark]] = {}
        self._is_annotation = False

    @classmethod
    def of(cls, page: pikepdf.Page, pdf: pikepdf.Pdf, fonts: dict[object, Font]) -> Painting:
        """Parse a PDF page and its annotations into a Painting."""
        self = cls(pdf, fonts)
        self.matrix = sheet_matrix(page)
        self._content.resources = page.obj.get("/Resources", Dictionary())
        form = Dictionary(Matrix=list(self.matrix), BBox=list(page.mediabox))
        self._form(form, page)
        self._is_annotation = True
        for annotation in page.obj.get("/Annots", []):
            if self.is_read(annotation):
                self._annotation(annotation)
        return self

    def is_read(self, annotation: Any) -> bool:
        """Return whether to parse what a PDF annotation paints, which is so for visible form fields and links.

        Comments and the like are not parsed, because the redaction check reports them anyway.
        """
        return annotation.get("/Subtype") in ("/Widget", "/Link") and not is_hidden(annotation)

    def _annotation(self, annotation: Any) -> None:
        place = transformed(MATRIX_IDENTITY, annotation.get("/Rect", (0, 0, 0, 0)))
        if frame := _frame(annotation, place):
            self._form(self.pdf.make_stream(frame, Matrix=list(self.matrix), BBox=list(place.grown(99).sides)))
        looks = annotation.get("/AP", Dictionary())
        look = looks.get("/N")
        if isinstance(look, Dictionary):
            look = look.get(str(annotation.get("/AS", "/Off")))
        for other in (one for entry in children(looks) for one in _states(entry) if one.objgen != _number(look)):
            self._inspect(other, most=1)  # a checkbox may have one symbol for its other state
        if isinstance(look, pikepdf.Stream):
            own = _matrix(look.get("/Matrix", MATRIX_IDENTITY))
            box = transformed(own, look.BBox)
            x, y = (place.width / box.width, place.height / box.height) if box.area else (1, 1)
            fitted = mult_matrix(own, (x, 0, 0, y, place.x0 - x * box.x0, place.y0 - y * box.y0))
            form = Dictionary(dict(look.items()))
            form.Matrix = list(mult_matrix(fitted, self.matrix))
            self._form(form, look)

    def _form(self, form: Any, stream: Any = None) -> None:
        self._flush()
        outer, state = self._content, self._state
        self._content = Content(form, form.get("/Resources", outer.resources))
        self._state = copy(state)
        self._state.matrix = mult_matrix(_matrix(form.get("/Matrix", MATRIX_IDENTITY)), state.matrix)
        self._run(form if stream is None else stream)
        inner, self._content, self._state = self._content, outer, state
        call = self._call(inner)
        outer.segments.append(Segment(call, call))

    def _run(self, stream: Any) -> None:
        saved: list[_State] = []
        for instruction in pikepdf.parse_content_stream(stream):
            name = str(instruction.operator)
            self.operators.add(name)
            if name in _PATH:
                self._path.append(instruction)
                continue
            if name == "q":
                saved.append(copy(self._state))
            elif name == "Q":
                if not saved:
                    continue
                self._state = saved.pop()
            try:
                self._apply(name, instruction)
            except ValueError, TypeError, LookupError, AttributeError:
                self.is_unclear, self._path = True, []
        self._flush()
        self._content.segments.append(Segment(b"Q " * len(saved), b"Q " * len(saved)))

    def _apply(self, name: str, instruction: Any) -> None:
        if name in _FILLS or name in _STROKES or name == "n":
            self._paint_path(name)
        elif name in ("Tj", "TJ", "'", '"'):
            self._show(name, instruction)
        elif name == "INLINE IMAGE":
            self._image(instruction.iimage.obj, pikepdf.unparse_content_stream([instruction]))
        elif name == "Do":
            item = self._resource("/XObject", instruction.operands[0])
            if item.get("/Subtype") == "/Form":
                self._form(item)
            elif item.get("/Subtype") == "/Image":
                self._image(item, self._call(item))
            elif isinstance(item, pikepdf.Stream):
                self.is_unclear = True
        else:
            self._gap.append(instruction)
            self._state.has_opaque_tiles &= name not in ("g", "rg", "k", "cs", "sc", "scn")
            if name in _NUMBERS:
                setattr(self._state, _NUMBERS[name], float(instruction.operands[0]))
            elif name in _SETTERS:
                _SETTERS[name](self, *instruction.operands)

    def _resource(self, kind: str, name: Any) -> Any:
        found = (one.resources.get(kind, {}).get(name) for one in (self._content, self.root))
        return next((one for one in found if one is not None), Dictionary())

    def _call(self, item: Any) -> bytes:
        name = f"/X{len(self._content.objects)}"
        self._content.objects[name] = item
        return f"{name} Do".encode()

    def _flush(self) -> None:
        if self._gap:
            bare = [one for one in self._gap if str(one.operator) not in _NOT_BARE]
            self._content.segments.append(Segment(*map(pikepdf.unparse_content_stream, (self._gap, bare))))
            self._gap = []

    def _add(self, mark: Mark) -> None:
        self._flush()
        mark.is_annotation = self._is_annotation
        self._content.segments.append(mark)
        self.marks.append(mark)

    def _paint_path(self, name: str) -> None:
        steps = [one for one in self._path if not str(one.operator).startswith("W")]
        clips, whole = len(steps) < len(self._path), pikepdf.unparse_content_stream(self._path)
        self._path = []
        a, b, c, d, _, _ = self._state.matrix
        pen = max(0.1, self._state.pen * sqrt(abs(a * d - b * c))) if name in _STROKES else 0.0
        is_filled = name not in ("S", "s")
        subpaths = list(subpaths_of(steps, self._state.matrix))
        telling = informative_subpaths(subpaths, is_filled)
        drawn, absent = whole + f" {name}".encode(), whole + b" n" if clips else b""
        if name == "n":
            if not telling or not all(one.is_small for one in telling):
                self._flush()
                self._content.segments.append(Segment(drawn))
                return
            absent = b"0 0 0 0 re W n" if clips else b""  # letters as a clip show what is painted through them
        path = pikepdf.unparse_content_stream(steps) if clips else whole
        alone = (
            b"q 0 G [] 0 d %s %s S Q" % (b"0 w" if is_filled else b"", path) if telling else path + drawn[len(whole) :]
        )
        if name in _FILLS and self._state.has_opaque_tiles:  # Poppler leaves seams between the tiles
            drawn = b"q 0.5 g %s %s Q %s" % (path, b"f*" if "*" in name else b"f", drawn)
        pieces = [one.piece(len(self.marks), pen) for one in telling or subpaths]
        kind = MarkKind.OUTLINE if telling else MarkKind.PLAIN
        mark = Mark(drawn, kind=kind, pieces=pieces, alone=alone, absent=absent, is_area=name in _FILLS)
        if telling:
            mark.course = frozenset((round(x), round(y)) for subpath in subpaths for x, y in subpath.points)
            is_fine = not is_filled and pen < _FINE_PEN
            mark.is_contour = is_fine and all(subpath.is_small for subpath in subpaths) and subpaths[0].is_closed
        self._add(mark)

    def _image(self, image: Any, drawn: bytes) -> None:
        box = transformed(self._state.matrix, (0, 0, 1, 1))
        is_stencil = bool(image.get("/ImageMask"))
        mark = Mark(
            drawn,
            kind=MarkKind.STENCIL if is_stencil else MarkKind.IMAGE,
            pieces=[Piece(box, len(self.marks), (image.objgen, box) if image.is_indirect else drawn)],
            alone=b"q 0 g " + drawn + b" Q",
            is_area=True,
            image=image,
        )
        if masks := {"/SMask", "/Mask", "/SMaskInData"} & {key for key, value in image.items() if value is not None}:
            entries = {key: value for key, value in image.items() if key not in {*masks, "/Length"}}
            mark.unmasked = self._call(self.pdf.make_stream(image.read_raw_bytes(), Dictionary(entries)))
        self._add(mark)

    def _show(self, name: str, instruction: Any) -> None:
        state, (*spaces, strings) = self._state, instruction.operands
        if spaces:
            state.word_space, state.letter_space = map(float, spaces)
        if name in ("'", '"'):
            self._next_line()
        pieces = list(self._letters(strings if name == "TJ" else [strings]))
        drawn, mode = pikepdf.unparse_content_stream([instruction]), int(state.mode)
        is_invisible = mode == 3 or (mode == 0 and state.opacity == 0)
        self._add(
            Mark(
                drawn,
                b"3 Tr " + drawn,  # it still moves the text position
                kind=MarkKind.INVISIBLE_TEXT if is_invisible else MarkKind.TEXT,
                pieces=pieces,
                alone=b"0 g 0 G %d Tr %s" % (mode % 4 % 3, drawn),
                absent=b"%d Tr %s %d Tr" % (mode | 3, drawn, mode),
            )
        )

    def _letters(self, strings: Any) -> Iterator[Piece]:
        state, font, order = self._state, self._state.font, len(self.marks)
        if font is None:
            raise ValueError("text without a font")
        stretch, size = state.stretch / 100, state.size
        a, b, c, d, e, f = mult_matrix((stretch, 0, 0, 1, 0, state.rise), mult_matrix(self._pen, state.matrix))
        x, y = (c, d) if font.is_vertical else (a, b)
        height = abs(size) * hypot(c, d)
        is_upright = min(abs(x), abs(y)) <= 0.1 * max(abs(x), abs(y))
        at = 0.0
        for string in strings:
            if not isinstance(string, pikepdf.String):
                at -= float(string) * size / 1000
                continue
            for text, advance, sides, takes_word_space in font.glyphs(bytes(string)):
                if text.strip():
                    box = transformed((a * size, b * size, c * size, d * size, e + at * x, f + at * y), sides)
                    yield Piece(box, order, text, text, height, is_upright)
                at += advance * size + state.letter_space + state.word_space * takes_word_space
        self._pen = translate_matrix(self._pen, (0, at) if font.is_vertical else (at * stretch, 0))

    def _transform(self, *numbers: Any) -> None:
        self._state.matrix = mult_matrix(_matrix(numbers), self._state.matrix)

    def _place_text(self, *numbers: Any) -> None:
        self._line = self._pen = _matrix(numbers or MATRIX_IDENTITY)

    def _move_text(self, x: Any, y: Any) -> None:
        self._line = self._pen = translate_matrix(self._line, (float(x), float(y)))

    def _move_and_lead(self, x: Any, y: Any) -> None:
        self._state.leading = -float(y)
        self._move_text(x, y)

    def _next_line(self) -> None:
        self._move_text(0, -self._state.leading)

    def _set_font(self, name: Any, size: Any) -> None:
        spec = self._resource("/Font", name)
        self._state.font, self._state.size = None, float(size)
        if spec.keys():
            key = font_key(spec)
            for glyph in children(spec.get("/CharProcs")) if key not in self._fonts else ():
                self.is_unclear |= bool(pikepdf.parse_content_stream(glyph, "Tj TJ ' \""))
            self._state.font = self._fonts[key] = self._fonts.get(key) or self.font_class(spec)

    def _set_parameters(self, name: Any) -> None:
        parameters = self._resource("/ExtGState", name)
        self._state.opacity = float(parameters.get("/ca", self._state.opacity))
        self.is_unclear |= "/Font" in parameters
        if "/LW" in parameters:
            self._state.pen = float(parameters.LW)
            self._gap.append(pikepdf.ContentStreamInstruction([parameters.LW], pikepdf.Operator("w")))
        if isinstance(mask := parameters.get("/SMask"), Dictionary):
            self._inspect(mask.G)

    def _set_colour(self, *operands: Any) -> None:
        if isinstance(operands[-1], Name):
            pattern = self._resource("/Pattern", operands[-1])
            if isinstance(pattern, pikepdf.Stream):
                tile = transformed(_matrix(pattern.get("/Matrix", MATRIX_IDENTITY)), pattern.BBox)
                areas = (one for one in self._inspect(pattern) if one.is_area and one.kind is not MarkKind.STENCIL)
                self._state.has_opaque_tiles = any(
                    one.pieces[0].box.shared(tile) > 0.99 for one in areas if one.pieces and not one.unmasked
                )
            elif "/Shading" in pattern:
                self.is_unclear |= pattern.Shading.ShadingType not in _GRADIENTS

    def _shade(self, name: Any) -> None:
        self.is_unclear |= self._resource("/Shading", name).get("/ShadingType", 2) not in _GRADIENTS

    def _inspect(self, stream: Any, *, most: int = 0) -> list[Mark]:
        """Parse a PDF pattern, soft mask or unused annotation appearance, and return its painting operations.

        Such content has no single place on the page, so its visibility cannot be tested. More than `most` letters in
        it, or more than two drawn shapes that may be letters, set `is_unclear`.
        """
        if stream.objgen in self._inspected:
            return self._inspected[stream.objgen]
        inner = Painting(self.pdf, self._fonts)
        inner.root.resources, inner._inspected = self._content.resources, self._inspected
        self._inspected[stream.objgen] = inner.marks
        inner._form(stream)
        letters = sum(len(one.pieces) for one in inner.marks if one.kind in (MarkKind.TEXT, MarkKind.INVISIBLE_TEXT))
        outlines = sum(len(one.pieces) for one in inner.marks if one.kind is MarkKind.OUTLINE)
        images = [one.image for one in inner.marks if one.image is not None]
        self.is_unclear |= inner.is_unclear or letters > most or outlines > 2
        self.placeless_images += [
            *inner.placeless_images,
            *(one for one in images if max(one.Width, one.Height) > _TILE),
        ]
        return inner.marks


_SETTERS: dict[str, Callable[..., None]] = {
    "cm": Painting._transform,
    "BT": Painting._place_text,
    "Tm": Painting._place_text,
    "Td": Painting._move_text,
    "TD": Painting._move_and_lead,
    "T*": Painting._next_line,
    "Tf": Painting._set_font,
    "gs": Painting._set_parameters,
    "scn": Painting._set_colour,
    "SCN": Painting._set_colour,
    "sh": Painting._shade,
}


def _matrix(numbers: Any) -> Matrix:
    a, b, c, d, e, f = map(float, numbers)
    return a, b, c, d, e, f


def sheet_matrix(page: pikepdf.Page) -> Matrix:
    """Return the matrix from the page's own coordinates to points on the page as displayed, after
    rotation and scaling.
    """
    unit = max(1.0, float(cast(Any, page.obj.get("/UserUnit", 1))))
    matrix: Matrix = (unit, 0, 0, unit, 0, 0)
    for _ in range(page.rotation // 90 % 4):
        matrix = mult_matrix(matrix, (0, -1, 1, 0, 0, 0))
    sheet = transformed(matrix, page.mediabox)
    return mult_matrix(matrix, (1, 0, 0, 1, -sheet.x0, -sheet.y0))


def _frame(annotation: Any, place: Box) -> bytes:
    """Return PDF operators that paint the background and border that a viewer draws for the annotation by itself.

    A border of 2 points or less is left out.
    """
    rectangle = f"{place.x0:f} {place.y0:f} {place.width:f} {place.height:f} re"
    border = annotation.get("/BS", {}).get("/W", [*annotation.get("/Border", ()), 0, 0, 0][2])
    colours = annotation.get("/MK", {})
    fill, stroke = list(colours.get("/BG", ())), list(colours.get("/BC", annotation.get("/C", [0])))
    drawn = f"{' '.join(map(str, fill))} {_COLOUR_OPERATORS[len(fill)]} {rectangle} f " if fill else ""
    if stroke and border > 2:
        drawn += f"{' '.join(map(str, stroke))} {_COLOUR_OPERATORS[len(stroke)].upper()} {border} w {rectangle} S"
    return drawn.encode()


def _states(appearance: Any) -> list[Any]:
    found = [appearance] if isinstance(appearance, pikepdf.Stream) else children(appearance)
    return [one for one in found if isinstance(one, pikepdf.Stream)]


def _number(item: Any) -> object:
    return getattr(item, "objgen", None)
