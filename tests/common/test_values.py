"""Values as offices write them, each with the part of its text that it does not hold."""

from datetime import date

import pytest

from nerima_core.common import wareki
from nerima_core.common.values import dates, listed, names, ticks
from nerima_core.common.values.dates import Around, DateDirection
from nerima_core.exchange.cells import Answer, Choices, Day, PartialDay
from nerima_core.exchange.drafts import Draft

TODAY = date(2026, 12, 27)


@pytest.mark.parametrize(
    ("text", "first", "last", "unused"),
    [
        ("自 令和7年4月1日\n至 令和8年3月31日", "2025-04-01", "2026-03-31", ""),
        ("（自）R7.4.1（至）R8.3.31", "2025-04-01", "2026-03-31", ""),
        ("自R7.4.1～至R8.3.31", "2025-04-01", "2026-03-31", ""),
        ("開始：R7.4.1 終了：R8.3.31", "2025-04-01", "2026-03-31", ""),
        ("R7.4.1\nR8.3.31", "2025-04-01", "2026-03-31", ""),
        ("2025-04-01\n～\n2026-03-31", "2025-04-01", "2026-03-31", ""),
        ("2025-04-01 - 2026-03-31", "2025-04-01", "2026-03-31", ""),
        ("Ｒ７．４．１－Ｒ８．３．３１", "2025-04-01", "2026-03-31", ""),
        ("令和7年4月1日（火）より翌年3月31日まで", "2025-04-01", "2026-03-31", ""),
        ("令和7年4月1日から同年9月30日まで", "2025-04-01", "2025-09-30", ""),
        ("H30.4.1～31.3.31", "2018-04-01", "2019-03-31", ""),
        ("R7.4.1～3/31", "2025-04-01", "2026-03-31", ""),
        ("R7.4.1から1年間", "2025-04-01", "2026-03-31", ""),
        ("R7.8.31から6か月間", "2025-08-31", "2026-02-28", ""),
        ("R7.6.1～年度末", "2025-06-01", "2026-03-31", ""),
        ("令和7年4月～9月", "2025-04-01", "2025-09-30", ""),
        ("令和7年度 10月～3月", "2025-10-01", "2026-03-31", ""),
        ("令和5年度～令和7年度", "2023-04-01", "2026-03-31", ""),
        ("R7.4.1 9:00～R7.4.2 17:00", "2025-04-01", "2025-04-02", "9:00、17:00"),
        ("R7.4.1～R8.3.31（1年間）", "2025-04-01", "2026-03-31", "1年間"),
        ("H30.4.1～（毎年度更新）", "2018-04-01", "None", "毎年度更新"),
        ("H30.4.1～事業終了まで", "2018-04-01", "None", "事業終了まで"),
        ("H30.4.1～現在に至る", "2018-04-01", "None", ""),
        ("平成30年4月1日から", "2018-04-01", "None", ""),
        ("至 R8.3.31", "None", "2026-03-31", ""),
    ],
)
def test_a_period_is_read_with_ends_that_stand_by_themselves(text, first, last, unused):
    (start, end), rest = dates.read_period(text)
    assert (str(start.start), str(end.end), rest) == (first, last, unused)
    assert (wareki.parse(start.text).start, wareki.parse(end.text).end) == (start.start, end.end)


@pytest.mark.parametrize(
    ("text", "unused"),
    [
        ("令和7年\n4月1日", ""),
        ("2025-04-01T00:00:00.000", ""),
        ("令和7年4月1日（火）午前10時頃", "午前10時頃"),
        ("R7.4.1 10:00～12:00", "10:00～12:00"),
        ("R7.4.1～4.3", "～令和7年4月3日"),
        ("R7.4.1（当初） ※R8変更", "当初、※R8変更"),
    ],
)
def test_one_date_is_taken_from_what_follows_it(text, unused):
    day, rest = dates.read_date(text)
    assert (day.start, day.end, rest) == (date(2025, 4, 1), date(2025, 4, 1), unused)


@pytest.mark.parametrize(
    "text", ["R7.4.1以前", "R7.4.1～廃止", "R7.2.30 10時", "4月～9月", "12/24", "～R8.3.31", "あ" * 999]
)
def test_what_may_mean_another_day_is_refused(text):
    with pytest.raises(wareki.DateTextError):
        dates.read_date(text)


