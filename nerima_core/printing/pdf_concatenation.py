"""Concatenates the application's own sheets and uploaded PDFs into one PDF, with a bookmark for each."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

from nerima_core.printing.render_pool import RenderJob

if TYPE_CHECKING:
    import pikepdf


@dataclass(frozen=True)
class PdfPart:
    """One PDF to be merged into a larger one, with its bookmark.

    `prefix` starts its page labels (「添付1-」). `is_foreign` marks a PDF that this application did not render.
    """

    bookmark: str
    content: bytes | RenderJob
    prefix: str = ""
    is_foreign: bool = False

    @property
    def pdf(self) -> bytes:
        """The part's PDF bytes. Blocks if the render pool is still working on them."""
        return self.content if isinstance(self.content, bytes) else self.content.result()

    def pages(self, *, is_stamped: bool = False) -> bytes:
        """Return the PDF bytes to merge. An uploaded PDF is first flattened to the pages that a viewer shows."""
        from nerima_core.printing.uploads.pages import for_packet

        if self.is_foreign:
            return for_packet(self.bookmark, self.pdf, is_stamped=is_stamped)
        return self.pdf


def join(parts: Sequence[PdfPart], *, title: str) -> bytes:
    """Return `parts` concatenated as one PDF, each with a bookmark and with page labels that start from 1.

    Active content of uploaded PDFs is dropped. The same input, author and date (`printing.document_info`) give the same
    bytes. Raises ValueError if `parts` is empty.
    """
    import pikepdf

    from nerima_core.printing.tagged_pdf_merge import PdfMerger

    if not parts:
        raise ValueError("nothing to join")
    with pikepdf.new() as joined:
        gatherer = PdfMerger(joined)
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
