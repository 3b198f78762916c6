"""What is suggested. In the sentences, 《》 encloses it; all people are made up."""

import json
import re
from io import StringIO

import pytest
from django.core.management import CommandError, call_command

from nerima_core.files.redaction_engine import lexicon
from nerima_core.files.redaction_engine.page_reader import read_pages
from nerima_core.files.redaction_engine.suggestions import UNLIKELY_NOTES, KnownParties, suggest
from tests.files.redaction_engine.pages import given, pdf, read

KNOWN = KnownParties(
    requester=["見本　一郎", "ミホン　イチロウ", "練馬区桜台9丁目8番7号", "090-0111-2222"],
    staff=["佐藤　恵", "03-0993-1111", "city.example.jp"],
    third_parties=["架空　真"],
)
WITHOUT_A_LIBRARY = [
    "電話は《０３－０５９７－３３２０》か《080(0364)2219》、《09005738841》まで。",
    "自宅（《03(0597)3320》）へ。",
    "電話は《〇九〇－〇六一八－三三四七》です。",
    "メール（《a.b_c@example.ne.jp》）を希望。",
    "番号は《1234 5678 9018》、整理番号2025-0414-0031。",
    "口座番号：《1234567》",
    "被保険者等記号・番号　《練馬12・3456》（枝番01）",
    "息子（《H22.2.9》生）は令和7年4月14日に来所。生年月日は《令和二年十月一日》。",
    "夫は現在、《埼玉県所沢市小手指町8丁目72番15号》の実家にいる。",
    "住所は《〒359-0099　所沢市北野新町5-18-2　第二みどり荘5》。",
    "《群馬県吾妻郡嬬恋村大字鎌原620》に転出し、《旭町6丁目》には戻らない。",
    "《杉並区井草八丁目二十三番七号》の家で、第3-2号の様式を2部渡した。",
    "民生委員《五十嵐　節子》氏と、長女の《ひなた》さん、《グエン・ティ・ホア》さん。",
    "皆様とお母さんに、同様の仕様を伝えた。",
    "氏名：《試験　蒼空》　電話：《3993-0000》",
    "《架空真》が来た。《真》は写真を見せた。",
    "見本一郎さん（ミホン　イチロウ、練馬区桜台9-8-7、09001112222）。見本さんは帰った。",
    "担当の佐藤様へ。03-0993-1111、soudan@city.example.jp",
    "隣人の《佐藤》さんと、妻の《見本　花子》さん。《練馬区桜台9-8-70》に住む。",
]
WITH_THE_DICTIONARY = [
    "共同相続人の《川端修》、《小鳥遊真理》の同意を得た。",
    "弟の《誠》は母の介護と父の勤め先のことを話し、姪の《さくら》が付き添った。",
    "《埼玉県さいたま市浦和区常盤8-17-14　サニーヒル浦和608号室》へ送付。",
    "光が丘公園と山田病院の間で、区役所の職員と会った。",
    "差出人: 《Sakura Usami》",
    "通院には、バス・タクシーを使う。バスは2便。開設準備委員会で報告した。",
    "デイサービス・ショートステイとWeb Siteを、運転手さんと同様に使うという方針",
    "年　間　　　　　来　庁",
    "保護者　　　　必要書類",
    "翌週、《林》自治会長が同行した。",
    "出席者　《関》、《森》、《烏帽子》、《東》",
    "その後、《森》から電話。《原》に伝えた。",
    "《烏帽子花子》が来た。",
]


def check(*lines, known=KNOWN, **how):
    wanted = [re.sub(r"\s", "", one) for one in re.findall("《(.*?)》", "".join(lines))]
    page = read(*(re.sub("[《》]", "", line) for line in lines), **how)
    assert [one.text for one in suggest([page], known)] == wanted


@pytest.mark.parametrize("sentence", WITHOUT_A_LIBRARY)
def test_patterns_labels_honorifics_and_the_cases_names_need_no_library(sentence, monkeypatch):
    check(sentence)
    monkeypatch.setattr(lexicon, "is_installed", lambda: False)
    check(sentence)


@pytest.mark.parametrize("sentence", WITH_THE_DICTIONARY)
def test_the_dictionary_finds_names_and_places_in_running_text(sentence):
    check(sentence)


