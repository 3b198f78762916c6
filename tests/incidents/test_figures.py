"""件数・人数: read with their units, written back alike, and never added over units."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from incidents.cases.figure_type import Figure
from incidents.cases.figures import UNITS, parse, read, unknown
from incidents.cases.figures import words as in_words
from incidents.duties.facts import persons_of
from incidents.models import Certainty, Counted, Quantity
from incidents.models.quantities import total_persons


@pytest.mark.parametrize(
    ("typed", "figures"),
    [
        ("2名分", [Figure(2, "名分")]),
        ("２名分", [Figure(2, "名分")]),
        ("2人", [Figure(2, "名分")]),
        ("1,234名分", [Figure(1234, "名分")]),
        ("約100件", [Figure(100, "件", "", Certainty.ABOUT)]),
        ("101名分以上", [Figure(101, "名分", "", Certainty.AT_LEAST)]),
        ("1,450名分以下", [Figure(1450, "名分", "", Certainty.AT_MOST)]),
        ("約1,450名分の一部", [Figure(1450, "名分", "", Certainty.AT_MOST_ABOUT)]),
        ("4通最大で30人", [Figure(4, "通"), Figure(30, "名分", "", Certainty.AT_MOST)]),
        ("30名（児童4名）、2通", [Figure(30, "名分"), Figure(4, "名分", "児童", is_breakdown=True), Figure(2, "通")]),
        ("発信履歴28件", [Figure(28, "件", "発信履歴")]),
        ("発信履歴\t28\t件", [Figure(28, "件", "発信履歴")]),
        ("延べ120名分", [Figure(120, "名分", "", Certainty.EXACT, True)]),
        ("利用者延べ約120人", [Figure(120, "名分", "利用者", Certainty.ABOUT, True)]),
        ("予約12件", [Figure(12, "件", "予約")]),
        ("誓約3件", [Figure(3, "件", "誓約")]),
        ("予約約12件", [Figure(12, "件", "予約", Certainty.ABOUT)]),
        ("1名分\n\n1件", [Figure(1, "名分"), Figure(1, "件")]),
        ("", []),
        ("8世帯11名分", [Figure(8, "世帯"), Figure(11, "名分")]),
        ("37件・911名分", [Figure(37, "件"), Figure(911, "名分")]),
        ("37件,1,911名", [Figure(37, "件"), Figure(1911, "名分")]),
        ("郵便物1通（3名分）", [Figure(1, "通", "郵便物"), Figure(3, "名分")]),
        ("児童3名 保護者2名", [Figure(3, "名分", "児童"), Figure(2, "名分", "保護者")]),
        ("2部署計約30人", [Figure(2, "部署"), Figure(30, "名分", "", Certainty.ABOUT)]),
        ("8世帯計11名", [Figure(8, "世帯"), Figure(11, "名分")]),
        ("USBメモリ1本および3社分", [Figure(1, "本", "USBメモリ"), Figure(3, "社")]),
        ("申請書・名簿5ファイル", [Figure(5, "ファイル", "申請書・名簿")]),
        ("1.2万件程度", [Figure(12_000, "件", "", Certainty.ABOUT)]),
        ("1万2千名", [Figure(12_000, "名分")]),
        ("件数不明", [unknown()]),
        ("A4用紙3枚", [Figure(3, "枚", "A4用紙")]),
        ("不明（調査中）", [unknown()]),
        ("調査中", [unknown()]),
        ("5件（人数は調査中）", [Figure(5, "件"), unknown("名分")]),
        ("氏名（2名分）", [Figure(2, "名分", "氏名")]),
        ("名簿（2名分）", [Figure(2, "名分", "名簿")]),
        ("対象者数は不明", [unknown("名分")]),
        ("2箱（人数不明）", [Figure(2, "箱"), unknown("名分")]),
        ("件数・人数不明", [unknown("名分")]),
        ("差出人不明の郵便3通", [Figure(3, "通", "差出人不明の郵便")]),
    ],
)
def test_figures_are_read_as_people_write_them(typed, figures):
    assert parse(typed) == figures


@pytest.mark.parametrize(
    ("typed", "words"),
    [
        ("36", "単位がありません"),
        ("数名分", "読めません"),
        ("0名分", "1以上"),
        ("1000000000名分", "以下"),
        ("約5名分以上", "どちらか"),
        ("-3名分", "読めません"),
        ("3 5名", "読めません"),
        ("2～3名", "読めません"),
        ("10名未満", "読めません"),
        ("最大5名分以上", "どちらか"),
        ("3月分", "読めません"),
        ("第2庁舎", "読めません"),
        ("宛先不明", "読めません"),
        ("3名分（氏名）", "読めません"),
    ],
)
def test_what_is_no_figure_with_a_unit_is_refused_in_words(typed, words):
    with pytest.raises(ValueError, match=words):
        parse(typed)


@pytest.mark.parametrize(
    ("typed", "stored", "unused"),
    [
        ("氏名、住所（2名分）", "2名分", "氏名、住所"),
        ("氏名・住所\n（3名分）", "3名分", "氏名・住所"),
        ("3名分（氏名）", "3名分", "氏名"),
        ("30名（うち児童4名）", "30名分", "うち児童4名"),
        ("100人以上1,000人未満", "100名分以上", "100人以上1,000人未満"),
        ("2～3", "2件以上", "2～3"),
        ("10名未満", "最大9名分", "10名未満"),
        ("1,000人超", "1,001名分以上", ""),
        ("約100件（調査中）", "約100件", "調査中"),
    ],
)
def test_an_import_takes_the_count_and_names_the_rest(typed, stored, unused):
    (figure,), rest = read(typed, "件")
    assert (in_words(figure), rest) == (stored, unused)


@given(
    st.integers(1, 999_999_999),
    st.sampled_from([unit for unit in UNITS if unit not in ("名", "人", "人分", "世帯分")]),
    st.sampled_from([one for one in Certainty if one != Certainty.UNKNOWN]),
    st.sampled_from(["", "発信履歴", "写真", "予約", "契約"]),
    st.booleans(),
)
def test_a_figure_reads_back_as_it_is_written(value, unit, certainty, of_what, is_gross):
    row = Quantity(value=value, unit=unit, certainty=certainty, of_what=of_what, is_gross=is_gross)
    assert parse(str(row)) == [Figure(value, unit, of_what, certainty, is_gross)]


def test_an_unknown_number_leaves_a_total_and_the_number_of_persons_open():
    rows = [Quantity(**one._asdict()) for one in parse("3名分、人数不明、名簿件数不明")]
    assert [str(row) for row in rows] == ["3名分", "人数不明", "名簿件数不明"]
    assert total_persons(rows).words == "3名分以上"
    assert (persons_of(rows).least, persons_of(rows).most, persons_of(rows[1:])) == (3, None, None)


def test_a_figure_that_counts_persons_twice_is_not_added_to_one_of_persons():
    rows = [Quantity(value=36, unit="名分"), Quantity(value=120, unit="名分", is_gross=True)]
    assert total_persons(rows).words == "36名分"


def test_what_was_handled_is_never_added_to_what_was_affected():
    rows = [Quantity(value=276, unit="名分", counted=Counted.HANDLED), Quantity(value=36, unit="名分")]
    assert total_persons(rows).words == "36名分"
