"""The role of each line of minutes: in the styles of other municipalities, and as the clerk corrects it."""

import random
from datetime import date
from pathlib import Path

import pytest

from councils.minutes.importing.datatypes import SUMMARY_LABEL, Severity
from councils.minutes.importing.line_roles import Answers, LineRole
from tests.councils.minutes import parse
from tests.councils.test_minutes_variants import SAID, SPOKEN, minutes, turns

LETTERS = dict(zip("tdpabfocirsuyPhx", LineRole, strict=True))  # before each line of a style stands that of its role
STYLES = {
    "an agenda that stands again above the words": """
        t 第7期第21回見本市個人情報保護審議会会議録
        h 開催日時
        d 平成25年11月14日（木曜日）午後2時から午後4時まで
        h 開催場所
        p 見本会議室
        h 出席者【会長・副会長等】
        a 内田【会長】、廣田【副会長】、中里
        f 事務局（総務課長ほか2名）
        h 審議（会議）経過
        i 1 甲制度について
        i 2 乙事務について
        h 会議記録
        i 1 甲制度について
        s （内田会長）
        u 説明を求めます。
        i 2 乙事務について
        s （中里委員）
        u 件数を教えてください。""",
    "no heading above the words": """
        t 第20回見本市個人情報保護審議会会議録
        x 会議概要
        x 会議主管課\t総務部 総務課
        d 会議開催日時\t平成25年11月14日（木曜日）午後2時から午後4時まで
        p 会議開催場所\t見本委員会室
        a 出席者\t内田委員、廣田委員、中里委員
        x 担当課\t総務部総務課
        h 開会
        h 案件
        i 甲制度について
        s 内田会長
        u 質問をどうぞ。
        i 乙事務について
        s 事務局
        u 二点あります。""",
    "a summary without speakers": """
        t 平成25年度第2回見本町個人情報保護審査会　議事概要
        d 1　日　時　平成25年11月14日(木) 14:00～16:00
        p 2　場　所　見本町役場 3階 大会議室
        a 3　出席者　委員3名（内田会長、廣田委員、中里委員）
        f 事務局　総務課長、行政係長
        h 4　議事概要
        i (1) 甲制度について
        y 事務局から資料に基づき説明があり、原案のとおり了承された
        h 【主な意見】
        y ・保存期間を明確にすること。
        y ・委託先の点検を行うべきである。
        i (2) 乙事務について
        y 次回に継続して審議することとした。
        x 以上""",
    "the form of a city's guideline": """
        t 会　議　録
        t 会議の名称\t平成25年度第3回見本市情報公開・個人情報保護審議会
        x 事務局（担当課）\t総務課　電話000-000-0000
        d 開催日時\t平成25年11月14日（木）
        d 午後2時～午後4時
        p 開催場所\t本庁舎 第1会議室
        h 出席者
        a 委員\t内田 太郎（会長）、廣田 花子、中里 一郎
        f 事務局\t総務課長、同課主査
        b 欠席者\t小泉 次郎
        c 公開の可否\t■公開　□一部非公開　□非公開
        o 傍聴者数\t2人
        i 会議次第\t1 甲制度について
        i 2 乙事務について
        i 3 その他
        r 配布資料\t資料1 甲制度の概要
        r 資料2 乙事務の概要
        h 審議経過
        h 1 開会
        i 議題1 甲制度について
        s 会長\tそれでは始めます。
        i 議題2 乙事務について
        s 委員\t件数を教えてください。
        h 4 閉会
        x 問合せ先\t総務課""",
    "a verbatim record without headings": """
        t 見本県個人情報保護審議会（第120回）議事録
        d 平成25年11月14日（木）午後2時00分～4時00分
        p 於：県庁本館5階 特別会議室
        a 内田会長、廣田委員、中里委員
        h 午後2時00分開会
        i 【議題1】甲制度について
        s ○内田会長　ただいまから開会します。つぎの2点を伺います。
        u (1) 対象者の範囲です。
        u (2) 期間です。
        s ○総務課長　お答えします。
        u （「異議なし」の声あり）
        i 【議題2】乙事務について
        s ○内田 会長　説明をお願いします。
        h 午後4時00分閉会
        x 会議録署名委員　廣田""",
    "questions and answers, and the members at the end": """
        t 平成25年度 第1回
        t 見本区個人情報保護運営審議会
        t 会議要旨
        d ■日時　平成25年11月14日　午後2時から4時まで　場所　区役所 庁議室
        h ■議事
        i １．甲制度について（諮問第3号）
        s 質問：対象は何人か。
        s 回答：約100人である。
        i ２．乙事務について
        s 意見：周知を徹底してほしい。
        h ■出席者
        a 会　長　内田　太郎
        a 委　員　廣田　花子
        a 委　員　中里　一郎
        o ■傍聴者　なし""",
    "a table of members, and items with bullets": """
        t 第10回見本村個人情報保護審議会の開催結果について
        d 平成25年11月14日 14:00～16:00
        p 役場 会議室
        a 出席者\t所属\t氏名\t出欠
        a 会長\t見本大学教授\t内田 太郎\t出席
        a 委員\t弁護士\t廣田 花子\t出席
        a 委員\t公募\t中里 一郎\t出席
        a 委員\t公募\t小泉 次郎\t欠席
        f 事務局職員の職氏名\t総務課長
        h 内容
        i ・甲制度について
        y 事務局より説明を行い、了承された。
        i ・乙事務について
        h ＜結論＞
        y 適当と認める。
        x 議事のてん末に相違ないことを証するためここに署名する。""",
}