@pytest.mark.parametrize(
    ("text", "side", "day"),
    [
        ("12/24", DateDirection.PAST, "2026-12-24"),
        ("１２／２７", DateDirection.PAST, "2026-12-27"),
        ("12月28日", DateDirection.PAST, "2025-12-28"),
        ("12月27日", DateDirection.FUTURE, "2026-12-27"),
        ("12/24", DateDirection.FUTURE, "2027-12-24"),
        ("12/24", DateDirection.DUE, "2026-12-24"),
        ("8/31", DateDirection.DUE, "2027-08-31"),
        ("1/8（金）", DateDirection.EITHER, "2027-01-08"),
        ("11.30", DateDirection.EITHER, "2026-11-30"),
    ],
)
def test_a_day_without_a_year_is_the_nearest_on_its_side(text, side, day):
    assert str(dates.date_of(text, Around(TODAY, side)).start) == day


@pytest.mark.parametrize(
    ("text", "around", "words"),
    [
        ("2月29日", Around.fiscal_year(2024), "という日はありません"),
        ("12/24（金）", Around(TODAY), "木曜日です"),
        ("4.6", Around(TODAY), "年と月か"),
        ("13/4", Around(TODAY), "「R13.4」と入力"),
    ],
)
def test_no_far_year_is_searched_for_a_day_that_does_not_fit(text, around, words):
    with pytest.raises(wareki.DateTextError, match=words):
        dates.date_of(text, around)


@pytest.mark.parametrize(
    ("text", "chosen", "free"),
    [
        ("■本人　■本人以外（□実施機関　■官公庁　□私人）", ["本人", "本人以外（官公庁）"], "本人、本人以外（官公庁）"),
        ("□本人 □本人以外（☑官公庁 □私人）", ["本人以外（官公庁）"], "本人以外（官公庁）"),
        ("☑本人 ☐本人以外（☐官公庁 ☐私人）", ["本人"], "本人"),
        ("□本人\n■本人以外\n　□私人　■官公庁", ["本人以外（官公庁）"], "本人以外\n官公庁"),
        ("■その他（　　）　□レントゲン　□レ写真", ["その他", "写真"], "その他、写真"),
        ("■\n氏名\n□\n病歴", ["氏名"], "氏名"),
        ("有 ☑　無 ☐", ["有"], "有"),
        ("（○）有　（　）無", ["有"], "有"),
        ("○含む　●含まない", ["含まない"], "含まない"),
        ("有・無\u20dd", ["無"], "無"),
        ("□有 □無", [], ""),
    ],
)
def test_only_what_is_ticked_is_read(text, chosen, free):
    assert (ticks.read_ticks(text), ticks.without_unticked(text)) == ((chosen, ""), free)


@pytest.mark.parametrize("text", ["○○課", "●氏名\n○住所", "□氏名\n□住所", "氏名（　）", "●●市 ○○課"])
def test_bullets_and_blanks_are_no_ticks(text):
    assert ticks.without_unticked(text) == text


@pytest.mark.parametrize(
    ("text", "free"),
    [
        ("☑氏名 ☐病歴 ☐犯罪歴\n収入☑ 資産☐", "氏名\n収入"),
        ("基本（☑氏名 ☑住所 ☐本籍）\n☐要配慮（☐病歴 ☐犯罪歴）\n経済：資産☐　口座☑", "基本（氏名、住所）\n経済：口座"),
        ("【基本】■氏名 □本籍 【心身】□病歴 ■障害", "【基本】氏名【心身】障害"),
    ],
)
def test_each_line_has_its_boxes_on_its_own_side_and_keeps_its_caption(text, free):
    assert ticks.without_unticked(text) == free


