"""What gives a withheld word away without repeating its letters, and what only looks so. All people are made up."""

import pytest

from disclosures.redaction.comparison import left_legible
from files.blackout.layout import Layout
from tests.files.blackout.pages import read


def left(line, word, *kana):
    return [content.text for _, content in left_legible(Layout(read(line)), [], [word], kana)]


@pytest.mark.parametrize(
    ("word", "line", "found"),
    [
        ("03-5550-1234", "電話03(5550)1234か０３５５５０１２３４へ", ["03(5550)1234", "０３５５５０１２３４"]),
        ("0355501234", "電話〇三ー五五五〇ー一二三四", ["〇三ー五五五〇ー一二三四"]),
        ("03-5550-1234", "番号10355501234と03555012345", []),
        ("昭和55年4月3日", "S55.4.3生、1980/04/03、H5.4.3、S55.4.30", ["S55.4.3", "1980/04/03"]),
        ("練馬区豊玉北６丁目１２番１号", "豊玉北6-12-1を訪問。", ["豊玉北6-12-1"]),
        ("豊玉北6-12-1見本荘201", "練馬区豊玉北六丁目12番1号に住む。", ["練馬区豊玉北六丁目12番1号"]),
        ("練馬区豊玉北６丁目１２番１号", "豊玉北6-12-10、豊玉南6-12-1、豊玉北六丁目", []),
        ("豊玉北6-12-1見本荘201", "豊玉北6-12-1見本荘202", []),
        ("令和7年4月14日に夫から電話があった", "受付　令和7年4月14日", []),
    ],
)
def test_a_number_a_day_and_an_address_are_found_in_any_spelling(word, line, found):
    assert left(line, word) == found


@pytest.mark.parametrize(
    ("word", "line", "found"),
    [
        ("渡邊健太郎", "渡辺は欠席。健太郎くんは来た。", ["渡辺", "健太郎"]),
        ("見本沢千鶴", "その後、見本沢から電話があった。", ["見本沢"]),
        ("林明", "林さんは森林公園の林にいた。", ["林"]),
        ("森田", "森さんが来た。", []),
        ("小野理恵", "オノ　リエ様とりえちゃん", ["オノリエ", "りえ"]),
        ("田中", "タナカより入電。たなかさんへ。", ["タナカ", "たなか"]),
        ("大野一郎", "To Ichiro OHNO / Mr. Ōno / ono.ichirou@example.jp", ["IchiroOHNO", "Ōno", "ono.ichirou"]),
        ("本間純子", "HOMMA Junko", ["HOMMAJunko"]),
        ("菅野健一", "Kenichi Kanno", ["KenichiKanno"]),
        ("小野理恵", "小野寺課長、小野　太郎さん、小野工業、小野市、山田理恵さん", []),
        ("小野理恵", "Taro Ono、オノ　タロウ様、おのおのがオノマトペのとりえを", []),
        ("中野誠", "誠に恐縮です。中野駅のなかの店で、まことに", []),
        ("伊達舞", "Date: the date of マイナンバー", []),
        ("見本ひだまり寮", "見本のひだまりと寮", []),
    ],
)
def test_half_a_name_or_its_sound_is_found_only_where_it_names_that_person(word, line, found):
    assert left(line, word) == found


def test_a_rare_reading_is_known_from_the_mark():
    assert left("Rara Satoこと、ららちゃん", "佐藤花子", "さとう・らら") == ["RaraSato", "らら"]
