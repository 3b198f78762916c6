"""Examines an Excel workbook for hidden content. It has no findings only if every part is known to be harmless."""

import posixpath
from collections.abc import Iterator
from xml.etree.ElementTree import Element

from openpyxl.utils import get_column_letter

from nerima_core.common.tables import archives
from nerima_core.common.tables.budget import Budget
from nerima_core.common.tables.excel_layout import WORKBOOK, Workbook, Worksheet
from nerima_core.files.gate import workbook_vocabulary as vocabulary
from nerima_core.files.gate.findings import WHOLE_FILE, Concealed
from nerima_core.files.gate.workbook_cells import CellText, SheetCells, read_text
from nerima_core.files.gate.workbook_colours import Palette, local_name
from nerima_core.files.gate.workbook_findings import WorkbookFindings
from nerima_core.files.gate.workbook_markup import Markup
from nerima_core.files.gate.workbook_shapes import has_black
from nerima_core.files.gate.workbook_styles import Styles
from nerima_core.files.gate.workbook_views import hides_controls

_DRAWINGS = ("drawing", "vmlDrawing", "chartUserShapes", "diagramDrawing")
_VML_DEFINITIONS = ("shapelayout", "shapetype")
_UNKNOWN_PART = "検査に対応していないデータ"


def find(name: str, content: bytes) -> list[Concealed]:
    """Return the findings of hidden content in an Excel workbook.

    Raises TableError, SyntaxError, LookupError or ValueError for a file that is not a workbook.
    """
    with archives.opened(content, WORKBOOK, archives.NO_WORKBOOK, Budget()) as package:
        return _Examination(package).findings()


