"""What gives a withheld word away without repeating its letters, and what only looks so. All people are made up."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from disclosures.redaction.comparison import left_legible
from nerima_core.files.redaction_engine.geometry import Box
from nerima_core.files.redaction_engine.indirect_matches import Mentions
from nerima_core.files.redaction_engine.layout import Layout
from nerima_core.files.redaction_engine.word_search import passage_at
from tests.files.redaction_engine.pages import read


def left(line, word, *kana):
    return [content.text for _, content in left_legible(Layout(read(*line.split("\n"))), [], [word], kana)]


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


@pytest.mark.parametrize(
    ("word", "lines", "found"),
    [
        ("関", "出席者　関、森、佐藤", ["関"]),
        ("関", "関　森　佐藤", ["関"]),
        ("関", "佐藤一郎\n関\n鈴木花子", ["関"]),
        ("関", "関　東京都練馬区", ["関"]),
        ("関", "関係長と関太郎さん。先日関来庁。", ["関"] * 3),
        ("関", "関係課長が関係機関に関する玄関の件に関わる。関東の大関さんと関口さん", []),
        ("関", "関　係　者", []),
        ("林", "翌週、林自治会長が同行し、林に伝えた。", ["林"] * 2),
        ("林", "森林と人工林を小林さんと林田さんが林業で歩いた。", []),
        ("林", "小　林", []),
        ("林太郎", "林町会長と林保育士\n\n\n林　長男", ["林"] * 3),
        ("林さん", "総務課の林から電話。", ["林"]),
        ("関校長", "出席者：関", ["関"]),
        ("関太郎", "家主の関氏から", ["関"]),
        ("関太郎03-5550-1234", "関より入電。", ["関"]),
        ("関太郎", "関花子さんと関　次郎さん", []),
        ("烏帽子太郎", "家主の烏帽子氏から。烏帽子は不在。", ["烏帽子"] * 2),
        ("架空院鶴千代", "架空院さんと鶴千代ちゃん", ["架空院", "鶴千代"]),
        ("森恵", "森さんが来た。", ["森"]),
        ("山田一", "一方、一人で一度、第一に同一の", []),
        ("グエン・ティ・ホア", "グエンさんとホアは、ホアンさんと", ["グエン", "ホア"]),
        ("JohnSmith", "Mr. Smith, Smithson", ["Smith"]),
        ("生活保護", "生活相談員が生活の保護を", []),
        ("山田病院", "山田さんが病院へ", []),
        ("見本川太郎", "見本川は太郎と", ["見本川", "太郎"]),
        ("見本次郎", "相談記録（見本）　見本広場", []),
        ("男", "男が来た。", []),
        ("3", "3日に3人", []),
    ],
)
def test_no_name_is_too_short_or_too_rare(word, lines, found):
    assert left(lines, word) == found


@pytest.mark.parametrize("surname", ["関", "林", "佐藤", "烏帽子"])
def test_a_surname_is_found_whatever_touches_it_in_a_log_or_a_table(surname):
    lines = [
        *("文責{}", "総務課{}", "主任{}より", "4/1{}より入電", "10:00{}来所", "旧姓{}", "再度{}に連絡"),
        *("{}区長", "{}市議", "{}一家", "{}本人", "{}に申し訳ない", "{}にあっては"),
        *("1{}", "連絡先{}", "その{}が言う", "{}方", "{}ら", "{}あて", "{}作成", "大　{}"),
        *("{}　有", "{}　済", "{}　子", "{}　健康", "{}　光が丘", "出席者　鈴木、{}\n係員の報告について"),
    ]
    assert [line for line in lines if left(line.format(surname), f"{surname}太郎") != [surname]] == []


@pytest.mark.parametrize("surname", ["関", "林", "佐藤", "中野", "烏帽子"])
def test_a_surname_is_found_before_a_post_of_any_length(surname):
    posts = [
        *("地区民生児童委員", "地域包括支援センター長", "福祉事務所査察指導員", "保健福祉部生活支援課ケースワーカー"),
        *("子ども家庭支援センター所長", "地区社会福祉協議会副会長", "消防団第三分団長", "学校医", "光が丘地区民生委員"),
    ]
    assert [post for post in posts if left(f"翌週、{surname}{post}が同行した。", f"{surname}太郎") != [surname]] == []
    assert left(f"{surname}地区の民生委員と{surname}地域福祉委員会", f"{surname}太郎") == []


def test_a_misread_name_is_found_on_a_scan_unless_it_is_the_requesters():
    page, words = Layout(read("大西真子さんと大西和子さん", how="ocr")), ["大西直子"]
    found = left_legible(page, [], words, mentions=Mentions(words, own=["大西　和子"]))
    assert [(kind, content.text) for kind, content in found] == [("near", "大西真子")]


@pytest.mark.parametrize(
    ("word", "lines", "found"),
    [
        ("佐藤太郎", "佐　　藤", ["佐藤"]),
        ("佐藤太郎", "家主の佐\n藤さんが来た。", ["佐藤"]),
        ("田中太郎", "山田\n中村", []),
        ("林", "ﾊﾔｼ", ["ﾊﾔｼ"]),
        ("関太郎", "セキより入電。せき先生へ。せきが出る。", ["セキ", "せき"]),
        ("佐藤花子", "長女のはなこが来た。", ["はなこ"]),
        ("さとうはなこ", "はなこちゃん", ["はなこ"]),
        ("JOHNSMITH", "Mr. Smith, SMITH, a smith", ["Smith", "SMITH"]),
        ("佐藤花子", "さとうより", ["さとう"]),
        ("山田さくら", "10:00さくら来所", ["さくら"]),
        ("山田花子", "花子方", ["花子"]),
        ("佐藤花子", "佐藤　太郎\n\n\n佐藤次郎", []),
        ("山田さくら", "さくらあての手紙", ["さくら"]),
        ("関太郎", "出席者　セ　キ　ほか", ["セキ"]),
        ("関太郎", "有無に関らず、機関に関する", []),
        ("林太郎", "見本区立見本第二小学校と見本区立見本小\n林さんが来た。", ["林"]),
        ("林太郎", "見本区立見本第二小学校の裏手に広がる森\n林を歩いた。", []),
        ("斎藤太郎", "斉藤さんと齊藤太郎さん", ["齊藤太郎", "斉藤"]),
        ("一ヶ瀬太郎", "一ケ瀬さん", ["一ケ瀬"]),
        ("竹ケ原太郎", "竹ヶ原より", ["竹ヶ原"]),
        ("王磊", "王さん", ["王"]),
        ("王偉", "王さんと国王", ["王"]),
        ("關太郎", "関さん", ["関"]),
        ("辻\U000e0100太郎", "辻さん", ["辻"]),
        *((word, "出席者　林、鈴木", ["林"]) for word in ("林は", "林（はやし）", "○林", "森、林", "林区長")),
        ("森林", "出席者　林、森", []),
    ],
)
def test_a_name_is_found_in_pieces_and_in_other_letters_and_however_it_was_boxed(word, lines, found):
    assert left(lines, word) == found


def test_the_names_of_a_withheld_page_are_found_and_its_other_words_are_not():
    page = read(
        "会議録", "", *["夜になると大きな物音がして眠れないという話があった。"] * 9, "出席者　関、森", "", "佐藤さん"
    )
    passage = passage_at(page, [Box(0, 0, 900, 215)])  # all but the last line
    assert left("会議録。関より、森と佐藤さんに物音の話。", passage) == ["関", "森"]


def test_a_surname_over_the_end_of_a_page_is_found():
    page = Layout(read("藤さんが来た。"), tails=["その日の午後に家主の佐"])
    assert [hit.text for hit in Mentions(["佐藤太郎"]).on(page)] == ["藤"]


def test_only_a_whole_half_of_the_requesters_name_is_left_alone():
    page = Layout(read("関さんと東さんと一郎さん"))
    mentions = Mentions(["関一郎", "東花子"], own=["関根　一郎", "東京都練馬区桜台9-8-7"])
    assert [hit.text for hit in mentions.on(page)] == ["関", "東"]


def test_the_requester_who_is_named_in_a_withheld_passage_is_left_alone():
    mentions = Mentions(["隣人の関さんが、佐藤一郎さんに苦情を述べた"], own=["佐藤　一郎"])
    assert [hit.text for hit in mentions.on(Layout(read("佐藤一郎さんと関さん")))] == ["関"]


SURNAMES = [*"関林森東原辻鰻", "佐藤", "田中", "薬袋", "見本", "佐々木", "烏帽子", "小鳥遊", "勅使河原", "武者小路"]
GIVEN_NAMES = [*"誠翼蓮恵", "太郎", "花子", "千鶴", "美咲", "健太郎", "由美子", "さくら"]
SENTENCES = [
    *("家主の{}氏から", "{}さんに伝えた。", "翌週、{}自治会長が同行した。", "{}校長の話", "先日{}様が来た。"),
    *("出席者　{}、鈴木、高橋", "出席者：鈴木・{}", "{}", "その後、{}から電話があった。", "担当（{}）"),
]


@settings(max_examples=150, deadline=None, derandomize=True, database=None)
@given(*map(st.sampled_from, (SURNAMES, GIVEN_NAMES, SENTENCES, SENTENCES)), st.booleans())
def test_each_part_of_a_withheld_name_that_is_left_is_a_finding(surname, name, first, second, is_whole):
    page = Layout(read(first.format(surname), "", "", "次に。", "", "", second.format(name)))
    words = [surname + name] if is_whole else [surname, name]
    assert sorted(content.text for _, content in left_legible(page, [], words)) == sorted([surname, name])
