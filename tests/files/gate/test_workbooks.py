"""What a workbook holds and does not show is named by its sheet and cell."""

import re
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

import pytest
from openpyxl import Workbook
from openpyxl.cell.rich_text import CellRichText, TextBlock
from openpyxl.cell.text import InlineFont
from openpyxl.comments import Comment
from openpyxl.formatting.rule import FormulaRule
from openpyxl.styles import Alignment, Color, Font, GradientFill, PatternFill
from openpyxl.workbook.defined_name import DefinedName
from openpyxl.worksheet.datavalidation import DataValidation
from openpyxl.worksheet.table import Table

from nerima_core.files.gate import workbooks
from nerima_core.files.gate.examination import examine
from nerima_core.files.gate.findings import UNREAD_WORKBOOK, Concealment
from nerima_core.files.kinds import FileType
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


def test_a_cell_that_is_dragged_nearly_shut_cannot_be_judged():
    def change(sheet):
        sheet.append(["担当\n\n見本 花子"])
        sheet["A3"].alignment = Alignment(wrap_text=True)
        sheet.row_dimensions[3].height = 14
        sheet.row_dimensions[1].height = 6
        sheet.merge_cells("B1:C1")
        sheet.column_dimensions["B"].width = 1
        sheet["C2"] = "済"

    (finding,) = found(workbook(change))
    assert finding.endswith("足りないセルがあり、判定できません（A1、B2、A3）")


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
    ("name", "what", "may_pass"),
    [
        ("box-in-merged-cell", "黒い図形または太い黒線があります（D3）", False),
        ("thick-line", "黒い図形または太い黒線があります（B3）", False),
        ("arrow-below-a-cell", "図形または画像があり、判定できません（B3）", True),
        ("masking-format", "特殊な表示形式のセルがあり、判定できません（B3）", True),
        ("above-frozen-pane", "ウィンドウ枠の固定で表示できないセルがあり、判定できません（A2）", True),
        ("birthday-as-year", "日付の月または日を表示しないセルがあり、判定できません（B21）", True),
        ("name-in-a-filter", "フィルターの条件があり、判定できません", True),
    ],
)
def test_workbooks_from_outside(name, what, may_pass):
    content = (Path(__file__).parents[1] / "outside" / f"{name}.xlsx").read_bytes()
    assert found(content)[0].endswith(what)
    assert is_covered(content) != may_pass


def is_covered(content):
    return Concealment.COVERED in {finding.kind for finding in workbooks.find("評価書.xlsx", content)}


def edited(content, old, new):
    output = BytesIO()
    with ZipFile(BytesIO(content)) as source, ZipFile(output, "w") as archive:
        parts = {name: source.read(name).decode() for name in source.namelist()}
        parts = {name: re.sub(r"&#(\d+);", lambda code: chr(int(code[1])), text) for name, text in parts.items()}
        assert any(old in text for text in parts.values())
        for name, text in parts.items():
            archive.writestr(name, text.replace(old, new))
    return output.getvalue()


def with_part(kind, path, text):
    relation = f'<Relationships><Relationship Id="a" Type="x/{kind}" Target="../{path}"/></Relationships>'
    return workbook(parts={"xl/worksheets/_rels/sheet1.xml.rels": relation, f"xl/{path}": text})


def with_shape(shape):
    if shape.startswith("<v:"):
        return with_part("vmlDrawing", "drawings/a.vml", f'<xml xmlns:v="urn:schemas-microsoft-com:vml">{shape}</xml>')
    return with_part("drawing", "drawings/a.xml", f"<wsDr><absoluteAnchor>{shape}</absoluteAnchor></wsDr>")


def box(colour):
    return f"<sp><spPr><solidFill>{colour}</solidFill></spPr></sp>"


INK = '<schemeClr val="tx1"/>'
INKED = f"<solidFill>{INK}</solidFill>"


