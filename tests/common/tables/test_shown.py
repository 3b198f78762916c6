"""A cell is read as Excel, Calc or Word shows it, and what is in no cell is set aside."""

import struct
from datetime import date

import pytest
from openpyxl.utils.datetime import WINDOWS_EPOCH, to_excel

from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.tables.number_formats import BUILT_IN, is_unsupported_format, shown_number, shown_text
from nerima_core.common.tables.reader import read_book
from nerima_core.common.tables.sheets import Merge, NonCellContent
from nerima_core.common.tables.sheets import NonCellKind as Kind
from tests.common.tables.books import MAIN, WORD, book, docx, docx_row, repacked, xls, xlsx, xlsx_row, zipped

DAY = to_excel(date(2024, 5, 1))


def sheet_of(name, content):
    (sheet,) = read_book(name, content).sheets
    return sheet


def cells(sheet):
    return [row.cells for row in sheet.rows]


@pytest.mark.parametrize(
    ("value", "code", "shown"),
    [
        (1200, '#,##0"名分"', "1,200名分"),
        (99901, "0000\\-00", "0999-01"),
        (1309014, "0000-00", "13090-14"),
        (3, '"令和"0"年度"', "令和3年度"),
        (7, '"第"General"号"', "第7号"),
        (2.5, "0_ ", "3"),
        (0.125, "0.0#%", "12.5%"),
        (12_345, '#,##0,"千人"', "12,345人"),
        (345, '#,##0,"千人"', "345人"),
        (12_345, '"約"0"."0,"万人"', "約12,345人"),
        (1_234_567, '0.0,,"百万件"', "1,234,567件"),
        (12, '0"千人"', "12千人"),
        (-5, '0;"▲"0', "▲5"),
        (-5, "0.0", "-5.0"),
        (0, '#,##0;-#,##0;"なし"', "なし"),
        (0, "#,###", ""),
        (5, ";;;", ""),
        (1500, '[>=1000]"1,000人以上";0"人"', "1,000人以上"),
        (102, "@", "102"),
        (12_345, "0.00E+00", "12345"),
        (DAY, '[$-411]ggge"年"m"月"d"日"\\(aaa\\);@', "2024-05-01"),
        (DAY + 0.5, "m/d", "2024-05-01"),
        (DAY + 0.5, "yyyy/m/d h:mm", "2024-05-01 12:00"),
        (DAY, '"自 "ge.m.d"～"', "自 2024-05-01～"),
        (DAY, 'ggge"年度"', "令和6年度"),
        (DAY, "[$-ja-JP]ge.m", "R6.5"),
        (DAY, 'e"年"m"月頃"', "令和6年5月頃"),
        (DAY, BUILT_IN[55], "2024年5月"),
        (DAY, "mmm-yy", "2024年5月"),
        (43_600, '[<=43585]ggge"年度";[<43922]"令和元年度";ggge"年度"', "令和元年度"),
        (DAY, 'aaaa"に回収"', "水曜日に回収"),
        (DAY, "(aaa)", "(水)"),
        (1.5, '"発生から"[h]:mm"で削除"', "発生から36:00で削除"),
        (0.0625, '[m]"分後"', "90分後"),
        (DAY + 0.375, 'h"時"mm"分に回収"', "9時00分に回収"),
        (0.375, "h:mm", "09:00"),
    ],
)
def test_a_number_is_what_its_format_shows(value, code, shown):
    assert shown_number(value, code, WINDOWS_EPOCH) == shown
    assert not is_unsupported_format(code)


@pytest.mark.parametrize("code", ["bbbb", 'm/d"に発覚、"h:mm"に回収"', '# ?/?"人分"', 'd"日間"'])
def test_a_format_that_is_not_understood_marks_its_cell_and_is_not_passed_on(code):
    sheet = sheet_of("a.xlsx", book([DAY], formats={"A1": code}))
    assert cells(sheet)[0][0].startswith(("45413", "2024-05-01"))
    assert sheet.asides == [NonCellContent(Kind.FORMAT, code, 1, 0)]


