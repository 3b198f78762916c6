"""Binds many sheets into one PDF volume (合本) with a table of contents, page numbers and bookmarks.

Sheets are rendered in chunks of one document each. One huge document would take five times the memory, and one document
per sheet would embed the fonts each time. A sheet's first page is read from the rendered pages, so sheets may have
several pages. Page numbers are stamped at the end, so chunks can be rendered in parallel and cached.
"""

import logging
from collections import deque
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from io import BytesIO
from typing import TYPE_CHECKING

from django.template.loader import render_to_string

from nerima_core.printing import glyphs, pdf
from nerima_core.printing.render_pool import PROCESSES, RenderJob, RenderPool

if TYPE_CHECKING:
    import pikepdf
    from weasyprint.document import Document

logger = logging.getLogger("printing.batch")

CHUNK = 25
AHEAD = 2 * PROCESSES  # chunks queued ahead: enough to keep every process busy while limiting memory
# The URL scheme of placeholder links in the table of contents, replaced once the target pages exist.
LINK = "sheet:"
CONTENTS_NUMBERED = """
@page { @bottom-center { content: "目次 - " counter(page); font: 9pt "BIZ UDMincho", "Noto Serif CJK JP", serif } }
"""


@dataclass(frozen=True)
class VolumeEntry:
    """One sheet of a PDF volume: its HTML `fragment` and the texts of its line in the table of contents.

    `number` (which may be empty) and `name` also form the bookmark.
    """

    number: str
    name: str
    place: str
    fragment: str
    note: str = ""

    @property
    def bookmark(self) -> str:
        """The sheet's PDF bookmark title on one line, such as 「0119-01　収納に関する業務」."""
        return " ".join(f"{self.number}　{self.name}".split())


@dataclass(frozen=True)
class ContentsLine:
    """One line of a volume's table of contents: a sheet and its first page."""

    entry: VolumeEntry
    page: int


@dataclass(frozen=True)
class Heading:
    """The header of a volume's table of contents.

    `headings` label the number column (omitted if empty) and the name column. `remarks` are lines under the title.
    """

    title: str
    headings: tuple[str, str]
    remarks: Sequence[str]


