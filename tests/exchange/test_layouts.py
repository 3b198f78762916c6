"""The operations that the reader proposes, and those of the clerk."""

import pytest

from nerima_core.exchange.importing import saved_mappings
from nerima_core.exchange.importing.operations import Operation, Range
from tests.exchange.test_reading import CLEAN, HEAD, ROWS, book, cells, text, understood

pytestmark = [pytest.mark.django_db, pytest.mark.quick]  # a register's columns include its custom fields

ITEMS = [*HEAD, "記録項目"]
CONTRACT = ["No", "業務の名称", "所管課", "委託の内容", "委託先", "委託期間"]


def told(*said):
    """「carry B」, 「-leave 3」 for an undo."""
    parts = (one.partition(" ") for one in said)
    return [Operation(kind.lstrip("-"), Range.parse(where), undoes="-" in kind).as_json() for kind, _, where in parts]


def column(label, file, **options):
    return [row.get(label) for row in cells(file, **options)]


def asked(file, **options):
    found = understood(file, **options)
    questions = [question for record in found.records for question in record.questions]
    return [question.is_risky for question in (*questions, *(one.question for one in found.loose))]


@pytest.mark.parametrize("typed", ["A6:G6", "6", "6:8", "B", "B:D", "B4:B", "C3", ""])
def test_a_range_is_written_as_it_is_read(typed):
    assert str(Range.parse(typed)) == typed
    assert Range.parse(typed.lower().replace(":", "：")) == Range.parse(typed)


@pytest.mark.parametrize("typed", ["6A", "0", "A1:B2:C3", "ZZ", "収納課"])
def test_what_is_no_range_is_refused(typed):
    with pytest.raises(ValueError, match="範囲は"):
        Range.parse(typed)


def hide_row_2(sheet):
    sheet.row_dimensions[2].hidden = True


@pytest.mark.parametrize(
    "file",
    [
        text(HEAD, ["甲", "収納課", "R3.4.1"], ["乙", "", "R3.4.1"], ["丙", "税務課", "R3.4.1"], ["丁", "", "R3.4.1"]),
        book(
            [
                HEAD,
                ["", "収納課"],
                ["甲", "", "R3.4.1"],
                ["乙", "", "R3.4.1"],
                ["", "税務課"],
                *[[n, "", "R3.4.1"] for n in "丙丁"],
            ]
        ),
        book(
            [
                HEAD[::2],
                ["【収納課】"],
                ["甲", "R3.4.1"],
                ["乙", "R3.4.1"],
                ["【税務課】"],
                ["丙", "R3.4.1"],
                ["丁", "R3.4.1"],
            ]
        ),
        book(
            list(
                zip(
                    HEAD,
                    ["甲", "収納課", "R3.4.1"],
                    ["乙", "", "R3.4.1"],
                    ["丙", "税務課", "R3.4.1"],
                    ["丁", "", "R3.4.1"],
                    strict=True,
                )
            )
        ),
        book(
            [
                HEAD,
                ["旧", "収納課", "R3.4.1"],
                ["甲", "", "R3.4.1"],
                ["乙", "", "R3.4.1"],
                ["丙", "税務課", "R3.4.1"],
                HEAD,
                ["丁", "税務課", "R3.4.1"],
            ],
            change=hide_row_2,
        ),
    ],
)
def test_a_department_said_once_holds_for_the_rows_below(file):
    assert list(zip(column(HEAD[0], file), column(HEAD[1], file), strict=True)) == [
        ("甲", "収納課"), ("乙", "収納課"), ("丙", "税務課"), ("丁", "税務課"),
    ]  # fmt: skip
    assert asked(file) == []


