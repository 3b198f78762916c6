"""Pasted text is what it looks like: the one function, and each reader of files."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from councils.minutes.importing.source import read_source
from nerima_core.administration.staff_moves.personnel_lists import read_file
from nerima_core.common.tables.writer import csv_bytes, xlsx_bytes
from nerima_core.common.text import search_key, strip_invisible
from nerima_core.exchange.importing.checks import read_all
from oversight.safeguards.imports import PERSON, read_lines

INVISIBLE = "\u00ad\u034f\u180e\u200b\u200c\u200d\u200e\u202e\u2060\u2062\u3164\ufeff\uffa0\U000e0041"


@pytest.mark.parametrize("character", INVISIBLE, ids=ascii)
def test_an_invisible_character_is_dropped_and_makes_no_other_name(character):
    text = f"{character}見本{character}データ A{character}B{character}"
    assert strip_invisible(text) == "見本データ AB"
    assert search_key(text) == search_key("見本データ AB")  # of a text that is stored already


@pytest.mark.parametrize("line_break", ["\r\n", "\r", "\v", "\f", "\u2028", "\u2029"], ids=ascii)
def test_a_line_break_is_one_character(line_break):
    assert strip_invisible(f"一{line_break}二") == "一\n二"


@pytest.mark.parametrize(
    "text",
    [
        "辻\U000e0100",
        "神\ufe00",
        "❤\ufe0f",
        "می\u200cخواهم",
        "क्\u200dष",
        "👩\u200d💻",
        "🏴\U000e0067\U000e007f",
        "　a\tb ",
    ],
    ids=ascii,
)
def test_what_a_script_needs_stays(text):
    assert strip_invisible(text) == text


def test_a_selector_or_joiner_with_nothing_to_act_on_is_dropped():
    assert strip_invisible("\ufe0f\u200b\U000e0100 \ufe0f辻\U000e0100\U000e0100→\u200d次") == " 辻\U000e0100→次"


@given(st.text(INVISIBLE + "\r\n\v あ辻ی👩\ufe0f\U000e0100", max_size=8))
def test_once_is_enough(text):
    assert strip_invisible(strip_invisible(text)) == strip_invisible(text)


HEADER, ROWS = (
    ["\ufeff職員\u200b番号", "氏名", "新所属"],
    [["\u200b", "", ""], ["10\u200d01", "見本\u2060太郎", "収納課"]],
)


@pytest.mark.parametrize("name", ["a.csv", "a.xlsx"])
def test_every_reader_of_tables_takes_cells_as_they_look(db, name):
    content = xlsx_bytes(HEADER, ROWS) if name == "a.xlsx" else csv_bytes(HEADER, ROWS, "utf-8").content
    (book,) = read_all([(name, content)])  # of every register
    assert [row.cells for row in book.sheets[0].rows] == [
        ["職員番号", "氏名", "新所属"],
        ["1001", "見本太郎", "収納課"],
    ]
    assert [dict(line.cells) for line in read_lines(name, content, PERSON).rows] == [
        {"number": "1001", "name": "見本太郎"}
    ]
    assert [(row["number"], row["name"]) for row in read_file(name, content)[0]] == [("1001", "見本太郎")]


def test_minutes_are_read_as_they_look():
    assert read_source("開\u2060会\v\u200d\u2028閉会".encode()).lines == [(1, "開会"), (3, "閉会")]