@pytest.mark.parametrize(
    ("code", "shown", "read"),
    [('#,##0,"千人"', "12千人", "12,345人"), ("#,##0,", "12", ""), ('0"万"0,"千人"', "1万2千人", "")],
)
def test_a_number_shown_in_thousands_keeps_its_digits_or_marks_its_cell(code, shown, read):
    spaces = " ".join(f'xmlns:{n}="urn:oasis:names:tc:opendocument:xmlns:{n}:1.0"' for n in ("office", "table", "text"))
    calc = (
        f'<a {spaces}><table:table><table:table-row><table:table-cell office:value-type="float" office:value="12345">'
        f"<text:p>{shown}</text:p></table:table-cell></table:table-row></table:table></a>"
    )
    for name, content in ("a.xlsx", book([12_345], formats={"A1": code})), ("a.ods", zipped({"content.xml": calc})):
        sheet = sheet_of(name, content)
        assert cells(sheet) == [[read or shown]], name
        assert [aside.kind for aside in sheet.asides] == ([] if read else [Kind.FORMAT]), name


@pytest.mark.parametrize(
    ("up", "shown", "unread"), [("1", "850¹", []), ("注2", "850（注2）", []), ("概数", "850（概数）", ["概数"])]
)
def test_a_raised_run_is_never_run_into_its_number(up, shown, unread):
    rich = f'<r><t>850</t></r><r><rPr><vertAlign val="superscript"/></rPr><t>{up}</t></r>'
    word = run("850") + run(up, '<w:vertAlign w:val="superscript"/>')
    names = ("office", "table", "text", "style")
    spaces = " ".join(f'xmlns:{name}="urn:oasis:names:tc:opendocument:xmlns:{name}:1.0"' for name in names)
    calc = (
        f'<a {spaces}><style:style style:name="T"><style:text-properties style:text-position="super 58%"/>'
        "</style:style><table:table><table:table-row><table:table-cell><text:p>850"
        f'<text:span text:style-name="T">{up}</text:span></text:p></table:table-cell></table:table-row>'
        "</table:table></a>"
    )
    for name, content in {
        "a.xlsx": xlsx(f'<row><c t="inlineStr"><is>{rich}</is></c></row>'),
        "a.docx": docx(f"<w:tbl><w:tr><w:tc><w:p>{word}</w:p></w:tc></w:tr></w:tbl>"),
        "a.ods": zipped({"content.xml": calc.encode()}),
        "a.xls": f"<table><tr><td>850<sup>{up}</sup></table>".encode(),
    }.items():
        sheet = sheet_of(name, content)
        assert (cells(sheet), sheet.asides) == (
            [[shown]],
            [NonCellContent(Kind.RAISED, one, 1, 0) for one in unread],
        ), name


def test_a_text_takes_its_format_and_a_hidden_value_is_set_aside():
    assert shown_text("収納", '#,##0_);(#,##0);"-";_(@_)') == "収納"
    sheet = sheet_of("a.xlsx", book(["収納", "控え", 120], formats={"A1": '@"課"', "B1": ";;;", "C1": '0"名分"'}))
    assert (cells(sheet), sheet.asides) == ([["収納課", "", "120名分"]], [NonCellContent(Kind.HIDDEN, "控え", 1, 1)])


def test_a_symbol_font_and_a_cell_that_is_a_check_box_show_boxes():
    styles = (
        '<fonts><font/><font><name val="Wingdings"/></font></fonts>'
        '<cellXfs><xf/><xf fontId="1"/><xf><extLst><ext><xfComplement i="0"/></ext></extLst></xf></cellXfs>'
    )
    rich = '<r><rPr><rFont val="Wingdings 2"/></rPr><t>R</t></r><r><rPr/><t>Rの項目</t></r>'
    row = f'<row><c s="1" t="str"><v>þ</v></c><c s="2" t="b"><v>0</v></c><c t="inlineStr"><is>{rich}</is></c></row>'
    assert cells(sheet_of("a.xlsx", xlsx(row, styles=styles))) == [["☑", "□", "☑Rの項目"]]


