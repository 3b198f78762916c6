"""Binds sheets that are already PDF files into a volume with a table of contents, page numbers and bookmarks."""

from collections.abc import Iterator, Sequence
from itertools import batched
from pathlib import Path
from typing import IO

import pikepdf

from nerima_core.common import progress
from nerima_core.printing import batch, pdf
from nerima_core.printing.long_volumes.binder import Binder
from nerima_core.printing.stamps import stamp
from nerima_core.printing.tagged_pdf_merge import PdfMerger

SHEETS_AT_ONCE = 50
LINES_AT_ONCE = 200  # lines of the table of contents

PrintedSheet = tuple[batch.VolumeEntry, Path]


def write(file: IO[bytes], sheets: Sequence[PrintedSheet], heading: batch.Heading) -> None:
    """Write a PDF volume of `sheets` (at least one) to an empty file.

    The same input, author and date (`printing.document_info`) give the same bytes.
    """
    binder = Binder(file)
    lines: list[batch.ContentsLine] = []
    for chunk in batched(sheets, SHEETS_AT_ONCE):
        progress.report()
        lines += _add_sheets(binder, chunk, heading.title)
    for content in _contents(heading, lines):
        with binder.adding(content, binder.contents) as copier:
            for link, line in batch.contents_links(copier.source.pages, lines):
                link.Dest = binder.destination(line, copier)
    binder.finish(heading.title, lines)


def _add_sheets(binder: Binder, sheets: Sequence[PrintedSheet], title: str) -> list[batch.ContentsLine]:
    first_page = len(binder.sheets.pages) + 1
    with pikepdf.new() as joined:
        gatherer = PdfMerger(joined)
        lines = [
            batch.ContentsLine(entry, first_page + gatherer.append(path.read_bytes()).start) for entry, path in sheets
        ]
        content = gatherer.write(title)
    with binder.adding(content, binder.sheets) as copier:
        pages = list(copier.source.pages)
        # Stamp on the right, because a sheet of several pages has its own page numbers in the middle.
        stamp(pages, [{"right": str(first_page + index)} for index in range(len(pages))])
    return lines


def _contents(heading: batch.Heading, lines: Sequence[batch.ContentsLine]) -> Iterator[bytes]:
    """Yield the table of contents as a series of small PDFs.

    The last page of each PDF is moved to the next one, so that no page in between is left half empty.
    """
    start = 0
    first_page = 1
    while start < len(lines):
        end = start + LINES_AT_ONCE
        document = batch.lay_out_contents(heading, lines[start:end], first_line=start, first_page=first_page)
        if end < len(lines) and len(document.pages) > 1:
            document = document.copy(document.pages[:-1])
            end = 1 + max(int(link[1].removeprefix(batch.LINK)) for page in document.pages for link in page.links)
        yield pdf.write_pages(document)
        start = end
        first_page += len(document.pages)
