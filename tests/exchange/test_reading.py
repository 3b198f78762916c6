"""Tables as offices keep them, up to the register's headings."""

import io
from pathlib import Path

import docx
import pytest
from openpyxl import Workbook

from nerima_core.common.tables import limits
from nerima_core.exchange import importing, registers
from nerima_core.exchange.errors import Unreadable
from nerima_core.exchange.importing import report
from nerima_core.exchange.options import Options

pytestmark = [pytest.mark.django_db, pytest.mark.quick]  # a register's columns include its custom fields

FILES = Path(__file__).parent / "files"
HEAD = ["業務の名称", "所管課", "登録年月日"]
ROWS = [["見本講座", "収納課", "H28.4.1"], ["見本相談", "税務課", "R3.10.5"]]
CLEAN = [dict(zip(HEAD, row, strict=True)) for row in ROWS]
NAME, SECTION = "個人情報ファイルの名称", "個人情報ファイルが利用に供される事務をつかさどる組織の名称"


def book(*sheets, merges=(), change=lambda sheet: None):
    made = Workbook()
    made.remove(made.active)
    for number, rows in enumerate(sheets, start=1):
        sheet = made.create_sheet(f"S{number}")
        for row in rows:
            sheet.append(row)
    for cells in merges:
        sheet.merge_cells(cells)
    change(sheet)
    made.save(out := io.BytesIO())
    return "a.xlsx", out.getvalue()


def text(*rows, joint=","):
    return "a.csv", "\n".join(joint.join(row) for row in rows).encode()


def understood(*files, code="registry", **options):
    return importing.interpret(registers.get(code), importing.read_all(files), Options(**options))


def cells(*files, **options):
    return [record.cells for record in understood(*files, **options).records]


@pytest.mark.parametrize(
    "file",
    [
        text(["業務登録一覧"], ["令和6年4月1日現在, 見本"], [], HEAD, *ROWS, joint="\t"),
        text(HEAD, *ROWS, ["合計", "2件"], ["※ 見本です"], joint=";"),
        text(["", *HEAD], *(["", *row] for row in ROWS)),
        text(["業務", "", "年月日"], ["名称", "所管課", "登録"], *ROWS),
        text(["1 業務の名称（必須）", "所　管　課", "登録日※1"], *ROWS),
        text(["事務名", "担当課", "届出年月日"], ROWS[0], ["事務名", "担当課", "届出年月日"], ROWS[1]),
        text(HEAD, ["（例）○○業務", "○○課", "R1.5.1"], *ROWS, [], ["作成 総務課", "", ""]),
        text(*zip(HEAD, *ROWS, strict=True)),
        book([["表紙"]], [HEAD, ROWS[0]], [["区分", "コード"], ["a", "1"]], [HEAD[::-1], ROWS[1][::-1]]),
        book([HEAD, ROWS[0]], [ROWS[1]]),
        book(
            list(zip(HEAD[:2], ROWS[0], strict=False)), [[HEAD[2], ROWS[0][2]]], list(zip(HEAD, ROWS[1], strict=True))
        ),
        text(HEAD, ["（正式名称）", "（課名）", "（和暦）"], *ROWS),
        book([HEAD, ["区民部"], *ROWS], merges=["A2:C2"]),
        book([["業務登録票"], *zip(HEAD, ROWS[0], strict=True), [], *zip(HEAD, ROWS[1], strict=True)]),
    ],
)
def test_an_untidy_table_reads_as_the_clean_one(file):
    assert cells(file) == CLEAN


@pytest.mark.parametrize("suffix", ["xlsx", "xls", "ods"])
def test_every_kind_of_book_gives_merged_hidden_and_struck_cells(suffix):
    file = (f"a.{suffix}", (FILES / f"untidy.{suffix}").read_bytes())
    found = understood(file)
    assert [record.cells for record in found.records] == [
        {"所管課": "収納課", "業務の名称": "見本督促", "登録年月日": "2016-04-01", "変更年月日": ""},
        {"所管課": "収納課", "業務の名称": "見本還付", "登録年月日": "2016-04-01", "変更年月日": "R2.4.1"},
    ]
    assert [(one.place.number, one.why) for one in found.omitted] == [
        (0, "other"), (1, "title"), (5, "example"), (8, "struck"), (9, "hidden"), (10, "blank"), (11, "total"),
        (0, "hidden"),
    ]  # fmt: skip
    assert (found.left_aside, found.headers) == (["No."], ["3〜4行目"])
    names = [row["業務の名称"] for row in cells(file, taken=["struck", "hidden"])]
    assert names == ["見本督促", "旧名称見本還付", "見本旧制度", "見本非表示", "見本旧"]


@pytest.mark.parametrize(
    ("typed", "read"),
    [
        ("42461", "2016-04-01"),
        ("2016/4/1 0:00:00", "2016/4/1"),
        ("平成28年4月1日 9時30分", "平成28年4月1日"),
        ("なし", ""),
    ],
)
def test_a_day_is_read_without_its_time_and_from_its_serial(typed, read):
    assert cells(text(HEAD, ["見本", "収納課", typed]))[0]["登録年月日"] == read


def test_a_date_format_that_only_japanese_excel_knows_is_a_date():
    def era(sheet):
        sheet["D2"]._style.numFmtId = 57

    file = book([[*HEAD, "業務の目的"], [*ROWS[0], 42461]], change=lambda sheet: (sheet["D2"].style_id, era(sheet)))
    assert cells(file)[0]["業務の目的"] == "2016-04-01"


