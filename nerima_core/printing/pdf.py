"""From sheet fragments to one PDF.

WeasyPrint is loaded with the first print: that takes a fifth of a start, and most processes print nothing.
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
VARIANT = "pdf/a-2a"  # and PDF/UA-1, which printing.tagging adds
PICTURE = "attachment:"
Pictures = Mapping[str, bytes] | None


class Printed(NamedTuple):
    """A print and the addresses that were refused while it was made (none, if all is well)."""

    pdf: bytes
    refused: list[str]


class LaidOut(NamedTuple):
    """Pages ready to be written, and the addresses that were refused while they were laid out."""

    document: Document
    refused: list[str]


class _Tools(threading.local):
    """Parsed style sheets and font configuration: costly, and never shared between threads."""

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
    steps = logging.getLogger("weasyprint.progress")  # its only word of how far a layout is
    steps.setLevel(logging.INFO)
    steps.addFilter(_report_page)
    return _Tools()


def _report_page(step: logging.LogRecord) -> bool:
    if "Creating layout" in step.msg:
        progress.report()
    return False


def fonts() -> FontConfiguration:
    """This thread's font configuration, for pages that are no sheets (stamps)."""
    return _tools().fonts


def static_root() -> Path:
    """The one folder that a print may read."""
    return Path(settings.BASE_DIR) / "static"


def render(fragments: Sequence[str], *, title: str, pictures: Pictures = None) -> bytes:
    """The PDF (PDF/A-2a, PDF/UA-1, bookmarked) of finished sheet fragments, each starting on a new page.

    `fragments` come from sheets.render_fragment, so their texts are escaped already. Equal input gives equal bytes.
    `pictures` are what `attachment:<digest>` in them stands for. Author, day and page numbers: printing.imprint.
    """
    return printed(document(fragments, title, document_info.current()), pictures)


def printed(html: str, pictures: Pictures = None) -> bytes:
    """The PDF of a whole `document`; the log hears of addresses that were refused."""
    made = write(html, pictures)
    if made.refused:
        logger.error("refused while printing: %s", made.refused)
    return made.pdf


def write(html: str, pictures: Pictures = None) -> Printed:
    """The PDF of a whole `document`.

    Asks nothing of Django but its settings, so that a process without applications and database can do it.
    """
    laid_out = _laid_out(html, pictures=pictures)
    return Printed(written(laid_out.document), laid_out.refused)


def written(pages: Document) -> bytes:
    """Laid-out pages as a tagged PDF that claims the standards it meets."""
    from nerima_core.printing import pdf_tags

    pages.metadata.generator = document_info.PROGRAM
    # An identifier has every object written twice. A part needs none, since the whole gets its own.
    is_whole = pages.metadata.created is not None
    return pages.write_pdf(pdf_variant=VARIANT, pdf_identifier=is_whole, finisher=pdf_tags.finish)


def lay_out(fragments: Sequence[str], *, title: str, more_css: str = "") -> LaidOut:
    """The pages of finished fragments before they are written; `more_css` comes after the sheets of all prints."""
    return _laid_out(document(fragments, title), more_css=more_css)


def warm_up() -> None:
    """Print one empty sheet, so that a worker's first form is as quick as its second (hides about 0.4 s)."""
    glyphs.missing("様式")  # reads the fonts' tables
    render(['<article class="sheet"><h1 class="sheet-title">様式</h1></article>'], title="様式")


def document(fragments: Sequence[str], title: str, about: document_info.Imprint | None = None) -> str:
    """The whole HTML of finished fragments, each of which starts on a new page; without `about` a part of a PDF."""
    # U+FF5E may start a line in Pango, U+301C may not; they look alike, and only this copy for the paper changes.
    html = title_wrapping.held_together(glyphs.without_invisible("\n".join(fragments)).replace("～", "〜"))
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
