"""年度別一覧のセル: 同上, 種別 with its count, 内容 and 所管 are read as printed, and written back as they were."""

import pytest
from hypothesis import assume, given
from hypothesis import strategies as st

from incidents import occurrence
from incidents.cases.figure_type import Figure
from incidents.cases.figures import UNITS, parse, unknown
from incidents.ditto import DITTO, contract, expand, is_ditto
from incidents.importing.department_cells import departments_in
from incidents.importing.table_book import number_of
from incidents.models import ActorKind, Certainty
from incidents.publication import headings, told
from incidents.publication.headings import Headed
from incidents.publication.told import Told
from nerima_core.common.fields import parse_date_input

CAUSES = st.lists(st.sampled_from(["", "確認不足", "管理不足", "周知不足"]) | st.text(max_size=8), max_size=12)
WORDS = st.text(st.sampled_from("同報者のメールを一齐送信（）()【】、。 BCC2名分件"), min_size=1, max_size=20).map(
    str.strip
)
DAYS = st.sampled_from(
    [
        "令和3年5月",
        "令和元年5月",
        "平成31年4月",
        "昭和63年度",
        "令和4年",
        "令和3年11月30日",
        "2021年5月",
        "令和3年5月～7月",
    ]
)


def _figures():
    units = [unit for unit in UNITS if parse(f"1{unit}")[0].unit == unit]
    what = st.sampled_from(["", "発信履歴", "予約", "名簿"])
    certainty = st.sampled_from([one for one in Certainty if one != Certainty.UNKNOWN])
    known = st.builds(
        Figure, st.integers(1, 999_999), st.sampled_from(units), what, certainty, st.booleans(), st.none()
    )
    return known | st.builds(unknown, st.sampled_from(units), what)


@given(CAUSES, st.sets(st.integers(0, 12)))
def test_what_is_contracted_is_expanded_to_the_same_words_wherever_the_table_breaks(causes, breaks):
    assume(not any(map(is_ditto, causes)))
    printed = contract(causes, breaks)
    assert [row.text for row in expand(printed)] == causes
    assert all(printed[place] == causes[place] for place in breaks if place < len(causes))
    free = {place for place in range(1, len(causes)) if place not in breaks and causes[place]}
    assert all((printed[place] == DITTO) == (causes[place] == causes[place - 1]) for place in free)


@given(st.lists(st.sampled_from(["確認不足", "管理不足", DITTO, "同 上", "〃", ""]), max_size=12))
def test_each_同上_points_at_words_above_it_or_is_left_open(cells):
    for place, row in enumerate(expand(cells)):
        if row.above is None:
            assert row.text == (None if is_ditto(cells[place]) else cells[place])
        else:
            assert row.above < place
            assert row.text == cells[row.above] != ""
            assert all(map(is_ditto, cells[row.above + 1 : place]))


@given(
    st.builds(
        Told,
        DAYS.map(occurrence.parse),
        WORDS.filter(bool),
        st.sampled_from(ActorKind.values),
        st.sampled_from(["", "区内病院", "再委託"]),
        st.lists(_figures(), max_size=3),
    )
)
def test_what_is_written_is_read_as_the_same_case(case):
    assume(told._by(case.summary)[2] == case.summary)  # it would be its actor
    assume(case.figures or told._counted(case.summary)[1] == [])  # they would be its figures
    assert told.read(told.written(case)) == case


