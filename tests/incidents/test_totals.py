"""A total is never added to its parts, wherever a cell or a row puts it. No database."""

import pytest

from incidents.cases import figures
from incidents.importing import row_facts
from incidents.models import Quantity
from incidents.models.quantities import total_persons

ROW = {"内容": "見本の名簿を誤送付", "発生日": "R3.5.14"}


def persons(found):
    return total_persons([Quantity(**figure._asdict()) for figure in found]).words


@pytest.mark.parametrize(
    "cell",
    [
        "児童30名、保護者25名、計55名",
        "児童30名、保護者25名（合計55名）",
        "児童３０人　保護者２５人　合計：５５人",
        "児童30名と保護者25名の計55名",
        "児童30名、保護者25名、合わせて55名",
        "児童30名保護者25名総計55名",
        "児童30名\n保護者25名\n計55名",
        "児童30名\n保護者25名\n合計\n55名",
        "児童30名、保護者25名、55名（合計）",
        "児童30名、保護者25名（55名）",
        "30名、25名、計55名",
        "計55名、児童30名",
        "【合計】55名、児童30名、保護者25名",
        "総数55名（児童30名、保護者25名）",
        "対象者合計55名（児童30名）",
        "対象者55名（児童30名、保護者25名）",
        "児童30名、保護者25名、対象者計55名",
        "児童30名、保護者数不明、計55名",
        "男子10名、女子20名、小計30名、保護者25名、合計55名",
        "男子10名、女子20名、児童計30名、保護者25名",
        "児童30名（男子10名、女子20名）、保護者25名（父5名、母20名）",
        "児童30名（うち男子10名）、保護者25名、計55名",
        "20世帯、児童30名、保護者25名、計55名",
        "児童30名、保護者25名",
        "児童\n計30名\n保護者\n計25名",
        "庶務20名、会計35名",
    ],
)
def test_a_cell_counts_each_person_once(cell):
    found = figures.read(cell, "名分").value
    assert persons(found) == "55名分"
    assert persons(figures.parse(figures.listed(found))) == "55名分"


def test_the_parts_of_a_total_of_persons_are_its_breakdown():
    assert figures.listed(figures.parse("児童30名、保護者25名、計55名")) == "55名分（児童30名分、保護者25名分）"


@pytest.mark.parametrize(
    "text", ["児童30名、会員25名、うち重複5名、計50名", "50名分（児童30名分、会員25名分、うち重複5名分）"]
)
def test_parts_may_exceed_their_total_by_a_stated_overlap(text):
    assert figures.listed(figures.parse(text)) == "50名分（児童30名分、会員25名分、うち重複5名分）"


@pytest.mark.parametrize(
    ("cells", "stored", "unused"),
    [
        ({"件数": "郵送3件、窓口2件、計5件"}, "5件", "郵送3件、窓口2件"),
        ({"内容": "通知を誤送付（郵送3件、窓口2件）", "件数": "5"}, "5件", "郵送3件、窓口2件"),
        ({"件数": "合計5通（3通、2通）"}, "5通", "3通、2通"),
        ({"内容": "通知を誤送付（本庁3世帯、支所2世帯、計5世帯）"}, "5世帯", "本庁3世帯、支所2世帯"),
    ],
)
def test_a_total_in_another_unit_is_stored_alone_and_its_parts_are_noted(cells, stored, unused):
    row = row_facts.read(ROW | cells)
    assert figures.listed(row.told.figures) == stored
    assert [remark.facts for remark in row.remarks] == [{"unused": unused}]


@pytest.mark.parametrize(
    ("bracket", "cell"),
    [
        ("児童30名、保護者25名", "55"),
        ("児童30名", "55"),
        ("計55名", "児童30名"),
        ("児童30名、保護者25名、計55名", "55"),
        ("児童30名、保護者25名、計55名", "児童30名、保護者25名"),
    ],
)
def test_a_total_and_its_parts_may_be_in_different_columns(bracket, cell):
    row = row_facts.read(ROW | {"内容": f"名簿を誤送付（{bracket}）", "人数": cell})
    assert persons(row.told.figures) == "55名分"


@pytest.mark.parametrize(
    "cells",
    [
        {"人数": "児童30名、保護者25名（合計50名）"},
        {"人数": "児童30名、保護者25名、計55名、教員3名"},
        {"人数": "児童30名、計55名、合計60名"},
        {"内容": "名簿を誤送付（児童30名、保護者25名）", "人数": "50"},
    ],
)
def test_a_total_that_contradicts_its_parts_is_refused(cells):
    assert "合計と内訳が合いません" in str(row_facts.read(ROW | cells).faults["人数"])


@pytest.mark.parametrize(
    ("cell", "guesses"),
    [
        ("児童30名、保護者25名、総勢55名", [True]),
        ("児童30名、保護者25名、全員で55名", [True]),
        ("児童30名、保護者25名、以上55名", [True]),
        ("対象者55名、児童30名、保護者25名", [True]),
        ("児童30名、保護者25名、実人数50名", [True]),
        ("55名、内3名", [True]),
        ("55名、そのうち児童30名", [True]),
        ("本人1名、配偶者1名、子2名", [False]),
        ("対象者650名、送付先18名", []),
        ("55名、児童30名、保護者25名", []),
        ("55名、うち児童30名", []),
        ("外科3名、内科2名", []),
    ],
)
def test_an_added_count_that_may_be_a_total_or_a_part_is_asked_about_or_noted(cell, guesses):
    assert [remark.is_guess for remark in row_facts.read(ROW | {"人数": cell}).remarks] == guesses
