"""Where a word and its reading stand, and that the suggestions and the search agree on it. All people are made up."""

from functools import cache

import pytest

from files.blackout.suggestions import Known, suggest
from files.blackout.texts import read_pages, text_in
from files.blackout.words import occurrences, readings
from tests.files.blackout.pages import given, pdf, read

UPRIGHT = '<div style="position: absolute; top: {}pt; left: {}pt; line-height: {}; font-size: {}pt">{}</div>'


@cache
def page_of(name):
    (page,) = read_pages(given(name), [1], ocr=False)
    return page


def upright(text, left, top=0, pitch=1, size=11):
    return UPRIGHT.format(top, left, pitch, size, "<br>".join(text))


def ruby(word, kana):
    over = "position: absolute; top: -5pt; left: -2em; right: -2em; font-size: 5pt; line-height: 1; text-align: center"
    base = "position: relative; display: inline-block; line-height: 1"
    return f'<span style="{base}">{word}<span style="{over}">{kana}</span></span>'


def hidden(page):
    return [(one.text, text_in(page, one.boxes)) for one in suggest([page], Known())]


def read_as(page, word):
    return ["".join(one.text for one in readings(page, place)) for place in occurrences(page, word)]


def test_ruby_brackets_and_a_kana_line_are_suggested_with_their_names():
    assert hidden(page_of("3-furigana")) == [
        ("見本沢千鶴", "ミホンザワチヅル見本沢千鶴"),
        ("見本田浩二", "見本田浩二ミホンダコウジ"),
        ("ﾐﾎﾝﾉﾕｳｺ", "ﾐﾎﾝﾉﾕｳｺ"),
        ("見本野優子", "ﾐﾎﾝﾉﾕｳｺ見本野優子"),
    ]
    assert [read_as(page_of("3-furigana"), word) for word in ("千鶴", "同席")] == [["チヅル"], [""]]


def test_spaced_and_upright_names_are_suggested_whole_and_found():
    page, names = page_of("8-spaced-names"), ["見本花子", "見本次郎", "見本次郎", "見本花代", "見本三郎", "見本花代"]
    assert hidden(page) == [(name, name) for name in names]
    for name in names:
        assert [text_in(page, one.boxes) for one in occurrences(page, name)] == [name] * names.count(name)
    assert occurrences(page, "代花") == []


@pytest.mark.parametrize(
    ("lines", "names"),
    [
        (["山　田　太　郎", "佐　藤　花　子", "鈴　木　一　郎", "高　橋　和　美", "田　中　健　二"], None),
        (["山　　田　　さ　　く　　ら"], None),
        (["届出人　森　　太　郎　様"], ["森太郎"]),
        (["鈴　佐　山", "木　藤　田", "一　花　太", "郎　子　郎"], ["鈴木一郎", "佐藤花子", "山田太郎"]),
    ],
)
def test_a_grid_of_letters_is_read_in_the_direction_that_gives_names(lines, names):
    assert [text for text, _ in hidden(read(*lines))] == (names or [line.replace("　", "") for line in lines])


def test_a_word_is_not_read_down_through_prose():
    assert occurrences(read("水田の脇に", "車中の人が"), "田中") == []


@pytest.mark.parametrize("turn", [0, 90], ids=["horizontal", "vertical"])
@pytest.mark.parametrize(
    ("lines", "reading"),
    [
        (["山田太郎さん（やまだ　たろう、45歳）が来た。"], "やまだたろう"),
        (["ヤマダタロウ（山田太郎）が来た。"], "ヤマダタロウ"),
        (["本日の午後に窓口へ来た方は山田太郎（ヤマ", "ダタロウ）である。"], "ヤマダタロウ"),
        (["フリガナ　　　ヤマダ　タロウ", "氏　　名　　　山田　太郎"], "ヤマダタロウ"),
        (["氏名：山田太郎", "ふりがな：やまだたろう"], "やまだたろう"),
        (["氏名　山田太郎　フリガナ　ヤマダタロウ"], "ヤマダタロウ"),
        (["氏名　　　　　　フリガナ", "佐藤花子　　　　サトウハナコ", "山田太郎　　　　ヤマダタロウ"], "ヤマダタロウ"),
        (["フリガナ　　　ヤマダ", "氏名　　　　　山田太郎", "フリガナ　　　サトウ", "氏名　　　　　佐藤"], "ヤマダ"),
        (["山田　太郎　ヤマダ　タロウ"], "ヤマダタロウ"),
        (["フリガナ　　ヤ　　マ　　ダ　　タ　　ロ　　ウ", "氏名　　　　山田太郎"], "ヤマダタロウ"),
        (["山田太郎（ケアマネ）が来た。"], ""),
        (["山田太郎の職業（パート）を聞いた。"], ""),
        (["ありがとう", "山田太郎"], ""),
    ],
)
def test_what_is_a_reading_and_what_is_not(lines, reading, turn):
    assert read_as(read(*lines, turn=turn), "山田太郎") == [reading]


def test_ruby_stands_beside_upright_names_and_does_not_part_a_wrapped_one():
    wrapped = f"本日の午後に窓口へ来たのは隣に住む{ruby('山田', 'やまだ')}<br>"
    wrapped += f"{ruby('太郎', 'たろう')}{ruby('本人', 'ほんにん')}である。"
    columns = upright("佐藤花子", 60, 60) + upright("さとうはなこ", 72, 62, 1.2, 5)
    columns += upright("鈴木一郎", 120, 60, 1.8) + upright("すずきいちろう", 132, 64, 2, 5)
    (page,) = read_pages(pdf(f'<div style="line-height: 2">{wrapped}</div>{columns}'), [1], ocr=False)
    found = [read_as(page, name) for name in ("山田太郎", "佐藤花子", "鈴木一郎")]
    assert found == [["やまだたろう"], ["さとうはなこ"], ["すずきいちろう"]]
    assert {"山田太郎", "佐藤花子", "鈴木一郎"} <= {text for text, _ in hidden(page)}