@pytest.mark.parametrize(
    ("shape", "is_black"),
    [
        (box('<srgbClr val="262626"/>'), True),
        (box('<sysClr val="windowText"/>'), True),
        (box('<schemeClr val="bg2"><lumMod val="10000"/></schemeClr>'), True),
        (box('<schemeClr val="tx1"><lumMod val="50000"/><lumOff val="50000"/></schemeClr>'), False),
        (f'<sp><spPr/><style><fillRef idx="1">{INK}</fillRef></style></sp>', True),
        (f'<sp><spPr/><style><fillRef idx="2">{INK}</fillRef></style></sp>', False),
        (f'<sp><spPr><noFill/></spPr><style><fillRef idx="1">{INK}</fillRef></style></sp>', False),
        (f"<grpSp><grpSp>{box(INK)}</grpSp></grpSp>", True),
        (f"<grpSp><grpSpPr>{INKED}</grpSpPr><sp><spPr><grpFill/></spPr></sp></grpSp>", True),
        (f'<cxnSp><spPr><ln w="76200"/></spPr><style><lnRef idx="1">{INK}</lnRef></style></cxnSp>', True),
        (f'<cxnSp><spPr>{INKED}<ln w="12700">{INKED}</ln></spPr></cxnSp>', False),
        (f"<sp><txBody><rPr>{INKED}</rPr></txBody></sp>", False),
        ('<v:group><v:rect fillcolor="black [3213]"><br></v:rect></v:group>', True),
        ('<v:oval><v:fill color="#000"/></v:oval>', True),
        ('<v:line strokeweight="4mm"/>', True),
        ('<v:shape fillcolor="black" filled="f" strokeweight=".75pt"/>', False),
    ],
)
def test_a_black_shape_never_passes_and_another_cannot_be_judged(shape, is_black):
    content = with_shape(shape)
    (finding,) = found(content)
    assert (is_covered(content), "判定できません" in finding) == (is_black, not is_black)


def test_an_unreadable_sheet_does_not_let_a_black_box_pass():
    assert is_covered(edited(with_shape(box(INK)), "</sheetData>", ""))


@pytest.mark.parametrize(
    "change",
    [
        cell("fill", PatternFill("solid", fgColor=Color(theme=1, tint=0.25))),
        cell("fill", GradientFill(stop=("000000", "111111"))),
        lambda sheet: sheet.conditional_formatting.add("B1:B9", FormulaRule(["1"], fill=PatternFill(bgColor="111111"))),
    ],
)
def test_a_black_cell_over_a_value_never_passes(change):
    assert is_covered(workbook(change))


def test_a_merged_range_as_large_as_the_sheet_is_examined():
    merge = '</sheetData><mergeCells><mergeCell ref="A2:XFD1048576"/></mergeCells>'
    content = edited(workbook(), "</sheetData>", merge)
    (finding,) = examine("評価書.xlsx", content, FileType.XLSX, 15).findings
    assert finding.what == "結合したセルの下に値が残っています（B2）"


def formatted(code, values):
    def change(sheet):
        for column, value in enumerate(values, 1):
            sheet.cell(3, column, value).number_format = code

    return workbook(change)


def test_ordinary_number_formats_pass():
    for code in (
        '[$-411]ggge"年"m"月"d"日";@',
        '[$-ja-JP-x-gannen]ggge"年"m"月"d"日"(aaa)',
        r"[$-1030411]GGGE\年M\月D\日",
        r"[$-F800]dddd\,\ mmmm\ dd\,\ yyyy",
        '#,##0;"▲ "#,##0;"－"',
        r"#,##0_);[Red]\(#,##0\)",
        r'_ "¥"* #,##0_ ;_ "¥"* \-#,##0_ ;_ "¥"* "-"_ ;_ @_ ',
        r"[<=999]000;[<=9999]000\-00;000\-0000",
        '[DBNum3]0"か所"',
        "[h]:mm",
        "m/d",
        "yyyy/m/d h:mm",
        "d-mmm-yy",
        "#,##0,",
        "0.0%",
        "0.0E+00",
    ):
        assert found(formatted(code, [45000, -1, 0, "なし"])) == [], code


def test_other_number_formats_cannot_be_judged():
    for code, value in (
        ('0;0;0;"非公開"', "山田"),
        ("**;**;**;**", "山田"),
        ("[White]@", "山田"),
        ("[Color2]0", 5),
        ('[<10]"x";0', 5),
        ('yyyy"年●月●日"', 30000),
        ('0;"山田"', 5),
    ):
        (finding,) = found(formatted(code, [value]))
        assert "判定できません" in finding, code


def test_a_format_that_hides_the_month_or_day_of_a_date_cannot_be_judged():
    for code in ("yyyy", 'ggge"年"m"月"', "mmm-yy", 'd"日"', "aaa", "yyyy/m dddd", "yyyy d h:mm", "h:mm", "mm:ss.0"):
        (finding,) = found(formatted(code, [22485.5]))
        assert "日付の月または日" in finding, code
    assert found(formatted("h:mm", [0.5, 1.25, "未定"])) == []


def frozen(corner, first="A1"):
    def change(sheet):
        sheet["C70"] = "山田"
        sheet.freeze_panes = corner
        sheet.sheet_view.topLeftCell = first

    return change


def without_tabs(sheet):
    sheet.parent.create_sheet("作業用")
    sheet.parent.views[0].showSheetTabs = False


def validation(**settings):
    return lambda sheet: sheet.add_data_validation(DataValidation("list", sqref="B2", **settings))