class Volume:
    """A builder for a PDF volume (合本) of many sheets. Add chunks of sheets, then call `finish`.

    `headings` label the number column (omitted if empty) and the name column of the table of contents. `remarks` are
    lines under the title, such as the count, the filter and the print date.
    """

    def __init__(self, title: str, *, headings: tuple[str, str], remarks: Sequence[str] = ()) -> None:
        self.title, self.headings, self.remarks = title, headings, list(remarks)
        self.listed: list[ContentsLine] = []
        self._chunks: list[bytes] = []
        self._pages = 0

    def add(self, entries: Sequence[VolumeEntry]) -> None:
        """Render one chunk of sheets, each starting on a new page, and append it to the volume.

        The fragments must have passed `output.checked`.
        """
        if entries:
            self._append(entries, pdf.render_html(self._document(entries)))

    def add_each(self, chunks: Iterable[Sequence[VolumeEntry]], press: RenderPool) -> Iterator[list[VolumeEntry]]:
        """Render the chunks in parallel in the process pool `press`, and append them to the volume in order.

        After each chunk, yield its sheets that failed to render, which is usually an empty list.
        """
        ahead: deque[tuple[Sequence[VolumeEntry], RenderJob | None]] = deque()
        for entries in chunks:
            ahead.append((entries, press.order(self._document(entries)) if entries else None))
            if len(ahead) > AHEAD:
                yield self._collect_chunk(*ahead.popleft(), press)
        while ahead:
            yield self._collect_chunk(*ahead.popleft(), press)

    def _collect_chunk(
        self, entries: Sequence[VolumeEntry], order: RenderJob | None, press: RenderPool
    ) -> list[VolumeEntry]:
        if order is None:
            return []
        if (pages := _result(order)) is not None:
            self._append(entries, pages)
            return []
        lost = []
        for entry in entries:
            if (pages := _result(press.order(self._document([entry])))) is None:
                lost.append(entry)
            else:
                self._append([entry], pages)  # appended singly, because the sheets may fail only in combination
        return lost

    def _document(self, entries: Sequence[VolumeEntry]) -> str:
        return pdf.document([entry.fragment for entry in entries], self.title)

    def _append(self, entries: Sequence[VolumeEntry], chunk: bytes) -> None:
        import pikepdf

        with pikepdf.open(BytesIO(chunk)) as pages, pages.open_outline() as outline:
            places = [pikepdf.NameTree(pages.Root.Names.Dests)[str(title.destination)] for title in outline.root]
            starts = [pages.pages.index(pikepdf.Page(place.D[0])) for place in places]
            if len(starts) != len(entries):
                raise ValueError(f"{len(entries)} sheets have {len(starts)} titles")
            first = self._pages + 1
            self.listed += [ContentsLine(entry, first + start) for entry, start in zip(entries, starts, strict=True)]
            self._pages += len(pages.pages)
        self._chunks.append(chunk)

    def finish(self) -> bytes:
        """Return the volume as a PDF with table of contents, bookmarks and page labels.

        The same sheets, author and date (`printing.document_info`) give the same bytes. Raises ValueError if there are
        no sheets.
        """
        import pikepdf

        from nerima_core.printing.stamps import stamp
        from nerima_core.printing.tagged_pdf_merge import PdfMerger

        if not self.listed:
            raise ValueError("a volume without sheets")
        with pikepdf.new() as joined:
            gatherer = PdfMerger(joined)
            for part in (self._contents(), *self._chunks):
                gatherer.append(part)
            front = len(joined.pages) - self._pages
            stamp(joined.pages[front:], [{"number": str(number)} for number in range(1, self._pages + 1)])
            for link, line in contents_links(joined.pages[:front], self.listed):
                link.Dest = pikepdf.Array([joined.pages[front + line.page - 1].obj, pikepdf.Name.Fit])
            self._add_navigation(joined, front)
            return gatherer.write(self.title)

    def _contents(self) -> bytes:
        return pdf.write_pages(lay_out_contents(Heading(self.title, self.headings, self.remarks), self.listed))

    def _add_navigation(self, joined: pikepdf.Pdf, front: int) -> None:
        """Add the bookmarks and page labels, which merging does not preserve.

        `front` is the number of contents pages.
        """
        import pikepdf

        with joined.open_outline() as outline:
            outline.root.append(pikepdf.OutlineItem("目次", 0))
            for line in self.listed:
                outline.root.append(pikepdf.OutlineItem(line.entry.bookmark, front + line.page - 1))
        joined.Root.PageLabels = page_labels(front)


def lay_out_contents(
    heading: Heading, lines: Sequence[ContentsLine], *, first_line: int = 0, first_page: int = 1
) -> Document:
    """Lay out a volume's table of contents, or the part of it that begins with `first_line`."""
    linked = [(f"{LINK}{index}", line) for index, line in enumerate(lines, first_line)]
    context = vars(heading) | {"lines": linked, "is_continued": first_line > 0}
    fragment = glyphs.substitute(render_to_string("printing/_contents.html", context))
    css = CONTENTS_NUMBERED + (pdf.static_root() / "css/contents.css").read_text()
    css += f"@page :first {{ counter-reset: page {first_page} }}"
    return pdf.lay_out([fragment], title=heading.title, more_css=css).document


def page_labels(front: int) -> pikepdf.Dictionary:
    """Return the PDF page labels for a volume whose table of contents takes the first `front` pages."""
    import pikepdf

    labels = [0, pikepdf.Dictionary(S=pikepdf.Name.D, P="目次-"), front, pikepdf.Dictionary(S=pikepdf.Name.D)]
    return pikepdf.Dictionary(Nums=pikepdf.Array(labels))


def _result(order: RenderJob) -> bytes | None:
    """Wait for a render job and return its PDF, or log the error and return None. An OSError is re-raised."""
    try:
        return order.result()
    except OSError:
        raise  # a problem of the machine, not of the sheet
    except Exception:
        logger.exception("a document could not be laid out")
        return None


def contents_links(
    pages: Iterable[pikepdf.Page], listed: Sequence[ContentsLine]
) -> Iterator[tuple[pikepdf.Object, ContentsLine]]:
    """Yield each placeholder link in the table of contents with its line. The caller sets the link's destination."""
    import pikepdf

    for page in pages:
        for link in page.obj.get("/Annots", pikepdf.Array()):
            address = str(link.get("/A", pikepdf.Dictionary()).get("/URI", ""))
            if address.startswith(LINK):
                line = listed[int(address.removeprefix(LINK))]
                link["/Contents"] = line.entry.bookmark  # what a screen reader says
                del link["/A"]
                yield link, line
