"""CSV as the offices send it: read as it was meant, or refused with the row."""

import pytest

from nerima_core.common.tables.cp932 import private_use_warnings
from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.tables.reader import read_book
from tests.exported import Row, read_table

HEADER = "業務登録番号,業務の名称"


@pytest.mark.parametrize("encoding", ["cp932", "utf-8", "utf-8-sig", "utf-16"])
def test_the_encoding_is_found(encoding):
    table = read_table("業務.csv", f"{HEADER}\r\n0102-01,髙橋の業務㈱\r\n".encode(encoding))
    assert table.encoding == encoding
    assert table.columns == ["業務登録番号", "業務の名称"]
    assert table.rows == [Row(2, ["0102-01", "髙橋の業務㈱"])]


@pytest.mark.parametrize("encoding", ["cp932", "utf-8", "utf-8-sig"])
def test_ten_thousand_japanese_rows_are_read(encoding):
    lines = [
        f'{number // 100:04d}-{number % 100:02d},"柴﨑の業務{number}\n（その{number % 7}）"' for number in range(10_000)
    ]
    table = read_table("a.csv", "\r\n".join([HEADER, *lines]).encode(encoding))
    assert table.encoding == encoding
    assert len(table.rows) == 10_000
    assert table.rows[-1] == Row(10_001, ["0099-99", "柴﨑の業務9999\n（その3）"])


def test_tabs_are_found_by_the_header():
    table = read_table("a.tsv", "番号\t名称\n0102-01\ta,b,c,d".encode())
    assert table.rows == [Row(2, ["0102-01", "a,b,c,d"])]


def test_a_tab_inside_quotes_is_no_delimiter():
    assert read_table("a.csv", '"番\t号","名\t称"\n1,2'.encode()).columns == ["番\t号", "名\t称"]


def test_the_columns_keep_the_order_of_the_file():
    assert read_table("a.csv", "業務の名称,所管課,業務登録番号\n".encode()).columns == [
        "業務の名称",
        "所管課",
        "業務登録番号",
    ]


def test_row_numbers_are_those_of_a_spreadsheet():
    table = read_table("a.csv", '\r\n番号,名称\r\n\r\n1,"二行\r\nにわたる"\r\n,\r\n2,次'.encode())
    assert table.rows == [Row(4, ["1", "二行\r\nにわたる"]), Row(6, ["2", "次"])]


@pytest.mark.parametrize("formula", ["=cmd|' /C calc'!A0", "+1", "-1", "@SUM(1)", "\t=1"])
def test_what_looks_like_a_formula_is_a_text(formula):
    assert read_table("a.csv", f'番号,名称\n1,"{formula}"\n'.encode()).rows == [Row(2, ["1", formula])]


def test_private_characters_are_kept_and_named():
    table = read_table("a.csv", "番号,氏名\n1,\ue000田\n2,山田\n".encode("cp932"))
    assert table.rows[0].cells == ["1", "\ue000田"]
    assert private_use_warnings(table.columns, table.rows) == [
        "2行目「氏名」に外字（U+E000）があります。そのまま取り込みます。"
    ]


def test_many_private_characters_are_counted():
    table = read_table("a.csv", ("氏名\n" + "\ue000\n" * 60).encode())
    warnings = private_use_warnings(table.columns, table.rows)
    assert len(warnings) == 51
    assert warnings[-1] == "外字はほかに10か所あります。"


@pytest.mark.parametrize(
    ("content", "words"),
    [
        (b"", "ファイルが空です"),
        ('番号,名称\n1,"閉じない\n2,3\n'.encode(), "2行目の引用符の組が合いません"),
        ('番号,名称\n1,"閉じ"ない\n'.encode(), "2行目の引用符の組が合いません"),
        (f'番号,名称\n1,"{"長" * 140_000}"\n'.encode(), "2行目に長すぎる値"),
        ("番号,名称\n1,2".encode("utf-16-be"), "読み取れない|NUL"),
        ("number,name\n1,2".encode("utf-16-le"), "1行目にNUL文字.*保存し直して"),
        ("番号,名称\r\n1,\0".encode("utf-16"), "2行目にNUL文字"),
        ("業務登録番号,名称\n1,区民部の業務".encode("iso2022_jp"), "JIS（ISO-2022-JP）です"),
        ("番号,名称\n1,あ\0い".encode(), "2行目にNUL文字"),
        (b"MZ\x90\x00\x03\x00\x00\x00\x04\x00\x00\x00\xff\xff", "中身はプログラム（.exe）"),
        (b"%PDF-1.7\n%\xe2\xe3", "中身はPDF"),
        (b"\x89PNG\r\n\x1a\n\x00\x00", "中身は画像"),
        (b"PK\x03\x04rest", "中身はCSVではありません"),
        ("番号," * 200 + "番号\n", "列が多すぎます（201列）"),
        ("番号\n" + "1\n" * 200_001, "取り込めるのは100,000行まで"),
    ],
)
def test_what_is_no_table_is_refused_in_words(content, words):
    with pytest.raises(TableError, match=words):
        read_book("a.csv", content.encode() if isinstance(content, str) else content)