def asked(read):
    return [(doubt.line, doubt.column) for doubt in read.doubts if doubt.weight]


def parted(style):
    return zip(*(line.strip(" ").split(" ", 1) for line in STYLES[style].strip("\n").split("\n")), strict=True)


@pytest.mark.parametrize("style", STYLES)
def test_the_usual_styles_are_read_without_a_question(style):
    letters, texts = parted(style)
    read = parse("\n".join(texts))
    assert [(line.text, line.role) for line in read.lines] == [
        (text, LETTERS[letter]) for letter, text in zip(letters, texts, strict=True)
    ]
    assert (asked(read), read.held_on, read.ends_at.hour) == ([], date(2013, 11, 14), 16)
    assert [name.surname for name in read.members] == ["内田", "廣田", "中里"]
    assert [item.title for item in read.items] == ["甲制度について", "乙事務について"]
    assert (read.said[0].under, read.said[-1].under) == tuple(read.items)
    assert read.place.endswith("室")


def test_a_stray_line_is_never_a_value_because_it_follows_one():
    for style in STYLES:
        _, texts = parted(style)
        plain = parse("\n".join(texts))
        for at in range(1, len(texts) + 1):
            for stray in ("鰯鮪の区分\t定例", "鰯鮪は別に定める。", "９ 鰯鮪"):
                read = parse("\n".join([*texts[:at], stray, *texts[at:]]))
                is_asked = any(line == at + 1 for line, _ in asked(read))
                values = [read.title, read.when, read.place, read.observers, read.attendees, *read.ward_side]
                assert is_asked or "鰯鮪" not in str(values), (style, at, stray)
                assert is_asked or read.lines[at].role != LineRole.LEFT_OUT, (style, at, stray)
                assert read.held_on == plain.held_on or asked(read)


def test_any_roles_can_be_chosen_and_a_line_that_is_left_out_is_stored_nowhere():
    chance = random.Random(22)
    for style in STYLES:
        _, texts = parted(style)
        for _ in range(15):
            gone, *others = chance.sample(range(1, len(texts) + 1), 5)
            roles = {number: chance.choice(list(LineRole)) for number in others} | {gone: LineRole.LEFT_OUT}
            read = parse("\n".join(texts), Answers(roles, {gone: "鰯鮪"}))
            assert {line.number: line.role for line in read.lines if line.is_chosen} == roles
            assert "鰯鮪" not in str({**vars(read), "lines": None})


def test_what_follows_a_title_or_a_result_is_not_the_last_speakers():
    said = f"{SPOKEN}\n審議の結果、原案のとおり承認された。\n（２）別の事業について\n資料を配布した。"
    read = parse(minutes(said=said))
    assert turns(read) == [
        *SAID,
        (SUMMARY_LABEL, "審議の結果、原案のとおり承認された。"),
        (SUMMARY_LABEL, "資料を配布した。"),
    ]
    assert (read.said[-1].under.title, asked(read)) == ("別の事業について", [(15, "要旨"), (17, "要旨")])