@pytest.mark.parametrize("turn", [0, 90], ids=["horizontal", "vertical"])
def test_wrapped_lines_are_joined(turn):
    check(
        "本日の午後に窓口へ来た方の携帯電話は《080-07",
        "31-9952》であり、その兄にあたる方の名は《長谷",
        "川太郎》という。",
        turn=turn,
    )


def test_a_heading_names_its_column_and_a_label_its_neighbour():
    check(
        "氏　名　　　　　生年月日　　　　　続柄　　　備考",
        "《試験　甲》　　　　《令和3年7月9日》　　　子　　　　なし",
        "《乙》　　　　　　　《令和5年1月2日》　　　子　　　　なし",
    )
    check("ふりがな　　　《しけんこう》　　　受付日　　　令和7年1月2日")


def test_look_alikes_of_the_ocr_are_seen_through():
    check("電話《O9O-O123-4567》、《練馬区桜台1丁自2番3号》、番号は《111122223333》。", how="ocr")


def test_a_name_from_one_page_is_found_on_the_others():
    pages = [read("試験は来なかった。"), read("氏名：試験　蒼空")]
    assert [(one.page, one.kind, one.text) for one in suggest(pages, KNOWN)] == [
        (0, "name", "試験"),
        (1, "name", "試験蒼空"),
    ]


@pytest.mark.parametrize(
    ("sentence", "doubts"),
    [
        ("東京都千代田区霞が関において開催した。", [True]),
        ("株式会社山田製作所と鈴木電機株式会社に対し、山田さんが連絡した。", [True, True, False]),
        ("サーベンス・オクスリー法とConsumer Privacy Actの適用", [True]),
        ("夫は練馬区桜台に住む。実家は所沢市小手指町である。", [False, False]),
        ("高橋来庁。中村入院。鈴木会長が同行。", [False, False, False]),
    ],
)
def test_a_place_without_a_number_and_part_of_a_title_are_suggested_as_doubtful(sentence, doubts):
    assert [one.note in UNLIKELY_NOTES for one in suggest([read(sentence)], KnownParties())] == doubts


def test_a_labelled_number_is_no_telephone_number():
    assert [one.kind for one in suggest([read("宛名番号　0312345678")], KnownParties())] == ["number"]


@pytest.mark.parametrize(
    ("lines", "doubts"),
    [
        (["氏名　　　　見本　一郎", "生年月日　　昭和55年4月3日", "宛名番号　　1234567"], [True, True]),
        (["見本　一郎　　　昭和55年4月3日", "架空　真　　　　昭和57年1月2日"], [True, False, False]),
        (["昭和55年4月3日　　　見本　一郎", "昭和57年1月2日　　　架空　真"], [False, False, False]),
        (["見本一郎の妻（昭和57年1月2日生）"], [False]),
    ],
)
def test_a_date_of_birth_or_a_number_in_the_requesters_own_entry_is_doubtful(lines, doubts):
    assert [one.note in UNLIKELY_NOTES for one in suggest([read(*lines)], KNOWN)] == doubts


def test_the_given_leaflet_has_no_suggestion():
    assert suggest(list(read_pages(given("plain-words-a"), [1])), KnownParties()) == []


def test_the_command_prints_boxes_by_file_and_refuses_what_it_cannot_read(tmp_path):
    source, case, out = tmp_path / "記録.pdf", tmp_path / "case.json", StringIO()
    source.write_bytes(pdf())
    case.write_text(json.dumps({"requester": {"name": "見本　花子"}}, ensure_ascii=False), encoding="cp932")
    call_command("suggest_redactions", source, "--case", case, "--format", "json", stdout=out)
    box = pytest.approx([63, 63, 135, 75], abs=3)
    assert json.loads(out.getvalue()) == {
        "記録.pdf": [{"page": 1, "kind": "phone", "text": "090-0123-4567", "box": box}]
    }
    for arguments, words in [([source, "--case", source], "JSON"), ([case], "種類"), ([tmp_path / "x"], "読めません")]:
        with pytest.raises(CommandError, match=words) as refusal:
            call_command("suggest_redactions", *arguments)
        assert refusal.value.returncode == 2
