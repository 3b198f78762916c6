"""The work on a file follows what it holds: what is only claimed or formatted is free, and the rest is counted."""

import io
import struct
import zipfile
from pathlib import Path

import pytest

from nerima_core.common.tables import limits
from nerima_core.common.tables.budget import Budget, OverBudget
from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.tables.reader import is_quick_to_read, read_book
from tests.common.tables.books import MAIN, docx, docx_row, ods, ods_row, repacked, xls, xlsx, xlsx_row
from tests.exported import read_table

HEAD = xlsx_row(1, "番号")
TABLE = f"<w:tbl>{docx_row('番号')}{docx_row('1')}</w:tbl>"
BLANKS = "".join(f'<c r="{a}{b}2" s="0"/>' for a in "ABCDEFGHIJKLMNOP" for b in "ABCDEFGHIJKLMNOP")
BULK = "<a/>" * 2_000
ORDINARY = {
    "a formatted cell in XFD.xlsx": lambda: xlsx(HEAD + xlsx_row(2, "1", more='<c r="XFD2" s="0"/>')),
    "a formatted row.xlsx": lambda: xlsx(HEAD + xlsx_row(2, "1", more=BLANKS)),
    "formatted columns.xlsx": lambda: xlsx(
        HEAD + xlsx_row(2, "1") + "".join(f'<row r="{at}"><c r="A{at}" s="0"/></row>' for at in range(3, 3_000))
    ),
    "the last row.xlsx": lambda: xlsx(HEAD + xlsx_row(1_048_576, "1")),
    "a merged sheet.xlsx": lambda: xlsx(HEAD + xlsx_row(2, "1"), '<mergeCell ref="A3:XFD1048576"/>'),
    "a formula that shows nothing.xlsx": lambda: xlsx(
        HEAD + xlsx_row(2, "1") + '<row r="3"><c t="str"><f>""</f><v></v></c></row>'
    ),
    "empty rows to the end.ods": lambda: ods(ods_row("番号"), ods_row("1"), ods_row(times=1_048_574)),
    "photographs and styles.docx": lambda: docx(TABLE, {"word/media/a.bmp": bytes(2_000_000)}, styles=BULK),
}


@pytest.mark.parametrize("name", ORDINARY)
def test_what_is_only_formatted_or_not_read_costs_next_to_nothing(name):
    budget = Budget(unpacked=200_000, nodes=600, elements=40, cells=4, merged=0)
    (sheet,) = read_book(name, ORDINARY[name](), budget).sheets
    assert [row.cells for row in sheet.rows] == [["番号"], ["1"]]


def test_cells_and_rows_that_do_not_name_their_place_are_counted_on_from_blank_ones():
    rows = '<row r="3"/><row r="5"/><row><c r="A6"/><c r="C6"/><c t="str"><v>あ</v></c></row>'
    (row,) = read_book("a.xlsx", xlsx(rows)).sheets[0].rows
    assert (row.number, row.cells) == (6, ["", "", "", "あ"])


def shared(times):
    return "".join(f'<row r="{at + 1}"><c t="s"><v>0</v></c></row>' for at in range(times))


LONG = "あ" * 100_000
FOLLOWERS = '<row><c r="A2"><f t="shared" si="0"/></c></row>' * 20
TOO_MUCH = {
    "repeated rows.ods": (lambda: ods(ods_row("1", times=65_535)), "繰り返しが多すぎます（5,000行まで）"),
    "repeated columns.ods": (lambda: ods(ods_row("1", across=16_384)), "列が多すぎます"),
    "repeated long texts.ods": (lambda: ods(ods_row(LONG, times=9, across=200)), "文字が多すぎます"),
    "repeated spaces.ods": (lambda: ods(ods_row('<text:s text:c="999999999"/>' * 700)), "を超えるセル"),
    "backwards.ods": (lambda: ods(ods_row("1", times=-5)), "開けません"),
    "a value in XFD.xlsx": (lambda: xlsx('<row><c r="XFD1"><v>1</v></c></row>'), "列が多すぎます"),
    "a shared text.xlsx": (lambda: xlsx(shared(401), sharedStrings=f"<si><t>{LONG}</t></si>"), "文字が多すぎます"),
    "a merged text.xlsx": (
        lambda: xlsx(xlsx_row(1, LONG) + "<row><c><v>1</v></c></row>" * 401, '<mergeCell ref="A1:A999"/>'),
        "文字が多すぎます",
    ),
    "a shared formula.xlsx": (
        lambda: xlsx(f'<row><c r="A1"><f t="shared" si="0">{"a" * 1_300_000}</f><v>1</v></c></row>{FOLLOWERS}'),
        "中身が大きすぎます",
    ),
    "rows out of order.xlsx": (lambda: xlsx(xlsx_row(2, "1") + HEAD), "開けません"),
    "a wide cell.docx": (lambda: docx(f"<w:tbl>{docx_row('1', span=999_999_999)}</w:tbl>"), "列が多すぎます"),
    "empty lines.csv": (lambda: b"a" + b"\n" * 1_048_577, "行が多すぎます"),
    "one line.csv": (lambda: b"a," * 1_000_001, "1行目に長すぎる値"),
}