def test_a_gap_is_not_filled_where_the_table_repeats_its_departments_and_a_single_one_is_asked_about():
    file = text(HEAD, ["甲", "収納課", "R3.4.1"], ["乙", "収納課", "R3.4.1"], ["丙", "", "R3.4.1"])
    assert column("所管課", file) == ["収納課", "収納課", ""]
    assert column("所管課", file, operations=told("carry B")) == ["収納課"] * 3
    single = text(HEAD, ["甲", "収納課", "R3.4.1"], ["乙", "", "R3.4.1"])
    assert (column("所管課", single), asked(single)) == (["収納課"] * 2, [False])
    assert (column("所管課", single, operations=told("-carry B")), asked(single, operations=told("-carry B"))) == (
        ["収納課", ""],
        [],
    )


@pytest.mark.parametrize(
    "file",
    [
        text(ITEMS, [*ROWS[0], "氏名"], ["", "", "", "病歴"], [*ROWS[1], "住所"], ["", "", "", "所得"]),
        book([ITEMS, [*ROWS[0], "氏名"], ["", "", "", "病歴"], [*ROWS[1], "住所"], ITEMS, ["", "", "", "所得"]]),
        book(
            [
                *zip(ITEMS, [*ROWS[0], "氏名"], strict=True),
                ["", "病歴"],
                *zip(ITEMS, [*ROWS[1], "住所"], strict=True),
                ["", "所得"],
            ]
        ),
        book(
            [HEAD, ROWS[0], ["記録項目", "業務の目的"], ["氏名\n病歴", "受付"]],
            [HEAD, ROWS[1], ["記録項目", "業務の目的"], ["住所\n所得", "受付"]],
        ),
    ],
)
def test_an_entry_goes_on_in_the_rows_below(file):
    assert column("記録項目", file) == ["氏名\n病歴", "住所\n所得"]


def test_the_further_rows_of_an_entry_that_is_left_out_go_with_it():
    rows = [ITEMS, [*ROWS[0], "氏名"], [*ROWS[1], "住所"], ["", "", "", "病歴"]]
    assert column("記録項目", book(rows, change=lambda sheet: setattr(sheet.row_dimensions[3], "hidden", True))) == [
        "氏名"
    ]


def test_a_contract_over_two_rows_and_a_business_said_once():
    file = book([
        CONTRACT,
        ["1", "見本税", "収納課", "封入", "見本印刷", "自 R7.4.1"],
        ["", "", "", "および発送", "東京都見本市本町1-1", "至 R8.3.31"],
        ["2", "", "", "入力", "見本電算", "R7.4.1"],
    ])  # fmt: skip
    first, second = cells(file, code="outsourcings")
    assert (first["委託の内容"], first["開始年月日"]) == ("封入\nおよび発送", "自 R7.4.1\n至 R8.3.31")
    assert (second["業務の名称"], second["所管課"]) == ("見本税", "収納課")


@pytest.mark.parametrize("further", [["1", "見本講座", "収納課", "H28.4.1"], ["1", "", "", ""], ["", "〃", "〃", "〃"]])
def test_a_further_row_may_repeat_its_entry(further):
    rows = [["No", *ITEMS], ["1", *ROWS[0], "氏名"], [*further, "病歴"], ["2", *ROWS[1], ""]]
    assert cells(book(rows)) == [CLEAN[0] | {"記録項目": "氏名\n病歴"}, CLEAN[1] | {"記録項目": ""}]


def test_a_row_of_texts_without_a_date_continues_a_numbered_incident_and_is_asked_about_otherwise():
    rows = [
        ["No", "発生日", "種別", "内容", "原因"],
        ["1", "R6.5.1", "紛失", "名簿を", "不注意"],
        ["", "", "", "紛失", "多忙"],
    ]
    assert column("内容", book(rows), code="incidents") == ["名簿を\n紛失"]
    assert asked(book([row[1:] for row in rows]), code="incidents") == [False]


@pytest.mark.parametrize(
    ("title", "department"), [("所管課：収納課", "収納課"), ("【収納課】", "収納課"), ("情報公開課", None)]
)
def test_a_title_gives_the_department_unless_it_may_be_the_author(title, department):
    assert column("所管課", book([[title], HEAD[::2], ROWS[0][::2]])) == [department]


