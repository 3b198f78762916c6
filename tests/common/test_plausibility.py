"""What is normalised, what is asked about, and what is left in peace."""

import pytest

from nerima_core.common.plausibility.kinds import ValueKind, implausibility_warning, normalised
from nerima_core.common.plausibility.near_duplicates import NearDuplicateIndex
from nerima_core.common.plausibility.outliers import is_page_mark, is_total, outliers
from nerima_core.common.text import search_key
from nerima_privacy.home.middleware import TypedTextMiddleware


@pytest.mark.parametrize(
    ("kind", "text", "stored"),
    [
        (ValueKind.ORGANISATION, "区⺠部⼾籍住⺠課", "区民部戸籍住民課"),
        (ValueKind.ORGANISATION, "見本製本※1", "見本製本"),
        (ValueKind.ORGANISATION, "見本倉庫 （注2）", "見本倉庫"),
        (ValueKind.PERSON, "見本\u200b太郎*", "見本太郎"),
        (ValueKind.NAME, "テ\u3099ータ受注1", "データ受注1"),
        (ValueKind.COUNT, "850¹人", "850人"),
        (ValueKind.COUNT, "2①名", "2名"),
        (ValueKind.DATE, "R5.4.1※2", "R5.4.1"),
        (ValueKind.DATE, "R5.4.1②", "R5.4.1"),
        (ValueKind.NAME, "見本事務1②", "見本事務1②"),
        (ValueKind.ITEMS, "氏名※1、住所", "氏名、住所"),
        (ValueKind.ITEMS, "氏名※、住所\n※旧姓を含む", "氏名※、住所\n※旧姓を含む"),
        (ValueKind.TEXT, "20m²の倉庫²で保管※1", "20m²の倉庫で保管※1"),
    ],
)
def test_what_is_certain_is_normalised(kind, text, stored):
    assert normalised(text, kind) == stored


def test_a_search_finds_a_radical_by_its_ideograph():
    assert search_key("区⺠部⻄⿊") == search_key("区民部西黒")


def test_a_typed_radical_is_its_ideograph_but_in_a_password(rf):
    request = rf.post("/", {"name": "区⺠部", "password": "区⺠部"})
    TypedTextMiddleware(None).process_view(request, None, (), {})
    assert request.POST.dict() == {"name": "区民部", "password": "区⺠部"}


DOUBTFUL = {
    ValueKind.PERSON: ["見本 太郎 教授", "見本太郎、試験花子", "見本 太郎 公募", "?田 太郎", "見本□郎", "見本 太郎★"],
    ValueKind.ORGANISATION: [
        "見本\ufffd橋",
        "見本？田運送",
        "全2社",
        "株式会社",
        "見本（東京",
        "見本※旧名",
        "㈱甲、乙株式会社",
        "R5.4.1",
        "見本製菓①",
        "見本製紙（再掲）",
        "見本印刷".encode().decode("cp932", "ignore"),
        "見本商会".encode("cp932").decode("cp1252", "ignore"),
        "見本_x000D_運輸",
    ],
    ValueKind.NAME: ["見本〓事務", "#REF!"],
    ValueKind.COUNT: ["2024-04-01", "1.2E+05", "12 5", "①10人"],
    ValueKind.ITEMS: ["氏名\n- 2 -\n住所", "12"],
    ValueKind.TEXT: ["隕区悽縺ｮ莠句漁", "見本?田に送付", "見本&#39641;田"],
}
PLAUSIBLE = {
    ValueKind.PERSON: ["長谷川 信長", "ジョン・スミス", "会田 一"],
    ValueKind.ORGANISATION: [
        "全国見本協会",
        "（株）見本21",
        "見本設計",
        "見本ﾃﾞｰﾀ",
        "薔薇蒟蒻本舗",
        "未定（入札により決定する。）",
    ],
    ValueKind.NAME: ["「困っていませんか？」相談事務"],
    ValueKind.COUNT: ["約1.2万人", "多数", "2024-04-01｜850人"],
    ValueKind.TEXT: ["よいですか?はい。", "https://example.com/?a=1", "割合は\n1/2"],
}


@pytest.mark.parametrize("kind", DOUBTFUL)
def test_only_a_value_unlike_its_kind_is_doubted(kind):
    assert [
        text for text in (*DOUBTFUL[kind], *PLAUSIBLE.get(kind, ())) if implausibility_warning(text, kind)
    ] == DOUBTFUL[kind]