@pytest.mark.parametrize(
    ("text", "name", "address", "unused"),
    [
        ("見本印刷株式会社\n東京都見本市本町1-1", "見本印刷株式会社", "東京都見本市本町1-1", ""),
        ("株式会社 見本　見本区本町一丁目1番 見本ビル3階", "株式会社 見本", "見本区本町一丁目1番 見本ビル3階", ""),
        ("（株）見本（東京都見本市）", "（株）見本", "東京都見本市", ""),
        ("見本社 〒100-0001 見本市本町1", "見本社", "〒100-0001 見本市本町1", ""),
        ("見本社\n〒100-0001\n見本市本町1-1\n見本ビル", "見本社", "〒100-0001 見本市本町1-1 見本ビル", ""),
        ("見本市本町1-1\n見本社\n代表取締役 見本太郎", "見本社", "見本市本町1-1", "代表取締役 見本太郎"),
        ("見本市本町1-1　見本社", "見本社", "見本市本町1-1", ""),
        ("見本社\n東京都見本区本町２１見本ビル３号館４階", "見本社", "東京都見本区本町２１見本ビル３号館４階", ""),
        ("見本社\n見本市本町21 見本ハイツ", "見本社", "見本市本町21 見本ハイツ", ""),
        ("社会福祉法人\n見本市立第2保育園", "社会福祉法人見本市立第2保育園", "", ""),
        ("公益財団法人\n見本市21世紀協会", "公益財団法人見本市21世紀協会", "", ""),
        ("名称：見本社\n住所：本町", "見本社", "本町", ""),
        ("東京都国民健康保険\n団体連合会", "東京都国民健康保険団体連合会", "", ""),
        ("社会福祉法人 見本市社会福祉協議会（見本市支部）", "社会福祉法人 見本市社会福祉協議会（見本市支部）", "", ""),
        ("見本協会　会長　見本 太郎\n見本区本町1-2", "見本協会", "見本区本町1-2", "会長　見本 太郎"),
        ("見本財団理事長　見本花子\n見本区本町1-2", "見本財団", "見本区本町1-2", "理事長　見本花子"),
        ("見本社　専務取締役　見本太郎", "見本社", "", "専務取締役　見本太郎"),
        ("見本社\n東京都見本区\n本町5丁目1番地", "見本社", "東京都見本区 本町5丁目1番地", ""),
        ("見本社\n東京都　見本区本町一丁目1番1号", "見本社", "東京都 見本区本町一丁目1番1号", ""),
        ("見本社　東京都　見本区本町一丁目1番1号", "見本社", "東京都 見本区本町一丁目1番1号", ""),
        ("見本社\n見本区本町8-14\n見本ハイツ壱番館301", "見本社", "見本区本町8-14 見本ハイツ壱番館301", ""),
        ("見本社\n見本区本町1-1\n（0000000000000）", "見本社", "見本区本町1-1", "0000000000000"),
        ("見本社\n見本区本町1-1\n構成員　見本財団", "見本社", "見本区本町1-1", "構成員　見本財団"),
        ("東京都見本区\n東京都見本区本町1-1", "東京都見本区", "東京都見本区本町1-1", ""),
    ],
)
def test_a_name_is_parted_from_its_address(text, name, address, unused):
    assert names.read_party(text) == ((name, address), unused)


def test_a_list_is_not_parted_within_brackets():
    assert listed("本人、本人以外（官公庁（国、都）、私人）\n他") == [
        "本人",
        "本人以外（官公庁（国、都）、私人）",
        "他",
    ]


@pytest.mark.parametrize(
    ("widget", "label", "text", "value", "unused"),
    [
        (Answer("含む", "含まない"), "", "含む（病歴）", True, "病歴"),
        (Choices({"a": "文書", "b": "電算"}), "", "電算（端末、USB）、文書", ["a", "b"], "端末、USB"),
        (Day(), "登録年月日", "R3.4.1～R4.3.31", date(2021, 4, 1), "～R4.3.31"),
        (Day(), "解嘱の日", "R3.4.1～R4.3.31", date(2022, 3, 31), "R3.4.1～"),
        (PartialDay(), "開始年月日", "調査中", wareki.BLANK, "調査中"),
    ],
)
def test_a_cell_of_an_import_names_what_it_drops(widget, label, text, value, unused):
    widget.label, draft = label, Draft(2)
    assert widget.clean(text, draft=draft) == value
    assert [remark.facts for remark in draft.remarks] == [{"unused": unused}]