def test_a_shortened_title_is_its_item_and_a_consultation_takes_no_other_item_into_its_block():
    agenda = "(1) 諮問第1号 甲について\n(2) 令和4年度の運用状況について（報告）\n(3) 会長の選出"
    read = parse(minutes(agenda=agenda, said="(2) 運用状況について\n（委員） はい。"))
    assert [block.kind for block in read.blocks] == ["consultation", "report", "other"]
    assert (len(read.items), read.said[0].under, asked(read)) == (3, read.items[1], [(12, "議題")])


def test_the_proposals_go_on_from_a_chosen_role():
    text = "第1回見本審議会\n実施\t平成25年7月18日\n構成員\n内田、廣田\nその一\nすずき\nはい。\nそうです。"
    assert (4, "除外") in asked(parse(text))
    read = parse(text, Answers({3: LineRole.HEADING, 4: LineRole.ATTENDEES, 5: LineRole.ITEM, 6: LineRole.SPEAKER}))
    assert (read.when, len(read.members), read.items[0].title) == ("平成25年7月18日", 2, "その一")
    assert turns(read) == [("すずき", "はい。\nそうです。")]


def test_what_cannot_be_known_is_asked_and_can_be_typed():
    text = minutes(title="見本審議会会議録", when="5年7月18日", present="13名")
    weights = {doubt.column: doubt.weight for doubt in parse(text).doubts if doubt.weight}
    assert weights == {"回": Severity.MISSING, "日時": Severity.MISSING, "出席委員": Severity.RISKY}
    read = parse(text, Answers(values={"session": "3", "date": "R5.7.18", "attendees": "内田 太郎、中村（三）"}))
    assert (asked(read), read.session, read.held_on) == ([], 3, date(2023, 7, 18))
    assert read.attendees == "内田 太郎、中村（三）"
    assert asked(parse(minutes(present="内田委員、廣田委員（以上3名）"))) == [(4, "出席委員")]
    moved = parse(minutes(), Answers(values={"absent": "廣田"}))
    assert (moved.attendees, moved.ward_side) == ("内田　欠席：廣田", ["情報公開課長", "収納課長"])


@pytest.mark.parametrize(
    "remarks",
    [
        "・短くできないか。（廣田委員）\n・郵送でも行ってほしい。\n（中里委員）\n・反対である。（内田委員）",
        "短くできないか。【廣田委員】\n郵送でも行ってほしい。\n(中里委員)\n反対である。　（内田委員）",
    ],
)
def test_a_speaker_who_is_named_behind_a_remark_is_asked_about_and_nobody_else_gets_it(remarks):
    read = parse(minutes(said=f"（会長）\n意見を求めます。\n{remarks}"))
    assert [(speaker, text.lstrip("・")) for speaker, text in turns(read)] == [
        ("会長", "意見を求めます。"),
        ("廣田委員", "短くできないか。"),
        (SUMMARY_LABEL, "郵送でも行ってほしい。"),
        ("内田委員", "反対である。"),
    ]
    first = read.said[1].line
    assert [doubt.line for doubt in read.doubts if doubt.weight == Severity.RISKY] == [first, first + 2, first + 3]


def test_a_name_behind_a_remark_takes_no_other_lines_and_the_clerk_may_overrule_it():
    text = minutes(
        said="（会長）\n・短くできないか。\n（廣田委員）\n・反対である。\n・賛成である。（中里委員）\n・再考されたい。"
    )
    read = parse(text)
    assert [said.speaker for said in read.said] == ["会長", "廣田委員", "中里委員", SUMMARY_LABEL]
    read = parse(text, Answers({read.said[2].line: LineRole.UTTERANCE}))
    assert turns(read)[1:] == [("廣田委員", "・反対である。\n・賛成である。（中里委員）\n・再考されたい。")]


def test_a_last_name_without_words_stops_a_command():
    read = parse(minutes(said="（会長）\n意見を求めます。\n短くできないか。\n（廣田委員）"))
    assert [doubt.words for doubt in read.doubts if doubt.weight == Severity.RISKY] == ["廣田委員"]


def test_a_bullet_under_a_numbered_item_is_none_unless_the_clerk_says_so():
    text = minutes(agenda="（１）甲計画について\n・甲計画（素案）について\n・今後の予定\n（２）乙制度について")
    read = parse(text)
    assert [item.title for item in read.items] == ["甲計画について", "乙制度について"]
    first, second = (doubt for doubt in read.doubts if doubt.weight)
    assert (first.words, second.words) == ("・甲計画（素案）について", "・今後の予定")
    assert len(parse(text, Answers({first.line: LineRole.ITEM})).items) == 3
    assert len(parse(minutes(agenda="1 報告事項\n・甲計画について\n・乙制度について")).items) == 2