@pytest.mark.parametrize(
    ("cell", "case"),
    [
        (
            "【4年3月】 (委託事業者(区内病院))予約日時の変更をメールで依頼する際、漏えい (26名分)",
            Told(
                parse_date_input("令和4年3月"),
                "予約日時の変更をメールで依頼する際、漏えい",
                "contractor",
                "区内病院",
                [Figure(26, "名分")],
            ),
        ),
        (
            "【３年１２月】（指定管理者）写し(保険証等)を紛失(約1,200名分、発信履歴28件)。",
            Told(
                parse_date_input("令和3年12月"),
                "写し(保険証等)を紛失",
                "operator",
                "",
                [Figure(1200, "名分", "", Certainty.ABOUT), Figure(28, "件", "発信履歴")],
            ),
        ),
        (
            "【3年5月】（受託者：見本社）紛失（郵便物1通（3名分））",
            Told(parse_date_input("令和3年5月"), "紛失", "contractor", "見本社", parse("郵便物1通\n3名分")),
        ),
        (
            "【3年5月】(提供先)紛失(2組)",
            Told(parse_date_input("令和3年5月"), "紛失", "recipient", "", [Figure(2, "組")]),
        ),
        ("【3年5月6日 午前10時～11時頃】誤送付", Told(parse_date_input("令和3年5月6日"), "誤送付")),
        ("【3年5月】誤送付（令和3年度分）", Told(parse_date_input("令和3年5月"), "誤送付（令和3年度分）")),
        (
            "【平成30年4月】他の参加者に漏えい(誤送信)",
            Told(parse_date_input("平成30年4月"), "他の参加者に漏えい(誤送信)"),
        ),
    ],
)
def test_a_printed_cell_is_read_with_its_actor_and_its_figures(cell, case):
    assert told.read(cell) == case


@pytest.mark.parametrize(
    ("cells", "names", "faults"),
    [
        (["誤交付 (1)", "誤送付（2件）", ""], ["誤交付", "誤送付", "誤送付"], {}),
        (["誤送付", "誤送付", "紛失", ""], ["誤送付", "誤送付", "紛失", "紛失"], {}),
        (["誤送付 (2)", "誤送付", "誤送付 (1)"], ["誤送付", "誤送付", "誤送付"], {}),
        (["紛失 (1)", "", "", "誤送付"], ["紛失", "", "", "誤送付"], {1: "この行から2件", 2: "種別が分かりません"}),
        (["紛失 (3)", ""], ["紛失"] * 2, {0: "行は2件です"}),
        (["", "紛失 (1)"], ["", "紛失"], {0: "種別がありません"}),
        ([], [], {}),
        (["紛失 (2)", "紛失 (2)", "誤送付 (1)"], ["紛失", "紛失", "誤送付"], {}),
    ],
)
def test_a_kind_stands_for_the_rows_below_it_and_its_count_is_checked(cells, names, faults):
    found = headings.read(cells)
    assert [row.name for row in found] == names
    assert {place for place, row in enumerate(found) if row.fault} == set(faults)
    assert all(words in found[place].fault for place, words in faults.items())
    assert all(isinstance(row, Headed) for row in found)


@pytest.mark.parametrize(
    ("cell", "names"),
    [
        ("介護保険課", ["介護保険課"]),
        ("石神井保健相談所 大泉保健健康相談所", ["石神井保健相談所", "大泉保健健康相談所"]),
        ("教育指導課\n教育施策課", ["教育指導課", "教育施策課"]),
        ("教育指導課、教育施策課", ["教育指導課", "教育施策課"]),
        ("区民事務所 担当課", ["区民事務所 担当課"]),
        ("区民部 収納課\n福祉部 障害者施策推進課", ["区民部 収納課", "福祉部 障害者施策推進課"]),
        ("学務課 （指導監督） 保育課", ["学務課", "保育課"]),
        ("", []),
        ("収納課・税務課", ["収納課", "税務課"]),
        ("収納課および税務課／文化・生涯学習課", ["収納課", "税務課", "文化・生涯学習課"]),
        ("大泉総合\n福祉事務所\n収納課", ["大泉総合福祉事務所", "収納課"]),
        ("図書館\n整備課・収納課", ["図書館整備課", "収納課"]),
        ("総務局 総務課 文書係\n収納課", ["総務局 総務課 文書係", "収納課"]),
    ],
)
def test_the_departments_of_a_cell_are_told_apart(cell, names):
    assert [one.name for one in departments_in(cell, {"図書館整備課"}.__contains__)] == names


def test_a_number_is_read_in_any_figures():
    assert [number_of(cell) for cell in ("２８", " 3 ", "", "一", "1-2")] == [28, 3, 0, 0, 0]
