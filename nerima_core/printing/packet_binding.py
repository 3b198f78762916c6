"""Binds a meeting's papers into one PDF packet (製本), with bookmarks and a stamp on every page.

A stamp names the paper and gives the page number both within the paper and within the packet. Uploaded PDFs also get
the paper's number (資料番号) in a box, which the application's own sheets print themselves.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from io import BytesIO

from nerima_core.printing.pdf_concatenation import PdfPart

_A4 = (595.28, 841.89)  # points


@dataclass(frozen=True)
class Section:
    """One meeting paper (資料) in a packet, with its bookmark and its PDF parts.

    `label` (「資料１」) and `note` (「机上配布」) are stamped in the footer. `restriction` is stamped at the top of
    each page and says who must not receive it.
    """

    bookmark: str
    parts: Sequence[PdfPart]
    label: str = ""
    note: str = ""
    restriction: str = ""

    def count_pages(self, *, is_double_sided: bool) -> int:
        """Return the number of pages that it takes in a packet, with the blank back of its last sheet."""
        pages = sum(count_pages(part.pdf) for part in self.parts)
        return pages + pages % 2 if is_double_sided else pages


def bind(sections: Sequence[Section], *, title: str, name: str = "", is_double_sided: bool = False) -> bytes:
    """Return `sections` as one PDF with stamped pages and bookmarks for the papers and their parts.

    `name` is the recipient, printed on the first page. If `is_double_sided`, blank pages make each section begin on a
    front page. The same input, author and date (`printing.document_info`) give the same bytes. Raises ValueError if
    `sections` is empty.
    """
    import pikepdf

    from nerima_core.printing.stamps import stamp
    from nerima_core.printing.tagged_pdf_merge import PdfMerger

    if not sections:
        raise ValueError("nothing to bind")
    with pikepdf.new() as bound:
        gatherer = PdfMerger(bound)
        outline = []
        pages: list[dict[str, str]] = []  # the stamps of each page
        for section in sections:
            if is_double_sided and len(pages) % 2:
                bound.add_blank_page(page_size=_A4)
                pages.append({"middle": "（余白）"})
            top = pikepdf.OutlineItem(section.bookmark, len(bound.pages), "Fit")
            boxes = []
            for part in section.parts:
                places = gatherer.append(part.pages(is_stamped=True), is_foreign=part.is_foreign)
                boxes += [section.label if part.is_foreign else ""] * len(places)
                if len(section.parts) > 1:
                    top.children.append(pikepdf.OutlineItem(part.bookmark, places.start, "Fit"))
            outline.append(top)
            pages += [_section_stamps(section, f"{own}／{len(boxes)}", box) for own, box in enumerate(boxes, 1)]
        stamp(list(bound.pages), list(_stamp_texts(pages, name)))
        with bound.open_outline() as tree:
            tree.root.extend(outline)
        return gatherer.write(title)


def count_pages(content: bytes) -> int:
    """Return the number of pages in a PDF."""
    import pikepdf

    with pikepdf.open(BytesIO(content)) as pdf:
        return len(pdf.pages)


def _section_stamps(section: Section, place: str, box: str) -> dict[str, str]:
    return {
        "left": section.note,
        "middle": f"{section.label or section.bookmark}　{place}",
        "right": "",  # filled in once the packet's length is known; the order of the keys is that of the PDF's text
        "box": box,
        "restriction": section.restriction,
    }


def _stamp_texts(pages: Sequence[dict[str, str]], name: str) -> Iterator[dict[str, str]]:
    for number, stamps in enumerate(pages, 1):
        yield stamps | {"right": f"{number}／{len(pages)}", "name": name if number == 1 else ""}
