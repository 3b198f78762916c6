"""一つのPDFに: own sheets and PDFs from elsewhere, one after the other, each findable."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

from nerima_core.printing.render_pool import Order

if TYPE_CHECKING:
    import pikepdf


@dataclass(frozen=True)
class PdfPart:
    """One PDF of the whole: bookmark, content, prefix of its page labels (「添付1-」), whether others made it."""

    bookmark: str
    content: bytes | Order
    prefix: str = ""
    is_foreign: bool = False

    @property
    def pdf(self) -> bytes:
        """Its content; waits for what a press is still at work on."""
        return self.content if isinstance(self.content, bytes) else self.content.result()

    def pages(self, *, is_stamped: bool = False) -> bytes:
        """Return what goes into the whole: of a PDF from elsewhere, its pages as a reader shows them."""
        from nerima_core.printing.uploads.pages import for_packet

        if self.is_foreign:
            return for_packet(self.bookmark, self.pdf, is_stamped=is_stamped)
        return self.pdf


def join(parts: Sequence[PdfPart], *, title: str) -> bytes:
    """`parts` in their order as one PDF; each keeps its pages, counted from 1, and has a bookmark.

    What a PDF from elsewhere would do by itself stays behind. Equal parts give equal bytes. ValueError for none.
    """
    import pikepdf

    from nerima_core.printing.tagged_pdf_merge import Gatherer

    if not parts:
        raise ValueError("nothing to join")
    with pikepdf.new() as joined:
        gatherer = Gatherer(joined)
        starts = [gatherer.append(part.pages(), is_foreign=part.is_foreign).start for part in parts]
        with joined.open_outline() as outline:
            outline.root.extend(
                pikepdf.OutlineItem(part.bookmark, start, "Fit") for part, start in zip(parts, starts, strict=True)
            )
        labels: list[int | pikepdf.Object] = []
        for part, start in zip(parts, starts, strict=True):
            labels += [start, _label(part.prefix)]
        joined.Root.PageLabels = pikepdf.Dictionary(Nums=pikepdf.Array(labels))
        return gatherer.write(title)


def _label(prefix: str) -> pikepdf.Dictionary:
    import pikepdf

    numbered = pikepdf.Dictionary(S=pikepdf.Name.D)
    if prefix:
        numbered.P = pikepdf.String(prefix)
    return numbered