class _Examination:
    def __init__(self, package: archives.Package) -> None:
        self._package = package
        self._workbook = Workbook(package)
        self._findings = WorkbookFindings()
        self._markup = Markup(self._findings)
        self._kinds = {"[Content_Types].xml": "contentTypes"}
        self._places = {sheet.part: f"シート「{sheet.name}」" for sheet in self._workbook.sheets}
        self._follow("")
        self._palette = Palette(Element("theme"), Element("styles"))
        with self._findings.tolerate_parse_errors():
            self._palette = Palette(self._tree("theme"), self._tree("styles"))

    def findings(self) -> list[Concealed]:
        parts = [name for name in self._package.names if not name.endswith("/")]
        if len(set(parts)) < len(parts):
            self._findings.add_unjudged(_UNKNOWN_PART)
        with_cells = {self._workbook.parts.get("sharedStrings"), *(sheet.part for sheet in self._workbook.sheets)}
        # The cells come last, because they may use up the budget.
        for part in parts:
            if part not in with_cells:
                with self._findings.tolerate_parse_errors():
                    self._check_part(part)
        with self._findings.tolerate_parse_errors():
            self._check_cells()
            self._markup.check_words()
        return self._findings.listed()

    def _follow(self, part: str) -> None:
        """Record the kind and the sheet of each package part that `part` links to, recursively."""
        folder, name = posixpath.split(part)
        relationships = ("relationships", posixpath.join(folder, "_rels", f"{name}.rels"))
        for kind, target in (relationships, *self._package.related(part).values()):
            if target not in self._kinds and target in self._package.names:
                self._kinds[target] = kind
                self._places.setdefault(target, self._places.get(part, WHOLE_FILE))
                self._follow(target)

    def _tree(self, kind: str) -> Element:
        part = self._workbook.parts.get(kind, "")
        root: Element = self._package.tree(part) if part in self._package.names else Element(kind)
        return root

    def _check_part(self, part: str) -> None:
        kind = self._kinds.get(part, "")
        place = self._places.get(part, WHOLE_FILE)
        if kind in _DRAWINGS or posixpath.dirname(part) == "xl/drawings":
            self._check_drawing(part, place)
        elif kind in ("comments", "threadedComment"):
            self._findings.add("コメントがあります", place)
            for comment in self._package.tree(part).iterfind(".//*[@ref]"):
                self._findings.add("コメントがあります", place, comment.get("ref"))
        elif kind in ("worksheet", "sharedStrings"):
            self._findings.add_unjudged(_UNKNOWN_PART)  # the workbook does not show this one
        elif kind in vocabulary.ELEMENTS:
            root = self._package.tree(part)
            self._markup.check(root, kind, place)
            if kind == "officeDocument" and hides_controls(root):
                self._findings.add_unjudged("ウィンドウ、シート見出しまたはスクロールバーを隠す設定")
        elif kind not in vocabulary.SETTINGS:
            self._report_part(part)

    def _report_part(self, part: str) -> None:
        for start, what in vocabulary.PART_FINDINGS.items():
            if part.startswith(start):
                self._findings.add(what)
                return
        names = (name for start, name in vocabulary.PART_NAMES.items() if part.startswith(start))
        self._findings.add_unjudged(next(names, _UNKNOWN_PART))

    def _check_drawing(self, part: str, place: str) -> None:
        for shape in self._drawing(part):
            with self._findings.tolerate_parse_errors():
                is_comment = shape.find("{*}ClientData[@ObjectType='Note']") is not None
                if has_black(shape, self._palette):
                    self._findings.add("黒い図形または太い黒線があります", place, _corner(shape), is_covered=True)
                elif not is_comment and local_name(shape) not in _VML_DEFINITIONS:
                    self._findings.add_unjudged("図形または画像", place, _corner(shape))

    def _drawing(self, part: str) -> list[Element]:
        from lxml import etree

        if not part.endswith(".vml"):
            return list(self._package.tree(part))
        # Excel writes VML with unclosed <br> tags, as in HTML.
        markup = self._package.text(part).replace("<br>", "<br/>")
        parser = etree.XMLParser(encoding="utf-8", resolve_entities=False, remove_comments=True, remove_pis=True)
        return list(etree.fromstring(markup.encode(), parser))

    def _check_cells(self) -> None:
        styles = Styles(self._tree("styles"), self._palette)
        strings = list(self._strings(styles))
        unused = {number for number, value in enumerate(strings) if value.text.strip() or value.has_stray_reading}
        for sheet in self._workbook.sheets:
            cells = SheetCells(self._places[sheet.part], styles, strings, self._findings)
            with self._findings.tolerate_parse_errors():
                self._check_sheet(sheet, cells)
            unused -= cells.used_strings
            self._markup.shown |= cells.shown | {sheet.name}
        if any(
            strings[number].text not in self._markup.shown or strings[number].has_stray_reading for number in unused
        ):
            self._findings.add("どのセルにも表示されない文字が残っています")

    def _strings(self, styles: Styles) -> Iterator[CellText]:
        part = self._workbook.parts.get("sharedStrings", "")
        if part not in self._package.names:
            return
        for element in self._pieces(part):
            self._markup.check(element, "sharedStrings", WHOLE_FILE)
            if local_name(element) == "si":
                yield read_text(element, styles)

    def _check_sheet(self, sheet: Worksheet, cells: SheetCells) -> None:
        place = self._places[sheet.part]
        for element in self._pieces(sheet.part):
            with self._findings.tolerate_parse_errors():
                self._markup.check(element, "worksheet", place)
                cells.note(element)
        if sheet.is_hidden and cells.shown:
            self._findings.add("非表示のシートです", place)
        cells.finish()

    def _pieces(self, part: str) -> Iterator[Element]:
        """Stream an XML part, yielding each row and each child of the root and then freeing it.

        `Package.elements` is not used, because it would drop unknown elements.
        """
        from lxml import etree

        parser = etree.XMLPullParser(encoding="utf-8", resolve_entities=False, remove_comments=True, remove_pis=True)
        for chunk in self._package.unpack(part):
            parser.feed(chunk)
            for _, element in parser.read_events():
                parent = element.getparent()
                if parent is not None and (parent.getparent() is None or parent.tag.endswith("}sheetData")):
                    yield element
                    element.clear(keep_tail=True)
        if parser.close().getroottree().docinfo.doctype:
            raise SyntaxError(part)


def _corner(anchor: Element) -> str:
    """Return the address of the cell at a shape's upper left corner, or "" if the file gives none."""
    column = anchor.findtext(".//{*}from/{*}col", "")
    row = anchor.findtext(".//{*}from/{*}row", "")
    if not (column.isdecimal() and row.isdecimal()):
        return ""
    return f"{get_column_letter(int(column) + 1)}{int(row) + 1}"
