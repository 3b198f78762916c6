"""Finds what a PDF page contains but its rendered image does not show. Use it only in the resource-limited process."""

import re
from collections.abc import Iterator, Sequence
from functools import cached_property
from html import unescape

import pikepdf
from PIL import Image

from nerima_core.files.redaction import findings, objects
from nerima_core.files.redaction.examination import UNREADABLE
from nerima_core.files.redaction.glyphs import UNKNOWN, Font
from nerima_core.files.redaction.interpreter import Painting
from nerima_core.files.redaction.marks import Mark, MarkKind, Piece, transformed
from nerima_core.files.redaction_engine.characters import folded
from nerima_core.files.redaction_engine.comparison import is_blank
from nerima_core.files.redaction_engine.geometry import Box, bounding_box
from nerima_core.files.redaction_engine.sources import PdfSource
from nerima_core.printing.uploads.annotations import with_inherited
from nerima_core.printing.uploads.layers import Layers

Found = tuple[str, Box, str]  # the kind, the box, and the text if it is known
_WITH_SUBSTITUTE = re.compile(rb"(?i)mincho|gothic|meiryo|#|arial|helvetica|times|century|courier|symbol|zapf")
_WINGDINGS = dict(zip(b"\x6c\x6e\x6f\x9f\xa8\xfb\xfc\xfd\xfe", "●■□・□✗✓☒☑", strict=True))
_TICKED = "☑"
_SYMBOLIC = 4  # a font descriptor's flag
_MOST_GLYPHS = 10  # runs per page; more are reported as one


class _Painting(Painting):
    """A parsed PDF page that also collects the marks on hidden layers, of each annotation, and in unembedded fonts."""

    def __init__(self, pdf: pikepdf.Pdf, fonts: dict[object, Font]) -> None:
        super().__init__(pdf, fonts)
        self.hidden: list[Mark] = []
        self.unembedded: list[tuple[pikepdf.Object, Mark]] = []
        self.annotations: list[tuple[pikepdf.Object, list[Mark]]] = []
        self._layers: list[bool] = []
        self._is_off = Layers(pdf).hides

    def is_read(self, annotation: pikepdf.Object) -> bool:
        """Return whether to parse the annotation, which is so for all but pop-ups and links.

        A pop-up repeats its note, and a link's text is only its tooltip.
        """
        return annotation.get("/Subtype") not in ("/Popup", "/Link")

    def _annotation(self, annotation: pikepdf.Object) -> None:
        first, self._layers = len(self.marks), [objects.is_hidden(annotation) or self._is_off(annotation.get("/OC"))]
        super()._annotation(annotation)
        self.annotations.append((annotation, self.marks[first:]))

    def _form(self, form: pikepdf.Object, stream: object = None) -> None:
        outer, self._layers = self._layers, [*self._layers, self._is_off(form.get("/OC"))]
        super()._form(form, stream)
        self._layers = outer

    def _apply(self, name: str, instruction: pikepdf.ContentStreamInstruction) -> None:
        if name in ("BMC", "BDC"):
            tag, *named = instruction.operands
            self._layers.append(tag == "/OC" and self._is_off(self._resource("/Properties", named[0])))
        elif name == "EMC":
            self._layers.pop()
        super()._apply(name, instruction)

    def _add(self, mark: Mark) -> None:
        super()._add(mark)
        if any(self._layers) or (mark.image is not None and self._is_off(mark.image.get("/OC"))):
            self.hidden.append(mark)
        elif mark.kind is MarkKind.TEXT and self._state.font and _is_unembedded(self._state.font.spec):
            self.unembedded.append((self._state.font.spec, mark))


