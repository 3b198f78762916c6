"""Headings in other municipalities' words."""

import io

import docx
import pytest

from nerima_core.exchange import registers
from nerima_core.exchange.importing import report
from nerima_core.exchange.importing.column_mapping import Headings
from nerima_core.exchange.options import Options
from tests.exchange.test_reading import NAME, book, cells, text, understood

pytestmark = [pytest.mark.django_db, pytest.mark.quick]  # a register's columns include its custom fields


@pytest.mark.parametrize(
    ("code", "heading", "label"),
    [
        ("outsourcings", "履行期間", "開始年月日"),
        ("outsourcings", "受注者名", "委託先"),
        ("outsourcings", "委託業務の概要", "委託の内容"),
        ("outsourcings", "委託料", ""),
        ("outsourcings", "担当者", ""),
        ("outsourcings", "再委託先", ""),
        ("incidents", "判明日時", "発覚日"),
        ("incidents", "流出した個人情報の項目", "個人情報の項目"),
        ("incidents", "公表日", ""),
        ("registry", "事業の名称", "業務の名称"),
        ("registry", "事務担当部署", "所管課"),
        ("registry", "要配慮個人情報の有無", "要注意情報"),
        ("out_of_purpose_uses", "保有課の事務の名称", "目的外利用させる業務の名称"),
        ("out_of_purpose_uses", "利用する事務の名称", "目的外利用する業務の名称"),
        ("departments", "課等名", "課"),
        ("yearly_figures", "個人情報取扱事務登録件数", "業務の登録数"),
    ],
)
def test_a_heading_in_other_words(code, heading, label):
    assert Headings(registers.get(code).resource().columns, {}).label_of(heading) == label


def test_whoever_is_provided_to_is_the_side_that_uses():
    upper, lower = ["保有課（提供元）", "", "利用課（提供先）", "", "利用の目的", "開始日"], ["課名", "事務の名称"] * 2
    rows = [upper, lower, ["戸籍課", "戸籍", "収納課", "収納", "調査", "R5.6.1"]]
    [row] = cells(book(rows, merges=["A1:B1", "C1:D1", "E1:E2", "F1:F2"]), code="out_of_purpose_uses")
    assert (row["目的外利用する所管課"], row["目的外利用させる業務の名称"]) == ("収納課", "戸籍")


def test_a_heading_within_an_item_of_a_form_has_its_value_beneath():
    kind, twin = "個人情報ファイルの種別", "令第21条第7項に該当するファイル"
    rows = [[NAME, "見本台帳"], ["所管課", "収納課"], [kind, "電算処理ファイル"], ["", twin], ["", "無"]]
    [row] = cells(book(rows, merges=["A3:A5"]), code="files")
    assert (row[kind], row[twin]) == ("電算処理ファイル", "無")


@pytest.mark.parametrize(("value", "aside"), [("約1,250人", []), ("保護者", ["対象"])])
def test_a_vague_heading_is_told_by_its_values(value, aside):
    file = text(["種別", "内容", "原因", "所管", "対象"], ["誤送付", "送付", "確認不足", "収納課", value], joint="\t")
    assert list(understood(file, code="incidents").left_aside) == aside


def test_each_paragraph_outside_a_form_is_quoted():
    document = docx.Document()
    document.add_paragraph("様式第1号（第3条関係）")
    table = document.add_table(2, 2)
    for row, texts in zip(table.rows, (("事務の名称", "見本助成"), ("所管課", "収納課")), strict=True):
        row.cells[0].text, row.cells[1].text = texts
    for words in ("助成は、年に1回とする。", "病歴も記録する。"):
        document.add_paragraph(words)
    document.save(out := io.BytesIO())
    [question] = report.column_questions(understood(("a.docx", out.getvalue())), Options())
    assert question.message == "表の外の文「助成は、年に1回とする。」「病歴も記録する。」は取り込みません。"
