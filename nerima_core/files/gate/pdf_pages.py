"""Finds hidden content in the pages of a PDF, using the redaction check's page analysis."""

from collections.abc import Iterator
from io import BytesIO
from pathlib import Path

import pikepdf
from PIL import ImageStat

from nerima_core.files.gate import pdf_fonts, pdf_leftovers
from nerima_core.files.gate.findings import Concealed, Concealment, on_page, pages_to_rasterize
from nerima_core.files.redaction.canvas import drop_font_bitmaps
from nerima_core.files.redaction.covering import Sheet
from nerima_core.files.redaction.findings import Box, Finding, Hidden
from nerima_core.files.redaction.glyphs import UNKNOWN, Font
from nerima_core.files.redaction.interpreter import Painting
from nerima_core.files.redaction.telling import folded, is_read
from nerima_core.files.redaction.translucency import see_through_pages
from nerima_core.files.redaction_engine.hidden_content import annotation_content
from nerima_core.printing.uploads.annotations import is_shown
from nerima_core.printing.uploads.layers import BrowserLayers, members
from nerima_core.printing.uploads.pages import ShownPages

_UNDER_SOMETHING = {Hidden.UNDER_FILL, Hidden.UNDER_IMAGE, Hidden.UNDER_ANNOTATION}
_DARK = 128  # of 255


class _Page(Sheet):
    def concealed(self) -> Iterator[Concealed]:
        # Browsers store shadows and backgrounds as pictures in masks and patterns, which the check cannot judge.
        self.painting.placeless_images.clear()
        for finding in self.findings():
            if self._is_covered(finding):
                yield Concealed(Concealment.COVERED, finding.what, finding.place, self.number)
            elif finding.is_uneven_bar:
                yield Concealed(Concealment.UNEVEN_BAR, finding.what, finding.place, self.number)
            elif finding.kind is not Hidden.LINK:  # the URL behind a link's text is harmless
                yield Concealed(Concealment.IN_PAGE, finding.what, finding.place, self.number)

    def _is_covered(self, finding: Finding) -> bool:
        box = finding.box
        if finding.kind in _UNDER_SOMETHING:
            return True
        if box is None or finding.is_unjudged or not self._seen.shared(box):
            return False
        picture = self._visibility.page.crop(self._canvas.place(box))
        shades = ImageStat.Stat(picture)
        is_dark = shades.median[0] < _DARK
        if finding.kind is Hidden.LINK:
            return is_dark and not self._shows_something(box)
        return is_dark or (finding.kind is not Hidden.UNSEEN and self._has_box(box))

    def _shows_something(self, box: Box) -> bool:
        pieces = [*self._there, *(mark.pieces[0] for mark in self._images)]
        return any(box.shared(piece.box) > 0.5 for piece in pieces if piece not in self._hidden)

    def _has_box(self, box: Box) -> bool:
        fills = (piece for piece in self._covers if self.painting.marks[piece.order].image is None)
        return any(fill.box.shared(box) > 0.5 and box.shared(fill.box) > 0.2 for fill in fills)


def find(content: bytes, shown: ShownPages, folder: Path) -> list[Concealed]:
    """Return the findings of hidden content in the PDF `content`, whose pages a reader sees as `shown`.

    Letters left over in fonts are reported only if nothing else is found. Call it only in the process that has the time
    and memory limits.
    """
    found = [on_page(Concealment.UNDRAWN, "非表示のレイヤーに内容があります", page) for page in shown.with_hidden_layer]
    fonts: dict[object, Font] = {}
    texts = []
    with pikepdf.open(BytesIO(content)) as original, pikepdf.open(BytesIO(shown.content)) as drawn:
        layers = BrowserLayers(original)
        drop_font_bitmaps(drawn)
        for number, page in enumerate(list(drawn.pages), 1):
            examined = _Page(number, page, Painting.of(page, drawn, fonts))
            found.extend(examined.concealed())
            texts.append(examined.text)
            if not all(is_read(text, folded(texts[-1])) for text in _replacement_texts(page.obj, set())):
                found.append(on_page(Concealment.IN_PAGE, "コピーすると、表示と異なる文字が現れます", number))
            for annotation in members(original.pages[number - 1].obj.get("/Annots")):
                found.extend(_in_annotation(annotation, is_shown(annotation, layers), texts[-1], number))
        for number in see_through_pages(shown.content, folder, only_translucent=True):
            found.append(on_page(Concealment.IN_PAGE, "半透明の塗りつぶしから、下の内容が透けています", number))
        left_over = list(pdf_leftovers.find(original, content))  # first, because reading the fonts adds objects
        found.extend(pdf_fonts.find(original, drawn, texts, pages_to_rasterize(found), shown.with_hidden_layer))
        if not found and not left_over:  # with any other finding, the copy's fonts are trimmed anyway
            found = pdf_fonts.left_over_letters(fonts.values())
    found.sort(key=lambda finding: finding.page or len(texts) + 1)
    found.extend(left_over)
    return list(dict.fromkeys(found))


def _replacement_texts(owner: pikepdf.Object, visited: set[tuple[int, int]]) -> Iterator[str]:
    """Yield the /ActualText of a page or form, which keeps a word after its letters were removed."""
    visited.add(owner.objgen)
    marks = [instruction.operands[-1] for instruction in pikepdf.parse_content_stream(owner, "BDC")]
    marks.extend(properties for _, properties in owner.Resources.Properties.items())
    for properties in marks:
        if isinstance(properties, pikepdf.Dictionary) and "/ActualText" in properties:
            yield str(properties.ActualText)
    for _, drawn in owner.Resources.XObject.items():
        if drawn.get("/Subtype") == "/Form" and drawn.objgen not in visited:
            yield from _replacement_texts(drawn, visited)


def _in_annotation(annotation: pikepdf.Object, is_drawn: bool, page_text: str, number: int) -> Iterator[Concealed]:
    subtype = annotation.get("/Subtype")
    if subtype in ("/Link", "/Popup"):
        return
    if subtype == "/Redact":
        yield on_page(Concealment.COVERED, "墨塗りの指定が確定していないため、文字が残っています", number)
        return
    kind, text = annotation_content(annotation)
    if is_drawn and subtype in ("/Widget", "/FreeText"):
        is_readable = UNKNOWN in page_text or _is_spelled_out(text, page_text)
    else:
        is_readable = is_read(text, folded(page_text))
    if kind == "attachment":
        yield on_page(Concealment.BESIDE_PAGES, "ファイルが埋め込まれています", number)
    elif kind == "field" and not is_readable:
        yield on_page(Concealment.BESIDE_PAGES, "入力欄に、表示されていない値があります", number)
    elif not is_readable:
        yield on_page(Concealment.BESIDE_PAGES, "紙面に表示されないコメントがあります", number)
    elif kind == "note" and not is_drawn:
        yield on_page(Concealment.BESIDE_PAGES, "非表示の注釈があります", number)


def _is_spelled_out(value: str, page_text: str) -> bool:
    """Return whether the letters of a form field's value appear in the page's text in order, with or without gaps.

    Gaps are allowed because a field may format its value.
    """
    letters = iter(folded(page_text))
    return all(letter in letters for letter in folded(value))