def test_a_subtitle_is_no_item_unless_the_clerk_says_so():
    given = (Path(__file__).parent / "files/item-with-subtitle.txt").read_text()
    subtitle = "防犯カメラの映像の保存期間について"
    without = given.replace(f"    {subtitle}\n", "")
    for text in [
        given,
        given.replace("  ", ""),  # as a Word document gives it
        given.replace("1. ", "").replace("2. ", "").replace(subtitle, "保存期間の見直し"),
        given.replace(subtitle, "～保存期間の見直し～"),
        given.replace(subtitle, "（保存期間について）"),
        without.replace("2. 運用状況の報告\n", f"2. 運用状況の報告\n　　{subtitle}\n"),
        without.replace("1 答申案の確認\n", f"1 答申案の確認\n　{subtitle}\n"),
    ]:
        read = parse(text)
        assert [item.title for item in read.items] == ["答申案の確認", "運用状況の報告"], text
        assert [said.under.title for said in read.said] == ["答申案の確認", "運用状況の報告"], text
        assert ["保存期間" in doubt.words for doubt in read.doubts if doubt.weight] == [True], text
    assert asked(parse(given)) == [(11, LineRole.LEFT_OUT.label)]
    assert len(parse(given, Answers({11: LineRole.ITEM})).items) == 3


def test_an_unnumbered_title_at_the_end_of_a_numbered_agenda_is_an_item_and_a_question():
    read = parse(minutes(agenda="（１）甲計画について\n乙制度について"))
    assert [item.title for item in read.items] == ["甲計画について", "乙制度について"]
    assert [doubt.words for doubt in read.doubts if doubt.weight] == ["乙制度について"]


@pytest.mark.parametrize(
    "heading", ["説明のため出席した者", "５ 説明のために出席した者の職氏名", "職務のため出席した職員"]
)
def test_officials_stand_under_the_heading_of_an_assemblys_minutes(heading):
    top = "第1回見本審議会会議録\n日時　平成25年7月18日\n出席委員　内田会長"
    read = parse(f"{top}\n{heading}\n収納課長　見本　次郎\n傍聴人　なし")
    assert (read.ward_side, [name.surname for name in read.members]) == (["収納課長　見本　次郎"], ["内田"])


TOP = "第9回 見本審議会 会議録\n日時 平成27年9月4日(金)\n"
PRESENT = "出席者\n会長 見本一郎、副会長 見本二郎、委員 見本三郎、見本四郎、見本五郎、見本六郎"
AGENDA = "\n議題\n(1)見本の事務について\n(2)その他"
WORDS = "\n(会長) 見本の発言です。"


def questioned(read):
    return [doubt.words for doubt in read.doubts if doubt.weight]


def test_names_are_joined_across_no_heading_and_two_whole_names_are_asked_about():
    read = parse(f"{TOP}{PRESENT}\n欠席者\n見本七郎{AGENDA}{WORDS}")
    assert (len(read.members), list(map(str, read.absent)), questioned(read)) == (6, ["見本七郎"], [])
    read = parse(f"{TOP}{PRESENT}\n見本七郎{AGENDA}{WORDS}")
    assert (len(read.members), questioned(read)) == (7, ["見本七郎"])
    read = parse(f"{TOP}{PRESENT}、見本\n七郎{AGENDA}{WORDS}")
    assert (str(read.members[-1]), questioned(read)) == ("見本七郎", [])


@pytest.mark.parametrize(("heading", "is_known"), [("出席並びに欠席委員", True), ("当日の顔ぶれ", False)])
def test_a_heading_below_the_agenda_is_known_or_asked_about(heading, is_known):
    read = parse(f"{TOP}{AGENDA}\n{heading}\n出席 見本一郎、見本二郎{WORDS}")
    assert (heading in [item.title for item in read.items], questioned(read) == [heading]) == (not is_known,) * 2
    assert len(read.members) == 2


def test_an_item_that_ends_like_a_block_has_a_subtitle_too():
    read = parse(minutes(agenda="1 答申案に関する事項\n　　保存期間の見直しについて\n2 乙制度について"))
    assert [item.title for item in read.items] == ["答申案に関する事項", "乙制度について"]
    assert questioned(read) == ["保存期間の見直しについて"]