@pytest.mark.parametrize("name", TOO_MUCH)
def test_a_small_file_that_stands_for_too_much_is_refused(name):
    make, words = TOO_MUCH[name]
    with pytest.raises(TableError, match=words):
        read_book(name, make())


@pytest.mark.parametrize(
    ("limit", "name", "content"),
    [
        ("MAX_NODES", "a.xlsx", lambda: xlsx(HEAD, styles=BULK)),
        ("MAX_NODES", "a.xlsx", lambda: xlsx(HEAD, sharedStrings=BULK)),
        ("MAX_NODES", "a.xls", lambda: xls((999, 0))),
        ("MAX_NODES", "a.xls", lambda: xls(*[(0, 0)] * 20, sheets=20)),
        ("MAX_ELEMENTS", "a.xlsx", lambda: xlsx(HEAD + "<row/>" * 1_001)),
        ("MAX_ELEMENTS", "a.docx", lambda: docx(f"<w:tbl><w:tr><w:tc>{'<w:p/>' * 1_001}</w:tc></w:tr></w:tbl>")),
        ("MAX_HELD", "a.xlsx", lambda: xlsx(HEAD, BULK)),
        ("MAX_CELLS", "a.ods", lambda: ods(ods_row("1", times=6, across=200))),
        ("MAX_RANGES", "a.xlsx", lambda: xlsx(HEAD, '<mergeCell ref="A5:B5"/>' * 1_001)),
        ("MAX_MERGED", "a.xlsx", lambda: xlsx(HEAD, '<mergeCell ref="A1:XFD1"/>' * 6)),
    ],
)
def test_each_limit_counts(limit, name, content, monkeypatch):
    assert read_book(name, content()).sheets
    monkeypatch.setattr(limits, limit, 1_000)
    with pytest.raises(OverBudget):
        read_book(name, content())


def test_a_long_table_is_not_held_whole(monkeypatch):
    monkeypatch.setattr(limits, "MAX_HELD", 50_000)
    content = docx(f"<w:tbl>{''.join(docx_row(str(at)) for at in range(10_000))}</w:tbl>{TABLE}")
    assert [len(sheet.rows) for sheet in read_book("a.docx", content).sheets] == [10_000, 2]


def test_no_encoding_or_packing_gets_past_the_count():
    sheet = f"<worksheet {MAIN}><sheetData>{HEAD}</sheetData></worksheet>"
    assert read_table("a.xlsx", repacked({"xl/worksheets/sheet1.xml": sheet.encode("utf-16")})).columns == ["番号"]
    with pytest.raises(TableError, match="開けません"):
        read_book("a.xlsx", repacked({"xl/worksheets/sheet1.xml": f"<!DOCTYPE a>{sheet}".encode("utf-16")}))
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w", zipfile.ZIP_BZIP2) as archive:
        archive.writestr("content.xml", "<a/>")
    with pytest.raises(TableError, match="開けません"):
        read_book("a.ods", file.getvalue())


def test_a_loop_in_the_container_of_an_xls_ends():
    content = bytearray((Path(__file__).parents[2] / "exchange/files/untidy.xls").read_bytes())
    (table,) = struct.unpack_from("<i", content, 60)
    struct.pack_into("<i", content, 512 + table * 512, 0)  # the first short sector is followed by itself
    struct.pack_into("<ii", content, content.index("Workbook".encode("utf-16-le")) + 116, 0, 100)
    with pytest.raises(OverBudget):
        read_book("a.xls", bytes(content))


def test_files_are_short_by_what_they_hold_together():
    some = ("a.ods", ods(ods_row("1", times=600)))
    assert is_quick_to_read([some])
    assert not is_quick_to_read([some, some])
    assert is_quick_to_read([("a.ods", ods(ods_row("1", times=65_535)))])  # its refusal needs no job
