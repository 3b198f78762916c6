"""Stamps short texts onto finished PDF pages, upright however a page is rotated. Importing it loads pikepdf."""

from collections.abc import Iterator, Mapping, Sequence
from io import BytesIO

import pikepdf
from django.utils.html import escape

from nerima_core.printing import glyphs, pdf_cache

StampTexts = Mapping[str, str]  # position on the page → text; an empty text is skipped

PAGES_PER_BATCH = 100  # pages per batch, which limits the memory needed for a long volume
_STYLE = """
@page { margin: 0 } body { margin: 0 }
.stamp { position: relative; break-after: page; overflow: hidden }
.stamp p { position: absolute; margin: 0; font: 8pt "BIZ UDMincho", "Noto Serif CJK JP", serif; color: #000 }
.stamp .left { left: 24pt; bottom: 18pt }
.stamp .middle { left: 0; right: 0; bottom: 18pt; text-align: center }
.stamp .number { left: 0; right: 0; bottom: 22pt; text-align: center; font-size: 9pt }
.stamp .right { right: 24pt; bottom: 18pt }
.stamp .box { right: 24pt; top: 22pt; padding: 2pt 10pt; border: .8pt solid #000; font-size: 12pt; background: #fff }
.stamp .restriction {
  left: 24pt; top: 16pt; padding: 2pt 6pt; border: .8pt solid #000; font-size: 10pt; background: #fff
}
.stamp .name { left: 24pt; top: 18pt }
"""


def stamp(pages: Sequence[pikepdf.Page], words: Sequence[StampTexts]) -> None:
    """Stamp each page with the corresponding entry of `words`, a dict from position to text.

    The same texts on pages of the same size give the same bytes.
    """
    for begin in range(0, len(pages), PAGES_PER_BATCH):
        stretch = pages[begin : begin + PAGES_PER_BATCH]
        with pikepdf.open(BytesIO(_stamps(stretch, words[begin : begin + PAGES_PER_BATCH]))) as stamps:
            for number, (page, made) in enumerate(zip(stretch, stamps.pages, strict=True), begin + 1):
                _overlay(page, made, f"/WardStamp{number}")


def _overlay(page: pikepdf.Page, made: pikepdf.Page, name: str) -> None:
    """Draw the stamp `made` over `page`, as a resource called `name`.

    `Page.add_overlay` would choose a random name, so identical packets would differ. Pages of uploaded PDFs often share
    their resources, so each stamp needs a unique name.
    """
    placed = page.add_resource(made.as_form_xobject(), pikepdf.Name.XObject, pikepdf.Name(name))
    drawn = page.calc_form_xobject_placement(
        page.resources.XObject[name], placed, pikepdf.Rectangle(page.cropbox), allow_shrink=True, allow_expand=True
    )
    page.contents_add(b"q\n", prepend=True)
    page.contents_add(b"Q\n")
    page.contents_add(b"/Artifact <</Type /Pagination>> BDC\n" + drawn + b"\nEMC\n")


def _stamps(pages: Sequence[pikepdf.Page], words: Sequence[StampTexts]) -> bytes:
    sizes = [_size(page) for page in pages]
    rules = "".join(_size_rule(width, height) for width, height in sorted(set(sizes)))
    body = "".join(_stamp(size, one) for size, one in zip(sizes, words, strict=True))
    # Cached, because stamps are the costliest step once a packet's papers are cached, and change only with the pages.
    return pdf_cache.write(f"<!doctype html><html lang='ja'><body>{body}</body></html>", _STYLE + rules)


def _size(page: pikepdf.Page) -> tuple[float, float]:
    """Return the page's visible width and height in points, allowing for its rotation."""
    left, lower, right, upper = (float(edge) for edge in page.cropbox)
    size = round(right - left, 1), round(upper - lower, 1)
    return (size[1], size[0]) if int(page.obj.get("/Rotate", 0)) % 180 else size


def _size_rule(width: float, height: float) -> str:
    name = _size_name(width, height)
    return (
        f"@page {name} {{ size: {width}pt {height}pt }} "
        f".{name} {{ page: {name}; width: {width}pt; height: {height - 0.1:.1f}pt }}"
    )


def _size_name(width: float, height: float) -> str:
    return f"w{width}h{height}".replace(".", "p")


def _stamp(size: tuple[float, float], words: StampTexts) -> str:
    texts = "".join(_texts(words))
    return f"<div class='stamp {_size_name(*size)}'>{texts}</div>"


def _texts(words: StampTexts) -> Iterator[str]:
    for place, text in words.items():
        if text:
            yield f"<p class='{place}'>{glyphs.with_variant_fonts(escape(glyphs.substitute(text)))}</p>"