@pytest.mark.parametrize("corner", ["", "区分＼年度"])
def test_years_are_known_without_a_heading(corner):
    rows = [
        [corner, "単位", "平成19年度", "平成20年度", "合計"],
        ["開示請求", "件", "12", "15", "27"],
        ["審査請求", "件", "0", "1", "1"],
    ]
    assert [(row["年度"], row["開示等請求の件数"]) for row in cells(book(rows), code="yearly_figures")] == [
        ("平成19年度", "12"), ("平成20年度", "15"),
    ]  # fmt: skip


def test_a_row_that_may_be_anything_is_asked_about_and_answered_by_an_operation():
    file = book([[*HEAD, "変更年月日", "廃止年月日"], ROWS[0], ["", "", "", "", "R2.4.1"], ROWS[1]])
    assert asked(file) == [True]
    assert column("廃止年月日", file, operations=told("continue 3")) == ["R2.4.1", ""]
    assert column("廃止年月日", file, operations=told("leave 3")) == ["", ""]
    assert asked(text(HEAD, ["見本", "講座", "収納課", "R3.4.1"])) == [True]


def test_a_form_keeps_what_stands_beside_or_under_its_items_out_of_them():
    rows = [
        ["事務の名称", "見本", "整理番号", "12"],
        ["所管課", "収納課", "電話", "1234"],
        ["登録年月日", "R3.4.1"],
        ["後で確認する"],
    ]
    found = understood(book(rows))
    assert found.records[0].cells == dict(zip(HEAD, ("見本", "収納課", "R3.4.1"), strict=True))
    assert (found.left_aside, asked(book(rows))) == (["整理番号", "電話"], [False])
    assert asked(book([["事務の名称", "見本", "控え"], *rows[1:3]])) == [True]
    under = [[one] for pair in zip(ITEMS, [*ROWS[0], "氏名"], strict=True) for one in pair]
    assert cells(book(under)) == [CLEAN[0] | {"記録項目": "氏名"}]


@pytest.mark.parametrize(
    ("header", "uses", "holds", "questions"),
    [
        (["所管課", "申請課"], "乙課", "甲課", []),
        (["所管課", "保有課"], "甲課", "乙課", []),
        (["所管課", "担当課"], "甲課", "乙課", [True]),
        (["所管課", "所管課"], "甲課", "乙課", [True]),
    ],
)
def test_which_of_two_departments_uses_is_read_from_the_headings_or_asked(header, uses, holds, questions):
    file = text([*header, "利用目的"], ["甲課", "乙課", "案内"])
    [row] = cells(file, code="out_of_purpose_uses")
    assert (row["目的外利用する所管課"], row["目的外利用させる所管課"]) == (uses, holds)
    assert asked(file, code="out_of_purpose_uses") == questions


def test_what_the_reader_did_can_be_undone_on_any_range():
    file = book([["一覧"], HEAD, ["例：見本", "収納課", "R3.4.1"], *ROWS])
    assert cells(file) == CLEAN
    assert len(cells(file, operations=told("-leave 3"))) == 3
    assert column("所管課", file, operations=told("leave B5", "-carry B")) == ["収納課", ""]
    assert cells(file, operations=told("leave 4:5", "- 5")) == CLEAN[1:]
    turned = text(*zip(HEAD, *ROWS, strict=True))
    assert understood(turned, operations=told("-swap")).labels != HEAD


def test_operations_hold_for_the_next_file_by_what_its_rows_are_and_not_by_where_they_stand():
    head, line, foot = [*HEAD, "廃止年月日"], ["", "", "", "R5.4.1"], ["担当者確認済 2件"]
    first = understood(book([head, ROWS[0], line, ROWS[1], foot]), operations=told("continue 3", "leave 5"))
    later = book(
        [head, *ROWS, ["見本給付", "保育課", "R3.4.1"], ["見本貸付", "住宅課", "R3.4.1"], line, ["担当者確認済 4件"]]
    )
    assert column("廃止年月日", later, operations=saved_mappings.reusable_operations(first)) == ["", "", "", "R5.4.1"]
