"""事故の取込み: lists as other offices keep them (docs/import.md)."""

import pytest

from incidents.importing.case_book import state_of, with_parts
from incidents.models import Incident
from nerima_core.common.tables.writer import csv_bytes
from tests.incidents.tables import figures, ward_kinds
from tests.organization.factories import DepartmentFactory
from tests.wards import shared

pytestmark = pytest.mark.django_db
LIST = ["発生日", "発覚日", "種別", "内容", "件数", "人数", "原因", "所管"]
ROWS = [
    ("2019/5/14", "", "誤送付", "通知を別人に送付", "0", "2.0", "確認不足", "収納課・税務課"),
    ("R2.5.1～6.30", "", "紛 失", "受託事業者が名簿を紛失（3月分）", "37", "911", "管理不足", "大泉総合\n福祉事務所"),
    ("不明", "R4.2.1", "紛失", "申請書を紛失", "", "", "不明", "収納課"),
    ("不明", "", "紛失", "台帳を紛失（2冊）", "不明", "", "管理不足", "旧課（名称のみ）"),
]
FIRST = ("1", "誤送付", "【3年5月】 就学通知を別人に送付（2名分）", "確認不足", "学務課")


_kinds, kinds = shared(ward_kinds)
_sections, sections = shared(
    lambda: [DepartmentFactory(name=name) for name in ("収納課", "税務課", "大泉総合福祉事務所")]
)


def table(rows, header=LIST):
    return csv_bytes(header, rows, "utf-8").content.decode()


def stored():
    states = map(state_of, with_parts(Incident.objects.order_by("pk")))
    return [(str(state["told"]), *(one.name for one in state["departments"])) for state in states]


def test_a_list_with_columns_of_its_own_comes_in_once_and_goes_out_and_in_again(run):
    answer, code = run(table(ROWS))
    assert (code, answer["errors"]) == (0, [])
    assert stored() == [
        ("【2019/5/14】 通知を別人に送付（2名分）", "収納課", "税務課"),
        ("【R2.5.1～6.30】 （委託事業者）受託事業者が名簿を紛失（3月分）（37件、911名分）", "大泉総合福祉事務所"),
        ("【不明（令和3年度）】 申請書を紛失（件数不明）", "収納課"),
        ("【不明】 台帳を紛失（2冊）", "旧課"),
    ]
    notes = "".join(note["message"] for note in answer["notes"])
    assert all(
        words in notes for words in ("発覚した令和3年度", "「件数不明」とします", "どの年度の一覧にも載りません")
    )
    assert Incident.objects.in_fiscal_year(2021).get().noticed_on.text == "R4.2.1"
    assert figures(run(table(ROWS))[0])["same"] == 4
    exported = [
        ("", case.kind.name, told, case.cause, "\n".join(names))
        for case, (told, *names) in zip(Incident.objects.order_by("pk"), stored(), strict=True)
    ]
    assert figures(run(exported)[0])["same"] == 4


def test_what_a_list_leaves_open_is_asked_at_its_cell(run):
    header = ["発生日", "種別", "内容", "件数・人数", "発生元", "原因", "所管"]
    good = dict(zip(header, ("R3.5.14", "誤送付", "送付", "2名", "受託者", "確認不足", "収納課"), strict=True))
    asked = [
        ("件数・人数", {"件数・人数": "2"}, "単位がありません"),
        ("件数・人数", {"内容": "送付（3名分）"}, "「2名分」と「3名分」"),
        ("発生日", {"内容": "【3年6月】送付"}, "内容では「令和3年6月」"),
        ("発生日", {"発生日": "5月14日"}, "年がありません"),
        ("発生元", {"発生元": "業者"}, "「外部提供先」"),
        ("所管", {"所管": "税務課・収納科"}, "収納課」、「収納科（名称のみ）」"),
    ]
    answer, code = run(table([list((good | changed).values()) for _, changed, _ in asked], header))
    assert (code, Incident.objects.count()) == (1, 0)
    for error, (column, _, words) in zip(answer["errors"], asked, strict=True):
        assert (error["column"], words in error["message"]) == (column, True), error
    misspelt = good | {"所管": "税務課・収納科", "種別": "誤配送"}
    run(table([list(misspelt.values())], header), "--match", "所管:収納科=収納課", "--match", "種別:誤配送=誤送付")
    assert stored() == [("【R3.5.14】 （委託事業者）送付（2名分）", "税務課", "収納課")]


