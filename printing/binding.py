"""製本: many papers as one PDF for a meeting, with stamps on every page and an outline.

A stamp says which paper a page belongs to, the paper's own page, and the page of the whole: continuous numbers beside
each paper's own. PDFs from elsewhere get the 資料番号 in a box too, which our own sheets print themselves.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from io import BytesIO
from typing import TYPE_CHECKING

from printing.joining import Part

if TYPE_CHECKING:
    import pikepdf

    from printing.gathering import Gatherer


@dataclass(frozen=True)
class Section:
    """資料: its bookmark, its parts, the label of its stamp (「資料１」), a note beside it (「机上配布」)."""

    bookmark: str
    parts: Sequence[Part]
    label: str = ""
    note: str = ""


@dataclass
class _Page:
    """One page of the whole and what is stamped on it."""

    page: pikepdf.Page
    section: Section
    own: int
    of: int
    needs_box: bool


def bind(sections: Sequence[Section], *, title: str, name: str = "") -> bytes:
    """`sections` in their order as one PDF: stamped, with an outline of papers and their parts.

    `name`: whose copy it is, printed on its first page. Equal input gives equal bytes. ValueError for no section.
    """
    import pikepdf

    from printing.gathering import Gatherer
    from printing.stamping import stamp

    if not sections:
        raise ValueError("nothing to bind")
    with pikepdf.new() as bound:
        gatherer = Gatherer(bound)
        outline, pages = _gathered(bound, gatherer, sections)
        words = [_words(page, number, len(pages), name if number == 1 else "") for number, page in enumerate(pages, 1)]
        stamp([page.page for page in pages], words)
        with bound.open_outline() as tree:
            tree.root.extend(outline)
        return gatherer.write(title)


def pages_of(content: bytes) -> int:
    """How many pages a PDF has."""
    import pikepdf

    with pikepdf.open(BytesIO(content)) as pdf:
        return len(pdf.pages)


def _gathered(
    bound: pikepdf.Pdf, gatherer: Gatherer, sections: Sequence[Section]
) -> tuple[list[pikepdf.OutlineItem], list[_Page]]:
    import pikepdf

    outline: list[pikepdf.OutlineItem] = []
    owners: list[tuple[Section, int, int, bool]] = []
    for section in sections:
        top = pikepdf.OutlineItem(section.bookmark, len(bound.pages), "Fit")
        begins = len(bound.pages)
        for part in section.parts:
            if len(section.parts) > 1:
                top.children.append(pikepdf.OutlineItem(part.bookmark, len(bound.pages), "Fit"))
            places = gatherer.append(part.pdf, is_foreign=part.is_foreign)
            owners += [(section, place - begins + 1, 0, part.is_foreign) for place in places]
        outline.append(top)
        of = len(bound.pages) - begins
        owners[begins:] = [(owner, own, of, foreign) for owner, own, _, foreign in owners[begins:]]
    pages = []
    for page, (section, own, of, foreign) in zip(bound.pages, owners, strict=True):
        pages.append(_Page(page, section, own, of, needs_box=foreign and bool(section.label)))
    return outline, pages


def _words(page: _Page, number: int, total: int, name: str) -> dict[str, str]:
    section = page.section
    return {
        "left": section.note,
        "middle": f"{section.label or section.bookmark}　{page.own}／{page.of}",
        "right": f"{number}／{total}",
        "box": section.label if page.needs_box else "",
        "name": name,
    }
