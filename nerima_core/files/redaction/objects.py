"""Walks the objects of a PDF, to list all its dictionaries and to find the streams that its pages draw."""

from collections.abc import Iterable, Iterator
from typing import Any

import pikepdf

Number = tuple[int, int]

# Keys whose stream supports the object that refers to it: a font program, a colour profile, a mask, a function.
_SERVING = frozenset(
    {
        "/Alternate", "/BG", "/BG2", "/CIDSet", "/CIDToGIDMap", "/CS", "/Colorants", "/ColorSpace", "/DecodeParms",
        "/DescendantFonts", "/DestOutputProfile", "/Encoding", "/FontDescriptor", "/FontFile", "/FontFile2",
        "/FontFile3", "/Function", "/Functions", "/Group", "/HT", "/JBIG2Globals", "/Mask", "/SMask", "/Shading",
        "/TR", "/TR2", "/ToUnicode", "/UCR", "/UCR2", "/UseCMap",
    }
)  # fmt: skip
_RESOURCE_OF = {"Do": "/XObject", "Tf": "/Font", "gs": "/ExtGState", "scn": "/Pattern", "SCN": "/Pattern"}
_HIDDEN_FLAGS = 2 | 32  # Hidden, NoView


def is_hidden(annotation: Any) -> bool:
    """Return whether the PDF annotation has the Hidden or NoView flag, so that viewers do not show it."""
    return bool(int(annotation.get("/F", 0)) & _HIDDEN_FLAGS)


def is_dictionary(item: Any) -> bool:
    """Return whether `item` is a PDF dictionary or a stream, which also has keys."""
    return isinstance(item, pikepdf.Dictionary | pikepdf.Stream)


def dictionaries(pdf: pikepdf.Pdf) -> Iterator[Any]:
    """Yield every dictionary and stream in the PDF, including nested ones and those that nothing refers to."""
    for item in pdf.objects:
        yield from _inner(item)


def _inner(item: Any) -> Iterator[Any]:
    if is_dictionary(item):
        yield item
    for part in children(item):
        if not part.is_indirect:
            yield from _inner(part)


def children(item: Any) -> list[Any]:
    """Return the PDF objects directly inside an array or a dictionary, or [] for anything else.

    Numbers, booleans and nulls are left out.
    """
    parts: Iterable[Any] = item if isinstance(item, pikepdf.Array) else ()
    if is_dictionary(item):
        parts = [value for _, value in item.items()]
    return [part for part in parts if isinstance(part, pikepdf.Object)]


def below(items: Iterable[Any], stop: Iterable[str] = ("/P", "/Parent", "/Pg", "/Dest", "/D")) -> set[Number]:
    """Return the numbers of `items` and of all PDF objects reachable from them.

    The keys in `stop`, which by default lead back to a page, are not followed.
    """
    found: set[Number] = set()
    waiting = [item for item in items if isinstance(item, pikepdf.Object)]
    while waiting:
        item = waiting.pop()
        if item.is_indirect and item.objgen in found:
            continue
        found.add(item.objgen)
        parts = [value for key, value in item.items() if key not in stop] if is_dictionary(item) else children(item)
        waiting += [part for part in parts if isinstance(part, pikepdf.Object)]
    return found - {(0, 0)}


def masks_of(pdf: pikepdf.Pdf) -> set[tuple[int, int]]:
    """Return the object numbers of the PDF's masks: those of images, and the XObjects in graphics
    states' soft masks.
    """
    found = set()
    for item in pdf.objects:
        if not isinstance(item, pikepdf.Dictionary | pikepdf.Stream):
            continue
        found |= {item[key].objgen for key in ("/SMask", "/Mask") if isinstance(item.get(key), pikepdf.Stream)}
        for state in _resources(item, "/ExtGState"):
            if isinstance(mask := state.get("/SMask"), pikepdf.Dictionary):
                found |= {drawn.objgen for drawn in _resources(mask["/G"], "/XObject")}
    return found


def _resources(item: Any, kind: str) -> list[Any]:
    return list(item.get("/Resources", {}).get(kind, {}).values())


class Drawn:
    """Collects in `numbers` the PDF objects that are used to draw the pages.

    Being listed as a resource is not a use, except for colour spaces, shadings and the default fonts of form fields.
    """

    def __init__(self, pdf: pikepdf.Pdf) -> None:
        self.numbers: set[Number] = set()
        for page in pdf.pages:
            resources: Any = page.obj.get("/Resources", {})
            self.numbers |= below([page.obj.get("/Contents")])
            self._serve(page.obj.get("/Group"))
            self._content(page, resources)
            for annotation in page.obj.get("/Annots", []):
                if not is_hidden(annotation):
                    self._appearance(annotation.get("/AP"), resources)
        self._serve(pdf.Root.get("/OutputIntents"))
        form: Any = pdf.Root.get("/AcroForm", {})
        for font in children(form.get("/DR", {}).get("/Font")):
            self._use(font, {})

    def _content(self, stream: Any, resources: Any) -> None:
        for kind in ("/ColorSpace", "/Shading"):
            for item in children(resources.get(kind)):
                self._serve(item)
        used = {
            (_RESOURCE_OF[str(instruction.operator)], str(operand))
            for instruction in pikepdf.parse_content_stream(stream, " ".join(_RESOURCE_OF))
            for operand in instruction.operands
            if isinstance(operand, pikepdf.Name)
        }
        for kind, name in used:
            self._use(resources.get(kind, {}).get(name), resources)

    def _use(self, item: Any, inherited: Any) -> None:
        """Mark an image, form, font, pattern or graphics state as drawn, along with everything that it uses."""
        if not is_dictionary(item) or (item.is_indirect and item.objgen in self.numbers):
            return
        self._serve(item)
        resources = item.get("/Resources", inherited)
        if isinstance(item, pikepdf.Stream) and item.get("/Subtype") != "/Image":
            self._content(item, resources)
        for glyph in children(item.get("/CharProcs")):
            self._use(glyph, resources)
        if isinstance(mask := item.get("/SMask"), pikepdf.Dictionary):
            self._use(mask.get("/G"), resources)
        if isinstance(font := item.get("/Font"), pikepdf.Array):
            self._use(font[0], resources)

    def _appearance(self, item: Any, resources: Any) -> None:
        if isinstance(item, pikepdf.Stream):
            self._use(item, resources)
        elif isinstance(item, pikepdf.Dictionary):
            for state in children(item):
                self._appearance(state, resources)

    def _serve(self, item: Any) -> None:
        if not isinstance(item, pikepdf.Object) or (item.is_indirect and item.objgen in self.numbers):
            return
        if item.is_indirect:
            self.numbers.add(item.objgen)
        for part in [item[key] for key in _SERVING & set(item.keys())] if is_dictionary(item) else children(item):
            self._serve(part)
