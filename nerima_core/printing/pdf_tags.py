"""Fixes WeasyPrint's structure tree to meet PDF/UA-1, just before the PDF is written.

This is not done in the templates, because users write lists, tables and headings too. If something cannot be fixed,
such as an image without alt text or a list item outside a list, the PDF does not declare PDF/UA conformance.
"""

from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

import pydyf

from nerima_core.printing import xmp_metadata
from nerima_core.printing.xmp_metadata import Claims

if TYPE_CHECKING:
    from weasyprint.document import Document

Element = Any  # a pydyf.Dictionary of the type StructElem

_HEADINGS = {b"/H%d" % level: level for level in range(1, 7)}
_ROW_GROUPS = {b"/THead", b"/TBody", b"/TFoot"}
# The allowed children of each element (ISO 14289-1, 7.2), followed by the allowed parents.
_CHILDREN = {
    b"/L": {b"/LI", b"/L", b"/Caption"},
    b"/LI": {b"/LBody", b"/Lbl"},
    b"/Table": {b"/TR", b"/Caption", *_ROW_GROUPS},
    b"/TR": {b"/TH", b"/TD"},
    **{group: {b"/TR"} for group in _ROW_GROUPS},
}
_PARENTS = {
    b"/LI": {b"/L"},
    b"/LBody": {b"/LI"},
    b"/TR": {b"/Table", *_ROW_GROUPS},
    b"/TH": {b"/TR"},
    b"/TD": {b"/TR"},
    **{group: {b"/Table"} for group in _ROW_GROUPS},
}
_TAKES_STRAYS = {b"/L": b"/LI", b"/LI": b"/LBody"}
# These tags have no meaning but make up two thirds of the tree. A volume merges much faster without them.
_WRAPPERS = {b"/Span", b"/NonStruct"}


def finish(document: Document, pdf: pydyf.PDF) -> None:
    """Fix the PDF's accessibility tags and declare the standards that it then meets.

    This is WeasyPrint's `finisher`.
    """
    about = document.metadata
    is_accessible = _Tree(pdf).repair() and bool(about.title)
    for destination in pdf.catalog.get("Names", {}).get("Dests", {}).get("Names", [])[1::2]:
        destination.pop("SD", None)  # a PDF 2.0 key, whose element may have been unwrapped
    packet = xmp_metadata.metadata(
        Claims.ARCHIVAL | Claims.ACCESSIBLE if is_accessible else Claims.ARCHIVAL,
        title=about.title or "",
        author=", ".join(about.authors),
        created=about.created or "",
    )
    _object(pdf, pdf.catalog["Metadata"]).stream = [packet]


def _object(pdf: pydyf.PDF, reference: bytes) -> Any:
    return pdf.objects[int(reference.partition(b" ")[0])]