@pytest.mark.parametrize("name", ["見本商事", "試験印刷株式会社", "さくら会", "データ入力", "区民部収納課", "山田太郎"])
def test_euc_that_was_read_as_half_width_kana_is_doubted(name):
    assert "文字化け" in implausibility_warning(name.encode("euc_jp").decode("cp932", "ignore"), ValueKind.NAME)


@pytest.mark.parametrize("encoding", ["euc_jp", "utf-8"])
def test_a_short_name_that_was_misread_is_doubted(encoding):
    names = ["山田", "田中", "佐藤", "鈴木", "高橋", "中村", "森", "山田 花子", "鈴木商店"]
    assert [
        name
        for name in names
        if not implausibility_warning(name.encode(encoding).decode("cp932", "ignore"), ValueKind.PERSON)
    ] == []


def test_what_stands_in_place_of_a_party_or_beside_it_is_doubted():
    stand_ins = ["NULL", "別紙のとおり", "1,200,000円", "見本区本町2-2", "info@example.jp", "No.2"]
    stand_ins += ["○○株式会社", "株式会社△△", "（例）見本商事", "記入例：見本商事"]
    totals = ["合計二社", "委託先数：2", "小計（区内）", "区内業者 計", "税務課 12名"]
    spoilt = [
        "見本組 御中",
        "見本興業ほか2社",
        "見本電算、試験商会",
        "見本システ…",
        "ｰ・ﾂﾀ",
        "蜑榊ｾ・",
        "見本デ一タ",
        "見本株式会杜",
    ]
    sound = ["ｶ)ﾐﾎﾝｼｮｳｼﾞ", "黒澤ｼｽﾃﾑ", "合計システム", "見本時計", "第一テスト", "見本市本町1丁目町会", "収納課、税務課"]
    sound += ["見本二〇〇〇"]
    assert [
        text for text in stand_ins + totals + spoilt + sound if not implausibility_warning(text, ValueKind.ORGANISATION)
    ] == sound


def test_half_width_kana_that_can_be_read_is_not_doubted():
    names = ["ｶ)ﾐﾎﾝｼｮｳｼﾞ", "ｳﾞｧｲｵﾘﾝ･ﾌｫｰﾗﾑ", "ﾃﾞｭｴｯﾄ､ﾊﾟｰﾃｨｰ", "ｼﾞｪｲ･ｴｽ･ｹｲ", "ﾀﾅｶ ｶｦﾙ", "ﾎﾃﾙ薔薇の会", "ｸｫｰﾀｰ"]
    assert [name for name in names if implausibility_warning(name, ValueKind.NAME)] == []


def test_totals_and_page_marks_are_told_from_entries():
    assert all(map(is_total, [["全2社"], ["以上3件", "120"], ["小計", "5"], ["収納課分 2件"]]))
    assert not any(map(is_total, [["全国協会"], ["合計", "収納課"], ["12"]]))
    assert all(map(is_page_mark, ["- 1 -", "一覧　2/2頁", "Page 2 of 3", "（次頁へ続く）"]))
    assert not any(map(is_page_mark, ["提出 4/1", "申請書 2ページ", "1-1"]))


def test_a_value_stands_out_only_among_enough_others_that_lie_close():
    assert outliers([2020, 2021, 2023, 2204], 25) == {2204}
    assert outliers([1930, 2020, 2021, 2023], 25) == {1930}
    assert outliers([1950, 1960, *range(2015, 2023)], 25) == {1950, 1960}
    assert not outliers([2020, 2021, 2204], 25)
    assert not outliers([1950, 1985, 2020, 2023], 25)


def test_a_twin_differs_by_a_slip_and_a_sister_unit_is_none():
    twins = NearDuplicateIndex()
    for name in ("戸籍住民課", "見本センター", "収納課", "都市整備部", "見本第一課", "東部土木課"):
        twins.add(name)
    assert list(map(twins.near, ["戸籍往民課", "見本セン夕一", "収納"])) == ["戸籍住民課", "見本センター", "収納課"]
    assert list(map(twins.near, ["収納科", "収納課長"])) == ["収納課"] * 2
    assert not any(map(twins.near, ["出納課", "都市整備課", "見本第二課", "西部土木課"]))
