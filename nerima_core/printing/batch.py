"""合本: many sheets as one PDF with a table of contents, page numbers and bookmarks.

Sheets are laid out in chunks, one document each: one huge document takes five times the memory, single ones a set of
fonts each. Which page a sheet begins on is read off the laid-out pages, so a sheet of two pages counts as two. Numbers
are stamped on the whole: so no chunk waits for those before it, and one that was printed before need not be again.
"""

import logging
from collections import deque
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from io import BytesIO
from typing import TYPE_CHECKING

from django.template.loader import render_to_string

from nerima_core.printing import glyphs, pdf
from nerima_core.printing.render_pool import PROCESSES, Order, Press

if TYPE_CHECKING:
    import pikepdf
    from weasyprint.document import Document

logger = logging.getLogger("printing.batch")

CHUNK = 25
AHEAD = 2 * PROCESSES  # chunks: enough that no process waits, and no more than that in memory
# What a line of the contents is linked with until the pages it leads to are there.
LINK = "sheet:"
CONTENTS_NUMBERED = """
@page { @bottom-center { content: "目次 - " counter(page); font: 9pt "BIZ UDMincho", "Noto Serif CJK JP", serif } }
"""


@dataclass(frozen=True)
class VolumeEntry:
    """One sheet of the volume: number (may be empty) and name as contents and bookmark say them, place, HTML."""

    number: str
    name: str
    place: str
    fragment: str
    note: str = ""

    @property
    def bookmark(self) -> str:
        """「0119-01　収納に関する業務」, on one line."""
        return " ".join(f"{self.number}　{self.name}".split())


@dataclass(frozen=True)
class Listed:
    """One line of the contents."""

    entry: VolumeEntry
    page: int


@dataclass(frozen=True)
class Heading:
    """What stands above the contents; `Volume` explains the fields."""

    title: str
    headings: tuple[str, str]
    remarks: Sequence[str]


class Volume:
    """合本 in the making: add chunks of sheets, then finish.

    `headings` are what contents call number (empty: no such column) and name. `remarks` are the
    lines under the title: how many, under which condition, printed when.
    """

    def __init__(self, title: str, *, headings: tuple[str, str], remarks: Sequence[str] = ()) -> None:
        self.title, self.headings, self.remarks = title, headings, list(remarks)
        self.listed: list[Listed] = []
        self._chunks: list[bytes] = []
        self._pages = 0

    def add(self, entries: Sequence[VolumeEntry]) -> None:
        """Lay out one chunk of sheets, each from a new page. Their fragments must have passed `output.checked`."""
        if entries:
            self._append(entries, pdf.printed(self._document(entries)))

    def add_each(self, chunks: Iterable[Sequence[VolumeEntry]], press: Press) -> Iterator[list[VolumeEntry]]:
        """Have many chunks laid out by the processes of `press`, a few ahead of the one that is added.

        After each chunk, in the order given: those of its sheets that could not be laid out, most often none.
        """
        ahead: deque[tuple[Sequence[VolumeEntry], Order | None]] = deque()
        for entries in chunks:
            ahead.append((entries, press.order(self._document(entries)) if entries else None))
            if len(ahead) > AHEAD:
                yield self._settle(*ahead.popleft(), press)
        while ahead:
            yield self._settle(*ahead.popleft(), press)

    def _settle(self, entries: Sequence[VolumeEntry], order: Order | None, press: Press) -> list[VolumeEntry]:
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
                self._append([entry], pages)  # and not together with others: they may fail as a whole alone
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
            self.listed += [Listed(entry, first + start) for entry, start in zip(entries, starts, strict=True)]
            self._pages += len(pages.pages)
        self._chunks.append(chunk)

    def finish(self) -> bytes:
        """The PDF: contents, sheets, outline, page labels. Equal sheets give equal bytes. ValueError when empty."""
        import pikepdf

        from nerima_core.printing.stamps import stamp
        from nerima_core.printing.tagged_pdf_merge import Gatherer

        if not self.listed:
            raise ValueError("a volume without sheets")
        with pikepdf.new() as joined:
            gatherer = Gatherer(joined)
            for part in (self._contents(), *self._chunks):
                gatherer.append(part)
            front = len(joined.pages) - self._pages
            stamp(joined.pages[front:], [{"number": str(number)} for number in range(1, self._pages + 1)])
            for link, line in contents_links(joined.pages[:front], self.listed):
                link.Dest = pikepdf.Array([joined.pages[front + line.page - 1].obj, pikepdf.Name.Fit])
            self._describe(joined, front)
            return gatherer.write(self.title)

    def _contents(self) -> bytes:
        return pdf.written(lay_out_contents(Heading(self.title, self.headings, self.remarks), self.listed))

    def _describe(self, joined: pikepdf.Pdf, front: int) -> None:
        """Outline and page labels: what joining leaves out."""
        import pikepdf

        with joined.open_outline() as outline:
            outline.root.append(pikepdf.OutlineItem("目次", 0))
            for line in self.listed:
                outline.root.append(pikepdf.OutlineItem(line.entry.bookmark, front + line.page - 1))
        joined.Root.PageLabels = page_labels(front)


def lay_out_contents(
    heading: Heading, lines: Sequence[Listed], *, first_line: int = 0, first_page: int = 1
) -> Document:
    """Lay out the contents, or the part of them that begins with `first_line`."""
    linked = [(f"{LINK}{index}", line) for index, line in enumerate(lines, first_line)]
    context = vars(heading) | {"lines": linked, "is_continued": first_line > 0}
    fragment = glyphs.substitute(render_to_string("printing/_contents.html", context))
    css = CONTENTS_NUMBERED + (pdf.static_root() / "css/contents.css").read_text()
    css += f"@page :first {{ counter-reset: page {first_page} }}"
    return pdf.lay_out([fragment], title=heading.title, more_css=css).document


def page_labels(front: int) -> pikepdf.Dictionary:
    """Return what a viewer calls the pages of a volume whose contents take `front` pages."""
    import pikepdf

    labels = [0, pikepdf.Dictionary(S=pikepdf.Name.D, P="目次-"), front, pikepdf.Dictionary(S=pikepdf.Name.D)]
    return pikepdf.Dictionary(Nums=pikepdf.Array(labels))


def _result(order: Order) -> bytes | None:
    """What became of an order; None, and the log says why, where nothing did."""
    try:
        return order.result()
    except OSError:
        raise  # the machine's fault, and not the sheet's
    except Exception:
        logger.exception("a document could not be laid out")
        return None


def contents_links(pages: Iterable[pikepdf.Page], listed: Sequence[Listed]) -> Iterator[tuple[pikepdf.Object, Listed]]:
    """Yield each link of the contents with its line. The caller gives it its destination."""
    import pikepdf

    for page in pages:
        for link in page.obj.get("/Annots", pikepdf.Array()):
            address = str(link.get("/A", pikepdf.Dictionary()).get("/URI", ""))
            if address.startswith(LINK):
                line = listed[int(address.removeprefix(LINK))]
                link["/Contents"] = line.entry.bookmark  # what a screen reader says
                del link["/A"]
                yield link, line
