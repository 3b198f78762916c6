"""経緯の読み取り: a line is a day, a time and what happened; nothing that was typed is lost."""

from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from incidents.timeline.chronicle_reading import read
from nerima_core.common.wareki import PartialDate, format_date, parse


def told(text, after="令和3年11月30日"):
    found = read(text, PartialDate.of(date(2021, 11, 30)) if after else PartialDate(None, None, "blank", ""))
    assert not found.faults
    return [(line.day.display(dense=True), line.time, line.text) for line in found.lines]


def test_the_course_of_a_case_is_read_as_people_type_it():
    assert told(
        "令和2年6月\tリーフレットの配布等を開始\n"
        "8月　各校に通知\n"
        "R3.11.30 午後4時40分 保護者からの連絡で判明\n"
        "　276名から提出を受ける（12月2日時点）\n"
        "１２／１ 午前10時～正午　会議\n"
        "\t午後７時30分頃から翌日\t見守り\n"
        "12月3日（金）謝罪文\n"
        "2021/12/9 夕方 返却\n"
    ) == [
        ("R2.6", "", "リーフレットの配布等を開始"),
        ("R2.8", "", "各校に通知"),
        ("R3.11.30", "午後4時40分", "保護者からの連絡で判明"),
        ("R3.11.30", "", "276名から提出を受ける（12月2日時点）"),
        ("R3.12.1", "午前10時～正午", "会議"),
        ("R3.12.1", "午後７時30分頃から翌日", "見守り"),
        ("R3.12.3", "", "謝罪文"),
        ("R3.12.9", "夕方", "返却"),
    ]


@pytest.mark.parametrize(
    "text", ["3年生の保護者から連絡", "8月分の通知を回収", "1日かけて捜索", "午後4時に連絡", "24名分を回収"]
)
def test_words_that_only_begin_like_a_date_or_a_time_are_text(text):
    assert told(f"R3.12.1 {text}\n{text}") == [("R3.12.1", "", text)] * 2


def test_a_line_about_several_days_stands_on_the_first_and_keeps_its_words():
    (line,) = read("12月22日～23日 封入した", PartialDate.of(date(2021, 12, 1))).lines
    assert (line.day.start, line.text) == (date(2021, 12, 22), "12月22日～23日 封入した")


def test_a_date_alone_is_the_day_of_the_lines_under_it():
    assert told("R3.12.1\n午前10時 会議\n返却") == [("R3.12.1", "午前10時", "会議"), ("R3.12.1", "", "返却")]


def test_a_date_without_a_year_is_kept_with_its_year():
    (line,) = read("12/1 通知", PartialDate.of(date(2021, 11, 30))).lines
    assert line.day.text == "令和3年12月1日（水）"


@pytest.mark.parametrize(
    ("since", "above", "today", "typed", "meant"),
    [
        ("R8.12.25", "R8.12.28", "R9.1.7", "1.4", "R9.1.4"),
        ("R8.12.25", "R8.12.28", "R9.1.7", "1月5日（火）", "R9.1.5"),
        ("R8.12.25", "R8.12.28", "R9.1.7", "4月末", "R9.4末"),
        ("R8.12.25", "R9.1.5", "R9.1.7", "12/20", "R8.12.20"),
        ("R8.4.1", "R8.12.28", "R9.1.7", "5/10", "R8.5.10"),
        ("R8.1.10", "R8.1.10", "R8.12.20", "12/18", "R8.12.18"),
        ("R3.1.10", "R3.1.10", "R9.1.7", "9/1", "R3.9.1"),
        ("R3.11.19", "R3.11.30", "R9.1.7", "11/10", "R3.11.10"),
        ("R5.12.25", "R5.12.28", "R6.3.1", "2/29", "R6.2.29"),
    ],
)
def test_a_day_without_a_year_is_the_one_nearest_to_the_case(since, above, today, typed, meant):
    (line,) = read(f"{typed} 通知", parse(above), since=parse(since), today=parse(today).start).lines
    assert line.day.display(dense=True) == meant


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("保護者から連絡", "1行目：最初の行は、日付から"),
        ("R3.2.30 通知", "1行目：令和3年2月30日という日はありません"),
        ("R3.12.1 通知\n12月2日（月） 返却", "2行目：令和3年12月2日は木曜日です"),
        ("R3.12.1\nR3.12.2 返却", "1行目：日付の後に、内容がありません"),
        ("R3.12.1 午後4時", "1行目：時刻の後に、内容がありません"),
        ("R3.12.1 25:99 通知", "1行目：「25:99」という時刻はありません"),
        ("R3.12.1 午前10時〜25時 会議", "という時刻はありません"),
        ("R3.12.1 9時75分 会議", "という時刻はありません"),
        (f"R3.12.1 {'長' * 2001}", "2,000文字以内"),
    ],
)
def test_each_line_that_cannot_be_understood_is_named(text, words):
    (fault,) = read(text).faults
    assert words in fault


def test_a_day_before_the_one_above_is_told_but_taken():
    found = read("R3.12.28 通知\nR3.1.5 返却\nR3.1 配布\nR3.1.20 会議")
    assert [line.day.display(dense=True) for line in found.lines] == ["R3.12.28", "R3.1.5", "R3.1", "R3.1.20"]
    assert [words[:3] for words in found.doubts] == ["2行目"]


DAYS = st.dates(min_value=date(1990, 1, 1), max_value=date(2040, 12, 31))
STYLES = st.sampled_from(["long", "short", "weekday"])
TIMES = st.sampled_from(["", "午後4時40分", "10:15", "午前10時～正午", "午後７時30分頃から翌日", "夕方", "正午頃"])
# 「から」 at the beginning belongs to the time before it.
RESTS = st.text(st.sampled_from("保護者から連絡（12月2日時点）3年生/1、。 　"), max_size=30)
TOLD = st.builds(lambda first, rest: (first + rest).strip(), st.sampled_from("保護者連絡"), RESTS)
BLANKS = st.sampled_from([" ", "　", "\t", "  \t"])


@given(st.lists(st.tuples(DAYS, STYLES, TIMES, TOLD, BLANKS), min_size=1))
def test_what_is_written_line_by_line_is_read_alike_in_the_same_order(rows):
    text = "\n".join(
        blank.join(filter(None, [format_date(day, style), time, words])) for day, style, time, words, blank in rows
    )
    found = read(text)
    assert not found.faults
    assert [(line.day.start, line.time, line.text) for line in found.lines] == [
        (day, time, words) for day, _, time, words, _ in rows
    ]


@given(st.text(st.sampled_from("R3.12/1令和年月日時午後 　\t\n保護者（）")))
def test_whatever_is_typed_is_read_or_refused_in_words_and_no_text_is_lost(text):
    found = read(text, PartialDate.of(date(2021, 11, 30)))
    if not found.faults:
        assert all(line.text for line in found.lines)
        kept = "".join(line.time + line.text for line in found.lines)
        assert [letter for letter in kept if letter in "保護者"] == [letter for letter in text if letter in "保護者"]
