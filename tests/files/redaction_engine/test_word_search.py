"""Where a word and its reading stand, and that the suggestions and the search agree on it. All people are made up."""

from functools import cache

import pytest

from nerima_core.files.redaction_engine.layout import Layout
from nerima_core.files.redaction_engine.page_reader import read_pages
from nerima_core.files.redaction_engine.suggestions import KnownParties, suggest
from nerima_core.files.redaction_engine.word_search import matching_readings, near_matches, readings, word_at
from tests.files.redaction_engine.pages import given, occurrences, pdf, read, text_in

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
    return [(one.text, text_in(page, one.boxes)) for one in suggest([page], KnownParties())]


def read_as(page, word):
    return ["".join(one.text for one in readings(Layout(page), place)) for place in occurrences(page, word)]


def test_ruby_brackets_and_a_kana_line_are_suggested_with_their_names():
    assert hidden(page_of("3-furigana")) == [
        ("見本沢千鶴", "ミホンザワチヅル見本沢千鶴"),
        ("見本田浩二", "見本田浩二ミホンダコウジ"),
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


@pytest.mark.parametrize("gap", [1, 4], ids=["close", "apart"])
def test_a_word_is_found_over_the_end_of_a_line_in_either_of_two_columns(gap):
    left = ["このたびは御多用の中を見本", "坂進さんに御出席いただき、"]
    right = ["あわせて同席された方は、田", "中さんであることが分かる。"]
    page = read(*(one + "　" * gap + other for one, other in zip(left, right, strict=True)), "以上")
    for word in ("見本坂進", "田中"):
        assert [text_in(page, one.boxes) for one in occurrences(page, word)] == [word]
    assert occurrences(read("山田　　　課長", "中村　　　係長"), "田中") == []


@pytest.mark.parametrize(
    "lines",
    [
        ["株式会社　大西", "代表取締役　大西　和夫"],
        ["株式会社　大西", "代表　大西　和夫"],
        ["　　　　　株式会社　大西", "代表取締役　大西　和夫"],
        ["見本建設工業株式会社　大西", "代表　　　大西　　　和夫"],
    ],
)
def test_a_word_is_not_joined_to_the_middle_of_the_next_line(lines):
    assert [one.boxes[0].top for one in occurrences(read(*lines), "大西和夫")] == [36]  # the second line alone
    assert len(occurrences(page_of("company-over-name"), "大西和夫")) == 1


def test_an_upright_name_with_a_blank_is_one_word():
    page = page_of("upright-names")
    for name in ("野口誠", "林直子"):
        found = occurrences(page, name)
        assert [text_in(page, one.boxes) for one in found] == [name] * 3
        assert word_at(page, found[-1].boxes)[0] == name
        assert hidden(page).count((name, name)) == 3


@pytest.mark.parametrize("turn", [0, 90], ids=["horizontal", "vertical"])
@pytest.mark.parametrize(
    ("word", "lines", "found"),
    [
        ("大西直子", "犬西　直子、大酉直子、大西真子さん、大西直予", ["犬西直子", "大酉直子", "大西真子", "大西直予"]),
        ("大西直子", "大西．直子と大西直一子と大直子", ["大西．直子", "大西直一子", "大直子"]),
        ("大西直子", "立会人　大西　直\n立会人　山本　健一", ["大西直"]),
        ("大西直子", "大西直子さん、大西さん、大西和夫、小西真子", []),
        ("野口誠", "野口誡、野ロ　誠", ["野口誡", "野ロ誠"]),
        ("野口誠", "野口さんと野口課長。野口は", []),
        ("佐藤", "佐'藤、佐野、加藤、佐々藤", ["佐'藤"]),
    ],
)
def test_a_scan_has_near_matches_with_one_letter_wrong_missing_or_added(word, lines, found, turn):
    def near(how):
        return [one.text for one in near_matches(Layout(read(*lines.split("\n"), how=how, turn=turn)), word)]

    assert (near("ocr"), near("text")) == (found, [])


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
        (["山田太郎（ケースワーカー）が来た。"], ""),
        (["氏名　山田太郎　氏名カナ　ヤマダタロウ"], "ヤマダタロウ"),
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


@pytest.mark.parametrize(
    ("line", "reading", "found"),
    [
        ("名義　ﾐﾎﾝ ｷﾖｳｺ", "みほんきょうこ", ["ﾐﾎﾝｷﾖｳｺ"]),
        ("そしてみほん・きょうこらしい", "ミホンキョウコ", ["みほん・きょうこ"]),
        ("電話で「はやしです」と名乗った。", "ハヤシ", ["はやし"]),
        ("名義　ハヤシタロウ", "はやし", ["ハヤシ"]),
        ("草をはやしている。", "はやし", []),
        ("ハラスメントの相談", "はら", []),
    ],
)
def test_a_reading_is_found_in_any_kana_and_a_short_one_only_as_a_word(line, reading, found):
    assert [one.text for one in occurrences(read(line), reading, is_reading=True)] == found


def test_a_reading_is_suggested_away_from_its_name():
    pages = [read("見本沢千鶴（ミホンザワチヅル）さんが来た。"), read("表札にみほんざわちづるとある。")]
    assert [one.text for one in suggest(pages, KnownParties()) if one.page] == ["みほんざわちづる"]


def test_a_name_ends_before_its_bracket_and_a_label_is_no_name():
    assert hidden(read("佐藤　花子（はなこ）が話した。"))[0] == ("佐藤花子", "佐藤花子はなこ")
    form = read("氏名　　　　　山田　律子", "電話　　　　　なし", "氏名カナ　　　ヤマダ　リツコ", "区分　　　　　新規")
    assert hidden(form) == [("山田律子", "山田律子ヤマダリツコ")]


@pytest.mark.parametrize(
    ("line", "word", "found"),
    [
        ("口座名義　ﾐﾎﾝｻﾞﾜ ﾁﾂﾞﾙ", "見本沢　千鶴", ["ﾐﾎﾝｻﾞﾜﾁﾂﾞﾙ"]),
        ("表札にやまざき・きょうことある。", "山崎京子", ["やまざき・きょうこ"]),
        ("ミホンヒダマリリョウへ移った。", "見本ひだまり寮", ["ミホンヒダマリリョウ"]),
        ("名義　ヤマザキケイコ", "山崎京太", []),
        ("ささきほどの件", "佐々木", []),
    ],
)
def test_a_reading_that_stands_by_no_name_is_known_by_its_sound(line, word, found):
    page = read(line)
    assert [hit.text for kana in matching_readings(Layout(page), [word]) for hit in occurrences(page, kana)] == found


def test_the_sound_of_a_name_or_of_its_surname_is_suggested():
    pages = [read("見本橋誠さんが来た。"), read("電話では「みほんばし」と言った。", "宛名はミホンバシマコトとした。")]
    assert [one.text for one in suggest(pages, KnownParties())] == ["見本橋誠", "みほんばし", "ミホンバシマコト"]


@pytest.mark.parametrize(
    ("line", "name"),
    [
        ("見本川春子さんに伝えた。", "見本川春子"),
        ("窓口で見本島一郎が話した。", "見本島一郎"),
        ("先日森恵子さんが来た。", "森恵子"),
        ("当日林太郎さんが来た。", "林太郎"),
        ("父山田太郎が来た。", "山田太郎"),
        ("15日山田太郎が来た。", "山田太郎"),
    ],
)
def test_a_rare_surname_is_suggested_whole(line, name):
    assert [text for text, _ in hidden(read(line))] == [name]


def test_a_dot_between_the_halves_of_a_name_does_not_part_it():
    page = read("山田・太郎と中村")
    assert [len(occurrences(page, word)) for word in ("山田太郎", "田太")] == [1, 0]


def test_a_browsers_pdf_is_read_as_it_was_typed_and_no_box_has_a_letters_shape():
    """Chromium writes radicals for 漢字, and Type 3 glyphs whose boxes are those of their ink."""
    page = page_of("printed-by-a-browser")
    assert hidden(page) == [(name, name) for name in ("長谷川青子", "西戸民夫", "斉藤一郎")]
    assert min(one.box.height for one in page.characters) > 10
    assert len(occurrences(read("⻑⾕川と⻄⼾と⻆田"), "長谷川と西戸と角田")) == 1  # as it may be stored
