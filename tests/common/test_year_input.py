"""年度 as people type it."""

from datetime import date

import pytest

from nerima_core.common.year_input import parse_year, requested_year


def test_a_year_is_read_in_both_calendars():
    for text in ("2019", "２０１９年度", "令和元年度", "平成31年度", "r1", "H.31", "令和 1 年", "令和元（2019）年度"):
        assert parse_year(text) == 2019, text


def test_what_names_no_single_year_is_refused():
    for text in (
        "",
        "3",
        "3年度",
        "令和0年度",
        "平成40年度",
        "令和3年度（2020）",
        "令和4年3月",
        "1872",
        "9999",
        "9" * 5000,
    ):
        with pytest.raises(ValueError, match="年度として読み取れません"):
            parse_year(text)


def test_a_page_shows_no_year_that_has_not_begun():
    assert requested_year("2025", date(2025, 4, 1)) == (2025, "")
    assert requested_year("2025", date(2025, 3, 31)) == (None, "令和7年度は、まだ始まっていません。")