def test_dittos_serials_and_a_row_for_each_department_are_read_in_a_list(run):
    header = ["No.", "発生年月日", "類型", "概要", "対象者数", "発生原因", "担当課"]
    rows = [
        ("1", "43599", "誤送付", "通知を送付", "2", "確認不足", "収納課 収納係"),
        ("1", "43599", "誤送付", "通知を送付", "2", "確認不足", "税務課"),
        ("2", "同上", "〃", "案内を送付", "〃", "同上", "〃"),
    ]
    assert run(table(rows, header))[0]["errors"] == []
    assert stored() == [
        ("【2019-05-14】 通知を送付（2名分）", "収納課", "税務課"),
        ("【2019-05-14】 案内を送付（2名分）", "税務課"),
    ]


def test_an_offices_own_管理番号_overwrites_no_incident(run):
    run([FIRST])
    row = (str(Incident.objects.get().pk), "誤送付", "【3年9月】 名簿を送付（2名分）", "確認不足", "学務課")
    file = table([row], ["管理番号", "種別", "内容", "原因", "所管"])
    outcomes = [figures(run(file, "--dry-run", *flag)[0]) for flag in ([], ["--own-ids"], ["--correct-by-id"])]
    assert [(one["wrong"], one["new"], one["changed"]) for one in outcomes] == [(1, 0, 0), (0, 1, 0), (0, 0, 1)]


def test_a_row_that_shares_only_its_number_is_new_and_is_found_by_it_later(run):
    run([FIRST])
    other = ("1", "誤送付", "【3年11月】 入園案内を別人に送付（2名分）", "確認不足", "保育課")
    next_year = ("1", *FIRST[1:2], "【4年5月】 名簿を送付（1件）", *FIRST[3:])
    answer, _ = run([other, next_year])
    assert (answer["new"], answer["changed"], "別の事故として" in answer["notes"][0]["message"]) == (2, 0, True)
    corrected = (*other[:2], other[2].replace("別人", "別の世帯"), *other[3:])
    assert figures(run([FIRST, corrected, next_year])[0]) == {"rows": 3, "new": 0, "changed": 1, "same": 2, "wrong": 0}
    assert [told for told, _ in stored()][:2] == [FIRST[2], corrected[2]]
    unsure = ("1", "紛失", "【3年5月】 名簿の所在が分からない（1件）", "管理不足", "学務課")
    (error,) = run([unsure])[0]["errors"]
    assert (error["column"], "を修正する行か、別の事故の行か" in error["message"]) == ("番号", True)


def test_another_width_or_line_break_changes_nothing_and_equal_rows_stay_two(run):
    row = ("", "誤送信", "【3年5月】 BCCにせず送信（2名分）", "確認不足 (2回)", "収納課\n大泉総合福祉事務所")
    assert run([row, row])[0]["new"] == 2
    respelt = (
        "",
        "誤送信",
        "【３年５月】ＢＣＣにせず\n送信(2人)",
        "確認不足（２回）",
        "収 納 課・大泉総合\n福祉事務所",
    )
    assert figures(run([respelt, respelt])[0])["same"] == 2


def test_what_followed_an_incident_comes_in_and_is_corrected_and_no_count_is_needed(run):
    header = ["発生日", "種別", "内容", "原因", "所管", "漏えいした情報", "対応状況", "二次被害の有無", "再発防止策"]
    row = [
        "R3.5.14",
        "紛失",
        "申請書3名分を紛失",
        "不明",
        "収納課",
        "氏名",
        "本人に謝罪\nした。",
        "あり（電話）",
        "・施錠\n・研修",
    ]
    answer, _ = run(table([row], header))
    case = Incident.objects.get()
    assert stored() == [("【R3.5.14】 申請書3名分を紛失（件数不明）", "収納課")]
    assert (case.data_items, case.secondary_damage, case.secondary_damage_note) == ("氏名", "happened", "電話")
    assert list(case.events.values_list("strand", "text")) == [("response", "本人に謝罪\nした。")]
    assert answer["read"][0]["values"]["再発防止策"] == "・施錠\n・研修"
    assert figures(run(table([row], header))[0])["same"] == 1
    kept = case.measures.first()
    assert figures(run(table([[*row[:7], "調査中", "・施錠\n・点検"]], header))[0])["changed"] == 1
    assert figures(run(table([row[:5]], header[:5]))[0])["same"] == 1
    case.refresh_from_db()
    assert (case.data_items, case.secondary_damage, case.secondary_damage_note) == ("氏名", "", "調査中")
    assert [(one == kept, one.text) for one in case.measures.in_use()] == [(True, "・施錠"), (False, "・点検")]