def test_an_entry_over_several_rows_and_columns_loses_nothing():
    rows = [
        [*HEAD, "記録項目", None, "業務の目的"],
        [None, None, None, "氏名", "住所"],
        [*ROWS[0], "○", "×", "受付"],
        [None] * 5 + ["連絡"],
    ]
    [read] = cells(book(rows, merges=["A1:A2", "B1:B2", "C1:C2", "D1:E1", "F1:F2", "A3:A4", "B3:B4", "C3:C4"]))
    assert (read["記録項目"], read["業務の目的"]) == ("氏名", "受付\n連絡")


def test_the_standard_form_in_word_is_one_entry():
    document = docx.Document()
    rows = [
        ("1", NAME, "見本ファイル", ""),
        ("2", SECTION, "区民部収納課", ""),
        ("3", "開示請求等を受理する組織の名称及び所在地", "名称", "総務課"),
        ("", "", "所在地", "見本町1"),
        (
            "4",
            "個人情報ファイルの種別",
            "☑法第60条第2項第1号\n政令第21条第7項に該当するファイル\n□有 ☑無",
            "□法第60条第2項第2号",
        ),
        ("5", "庁内メモ", "控え", ""),
    ]
    table = document.add_table(len(rows), 4)
    for row, texts in zip(table.rows, rows, strict=True):
        for cell, words in zip(row.cells, texts, strict=True):
            cell.text = words
    table.cell(2, 1).merge(table.cell(3, 1))
    document.save(out := io.BytesIO())
    found = understood(("a.docx", out.getvalue()), ("b.docx", out.getvalue()), code="files")
    assert [str(record.place) for record in found.records] == ["「a.docx」の1", "「b.docx」の1"]
    assert found.records[0].cells == {
        NAME: "見本ファイル",
        SECTION: "区民部収納課",
        "開示請求等を受理する組織の名称および所在地": "名称\n総務課\n所在地\n見本町1",
        "個人情報ファイルの種別": "法第60条第2項第1号",
        "令第21条第7項に該当するファイル": "無",
    }
    assert found.left_aside == ["庁内メモ"]


def test_a_near_heading_is_only_suggested_and_a_sensitive_one_is_warned_of():
    file = text([*HEAD, "業務の目的欄", "病歴の有無"], [*ROWS[0], "受付", "有"])
    found = understood(file)
    assert found.left_aside == ["業務の目的欄", "病歴の有無"]
    near, sensitive = (note.message for note in report.notes(found, Options()))
    assert "「業務の目的」のことであれば" in near
    assert "要配慮個人情報" in sensitive
    assert cells(file, columns={"業務の目的欄": "業務の目的"})[0]["業務の目的"] == "受付"


def test_a_sheets_name_can_be_its_department():
    sheets = [[["業務の名称", "登録年月日"], [row[0], row[2]]] for row in ROWS]
    assert [row["所管課"] for row in cells(book(*sheets), columns={"シート名": "所管課"})] == ["S1", "S2"]


def test_too_many_sheets_or_files_are_refused(monkeypatch):
    monkeypatch.setattr(limits, "MAX_SHEETS", 1)
    with pytest.raises(Unreadable, match="シートまたは表が多すぎます"):
        understood(book([HEAD], [HEAD]))
    with pytest.raises(Unreadable, match="ファイルが多すぎます"):
        understood(*[text(HEAD)] * (limits.MAX_FILES + 1))


@pytest.mark.parametrize(
    ("label", "typed", "read"),
    [
        ("記録の媒体", "□本人 ■本人以外（□他の実施機関 ■他の官公庁）", "本人以外（他の官公庁）"),
        ("記録の媒体", "基本：■氏名 □住所 ■電話", "基本：氏名、電話"),
        ("記録の媒体", "□文書 □電算", ""),
        ("記録の媒体", "■文書\n■電算", "■文書\n■電算"),
        ("要注意情報", "有 ☑　無 ☐", "有"),
        ("記録の媒体", "同左", "H28.4.1"),
    ],
)
def test_a_cell_says_what_is_ticked_or_pointed_at(label, typed, read):
    assert cells(book([[*HEAD, label], [*ROWS[0], typed]]))[0][label] == read


def test_figures_under_one_heading_are_not_run_together():
    rows = [["年度", "開示等請求の件数", ""], ["", "本人", "代理人"], ["H28", "120", "15"]]
    [record] = understood(text(*rows), code="yearly_figures").records
    assert "「本人」、「代理人」の2列に値があります" in record.faults["開示等請求の件数"]


def test_a_heading_gives_its_date_to_a_count_and_keeps_thousands_out():
    found = understood(text([NAME, "本人の数（R5.4.1現在）", "人数（千人）"], ["見本", "1234", "1"]), code="files")
    assert (found.records[0].cells["本人の数"], found.left_aside) == ("1234（R5.4.1現在）", ["人数（千人）"])


def test_ditto_marks_stand_for_a_bounded_text(monkeypatch):
    file = ("a.csv", f"業務の名称,所管課\n{'あ' * 100},収納課\n同上,収納課\n同上,収納課\n".encode())
    books = importing.read_all([file])
    assert len(importing.interpret(registers.get("registry"), books, Options()).records) == 3
    monkeypatch.setattr(limits, "MAX_COPIED", 150)
    with pytest.raises(Unreadable, match="「同上」などで"):
        importing.interpret(registers.get("registry"), books, Options())
