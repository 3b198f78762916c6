"""Finds what an Excel workbook holds and does not show, sheet by sheet."""

from collections.abc import Iterable, Iterator
from itertools import product
from xml.etree.ElementTree import Element

from openpyxl.utils import get_column_letter

from common.tables import archives, excel
from common.tables.budget import Budget
from common.tables.excel_layout import COLUMN, MAIN, MERGE, ON, ROW, WORKBOOK, SheetLayout, Workbook
from common.tables.sheets import AsideKind, Book, Merge, Sheet
from files.gate.findings import Concealed, Concealment
from files.gate.workbook_colours import BLACK, WHITE, Palette, from_hex, look_alike

_NAMED_AT_MOST = 10
_LOWEST_ROW = 3  # points
_NARROWEST_COLUMN = 3  # pixels
_SLACK = 90_000  # EMU, 2.5 mm: a shape that is drawn by hand misses a cell's edge by so much
_PARTS = {
    "xl/pivotCache/": "ピボットテーブルの元データが残っています",
    "xl/externalLinks/": "他のブックへのリンクと、その値が残っています",
    "xl/embeddings/": "ファイルが埋め込まれています",
    "xl/revisions/": "変更履歴が残っています",
    "xl/model/": "データモデルが残っています",
}


def find(name: str, content: bytes) -> list[Concealed]:
    """Raises TableError for a workbook that cannot be read to its end."""
    book = excel.read(name, content)
    assert isinstance(book, Book)  # noqa: S101
    with archives.opened(content, WORKBOOK, archives.NO_WORKBOOK, Budget()) as package:
        return list(_Examination(package).findings(book))


class _Examination:
    def __init__(self, package: archives.Package) -> None:
        self._package = package
        self._workbook = Workbook(package)
        self._palette = Palette(package, self._workbook)
        self._strings: list[Element] = []
        self._used_strings: set[int] = set()
        if self._workbook.parts.get("sharedStrings") in package.names:
            self._strings = package.tree(self._workbook.parts["sharedStrings"]).findall(f"{MAIN}si")

    def findings(self, book: Book) -> Iterator[Concealed]:
        for sheet, stored in zip(book.sheets, self._workbook.sheets, strict=True):
            found = [*self._in_cells(sheet, stored.part), *_beside_cells(sheet), *self._in_shapes(sheet, stored.part)]
            if sheet.is_hidden and (sheet.rows or sheet.asides):
                yield Concealed(Concealment.IN_PAGE, "非表示のシートです", _place(sheet))
            yield from found
        unused = (text for number, text in enumerate(self._strings) if number not in self._used_strings)
        if any("".join(text.itertext()).strip() for text in unused):
            yield Concealed(Concealment.BESIDE_PAGES, "どのセルにも表示されない文字が残っています")
        for folder, what in _PARTS.items():
            if any(part.startswith(folder) for part in self._package.names):
                yield Concealed(Concealment.BESIDE_PAGES, what)

    def _in_cells(self, sheet: Sheet, part: str) -> Iterator[Concealed]:
        layout = SheetLayout()
        values: dict[str, str] = {}
        white = []
        blacked_out = []
        for element in self._package.elements(part, ROW, COLUMN, MERGE):
            layout.note(element, Budget())
            if float(element.get("ht", _LOWEST_ROW)) < _LOWEST_ROW:
                layout.hidden_rows.add(layout.last_row)
            for cell in element:
                ground = self._ground_that_hides(cell)
                address = cell.get("r", f"{layout.last_row}行")
                values[address] = "".join(cell.itertext())
                if ground and look_alike(ground, BLACK):
                    blacked_out.append(address)
                elif ground:
                    white.append(address)
        cells = _filled_cells(sheet)
        narrow = {column for column, width in layout.widths.items() if width < _NARROWEST_COLUMN}
        rows = sorted({row for row, _ in cells} & layout.hidden_rows)
        columns = sorted({column for _, column in cells} & narrow)
        yield from _finding(sheet, "非表示の行に値があります", (f"{row}行" for row in rows))
        yield from _finding(sheet, "非表示の列に値があります", (f"{get_column_letter(at + 1)}列" for at in columns))
        yield from _finding(sheet, "結合したセルの下に値が残っています", _merged_over(layout.merges, values))
        yield from _finding(sheet, "背景と同じ色の文字があります", white)
        yield from _finding(sheet, "黒く塗ったセルに値が残っています", blacked_out, Concealment.COVERED)

    def _ground_that_hides(self, cell: Element) -> tuple[float, ...] | None:
        value = cell
        index = cell.findtext(f"{MAIN}v")
        if cell.get("t") == "s" and index:
            self._used_strings.add(int(index))
            value = self._strings[int(index)]
        font, ground = self._palette.styles.get(int(cell.get("s") or 0), (BLACK, WHITE))
        runs = list(value.iter(f"{MAIN}r")) or [value]
        for run in runs:
            has_text = any((text.text or "").strip() for tag in ("t", "v") for text in run.iter(f"{MAIN}{tag}"))
            colour = self._palette.colour(run.find(f"{MAIN}rPr/{MAIN}color"), font)
            if has_text and ground and look_alike(colour, ground):
                return ground
        return None

    def _in_shapes(self, sheet: Sheet, part: str) -> Iterator[Concealed]:
        drawings = [path for kind, path in self._package.related(part).values() if kind == "drawing"]
        cells = _filled_cells(sheet)
        for anchor in (anchor for path in drawings for anchor in self._package.tree(path)):
            if not anchor.tag.endswith("Anchor"):
                continue  # a form control, which the file marks as hidden although it is shown
            corner = [_address(_number(anchor, "from", "row") + 1, _number(anchor, "from", "col"))]
            crops = [side for crop in anchor.findall(".//{*}srcRect") for side in crop.attrib.values()]
            if any(shape.get("hidden") in ON for shape in anchor.findall(".//{*}cNvPr")):
                yield from _finding(sheet, "非表示の図形または画像があります", corner)
            elif any(float(side.rstrip("%")) > 0 for side in crops):
                yield from _finding(sheet, "画像のトリミングした部分が残っています", corner)
            if _is_opaque(anchor):
                kind = Concealment.COVERED if _is_black(anchor) else Concealment.IN_PAGE
                yield from _finding(sheet, "図形または画像の下に値があります", _cells_under(anchor, cells), kind)


