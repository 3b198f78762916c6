"""Renders the HTML fragments of sheets as one PDF.

WeasyPrint is imported on first use, because it takes a fifth of the start-up time and most processes print nothing.
"""

import logging
import threading
from collections.abc import Mapping, Sequence
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from django.conf import settings
from django.template.loader import render_to_string
from django.utils.safestring import mark_safe

from nerima_core.common import progress
from nerima_core.printing import document_info, glyphs, title_wrapping

if TYPE_CHECKING:
    from weasyprint.document import Document
    from weasyprint.text.fonts import FontConfiguration

logger = logging.getLogger("printing.pdf")

STYLESHEETS = ("css/sheet.css", "css/report.css", "css/page.css")
PAGE_NUMBERS = "css/page-numbers.css"
VARIANT = "pdf/a-2a"  # `printing.pdf_tags` adds PDF/UA-1
PICTURE = "attachment:"
Pictures = Mapping[str, bytes] | None


class Printed(NamedTuple):
    """A rendered PDF and the URLs that were blocked while rendering it (normally none)."""

    pdf: bytes
    refused: list[str]


class LaidOut(NamedTuple):
    """Laid-out pages that are ready to be written as a PDF, and the URLs that were blocked during layout."""

    document: Document
    refused: list[str]


class _Tools(threading.local):
    """A per-thread cache of the parsed style sheets and font configuration, which are costly to build."""

    def __init__(self) -> None:
        from weasyprint import CSS
        from weasyprint.css.counters import CounterStyle
        from weasyprint.text.fonts import FontConfiguration

        from nerima_core.printing.fetcher import StaticOnly

        root = static_root()
        self.fonts = FontConfiguration()
        self.styles = [
            CSS(string=(root / name).read_text(), font_config=self.fonts, url_fetcher=StaticOnly(root))
            for name in STYLESHEETS
        ]
        self.counters = CounterStyle()
        self.page_numbers = CSS(string=(root / PAGE_NUMBERS).read_text(), counter_style=self.counters)


@cache
def _tools() -> _Tools:
    steps = logging.getLogger("weasyprint.progress")  # WeasyPrint reports its progress only to this logger
    steps.setLevel(logging.INFO)
    steps.addFilter(_report_page)
    return _Tools()


def _report_page(step: logging.LogRecord) -> bool:
    if "Creating layout" in step.msg:
        progress.report()
    return False


def fonts() -> FontConfiguration:
    """Return this thread's font configuration, for rendering pages other than sheets, such as stamps."""
    return _tools().fonts


def static_root() -> Path:
    """Return the static folder, the only one that PDF rendering may read."""
    return Path(settings.BASE_DIR) / "static"


def render(fragments: Sequence[str], *, title: str, pictures: Pictures = None) -> bytes:
    """Render HTML fragments as a bookmarked PDF/A-2a file, each fragment starting on a new page.

    It also declares PDF/UA-1 if its tags meet that standard. `fragments` come from `sheets.render_fragment`, so they
    are already escaped. `pictures` supplies the images for their `attachment:<digest>` URLs. The author, date and page
    numbering come from `printing.document_info`. The same input gives the same bytes.
    """
    return render_html(document(fragments, title, document_info.current()), pictures)


def render_html(html: str, pictures: Pictures = None) -> bytes:
    """Render a complete HTML document as a PDF, and log any URLs that were blocked."""
    made = write(html, pictures)
    if made.refused:
        logger.error("refused while printing: %s", made.refused)
    return made.pdf


def write(html: str, pictures: Pictures = None) -> Printed:
    """Render a complete HTML document, and return the PDF with the URLs that were blocked.

    This needs only Django's settings, so it can run in a process without apps or a database.
    """
    laid_out = _laid_out(html, pictures=pictures)
    return Printed(write_pages(laid_out.document), laid_out.refused)


def write_pages(pages: Document) -> bytes:
    """Return laid-out pages as a tagged PDF whose metadata declares the standards that it meets."""
    from nerima_core.printing import pdf_tags

    pages.metadata.generator = document_info.PROGRAM
    # Adding an identifier serializes every object twice. A part needs none, since the merged PDF gets its own.
    is_whole = pages.metadata.created is not None
    return pages.write_pdf(pdf_variant=VARIANT, pdf_identifier=is_whole, finisher=pdf_tags.finish)


def lay_out(fragments: Sequence[str], *, title: str, more_css: str = "") -> LaidOut:
    """Lay out HTML fragments as pages without writing a PDF. `more_css` is applied after the standard style sheets."""
    return _laid_out(document(fragments, title), more_css=more_css)


def warm_up() -> None:
    """Render an empty sheet, so that a worker's first real PDF is not slower than later ones (by about 0.4 s)."""
    glyphs.missing("様式")  # reads the fonts' tables
    render(['<article class="sheet"><h1 class="sheet-title">様式</h1></article>'], title="様式")


def document(fragments: Sequence[str], title: str, about: document_info.DocumentInfo | None = None) -> str:
    """Wrap HTML fragments in a complete HTML document, each starting on a new page.

    Omit `about` for a document that will be merged into a larger PDF.
    """
    # Pango may start a line with U+FF5E but not with U+301C. They look alike, so swap them in the printed copy only.
    html = title_wrapping.wrap_title_phrases(glyphs.without_invisible("\n".join(fragments)).replace("～", "〜"))
    body = mark_safe(glyphs.with_variant_fonts(html))  # noqa: S308
    return render_to_string("printing/document.html", {"title": title, "about": about, "body": body})


def _laid_out(html: str, *, more_css: str = "", pictures: Pictures = None) -> LaidOut:
    from weasyprint import CSS, HTML

    from nerima_core.printing.fetcher import StaticOnly

    by_url = {PICTURE + digest: content for digest, content in (pictures or {}).items()}
    fetcher, tools = StaticOnly(static_root(), pictures=by_url), _tools()
    own = [CSS(string=more_css, font_config=tools.fonts, url_fetcher=fetcher)] if more_css else []
    page = HTML(string=html, url_fetcher=fetcher)
    if page.etree_element.get("class") == "numbers-pages":
        own.append(tools.page_numbers)
    pages = page.render(stylesheets=[*tools.styles, *own], font_config=tools.fonts, counter_style=tools.counters)
    return LaidOut(pages, fetcher.refused)