def run_under_black(sheet):
    sheet["B2"] = "この事務の担当は山田"
    sheet["C2"].fill = BLACK


@pytest.mark.parametrize(
    ("change", "subject"),
    [
        (validation(formula1='"山田,担当"'), "入力規則"),
        (validation(prompt="Yamada"), "入力規則"),
        (cell("value", '=IF(TRUE,"●●","山田")'), "数式"),
        (cell("hyperlink", "mailto:yamada@example.jp"), "リンク"),
        (lambda sheet: sheet.defined_names.add(DefinedName("a", attr_text='"山田"')), "名前の定義"),
        (lambda sheet: sheet.defined_names.add(DefinedName("山田", attr_text="A1")), "名前の定義"),
        (lambda sheet: sheet.conditional_formatting.add("B2", FormulaRule(['B2="山田"'])), "条件付き書式"),
        (lambda sheet: setattr(sheet.evenHeader.left, "text", "山田"), "ヘッダー"),
        (lambda sheet: setattr(sheet.parent.properties, "title", "山田"), "プロパティ"),
        (cell("font", Font(size=1)), "小さい文字"),
        (cell("font", Font(name="Wingdings")), "記号のフォント"),
        (cell("fill", PatternFill("darkGrid", fgColor="000000", bgColor="FFFFFF")), "網掛け"),
        (run_under_black, "はみ出す"),
        (frozen("B1", first="B1"), "固定で表示できないセルがあり、判定できません（A1、A2）"),
        (frozen("A60"), "固定で表示できないセルがあり、判定できません（C70）"),
        (without_tabs, "シート見出し"),
    ],
)
def test_where_a_name_may_survive_a_person_decides(change, subject):
    content = workbook(change)
    (finding,) = found(content)
    assert subject in finding
    assert "判定できません" in finding
    assert "山田" not in finding
    assert workbooks.find("評価書.xlsx", content)[0].kind == Concealment.UNJUDGED


def test_what_is_unknown_cannot_be_judged():
    for content in (
        workbook(parts={"xl/memo.txt": "山田"}),
        workbook(parts={"xl/worksheets/sheet2.xml": "<worksheet/>"}),
        edited(workbook(), "<sheetData>", "<memo/><sheetData>"),
        edited(workbook(), "<sheetData>", '<sheetData memo="山田">'),
        edited(workbook(), "見本 太郎</t>", '担当●●</t><rPh sb="2" eb="4"><t>ヤマダ</t></rPh>'),
    ):
        (finding,) = found(content)
        assert "判定できません" in finding


def test_a_shared_text_of_no_cell_is_a_finding():
    content = workbook(parts={"xl/texts.xml": "<sst><si><t>山田</t></si></sst>"})
    relation = '/><Relationship Id="a" Type="x/sharedStrings" Target="texts.xml"'
    content = edited(content, 'Target="styles.xml"', f'Target="styles.xml" Id="b"{relation}/><Relationship')
    assert found(content) == ["ファイル全体：どのセルにも表示されない文字が残っています"]


def test_what_an_office_ordinarily_sets_is_no_finding():
    def change(sheet):
        sheet.print_area = "A1:B9"
        sheet.print_title_rows = "1:1"
        frozen("A2", first="B1")(sheet)  # the columns still scroll
        sheet.oddFooter.center.text = "評価書 &P / &N ページ"
        sheet.add_table(Table(displayName="テーブル1", ref="A1:B2"))
        sheet["A1"].hyperlink = "https://www.example.jp/privacy"
        sheet["A3"] = '=IF(評価書!A2="担当",TEXT(TODAY(),"ggge年m月"),"")'
        sheet["B3"].fill = BLACK
        validation(formula1='"有,無,○"')(sheet)

    assert found(edited(workbook(change), "担当</t>", '担当</t><rPh sb="0" eb="2"><t>タントウ</t></rPh>')) == []
    assert found(edited(workbook(), "担当</t>", '3日(金)</t><rPh sb="2" eb="3"><t>キン</t></rPh>')) == []
    assert found(with_part("printerSettings", "printerSettings/printerSettings1.bin", b"\0")) == []
    assert found(with_part("drawing", "drawings/drawing1.xml", "<wsDr/>")) == []


def test_the_source_rows_of_a_pivot_table_are_a_finding():
    content = workbook(parts={"xl/pivotCache/pivotCacheRecords1.xml": "<records/>"})
    assert found(content) == ["ファイル全体：ピボットテーブルの元データが残っています"]


def test_a_workbook_that_cannot_be_read_does_not_pass_as_clean():
    assert examine("評価書.xlsx", WORKBOOK, FileType.XLSX, 60).findings == [UNREAD_WORKBOOK]