def test_what_floats_above_an_xlsx_is_read():
    def box(anchor, caption="", more="<x:Checked>1</x:Checked>", style="height:15pt"):
        data = f'<x:ClientData ObjectType="Checkbox"><x:Anchor>\n{anchor}</x:Anchor>{more}</x:ClientData>'
        return f"<v:shape style='{style}'><v:textbox><div><font>{caption}<br></font></div></v:textbox>{data}</v:shape>"

    vml = [
        box("2,5,0,0,2,50,1,0", "病歴", ""),
        box("1,5,0,0,1,50,1,0", "氏名", "<x:Checked>1</x:Checked><x:FmlaLink>$E$1</x:FmlaLink>"),
        box("0,60,0,16,1,20,1,17"),  # juts into the row above and the column before
        box("1,40,1,0,1,60,2,0", "チェック 4", ""),
        box("1,0,2,0,1,50,3,0", "隠れた項目", style="visibility:hidden"),
        box("1,0,3,0,1,50,4,0", "文書"),
    ]
    drawing = (
        '<x:wsDr xmlns:x="http://schemas.openxmlformats.org/drawingml/2006/spreadsheetDrawing" '
        'xmlns:a="http://schemas.openxmlformats.org/drawingml/2006/main"><x:twoCellAnchor>'
        "<x:from><x:col>3</x:col><x:row>1</x:row></x:from><x:sp><a:p><a:t>廃止予定</a:t></a:p></x:sp>"
        "</x:twoCellAnchor></x:wsDr>"
    )
    parts = {"vmlDrawing": "".join(vml), "drawing": drawing}
    parts["comments"] = f'<comments {MAIN}><comment ref="A2"><text><t>要確認</t></text></comment></comments>'
    rows = xlsx_row(1, "記録項目", more='<c r="E1" t="b"><v>1</v></c>') + xlsx_row(2, "要配慮", "　有　　無")
    relations = "".join(f'<Relationship Id="{kind}" Type="a/{kind}" Target="../{kind}.xml"/>' for kind in parts)
    xml = f'<cols><col min="6" max="7" hidden="1"/></cols><sheetData>{rows}</sheetData><mergeCell ref="B1:C1"/>'
    content = repacked(
        {f"xl/{kind}.xml": text.encode() for kind, text in parts.items()}
        | {"xl/worksheets/sheet1.xml": f"<worksheet {MAIN}>{xml}</worksheet>".encode()}
        | {"xl/worksheets/_rels/sheet1.xml.rels": f"<Relationships>{relations}</Relationships>".encode()}
    )
    sheet = sheet_of("a.xlsx", content)
    assert cells(sheet) == [["記録項目", "■氏名　□病歴", "", "", ""], ["要配慮", "■有　□無"], ["", "■文書"]]
    assert sheet.asides == [NonCellContent(Kind.TEXT_BOX, "廃止予定", 2, 3), NonCellContent(Kind.NOTE, "要確認", 2, 0)]
    assert sheet.hidden_columns == {5, 6}


def test_the_check_boxes_and_text_boxes_of_an_xls_are_read():
    def record(code, data):
        return struct.pack("<HH", code, len(data)) + data

    def drawn(kind, column, text, state=b""):
        anchor = struct.pack("<HHI9H", 0, 0xF010, 18, 0, column, 0, 0, 0, column, 900, 1, 0)
        return (
            record(0xEC, anchor)
            + record(0x5D, struct.pack("<5H12x", 0x15, 18, kind, column, 0) + state + bytes(4))
            + record(0x1B6, struct.pack("<10xH6x", len(text)))
            + record(0x3C, b"\1" + text.encode("utf-16-le"))
        )

    objects = drawn(0x0B, 1, "含む", struct.pack("<3H6x", 0x12, 8, 1)) + drawn(6, 2, "廃止予定")
    content = xls((0, 0), drawn=objects)
    sheet = sheet_of("a.xls", content)
    assert (cells(sheet), sheet.asides) == ([["1", "■含む"]], [NonCellContent(Kind.TEXT_BOX, "廃止予定", 1, 2)])


def test_an_ods_gives_the_same():
    names = ("office", "table", "text", "form")
    spaces = " ".join(f'xmlns:{name}="urn:oasis:names:tc:opendocument:xmlns:{name}:1.0"' for name in names)
    day = '<table:table-cell office:date-value="2024-05-01"><text:p>{}</text:p></table:table-cell>'
    xml = (
        f'<a {spaces} xmlns:draw="urn:oasis:names:tc:opendocument:xmlns:drawing:1.0"><table:table>'
        '<form:checkbox form:id="c" form:label="含む" form:current-state="checked"/>'
        '<table:table-column table:number-columns-repeated="4"/><table:table-column table:visibility="collapse"/>'
        f"<table:table-row>{''.join(map(day.format, ['令和6年度', '令和6年5月1日(水)', '自 R6.5.1～']))}"
        "<table:table-cell><office:annotation><text:p>要確認</text:p></office:annotation>"
        '<draw:control draw:control="c"/></table:table-cell></table:table-row></table:table></a>'
    )
    sheet = sheet_of("a.ods", zipped({"content.xml": xml.encode()}))
    assert cells(sheet) == [["令和6年度", "2024-05-01", "自 2024-05-01～", "■含む"]]
    assert (sheet.asides, sheet.hidden_columns) == ([NonCellContent(Kind.NOTE, "要確認", 1, 3)], {4})