def _beside_cells(sheet: Sheet) -> Iterator[Concealed]:
    for kind, what in ((AsideKind.NOTE, "コメントがあります"), (AsideKind.HIDDEN, "表示形式で隠した値があります")):
        asides = (aside for aside in sheet.asides if aside.kind is kind)
        yield from _finding(sheet, what, (_address(aside.row, aside.column or 0) for aside in asides))


def _merged_over(merges: list[Merge], values: dict[str, str]) -> Iterator[str]:
    for merge in merges:
        shown = values.get(_address(merge.top, merge.left))
        for row, column in product(range(merge.top, merge.bottom + 1), range(merge.left, merge.right + 1)):
            if values.get(_address(row, column)) not in (None, "", shown):
                yield _address(row, column)


def _filled_cells(sheet: Sheet) -> list[tuple[int, int]]:
    """Rows count from 1, and columns from 0."""
    return [(row.number, column) for row in sheet.rows for column, text in enumerate(row.cells) if text.strip()]


def _number(anchor: Element, corner: str, name: str) -> int:
    return int(anchor.findtext(f"{{*}}{corner}/{{*}}{name}") or 0)


def _is_opaque(anchor: Element) -> bool:
    if anchor.find("{*}pic") is not None:
        return True
    if anchor.find("{*}sp/{*}spPr/{*}noFill") is not None:
        return False
    is_filled_by_style = any(fill.get("idx") != "0" for fill in anchor.findall("{*}sp/{*}style/{*}fillRef"))
    return is_filled_by_style or anchor.find("{*}sp/{*}spPr/{*}solidFill") is not None


def _is_black(anchor: Element) -> bool:
    colour = anchor.find("{*}sp/{*}spPr/{*}solidFill/*")
    if colour is None:
        return False
    if colour.tag.endswith("srgbClr"):
        return look_alike(from_hex(colour.attrib["val"]), BLACK)
    return colour.get("val") in ("tx1", "dk1", "black", "windowText")


def _cells_under(anchor: Element, cells: list[tuple[int, int]]) -> list[str]:
    rows = _span(anchor, "row")
    columns = _span(anchor, "col")
    return [_address(row, column) for row, column in cells if row - 1 in rows and column in columns]


def _span(anchor: Element, axis: str) -> range:
    first = _number(anchor, "from", axis)
    last = _number(anchor, "to", axis)
    if _number(anchor, "to", f"{axis}Off") < _SLACK:
        last -= 1
    return range(first, max(first, last) + 1)


def _address(row: int, column: int) -> str:
    return f"{get_column_letter(column + 1)}{row}"


def _place(sheet: Sheet) -> str:
    return f"シート「{sheet.name}」"


def _finding(
    sheet: Sheet, what: str, places: Iterable[str], kind: Concealment = Concealment.IN_PAGE
) -> Iterator[Concealed]:
    """Yield one finding for all `places`, and none where there are none."""
    names = list(places)
    if not names:
        return
    listed = "、".join(names[:_NAMED_AT_MOST])
    if len(names) > _NAMED_AT_MOST:
        listed += f"ほか{len(names) - _NAMED_AT_MOST:,}か所"
    yield Concealed(kind, f"{what}（{listed}）", _place(sheet))