def test_unicode_text_and_euc_are_read_as_text():
    text = "業務登録番号\t業務の名称\r\n0102-01\t区民部の上下水道の業務\r\n"
    for content, encoding in [
        (text.encode("utf-16"), "utf-16"),
        (f"\ufeff{text}".encode("utf-16-be"), "utf-16"),
        (text.encode("euc_jp"), "euc-jp"),
    ]:
        table = read_table("a.txt", content)
        assert (table.encoding, table.rows) == (encoding, [Row(2, ["0102-01", "区民部の上下水道の業務"])])
        assert read_book("a.txt", content).is_text


@pytest.mark.parametrize("page", ["名称\n見本{}\n", '<meta charset="EUC-JP"><table><tr><td>見本{}</table>'])
@pytest.mark.parametrize("letter", [b"\xfc\xe2", b"\xf9\xf5", b"\xad\xa1", b"\xad\xea"], ids=list("髙﨑①㈱"))
def test_euc_with_a_vendors_letter_is_refused_even_if_its_bytes_are_valid_cp932(page, letter):
    with pytest.raises(TableError, match=r"EUC-JP.*機種依存文字.*UTF-8で出力し直す"):
        read_book("a.csv", page.encode("euc_jp").replace(b"{}", letter))


def test_short_euc_is_not_taken_for_half_width_kana():
    assert read_table("a.csv", "名称\n見本\n".encode("euc_jp")).rows == [Row(2, ["見本"])]


def test_a_table_of_marks_alone_is_read():
    assert read_table("a.csv", ("甲,乙\n" + "○,×\n" * 30).encode("cp932")).rows[-1] == Row(31, ["○", "×"])


@pytest.mark.parametrize(
    "content",
    [
        f"{HEADER}\n0102-01,区民部収納課の業務\n0102-02,区".encode() + b"\xe3\x81\n",
        f"{HEADER}\n0102-01,区民".encode("cp932") + b"\x81\n",
        f"{HEADER}\n0102-01,区民".encode("utf-16")[:-1],
        f"{HEADER}\n0102-01,区民".encode("utf-32"),
        b"\xef\xbb\xbfa,b\n1," + "日".encode("cp932"),
        "name,place\nRené,Café\n".encode("latin-1"),
    ],
)
def test_broken_bytes_and_other_encodings_are_refused(content):
    with pytest.raises(TableError, match=r"読み取れない文字があります.*保存し直して"):
        read_table("a.csv", content)


@pytest.mark.parametrize(
    ("declared", "encoding", "name"),
    [("EUC-JP", "euc_jp", "あい"), ("Shift_JIS", "cp932", "髙橋～①"), ("Shift_JIS", "utf-8", "見本")],
)
def test_a_page_is_read_in_the_encoding_that_it_means(declared, encoding, name):
    page = f'<meta http-equiv="Content-Type" content="text/html; charset={declared}"><table><tr><td>{name}</table>'
    assert read_book("a.xls", page.encode(encoding)).sheets[0].rows[0].cells == [name]


def test_half_width_kana_of_cp932_are_no_euc():
    assert read_table("a.csv", "氏名,カナ\n山田,ﾔﾏﾀﾞ ﾀﾛｳ ｻﾌﾞﾛｳ ｼﾞﾛｳ ｺﾞﾛｳ\n".encode("cp932")).encoding == "cp932"


@pytest.mark.parametrize(
    ("name", "words"),
    [
        ("業務.xlsm", "マクロ付き"),
        ("業務.ods", "LibreOffice"),
        ("業務.exe", "この種類のファイル（.exe）"),
        ("業務", "この種類のファイル（拡張子なし）"),
    ],
)
def test_a_file_of_another_name_is_refused(name, words):
    with pytest.raises(TableError, match=words):
        read_table(name, "番号,名称\n1,2\n".encode())
