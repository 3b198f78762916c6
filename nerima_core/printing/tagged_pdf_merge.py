"""Merges PDFs while preserving the accessibility tags of those that this application rendered.

The result declares a standard only if every part does, so it declares none if any part is an uploaded PDF. This module
loads pikepdf, so import it inside a function.
"""

from io import BytesIO

import pikepdf

from nerima_core.printing import document_info, xmp_metadata
from nerima_core.printing.xmp_metadata import Claims


class PdfMerger:
    """Merges PDFs into the initially empty `pdf`, preserving accessibility tags, and writes the result."""

    def __init__(self, pdf: pikepdf.Pdf) -> None:
        self._pdf = pdf
        self._claims = Claims.ARCHIVAL | Claims.ACCESSIBLE
        self._root = pdf.make_indirect(pikepdf.Dictionary(Type=pikepdf.Name.StructTreeRoot))
        self._document = pdf.make_indirect(
            pikepdf.Dictionary(Type=pikepdf.Name.StructElem, S=pikepdf.Name.Document, P=self._root, K=[])
        )
        self._owners: list[pikepdf.Object] = []  # the structure elements of each page and each link

    def append(self, content: bytes, *, is_foreign: bool = False) -> range:
        """Append a PDF and return the range of its page indexes. An uploaded PDF must come from `PdfPart.pages`."""
        first = len(self._pdf.pages)
        with pikepdf.open(BytesIO(content)) as source:
            self._pdf.pages.extend(source.pages)
            pages = [page.obj for page in self._pdf.pages[first:]]
            if is_foreign or "/StructTreeRoot" not in source.Root:
                self._claims = Claims.NONE
                for page in pages:
                    _untag(page)
            else:
                self._claims &= xmp_metadata.of(source.Root.Metadata.read_bytes())
                self._take_tags(source, pages)
        return range(first, first + len(pages))

    def write(self, title: str) -> bytes:
        """Return the merged PDF with its title, author, date and language set.

        The same parts, title, author and date give the same bytes.
        """
        pdf = self._pdf
        if self._owners:
            numbers = [item for pair in enumerate(self._owners) for item in pair]
            self._root.K = [self._document]
            self._root.ParentTree = pdf.make_indirect(pikepdf.Dictionary(Nums=numbers))
            pdf.Root.StructTreeRoot, pdf.Root.MarkInfo = self._root, pikepdf.Dictionary(Marked=True)
        set_metadata(pdf, title, self._claims)
        out = BytesIO()
        pdf.save(
            out,
            object_stream_mode=pikepdf.ObjectStreamMode.generate,
            deterministic_id=True,
            min_version="1.7",
            fix_metadata_version=False,
        )
        return out.getvalue()

    def _take_tags(self, source: pikepdf.Pdf, pages: list[pikepdf.Dictionary]) -> None:
        """Copy the structure tree of `source` into the merged PDF as a Part element.

        Call this after copying the pages, so that the copied tags point to the copied pages.
        """
        tree = self._pdf.copy_foreign(source.Root.StructTreeRoot)
        part = tree.K[0]
        part.S, part.P = pikepdf.Name.Part, self._document
        self._document.K.append(part)
        shift_struct_parents(pages, len(self._owners))
        self._owners += list(tree.ParentTree.Nums)[1::2]  # numbered from 0 without a gap
        if "/OutputIntents" in source.Root and "/OutputIntents" not in self._pdf.Root:
            self._pdf.Root.OutputIntents = self._pdf.copy_foreign(source.make_indirect(source.Root.OutputIntents))


def set_metadata(pdf: pikepdf.Pdf, title: str, claimed: Claims) -> None:
    """Set the title, author, date, language and declared standards of a merged PDF."""
    about = document_info.current()
    packet = xmp_metadata.metadata(claimed, title=title, author=about.author, created=about.created)
    pdf.Root.Metadata = pdf.make_stream(packet, Type=pikepdf.Name.Metadata, Subtype=pikepdf.Name.XML)
    pdf.Root.Lang = pikepdf.String("ja")
    pdf.Root.ViewerPreferences = pikepdf.Dictionary(DisplayDocTitle=True)
    pdf.Root.PageMode = pikepdf.Name.UseOutlines
    pdf.docinfo["/Title"] = title
    pdf.docinfo["/Author"] = about.author
    pdf.docinfo["/Creator"] = document_info.PROGRAM
    pdf.docinfo["/CreationDate"] = f"D:{about.day:%Y%m%d}000000+09'00'"


def shift_struct_parents(pages: list[pikepdf.Dictionary], before: int) -> None:
    """Add the offset `before` to the StructParent numbers of the pages and their links, for use in a merged PDF."""
    for page in pages:
        page.StructParents = int(page.StructParents) + before
        for link in page.get("/Annots", pikepdf.Array()):
            link.StructParent = int(link.StructParent) + before


def _untag(page: pikepdf.Object) -> None:
    """Remove a page's StructParent numbers, which in the merged PDF would point to the tags of other pages."""
    resources = page.get("/Resources")
    drawn = resources.get("/XObject") if isinstance(resources, pikepdf.Dictionary) else None
    forms = [form for _, form in drawn.items()] if isinstance(drawn, pikepdf.Dictionary) else []
    for one in (page, *page.get("/Annots", pikepdf.Array()), *forms):
        for key in ("/StructParents", "/StructParent"):
            if isinstance(one, pikepdf.Dictionary | pikepdf.Stream) and key in one:
                del one[key]
