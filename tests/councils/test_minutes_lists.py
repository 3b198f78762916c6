"""Lists of members and agenda items contain words that are neither names nor titles. No database."""

import pytest

from councils.minutes.importing.datatypes import Severity
from councils.minutes.importing.subheadings import suspicious_name_issues
from tests.councils.minutes import parse
from tests.councils.test_minutes_variants import minutes

THREE = ["見本", "架空", "例示"]


def surnames(names):
    return [name.surname for name in names]


def questions(read):
    """Return the words that are asked about when the roster has none of the members."""
    texts = {line.number: line.value for line in read.lines}
    doubts = [*read.doubts, *suspicious_name_issues(read.members, read.members, texts)]
    return [doubt.words for doubt in doubts if doubt.weight > Severity.NOTE]


@pytest.mark.parametrize(
    "present",
    [
        "見本会長、架空、例示の各委員",
        "見本会長、架空・例示各委員",
        "見本会長、架空、例示　各委員",
        "見本会長、架空、例示の両委員",
        "見本会長、架空、例示両副会長",
        "見本会長、架空、例示の2委員",
        "見本、架空、例示の三委員",
        "見本、架空、例示の３名の委員",
        "見本、架空、例示の3名",
        "見本、架空、例示の各氏",
        "見本、架空、例示　以上3委員",
        "見本会長、架空委員、例示委員　以上",
        "見本会長、架空委員、例示委員の計3名",
        "見本会長、架空委員、例示委員ほか",
        "見本会長、架空委員、例示委員等",
        "見本会長、架空、例示の各委員が出席",
        "\n議長 見本 太郎\n副議長 架空 花子\n委員 例示 次郎",
        "\n議　長　見本 太郎\n副 議 長　架空 花子\n委　員　例示 次郎",
        "見本議長、架空副議長、例示委員",
        "見本委員長、架空委員長職務代理者、例示委員",
        "見本座長、架空座長代理、例示委員",
        "見本会長、架空第一副会長、例示第２副会長",
        "見本会長代行、架空分科会長、例示委員",
        "\n• 見本会長\n• 架空委員\n• 例示委員",
    ],
)
def test_a_title_or_a_word_that_closes_the_list_is_no_part_of_a_name(present):
    read = parse(minutes(present=present))
    assert (surnames(read.members), questions(read)) == (THREE, [])


def test_a_name_that_resembles_such_a_word_is_kept_and_not_asked_about():
    read = parse(minutes(present="副島委員、各務委員、両角委員、見本 等委員、のむら委員、井の口委員、架空 三委員"))
    assert [str(name) for name in read.members] == ["副島", "各務", "両角", "見本等", "のむら", "井の口", "架空三"]
    assert questions(read) == []


@pytest.mark.parametrize(
    "odd",
    ["例示と試験委員", "例示委員は遅参", "例示委員代理", "顧問 例示", "例示ら", "公募 例示委員", "例示委員は欠席",
     "傍聴者なし", "別紙のとおり", "別添名簿参照", "同 例示次郎"],
)  # fmt: skip
def test_a_doubtful_new_name_is_asked_about(odd):
    assert questions(parse(minutes(present=f"見本会長、架空委員、{odd}")))


@pytest.mark.parametrize(
    ("ending", "absent"),
    [
        ("(仮設委員は欠席)", ["仮設"]),
        ("（仮設委員欠席）", ["仮設"]),
        ("（欠席　仮設委員）", ["仮設"]),
        ("（欠席者は仮設委員）", ["仮設"]),
        ("（仮設委員、試験委員は所用のため欠席）", ["仮設", "試験"]),
        ("（仮設・試験の両委員は都合により欠席）", ["仮設", "試験"]),
        ("　※仮設副会長は欠席", ["仮設"]),
        ("。なお、仮設委員は欠席した。", ["仮設"]),
        ("\n（仮設委員、試験委員は欠席）", ["仮設", "試験"]),
        ("\n事務局：情報公開課長\n※仮設委員は欠席", ["仮設"]),
        ("、仮設委員（仮設委員は欠席）", ["仮設"]),
        ("、仮設委員（当日欠席）", ["仮設"]),
        ("、仮設委員（公務のため欠席）", ["仮設"]),
        ("、仮設委員【欠席】", ["仮設"]),
    ],
)
def test_a_remark_that_names_absent_members_is_read(ending, absent):
    read = parse(minutes(present=f"見本会長、架空委員、例示委員{ending}"))
    assert (surnames(read.members), surnames(read.absent), questions(read)) == (THREE, absent, [])


@pytest.mark.parametrize(
    ("remark", "weight"),
    [
        ("オンライン参加", Severity.NOTE),
        ("途中から欠席", Severity.NOTE),
        ("欠席者なし", Severity.NOTE),
        ("架空委員は途中退席", Severity.NOTE),
        ("仮設委員はオンラインで参加", Severity.RISKY),
        ("仮設は欠席の連絡あり", Severity.RISKY),
    ],
)
def test_any_other_remark_is_noted_and_asked_about_if_it_may_change_the_attendance(remark, weight):
    read = parse(minutes(present=f"見本会長、架空委員、例示委員（{remark}）"))
    assert (surnames(read.members), read.absent) == (THREE, [])
    assert [doubt.weight for doubt in read.doubts if remark in doubt.words] == [weight]


@pytest.mark.parametrize("bullet", ["• ", "・", "●", "○ ", "◦\t", "▪ ", "- ", "* ", "➢ ", "\uf06c\t", "･"])
@pytest.mark.parametrize("numbers", [("(1)", "(2)"), ("１．", "２．"), ("①", "②"), ("議題1 ", "議題2 "), ("", "")])
def test_a_bullet_is_no_part_of_an_items_title(bullet, numbers):
    titles = ["見本の事務について", "架空の事務について"]
    agenda = "\n".join(bullet + number + title for number, title in zip(numbers, titles, strict=True))
    read = parse(minutes(agenda=agenda))
    assert ([item.title for item in read.items], questions(read)) == (titles, [])


@pytest.mark.parametrize("start", ["→ (1)", "★(1)", "☐ ① ", "1. (1)", "1-1 ", "(一)", "a. ", "▷"])
def test_an_unknown_bullet_or_number_in_an_items_title_is_asked_about(start):
    line = f"{start}見本の事務について"
    assert questions(parse(minutes(agenda=line))) == [line]


@pytest.mark.parametrize("title", ["(仮称)見本館について", "「見本」について", "3歳児健診について", "e-Taxについて"])
def test_a_title_that_begins_with_a_bracket_or_a_figure_is_not_asked_about(title):
    assert questions(parse(minutes(agenda=f"(1) {title}"))) == []