class Undrawn:
    """Finds the content of one PDF that its rendered pages do not show, such as attachments and hidden layers.

    A page is parsed only if it has annotations, or the file has layers or unembedded fonts.
    """

    def __init__(self, source: PdfSource) -> None:
        self._source, self._fonts = source, dict[object, Font]()

    def attachments(self, number: int) -> Iterator[Found]:
        """Yield a finding for each file attached to the PDF, located on the whole of page `number`."""
        for name, attached in self._source.pdf.attachments.items():
            yield "attachment", Box(0, 0, *self._source.size(number)), attached.filename or name

    def on_page(self, number: int, picture: Image.Image) -> list[Found]:
        """Return the content of page `number` that its rendered image does not show.

        `picture` is that image, before redaction and rotation. A page that cannot be parsed gives a single "unexamined"
        finding.
        """
        page = self._source.pages[number - 1]
        try:
            return list(self._found(number, picture)) if self._gives_cause or "/Annots" in page.obj else []
        except UNREADABLE:
            return [("unexamined", Box(0, 0, *self._source.size(number)), "")]

    @cached_property
    def _gives_cause(self) -> bool:
        fonts = (one for one in objects.dictionaries(self._source.pdf) if "/BaseFont" in one)
        return "/OCProperties" in self._source.pdf.Root or any(map(_is_unembedded, fonts))

    def _found(self, number: int, picture: Image.Image) -> Iterator[Found]:
        shown, size = self._source.shown(number), self._source.size(number)
        painting = _Painting.of(self._source.pages[number - 1], self._source.pdf, self._fonts)
        assert isinstance(painting, _Painting)  # noqa: S101

        def placed(box: findings.Box) -> Box:
            return shown.placed(*box.sides).within(size)

        def joined(kind: str, pieces: Sequence[Piece], text: str) -> list[Found]:
            return [(kind, bounding_box(placed(one.box) for one in pieces), text)] if pieces else []

        def has_ink(box: findings.Box, margin: float = 0) -> bool:
            inner = (outer := placed(box)).grown(-margin * min(outer.width, outer.height))
            left, top, right, bottom = (round(side * picture.width / size.width) for side in inner)
            return not is_blank(picture, (left, top, right, bottom), sliver=0)

        for annotation, marks in painting.annotations:
            rectangle = transformed(painting.matrix, annotation.get("/Rect", (0, 0, 0, 0)))
            letters = (one for mark in marks for one in mark.pieces if one.text and rectangle.shared(one.box) > 0.5)
            drawn = iter(folded("".join(one.text for one in letters if has_ink(one.box))))
            kind, text = annotation_content(annotation)
            # any symbol counts as a tick, but the frame does not
            if text == _TICKED and has_ink(rectangle, margin=0.25):
                continue
            # The letters must be drawn in order, with gaps allowed, because a field may format its value.
            if kind == "attachment" or not all(letter in drawn for letter in folded(text)):
                yield kind, placed(rectangle), text
                painting.hidden = [mark for mark in painting.hidden if mark not in marks]
        hidden = [one for mark in painting.hidden for one in mark.pieces]
        yield from joined("layer", [one for one in hidden if one.text], "".join(one.text for one in hidden))
        yield from joined("layer", [one for one in hidden if not one.text], "")
        runs: list[Found] = []
        for font, mark in painting.unembedded:
            lost = [one for one in mark.pieces if placed(one.box).width and placed(one.box).height]
            ordering = _cid_font(font).get("/CIDSystemInfo", pikepdf.Dictionary()).get("/Ordering")
            if not _is_pictorial(font) and ordering != "Identity":
                lost = [one for one in lost if not one.text.isascii() and (one.text == UNKNOWN or not has_ink(one.box))]
            runs += joined("glyph", lost, "".join(_meaning(font, one.text) for one in lost))
        if len(runs) > _MOST_GLYPHS:
            runs = [("glyph", bounding_box(box for _, box, _ in runs), "".join(text for _, _, text in runs))]
        yield from runs


def annotation_content(annotation: pikepdf.Object) -> tuple[str, str]:
    """Return the kind of a PDF annotation ("attachment", "note" or "field") and its text."""
    if (file := annotation.get("/FS")) is not None:
        return "attachment", str(file.get("/UF", file.get("/F", "")) if objects.is_dictionary(file) else file)
    if annotation.get("/Subtype") != "/Widget":
        return "note", _text(annotation.get("/Contents")) or unescape(re.sub("<.*?>", "", _text(annotation.get("/RC"))))
    field = with_inherited(annotation)
    labels = {str(one[0]): str(one[1]) for one in objects.children(field.get("/Opt")) if isinstance(one, pikepdf.Array)}
    value = field.get("/V")
    if isinstance(value, pikepdf.Name):  # each button of a group has its own state
        return "field", _TICKED * (value != "/Off" and field.get("/AS", value) == value)
    values = map(_text, objects.children(value) if isinstance(value, pikepdf.Array) else [value])
    return "field", " ".join(labels.get(one, one) for one in values)


def _text(value: object) -> str:
    if isinstance(value, pikepdf.Stream):
        value = pikepdf.String(value.read_bytes())
    return str(value).strip() if isinstance(value, pikepdf.String) else ""


def _cid_font(font: pikepdf.Object) -> pikepdf.Object:
    """Return a composite font's descendant CID font, or a simple font itself.

    In a CID font with the ordering "Identity", a code names a glyph of the font file, not a character.
    """
    return (objects.children(font.get("/DescendantFonts")) or [font])[0]


def _is_unembedded(font: pikepdf.Object) -> bool:
    descriptor = _cid_font(font).get("/FontDescriptor", pikepdf.Dictionary())
    return "/CharProcs" not in font and not any(key.startswith("/FontFile") for key in descriptor.keys())  # noqa: SIM118


def _is_pictorial(font: pikepdf.Object) -> bool:
    """Return whether the font is a symbol font, for whose codes a substitute font would draw other characters."""
    name = font.get("/BaseFont", pikepdf.Name.Unnamed).unparse()
    flags = int(font.get("/FontDescriptor", pikepdf.Dictionary()).get("/Flags", 0))
    return b"dings" in name or (bool(flags & _SYMBOLIC) and not _WITH_SUBSTITUTE.search(name))


def _meaning(font: pikepdf.Object, letter: str) -> str:
    """Return the character that `letter` represents in this font, decoding Wingdings, or 〓 if that is unknown."""
    if re.search(rb"Wingdings(?!\W?(#20)?\d)", font.get("/BaseFont", pikepdf.Name.Unnamed).unparse()):
        return letter if letter in _WINGDINGS.values() else _WINGDINGS.get(ord(letter[0]) & 0xFF, "〓")
    return "〓" if _is_pictorial(font) or letter == UNKNOWN else letter
