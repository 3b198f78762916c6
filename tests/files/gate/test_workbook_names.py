"""A published workbook names nobody who worked on it, and still opens."""

from io import BytesIO
from zipfile import ZipFile

import pytest
from openpyxl import Workbook, load_workbook
from openpyxl.comments import Comment

from nerima_core.files.gate.workbook_names import without_names

NAME = "Himitsu"
GUID = "{11111111-2222-3333-4444-555555555555}"
SHEET = "xl/worksheets/sheet1.xml"
WINDOW = 'windowWidth="1" windowHeight="1" activeSheetId="1"'
VIEW = f'<customWorkbookView name="{NAME} - 個人用ビュー" guid="{GUID}" {WINDOW}/>'
DEVMODE = NAME.encode().ljust(68, b"\0") + (220).to_bytes(2, "little") + bytes(150) + NAME.encode()


def workbook_with(name, markup):
    """Return a workbook with `markup` after its sheets or cells, or as a further part."""
    book, saved, changed = Workbook(), BytesIO(), BytesIO()
    book.active["A1"] = "項目"
    book.active["A1"].comment = Comment(f"{NAME}:\n確認済み", NAME)
    book.save(saved)
    with ZipFile(saved) as source, ZipFile(changed, "w") as target:
        parts = {one: source.read(one) for one in source.namelist()}
        end = b"</sheetData>" if name == SHEET else b"</sheets>"
        content = markup if isinstance(markup, bytes) else markup.encode()
        parts[name] = parts[name].replace(end, end + content) if name in parts else content
        assert content in parts[name]
        for one, part in parts.items():
            target.writestr(one, part)
    return changed.getvalue()


PLACES = {
    "custom view": ("xl/workbook.xml", f"<customWorkbookViews>{VIEW}</customWorkbookViews>"),
    "view's footer": (
        SHEET,
        f'<customSheetViews><customSheetView guid="{GUID}"><headerFooter><oddFooter>{NAME}</oddFooter>'
        "</headerFooter></customSheetView></customSheetViews>",
    ),
    "scenario": (
        SHEET,
        f'<scenarios><scenario name="{NAME}案" user="{NAME}" comment="作成者: {NAME}"><inputCells r="A1" val="1"/>'
        "</scenario></scenarios>",
    ),
    "protected range": (
        SHEET,
        f'<protectedRanges><protectedRange sqref="A1" name="{NAME}" securityDescriptor="{NAME}"/></protectedRanges>',
    ),
    "sheet view": (
        "xl/namedSheetViews/namedSheetView1.xml",
        f'<namedSheetViews><namedSheetView name="{NAME}"><nsvFilter val="{NAME}"/></namedSheetView></namedSheetViews>',
    ),
    "linked file": (
        "xl/externalLinks/_rels/externalLink1.xml.rels",
        f'<Relationships><Relationship Type="a/externalLinkPath" Target="file:///C:\\Users\\{NAME}\\a.xlsx"'
        ' TargetMode="External"/></Relationships>',
    ),
    "data source": (
        "xl/connections.xml",
        f'<connections><connection sourceFile="{NAME}"><dbPr connection="UID={NAME}"/></connection></connections>',
    ),
    "custom XML": ("customXml/item1.xml", f"<properties><editor>{NAME}</editor></properties>"),
    "signature": ("_xmlsignatures/sig1.xml", f"<Signature>{NAME}</Signature>"),
    "printer": ("xl/printerSettings/printerSettings1.bin", DEVMODE),
}


@pytest.mark.parametrize("place", PLACES)
def test_a_name_beside_the_cells_is_removed_and_the_workbook_still_opens(place):
    stripped = without_names(workbook_with(*PLACES[place]))
    with ZipFile(BytesIO(stripped)) as archive:
        assert [name for name in archive.namelist() if NAME.encode() in archive.read(name)] == []
    cell = load_workbook(BytesIO(stripped)).active["A1"]
    assert (cell.value, cell.comment.text) == ("項目", "作成者:\n確認済み")
