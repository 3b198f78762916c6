"""経緯の印字: the rows of the sources; for any timeline days are found again, the order is kept, nothing is lost."""

from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from incidents.timeline.printed_rows import Entry, by_column, in_order, read, written
from nerima_core.common import wareki
from nerima_core.common.wareki import BLANK, PartialDate, Precision

DAYS = st.dates(date(2012, 1, 1), date(2030, 12, 31))
WORDS = st.text(st.characters(categories=["Lo", "Nd"]), min_size=1, max_size=12)
ENTRIES = st.lists(
    st.builds(
        Entry,
        st.one_of(st.just(BLANK), DAYS.map(PartialDate.of), DAYS.map(lambda day: month(day.year, day.month))),
        st.sampled_from(["", "午後3時", "午前9時30分"]),
        WORDS,
    ),
    max_size=12,
)


def month(year, number):
    first = date(year, number, 1)
    return wareki.parse(f"{first.year}年{number}月")


def of(*lines):
    return [Entry(wareki.parse(day) if day else BLANK, time, text) for day, time, text in lines]


def test_a_column_leaves_the_year_out_below_a_day_of_that_year():
    entries = of(
        ("令和2年6月", "", "一"),
        ("令和2年8月", "", "二"),
        ("令和3年11月19日", "", "三"),
        ("令和3年11月30日", "", "四"),
        ("", "", "五"),
        ("令和3年12月3日", "", "六"),
        ("令和3年12月3日", "", "七"),
        ("令和4年1月24日", "", "八"),
    )
    whens = [row.when for row in by_column(entries)]
    assert whens == ["令和2年6月", "8月", "令和3年11月19日", "11月30日", "", "12月3日", "12月3日", "令和4年1月24日"]


@pytest.mark.parametrize("day", ["令和3年度", "令和3年"])
def test_a_year_alone_is_never_left_out(day):
    entries = of((day, "", "一"), ("令和3年5月1日", "", "二"))
    assert [row.when for row in by_column(entries)] == [day, "令和3年5月1日"]


@given(ENTRIES)
def test_the_days_of_a_column_are_read_back_from_what_is_printed(entries):
    above = BLANK
    for entry, row in zip(entries, by_column(entries), strict=True):
        if row.when:
            found = wareki.parse(row.when, after=above or None)
            assert (found.start, found.end) == (entry.day.start, entry.day.end)
        else:
            assert not entry.day
        above = entry.day or above


@given(ENTRIES)
def test_every_line_is_printed_once_in_its_order(entries):
    rows = [row for row in by_column(entries) if not row.is_day]
    assert [row.text.split("　")[-1] for row in rows] == [entry.text for entry in entries]


@given(ENTRIES)
def test_rows_are_read_back_as_they_are_written(entries):
    rows = by_column(entries)
    assert read(written(rows)) == rows


@given(ENTRIES)
def test_ordering_keeps_every_line_and_each_day_with_its_own(entries):
    ordered = in_order(entries)
    assert sorted(ordered, key=repr) == sorted(entries, key=repr)
    starts = [entry.day.start for entry in ordered if entry.day]
    assert starts == sorted(starts)
    assert in_order(ordered) == ordered


def test_a_line_without_a_day_moves_with_the_line_above_it():
    late, follows, early = of(("令和3年12月3日", "", "後"), ("", "", "続き"), ("令和3年12月1日", "", "先"))
    assert in_order([late, follows, early]) == [early, late, follows]


def test_a_line_break_in_an_event_begins_a_row_without_a_day():
    rows = by_column([Entry(wareki.parse("令和3年12月3日"), "", "一行目\r\n二行目")])
    assert [(row.when, row.text) for row in rows] == [("令和3年12月3日", "一行目"), ("", "二行目")]
    assert wareki.parse("令和3年12月3日").precision == Precision.DAY