class _Tree:
    """Repairs a PDF's structure tree in one pass, in reading order."""

    def __init__(self, pdf: pydyf.PDF) -> None:
        self._pdf = pdf
        self._root = _object(pdf, pdf.catalog["StructTreeRoot"])
        owners = _object(pdf, self._root["ParentTree"])["Nums"][1::2]  # the pages' entries come before the links'
        self._owners = dict(zip(pdf.page_references, owners, strict=False))  # page → the element for each MCID
        self._reached: set[int] = set()
        self._level = 0
        self._is_sound = True

    def repair(self) -> bool:
        """Repair the structure tree, and return whether it then meets PDF/UA."""
        self._visit(self._children(self._root)[0], b"")
        for page, owners in self._owners.items():
            self._mark_margins(_object(self._pdf, page), owners)
        return self._is_sound

    def _children(self, element: Element) -> list[Element]:
        found = (_object(self._pdf, kid) for kid in element["K"] if isinstance(kid, bytes))
        return [child for child in found if "S" in child]

    def _visit(self, element: Element, parent: bytes) -> None:
        self._reached.add(element.number)
        element.pop("ID", None)  # IDs would collide when PDFs are merged
        tag = element["S"]
        if tag in _HEADINGS:
            self._level = min(_HEADINGS[tag], self._level + 1)  # heading levels must not skip
            element["S"] = b"/H%d" % self._level
        elif tag in _TAKES_STRAYS:
            self._adopt_stray_children(element)
        elif tag == b"/Table":
            self._repair_table(element)
        if tag not in _CHILDREN and parent:
            element["K"] = pydyf.Array(list(self._unwrapped(element, element)))
        is_misplaced = tag not in _CHILDREN.get(parent, (tag,)) or parent not in _PARENTS.get(tag, (parent,))
        if is_misplaced or (tag == b"/Figure" and "Alt" not in element):
            self._is_sound = False
        for child in self._children(element):
            self._visit(child, tag)

    def _unwrapped(self, element: Element, owner: Element) -> Iterator[int | bytes]:
        """Yield the children of `element` with wrapper elements flattened, and make `owner` their parent."""
        for kid in element["K"]:
            if isinstance(kid, int):
                self._owners[element["Pg"]][kid] = owner.reference
            elif (child := _object(self._pdf, kid)).get("S") in _WRAPPERS:
                yield from self._unwrapped(child, owner)
                child.clear()  # an object cannot be removed from the PDF, only emptied
                continue
            elif "S" in child:
                child["P"] = owner.reference
            yield kid

    def _add(self, tag: bytes, parent: Element) -> Element:
        element = pydyf.Dictionary(
            {"Type": "/StructElem", "S": tag, "K": pydyf.Array(), "Pg": parent["Pg"], "P": parent.reference}
        )
        self._pdf.add_object(element)
        parent["K"].append(element.reference)
        return element

    def _adopt_stray_children(self, element: Element) -> None:
        """Move content that is not allowed directly in a list or list item into the preceding item or body, or a new
        one.

        An example is the space between inline list items at which the line may break.
        """
        allowed, tag = _CHILDREN[element["S"]], _TAKES_STRAYS[element["S"]]
        children, last = self._children(element), None
        if all(child["S"] in allowed for child in children):
            return
        element["K"] = pydyf.Array()
        for child in children:
            if child["S"] in allowed:
                element["K"].append(child.reference)
                last = child
                continue
            if last is None or last["S"] != tag:
                last = self._add(tag, element)
            last["K"].append(child.reference)
            child["P"] = last.reference

    def _repair_table(self, table: Element) -> None:
        """Set the scope of each header cell, and pad each row with empty cells to the width of the widest."""
        parts = [self._children(one) if one["S"] in _ROW_GROUPS else [one] for one in self._children(table)]
        rows = [row for part in parts for row in part if row["S"] == b"/TR"]
        widths = [0] * len(rows)
        for at, row in enumerate(rows):
            cells = [cell for cell in self._children(row) if cell["S"] in _CHILDREN[b"/TR"]]
            in_head = _object(self._pdf, row["P"])["S"] == b"/THead"
            scope = "/Column" if in_head or (at == 0 and all(cell["S"] == b"/TH" for cell in cells)) else "/Row"
            for cell in cells:
                attributes = cell["A"]
                attributes.pop("Headers", None)  # WeasyPrint's cell-to-header links are incomplete
                if cell["S"] == b"/TH":
                    attributes["Scope"] = scope
                if "RowSpan" in attributes:  # the rest of the rows may be on the next page
                    attributes["RowSpan"] = min(attributes["RowSpan"], len(rows) - at)
                for spanned in range(at, at + attributes.get("RowSpan", 1)):
                    widths[spanned] += attributes.get("ColSpan", 1)
        widest = max(widths, default=0)
        for row, width in zip(rows, widths, strict=True):
            for _ in range(widest - width):
                self._add(b"/TD", row)

    def _mark_margins(self, page: Any, owners: list[Any]) -> None:
        """Mark a page's margin content as artifacts.

        WeasyPrint tags it as content but leaves it out of the structure tree.
        """
        loose = {mark for mark, owner in enumerate(owners) if _object(self._pdf, owner).number not in self._reached}
        if not loose:
            return
        operators = _object(self._pdf, page["Contents"]).stream
        for at, operand in enumerate(operators):
            if isinstance(operand, dict) and operand.get("MCID") in loose:
                operators[at - 1 : at + 1] = ["/Artifact", pydyf.Dictionary({"Type": "/Pagination"})]
                owners[operand["MCID"]] = "null"
