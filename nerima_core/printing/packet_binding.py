"""製本: many papers as one PDF for a meeting, with stamps on every page and an outline.

A stamp says which paper a page belongs to, the paper's own page, and the page of the whole: continuous numbers beside
each paper's own. PDFs from elsewhere get the 資料番号 in a box too, which our own sheets print themselves.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from io import BytesIO

from nerima_core.printing.pdf_concatenation import PdfPart


@dataclass(frozen=True)
class Section:
    """資料: its bookmark, its parts, the label of its stamp (「資料１」), a note beside it (「机上配布」).

    `restriction` is stamped at the top of each of its pages, and says who must not get them.
    """

    bookmark: str
    parts: Sequence[PdfPart]
    label: str = ""
    note: str = ""
    restriction: str = ""


def bind(sections: Sequence[Section], *, title: str, name: str = "") -> bytes:
    """`sections` in their order as one PDF: stamped, with an outline of papers and their parts.

    `name`: whose copy it is, printed on its first page. Equal input gives equal bytes. ValueError for no section.
    """
    import pikepdf

    from nerima_core.printing.stamps import stamp
    from nerima_core.printing.tagged_pdf_merge import Gatherer

    if not sections:
        raise ValueError("nothing to bind")
    with pikepdf.new() as bound:
        gatherer = Gatherer(bound)
        outline, pages = [], []  # of each page: its section, its place in that, their number, and its box
        for section in sections:
            top, boxes = pikepdf.OutlineItem(section.bookmark, len(bound.pages), "Fit"), []
            for part in section.parts:
                places = gatherer.append(part.pages(is_stamped=True), is_foreign=part.is_foreign)
                boxes += [section.label if part.is_foreign else ""] * len(places)
                if len(section.parts) > 1:
                    top.children.append(pikepdf.OutlineItem(part.bookmark, places.start, "Fit"))
            outline.append(top)
            pages += [(section, own, len(boxes), box) for own, box in enumerate(boxes, 1)]
        stamp(list(bound.pages), list(_words(pages, name)))
        with bound.open_outline() as tree:
            tree.root.extend(outline)
        return gatherer.write(title)


def pages_of(content: bytes) -> int:
    """How many pages a PDF has."""
    import pikepdf

    with pikepdf.open(BytesIO(content)) as pdf:
        return len(pdf.pages)


def _words(pages: Sequence[tuple[Section, int, int, str]], name: str) -> Iterator[dict[str, str]]:
    for number, (section, own, of, box) in enumerate(pages, 1):
        yield {
            "left": section.note,
            "middle": f"{section.label or section.bookmark}　{own}／{of}",
            "right": f"{number}／{len(pages)}",
            "box": box,
            "restriction": section.restriction,
            "name": name if number == 1 else "",
        }
