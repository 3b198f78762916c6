"""受付番号の読み取り: whatever the number looks like, it is the same request."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from disclosures.cases.numbers import Number, read
from nerima_core.common import fiscal_year
from nerima_core.common.wareki.eras import era_of_fiscal_year

years, serials = st.integers(1990, 2100), st.integers(1, 99_999)
WIDE = str.maketrans("0123456789-", "０１２３４５６７８９－")


@given(years, serials)
def test_every_usual_spelling_of_a_number_is_read(year, serial):
    era = era_of_fiscal_year(year)
    count = era.year_of(year)
    spellings = [
        f"{fiscal_year.label(year)}第{serial}号", f"{fiscal_year.label(year)}{serial}", f"{era.letter}{count}-{serial}",
        f" {era.letter.lower()}{count} {serial}号", f"{era.name}{count}年度第 {serial} 号", f"{year}-{serial}",
        f"{year}年度第{serial}号",
    ]  # fmt: skip
    for text in spellings:
        assert read(text) == read(text.translate(WIDE)) == Number(year, serial), text


@given(serials)
def test_a_number_alone_is_one_of_any_year(serial):
    assert read(str(serial)) == read(f"第{serial}号") == Number(None, serial)


@pytest.mark.parametrize("text", ["R3", "3年度", "令和3年度", "2021年度", "令和３年度"])
def test_a_year_alone_is_all_of_it(text):
    assert read(text) == Number(2021, None)


def test_a_year_without_an_era_is_of_the_newest_one():
    assert read("3-12") == Number(2021, 12)


@pytest.mark.parametrize("text", ["", "見本　花子", "R312", "第号", "12-", "1234567890", "3-12-5"])
def test_what_is_no_number_is_none(text):
    assert read(text) is None