def run(text, properties=""):
    return f"<w:r><w:rPr>{properties}</w:rPr><w:t>{text}</w:t></w:r>"


def field(inner="", kind="begin"):
    return f'<w:r><w:fldChar w:fldCharType="{kind}">{inner}</w:fldChar></w:r>'


@pytest.mark.parametrize(
    ("instruction", "result", "shown", "unread"),
    [
        (r"eq \o\ac(□,レ)", None, "☑", None),
        (r"eq \o\ad(○,有)", None, "有\u20dd", None),
        (r"EQ \o\ac(有,○)", "有", "有\u20dd", None),
        (r"eq \o\ad(病歴,　　　　)", None, "病歴", None),
        (r"EQ \* jc2 \* hps10 \o\ad(\s\up 9(びょうれき),病歴)", None, "病歴", None),
        (r"eq \o(\s\up 6(株式),\s\do 2(会社))", None, "株式会社", None),
        ("MACROBUTTON Check ■", None, "■", None),
        ("XE 病歴", None, "", None),
        ("REF a", "収納課", "収納課", None),
        ("REF a", None, "", "（文字なし）"),
        (r"eq \f(1,2)", None, "1 2", "1 2"),
        (r"eq \o(有,＝)", None, "有 ＝", "有 ＝"),
    ],
)
def test_a_field_is_rendered_or_marks_its_cell_in_both_of_words_forms(instruction, result, shown, unread):
    simple = f'<w:fldSimple w:instr=" {instruction} ">{run(result) if result else ""}</w:fldSimple>'
    parts = f"{field()}<w:r><w:instrText> {instruction}</w:instrText></w:r>"
    parts += (field(kind="separate") + run(result) if result else "") + field(kind="end")
    for xml in (simple, parts):
        sheet = sheet_of("a.docx", docx(f"<w:tbl><w:tr><w:tc><w:p>{xml}{run('欄')}</w:p></w:tc></w:tr></w:tbl>"))
        assert (cells(sheet), sheet.asides) == (
            [[f"{shown}欄"]],
            [NonCellContent(Kind.FIELD, unread, 1, 0)] if unread else [],
        )


W14 = 'xmlns:x="http://schemas.microsoft.com/office/word/2010/wordml"'
MC = 'xmlns:mc="http://schemas.openxmlformats.org/markup-compatibility/2006"'
BOX = f"<w:pict><w:txbxContent><w:p>{run('付箋')}</w:p></w:txbxContent></w:pict>"
IN_WORD = [
    ('<w:r><w:sym w:font="Wingdings 2" w:char="F052"/></w:r>', "☑", None),
    (run("\uf0a8", '<w:rFonts w:ascii="Wingdings"/>'), "□", None),
    ('<w:r><w:sym w:font="Wingdings" w:char="F04A"/></w:r>', "〓", (Kind.SYMBOL, "〓")),
    (f'<w:sdt><w:sdtPr><x:checkbox {W14}><x:checked x:val="1"/></x:checkbox></w:sdtPr>{run("R")}</w:sdt>', "■", None),
    (f"<w:sdt><w:sdtPr><w:showingPlcHdr/></w:sdtPr><w:sdtContent>{run('入力')}</w:sdtContent></w:sdt>", "", None),
    (field('<w:ffData><w:checkBox><w:default w:val="1"/><w:checked w:val="0"/></w:checkBox></w:ffData>'), "□", None),
    (field('<w:ffData><w:ddList><w:result w:val="1"/><w:listEntry/><w:listEntry w:val="無"/></w:ddList></w:ffData>'),
     "無", None),
    (run("病歴", "<w:vanish/>"), "", (Kind.HIDDEN, "病歴")),
    (run("病歴", '<w:rStyle w:val="b"/>'), "", (Kind.HIDDEN, "病歴")),
    (f"<w:del><w:r><w:delText>旧</w:delText></w:r></w:del><w:ins>{run('新')}</w:ins>", "新", (Kind.DELETED, "旧")),
    (f"<w:moveFrom>{run('前')}</w:moveFrom><w:moveTo>{run('後')}</w:moveTo>", "後", None),
    (f"<w:r><mc:AlternateContent {MC}><mc:Choice>{BOX}</mc:Choice><mc:Fallback>{BOX}</mc:Fallback>"
     "</mc:AlternateContent></w:r>", "", (Kind.TEXT_BOX, "付箋")),
    ('<w:r><w:footnoteReference w:id="1"/></w:r>', "", (Kind.FOOTNOTE, "注記")),
]  # fmt: skip


