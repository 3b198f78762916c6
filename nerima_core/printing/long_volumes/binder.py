"""Merges the application's tagged PDFs directly into a file, as `printing.tagged_pdf_merge` does in memory."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from io import BytesIO
from typing import IO

import pikepdf
from pikepdf import Array, Dictionary, Name

from nerima_core.printing import batch, tagged_pdf_merge, xmp_metadata
from nerima_core.printing.long_volumes.fonts import SharedFonts
from nerima_core.printing.long_volumes.object_file import Copier, ObjectFile
from nerima_core.printing.xmp_metadata import Claims


@dataclass
class Section:
    """The PDF object numbers of a run of consecutive pages and of their top-level tags."""

    pages: list[int] = field(default_factory=list)
    tags: list[int] = field(default_factory=list)


class Binder:
    """Merges tagged (accessible) PDFs into one file, writing one PDF at a time.

    The table of contents comes first in the file, but is added last, when the page numbers are known.
    """

    def __init__(self, file: IO[bytes]) -> None:
        self.contents = Section()
        self.sheets = Section()
        self._file = ObjectFile(file)
        self._fonts = SharedFonts(self._file)
        self._page_tree = self._file.reserve()
        self._document_tag = self._file.reserve()
        self._output_intents = 0
        self._owners: list[int] = []  # the structure elements of each page and each link
        self._claims = Claims.ARCHIVAL | Claims.ACCESSIBLE

    @contextmanager
    def adding(self, content: bytes, section: Section) -> Iterator[Copier]:
        """Append a PDF to `section` when the block exits. The block can edit its pages through the yielded Copier."""
        with pikepdf.open(BytesIO(content)) as source:
            copier = Copier(source, self._file)
            yield copier
            self._claims &= xmp_metadata.of(source.Root.Metadata.read_bytes())
            self._output_intents = self._output_intents or copier.include(source.Root.OutputIntents)
            self._fonts.take_from(copier)
            pages = [page.obj for page in source.pages]
            tagged_pdf_merge.shift_struct_parents(pages, len(self._owners))
            for page in pages:
                page.Parent = copier.reference(self._page_tree)
                section.pages.append(copier.include(page))
            tree = source.Root.StructTreeRoot
            self._owners += map(copier.include, list(tree.ParentTree.Nums.as_list())[1::2])
            tree.K[0].S = Name.Part
            tree.K[0].P = copier.reference(self._document_tag)
            section.tags.append(copier.include(tree.K[0]))
            copier.write()

    def destination(self, line: batch.ContentsLine, copier: Copier) -> Array:
        return Array([copier.reference(self.sheets.pages[line.page - 1]), Name.Fit])

    def finish(self, title: str, lines: Sequence[batch.ContentsLine]) -> None:
        with pikepdf.new() as frame:
            copier = Copier(frame, self._file)
            tagged_pdf_merge.set_metadata(frame, title, self._claims)
            with frame.open_outline() as outline:
                first_page = copier.reference(self.contents.pages[0])
                outline.root.append(pikepdf.OutlineItem("目次", Array([first_page, Name.Fit])))
                outline.root.extend(
                    pikepdf.OutlineItem(line.entry.bookmark, self.destination(line, copier)) for line in lines
                )
            frame.Root.PageLabels = batch.page_labels(len(self.contents.pages))
            frame.Root.OutputIntents = copier.reference(self._output_intents)
            frame.Root.StructTreeRoot = self._tag_tree(copier)
            frame.Root.MarkInfo = Dictionary(Marked=True)
            pages = self.contents.pages + self.sheets.pages
            frame.Root.Pages.Kids = Array(map(copier.reference, pages))
            frame.Root.Pages.Count = len(pages)
            copier.include(frame.Root.Pages, self._page_tree)
            catalog = copier.include(frame.Root)
            info = copier.include(frame.docinfo)
            copier.write()
        self._fonts.write()
        self._file.finish(catalog=catalog, info=info)

    def _tag_tree(self, copier: Copier) -> pikepdf.Object:
        root = copier.source.make_indirect(Dictionary(Type=Name.StructTreeRoot))
        parts = Array(map(copier.reference, self.contents.tags + self.sheets.tags))
        copier.include(Dictionary(Type=Name.StructElem, S=Name.Document, P=root, K=parts), self._document_tag)
        root.K = Array([copier.reference(self._document_tag)])
        owners = enumerate(map(copier.reference, self._owners))
        root.ParentTree = copier.source.make_indirect(Dictionary(Nums=[item for pair in owners for item in pair]))
        return root
