"""What a workbook holds and does not show is named by its sheet and cell."""

from io import BytesIO
from zipfile import ZipFile

import pytest
from openpyxl import Workbook
from openpyxl.cell.rich_text import CellRichText, TextBlock
from openpyxl.cell.text import InlineFont
from openpyxl.comments import Comment
from openpyxl.styles import Color, Font, PatternFill

from files.gate import workbooks
from files.gate.examination import examine
from files.gate.findings import UNREAD_WORKBOOK, Concealment
from files.kinds import FileType
from tests.files.conftest import WORKBOOK

BLACK = PatternFill("solid", fgColor=Color(theme=1))


def workbook(change=lambda sheet: None, parts=None):
    book = Workbook()
    sheet = book.active
    sheet.title = "評価書"
    sheet.append(["項目", "内容"])
    sheet.append(["担当", "見本 太郎"])
    change(sheet)
    output = BytesIO()
    book.save(output)
    with ZipFile(output, "a") as archive:
        for name, text in (parts or {}).items():
            archive.writestr(name, text)
    return output.getvalue()


def found(content):
    return [str(finding) for finding in workbooks.find("評価書.xlsx", content)]


def cell(name, value):
    return lambda sheet: setattr(sheet["B2"], name, value)


def very_hidden(sheet):
    sheet.parent.active = sheet.parent.create_sheet("表紙")
    sheet.sheet_state = "veryHidden"


@pytest.mark.parametrize(
    ("change", "what"),
    [
        (very_hidden, "非表示のシートです"),
        (lambda sheet: sheet.row_dimensions.group(2, hidden=True), "非表示の行に値があります（2行）"),
        (lambda sheet: setattr(sheet.row_dimensions[2], "height", 0.5), "非表示の行に値があります（2行）"),
        (lambda sheet: sheet.column_dimensions.group("B", "D", hidden=True), "非表示の列に値があります（B列）"),
        (cell("comment", Comment("要確認", "見本")), "コメントがあります（B2）"),
        (cell("number_format", ";;;"), "表示形式で隠した値があります（B2）"),
        (cell("font", Font(color=Color(theme=0))), "背景と同じ色の文字があります（B2）"),
        (
            cell("value", CellRichText("係", TextBlock(InlineFont(color="FFFFFF"), "見本"))),
            "背景と同じ色の文字があります（B2）",
        ),
        (cell("fill", BLACK), "黒く塗ったセルに値が残っています（B2）"),
        (lambda sheet: sheet.merged_cells.add("A2:B2"), "結合したセルの下に値が残っています（B2）"),
    ],
)
def test_it_is_named_by_its_place(change, what):
    assert found(workbook(change)) == [f"シート「評価書」：{what}"]


def test_what_hides_nothing_is_no_finding():
    def change(sheet):
        sheet.parent.properties.creator = "見本 太郎"
        sheet.parent.create_sheet("空").sheet_state = "hidden"
        sheet.row_dimensions.group(5, hidden=True)
        sheet.column_dimensions.group("F", hidden=True)
        sheet.merge_cells("B2:C3")
        sheet["A1"].font = Font(color="FFFFFF")
        sheet["A1"].fill = BLACK
        sheet["D1"].fill = BLACK

    assert found(workbook(change)) == []


@pytest.mark.parametrize(
    ("shape", "kinds"),
    [
        ('<spPr><solidFill><schemeClr val="tx1"/></solidFill></spPr>', [Concealment.COVERED]),
        ('<spPr/><style><fillRef idx="1"/></style>', [Concealment.IN_PAGE]),
        ('<nvSpPr><cNvPr hidden="1"/></nvSpPr>', [Concealment.IN_PAGE]),
        ('<spPr><noFill/></spPr><style><fillRef idx="1"/></style>', []),
    ],
)
def test_a_shape_counts_where_it_is_hidden_or_hides_a_value(shape, kinds):
    corners = "<from><col>1</col><row>1</row></from><to><col>2</col><row>2</row></to>"
    namespace = "http://schemas.openxmlformats.org/drawingml/2006/spreadsheetDrawing"
    relation = '<Relationship Id="a" Type="x/drawing" Target="../drawings/a.xml"/>'
    anchor = f"<twoCellAnchor>{corners}<sp>{shape}</sp></twoCellAnchor>"
    parts = {
        "xl/worksheets/_rels/sheet1.xml.rels": f"<Relationships>{relation}</Relationships>",
        "xl/drawings/a.xml": f'<wsDr xmlns="{namespace}">{anchor}</wsDr>',
    }
    assert [finding.kind for finding in workbooks.find("評価書.xlsx", workbook(parts=parts))] == kinds


def test_the_source_rows_of_a_pivot_table_are_a_finding():
    content = workbook(parts={"xl/pivotCache/pivotCacheRecords1.xml": "<records/>"})
    assert found(content) == ["ファイル全体：ピボットテーブルの元データが残っています"]


def test_a_workbook_that_cannot_be_read_does_not_pass_as_clean():
    assert examine("評価書.xlsx", WORKBOOK, FileType.XLSX, 60).findings == [UNREAD_WORKBOOK]