def test_a_cell_of_word_has_what_is_shown():
    rows = "".join(f"<w:tr><w:tc><w:p>{xml}{run('氏名')}</w:p></w:tc></w:tr>" for xml, _, _ in IN_WORD)
    styles = (
        '<w:style w:styleId="a"><w:rPr><w:vanish/></w:rPr></w:style>'
        '<w:style w:styleId="b"><w:basedOn w:val="a"/></w:style>'
    )
    notes = f'<w:footnote w:id="1"><w:p>{run("注記")}</w:p></w:footnote>'
    sheet = sheet_of("a.docx", docx(f"<w:tbl>{rows}</w:tbl>", styles=styles, footnotes=notes))
    assert cells(sheet) == [[f"{text}氏名"] for _, text, _ in IN_WORD]
    assert sheet.asides == [NonCellContent(*aside, row, 0) for row, (_, _, aside) in enumerate(IN_WORD, 1) if aside]


def test_the_text_around_a_word_table_is_set_aside_and_its_merges_are_kept():
    def row(merge, text):
        return docx_row(text, "課").replace("<w:tcPr>", f"<w:tcPr>{merge}", 1)

    rows = row('<w:vMerge w:val="restart"/>', "部") + row("<w:vMerge/>", "") * 2
    rows += docx_row("旧").replace("<w:tr>", "<w:tr><w:trPr><w:del/></w:trPr>")
    header = {"word/header1.xml": f"<w:hdr {WORD}><w:p>{run('様式第1号')}</w:p></w:hdr>".encode()}
    sheet = sheet_of("a.docx", docx(f"<w:p>{run('表題')}</w:p><w:tbl>{rows}</w:tbl><w:p>{run('別紙')}</w:p>", header))
    assert [(row.shown(0), row.continues(0)) for row in sheet.rows] == [("部", False), ("部", True), ("部", True)]
    assert [one[:3] for one in sheet.asides] == [
        (Kind.PARAGRAPH, "表題", 0), (Kind.DELETED, "旧", 3), (Kind.PARAGRAPH, "別紙", 3),
        (Kind.HEADER, "様式第1号", 3),
    ]  # fmt: skip


TEXT = '番号\t名称\r\n="0102"\t見本\r\n'
HTML = "<html><style>td{}</style><table><tr><th>番号<th>名称<tr><td>0102</td><td>\n <b>見本</b>&nbsp;</td></table>"
XML = (
    '<?xml version="1.0"?><Workbook><Worksheet ss:Name="a"><Table><Row><Cell><Data>番号</Data></Cell><Cell><Data>名称'
    '</Data></Cell></Row><Row><Cell><Data>0102</Data></Cell><Cell ss:Index="2"><Data>見本</Data></Cell></Row></Table>'
)


@pytest.mark.parametrize(
    "content",
    [
        lambda: TEXT.encode("cp932"),
        lambda: TEXT.encode("utf-16"),
        lambda: HTML.encode("cp932"),
        lambda: XML.encode(),
        lambda: book(["番号", "名称"], ["0102", "見本"]),
    ],
)
def test_an_export_that_is_named_xls_is_read_by_its_content(content):
    sheet = sheet_of("a.xls", content())
    assert (cells(sheet), sheet.asides) == ([["番号", "名称"], ["0102", "見本"]], [])


def test_html_has_merged_hidden_struck_and_ticked_cells():
    html = (
        '<p>一覧</p><table><tr><td rowspan="2">部<td><s>旧</s>新<br>課<span style="display: none">控え</span>'
        '<tr style="display:none"><td><input type="checkbox" checked>含む</table>'
    )
    sheet = sheet_of("a.xls", html.encode())
    first, second = sheet.rows
    assert (first.cells, first.unstruck, second.cells) == (["部", "旧新\n課"], {1: "新\n課"}, ["", "■含む"])
    assert (second.is_hidden, second.covered[0].merge) == (True, Merge(1, 0, 2, 0))
    assert sheet.asides == [NonCellContent(Kind.PARAGRAPH, "一覧"), NonCellContent(Kind.HIDDEN, "控え", 1, 1)]
    with pytest.raises(TableError, match="表のないHTML"):
        read_book("a.xls", b"<html><frameset></frameset></html>")
