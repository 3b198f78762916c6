"""業務登録の一覧: what each person finds, on which day, in how many statements."""

import re
from datetime import date

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from nerima_core.exchange.lives import Life
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.activities.migrating import migrate_activities
from registry.activities.services import abolish_activity, register_activity
from tests.ending import end_transaction
from tests.exported import read_table
from tests.organization.factories import DepartmentFactory, OrganFactory, person
from tests.registry.factories import (
    activity_draft,
    change_of,
    registered_activity,
    submitted_activity,
    submitted_change_of,
)
from tests.registry.small_ward import SmallWard
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db
URL = "/activities/"
_rows, ward = shared(SmallWard)


def names(answer):
    return [version.name for version in answer.context["rows"]]


def test_shows_registered_businesses_to_all_staff(ward):
    registered_activity(ward.department, name="登録した業務")
    for who in ["担当", "課長", "情報公開課", "他課の担当", "監査", "情報政策課", "管理者"]:
        assert names(ward.client(who).get(URL)) == ["登録した業務"], who


def test_shows_drafts_to_their_department_the_office_and_the_auditors(ward):
    activity_draft(ward.department)
    submitted_activity(ward.department)
    for who, drafts in [
        ("担当", 1),
        ("課長", 1),
        ("情報公開課", 1),
        ("監査", 1),
        ("他課の担当", 0),
        ("情報政策課", 0),
        ("管理者", 0),
    ]:
        with rolled_back(who):
            client = ward.client(who)
            assert len(names(client.get(URL, {"state": "draft"}))) == drafts
            assert len(names(client.get(URL, {"state": "submitted"}))) == drafts


def test_shows_what_was_in_force_on_the_day_asked_for(ward):
    registered_activity(ward.department, on=date(2021, 4, 1), name="前からの業務")
    registered_activity(ward.department, on=date(2022, 4, 1), name="あとからの業務")
    client = ward.client("担当")
    assert names(client.get(URL, {"as_of": "R4.3.31"})) == ["前からの業務"]
    assert names(client.get(URL, {"as_of": "R4.4.1"})) == ["前からの業務", "あとからの業務"]
    assert names(client.get(URL, {"as_of": "R4.3.31", "state": "coming"})) == ["あとからの業務"]


def test_keeps_a_day_that_does_not_exist_and_says_so(ward):
    page = ward.client("担当").get(URL, {"as_of": "令和4年2月30日"}).content.decode()
    assert "令和4年2月30日という日はありません。" in page
    assert 'value="令和4年2月30日"' in page


def test_stands_in_the_order_of_the_numbers_with_those_without_one_at_the_end(ward):
    registered_activity(ward.department, name="番号なし")
    registered_activity(ward.department, name="二番", number_as_printed="1309-14")
    registered_activity(ward.department, name="一番", number_as_printed="（0703-15）")
    assert names(ward.client("担当").get(URL)) == ["一番", "二番", "番号なし"]


def test_finds_a_business_by_its_number_or_a_part_of_its_name(ward):
    registered_activity(ward.department, name="母子保健に関する業務", number_as_printed="0703-15")
    registered_activity(ward.department, name="指導に関する業務", number_as_printed="1303-02")
    client = ward.client("担当")
    for text in ["0703-15", "（0703-15）", "０７０３－１５", "0703", "母子"]:
        assert names(client.get(URL, {"q": text})) == ["母子保健に関する業務"], text


def test_says_that_a_change_is_under_way_only_to_those_who_may_see_it(ward):
    change_of(registered_activity(ward.department))
    assert "変更の手続中" in ward.client("担当").get(URL).content.decode()
    assert "変更の手続中" not in ward.client("他課の担当").get(URL).content.decode()


def test_names_the_columns_and_the_kinds_of_items(ward):
    registered_activity(ward.department, item_kinds=["health", "other"])
    page = ward.client("担当").get(URL).content.decode()
    columns = ["業務登録番号", "業務の名称", "所管課", "記録の種別", "登録年月日", "状態"]
    assert re.findall(r'<th scope="col"[^>]*><a [^>]*>([^<]*)<', page) == columns
    assert "心身健康・その他" in page


def test_the_day_of_registration_is_that_of_the_first_version(ward):
    first = registered_activity(ward.department)
    register_activity(submitted_change_of(first), on=date(2022, 4, 1), actor=SYSTEM)
    page = ward.client("担当").get(URL).content.decode()
    assert '<td class="num">R3.4.1</td>' in page
    assert "R4.4.1" not in page


def test_marks_what_came_in_from_the_paper_register(ward):
    life = Life(values={"name": "移した業務", "department": ward.department}, registered_on=date(2000, 4, 1))
    migrate_activities([life], actor=SYSTEM, reason="台帳.csv")
    registered_activity(ward.department)
    client = ward.client("担当")
    assert client.get(URL).content.decode().count('title="従来の台帳から移行した登録です">移行</span>') == 1
    table = read_table("a.csv", client.get(URL, {"export": "csv-utf8"}).content)
    assert sorted(row.cells[-1] for row in table.rows) == ["有効", "有効 移行"]


def test_counts_each_state_in_the_filter_that_leads_to_it(ward):
    activity_draft(ward.department)
    registered_activity(ward.department)
    client = ward.client("担当")
    filters = client.get(URL, {"q": "指導"}).context["list"]["filters"]
    assert [chip["label"] for chip in filters] == [
        "自課に絞り込む", "効力発生前 0件", "提出済 0件", "課長承認待ち 0件", "下書き 1件", "廃止 0件", "取下げ 0件",
        "要配慮個人情報 0件", "死者に関する情報 0件",
    ]  # fmt: skip
    assert len(names(client.get(URL + filters[4]["url"]))) == 1


def test_without_rows_says_so(ward):
    client = ward.client("担当")
    assert "「業務を登録」から始められます。</p>" in client.get(URL).text
    assert "Excelの台帳がある場合は、「取込み」" in ward.client("情報公開課").get(URL).text
    assert "から始められます" not in ward.client("監査").get(URL).text
    assert "条件に該当する業務はありません" in client.get(URL, {"q": "税"}).text


def test_offers_a_new_business_to_those_who_may_start_one(ward):
    assert "業務を登録" in ward.client("担当").get(URL).content.decode()
    assert "業務を登録" not in ward.client("監査").get(URL).content.decode()


def test_asks_at_most_seven_statements_however_many_rows(ward):
    client, figures = ward.client("担当"), []
    old = {"name": "古い業務", "department": ward.department}
    for registered, migrated in ((1, 0), (2, 48)):
        for _ in range(registered):
            registered_activity(ward.department)
        lives = [Life(values=old, registered_on=date(2000, 4, 1)) for _ in range(migrated)]
        migrate_activities(lives, actor=SYSTEM, reason="台帳.csv")
        with CaptureQueriesContext(connection) as statements:
            page = client.get(URL).context["list"]["pager"]
        figures.append((len(statements), len(page.rows)))
    assert [rows for _, rows in figures] == [1, 50]
    assert figures[0][0] == figures[1][0] <= 7
    assert page.words == "1〜50件目（51件）"
    assert len(names(client.get(URL + page.next))) == 1


@pytest.fixture
def marked(ward):
    """Three businesses: with sensitive information, with information on the dead, with neither."""
    registered_activity(ward.department, name="要注意の業務", has_sensitive=True)
    registered_activity(ward.department, name="死者の業務", has_deceased=True)
    registered_activity(ward.department, name="ふつうの業務")


def test_narrows_down_to_marked_businesses_by_a_filter_with_its_figure(marked, ward):
    client = ward.client("他課の担当")
    labels = {chip["label"]: chip["url"] for chip in client.get(URL).context["list"]["filters"]}
    for mark, expected in [("sensitive", ["要注意の業務"]), ("deceased", ["死者の業務"])]:
        with rolled_back(mark):
            words = {"sensitive": "要配慮個人情報 1件", "deceased": "死者に関する情報 1件"}[mark]
            answer = client.get(URL + labels[words])
            assert names(answer) == expected
            assert answer.context["list"]["count"] == "有効 1件"
            pressed = [chip for chip in answer.context["list"]["filters"] if chip["pressed"]]
            assert len(names(client.get(URL + pressed[0]["url"]))) == 3


def test_names_the_dead_in_its_count_since_the_law_parts_them(marked, ward):
    client = ward.client("担当")
    for day, said in [("R5.3.31", False), ("R5.4.1", True)]:
        page = client.get(URL, {"as_of": day}).content.decode()
        assert ("この件数には、死者に関する情報を含む業務 1件が含まれます。" in page) is said, day


def test_narrows_down_to_a_department_that_a_link_names(ward):
    other = DepartmentFactory(name="収納課")
    registered_activity(ward.department, name="ここの業務")
    registered_activity(other, name="あちらの業務")
    client = ward.client("監査")
    answer = client.get(URL, {"department": other.pk, "sensitive": ""})
    assert names(answer) == ["あちらの業務"]
    assert f"所管課：{other.full_name}" in answer.content.decode()


def test_offers_no_department_whose_only_business_is_somebody_elses_draft(ward):
    activity_draft(DepartmentFactory(name="収納課"))
    assert "収納課" not in ward.client("担当").get(URL, {"pick": "所管課"}).text


def test_narrows_down_to_an_organ(ward):
    registered_activity(ward.department, name="ここの業務")
    board = OrganFactory(name="教育委員会")
    registered_activity(DepartmentFactory(name="指導室", parent=board), name="あちらの業務")
    answer = ward.client("監査").get(URL, {"organ": board.pk})
    assert names(answer) == ["あちらの業務"]
    assert "実施機関：教育委員会" in answer.content.decode()


def test_an_organs_counts_follow_a_department_that_moves_to_it(ward):
    board, room = OrganFactory(name="教育委員会"), DepartmentFactory(name="指導室")
    activity_draft(room)
    client, counts = ward.client("監査"), []
    for parent in (room.parent, board):
        room.store_as(SYSTEM, action="edit_organization", parent=parent)
        end_transaction()
        chips = client.get(URL, {"organ": board.pk}).context["list"]["filters"]
        counts += [chip["label"] for chip in chips if chip["label"].startswith("下書き")]
    assert counts == ["下書き 0件", "下書き 1件"]


def test_shows_the_movement_of_a_fiscal_year(ward):
    change = submitted_change_of(registered_activity(ward.department, name="前", number_as_printed="0101-01"))
    register_activity(change, on=date(2022, 7, 1), actor=SYSTEM)
    registered_activity(ward.department, on=date(2022, 4, 1), name="あと", number_as_printed="0101-02")
    ended = registered_activity(ward.department, on=date(2023, 3, 1), name="終わり", number_as_printed="0101-03")
    abolish_activity(ended, on=date(2023, 3, 31), reason="終了", actor=SYSTEM)
    client = ward.client("担当")
    for movement, expected in [("new", ["あと", "終わり"]), ("abolished", ["終わり"]), ("changed", ["前"])]:
        with rolled_back(movement):
            answer = client.get(URL, {"movement": movement, "year": "2022"})
            assert names(answer) == expected
            assert answer.context["list"]["count"].startswith("令和4年度の")


def test_takes_what_it_does_not_understand_for_not_asked(ward):
    registered_activity(ward.department, name="登録した業務")
    client = ward.client("担当")
    for query in [
        {"movement": "new"},
        {"movement": "x", "year": "2022"},
        {"movement": "new", "year": "99999"},
        {"department": "x"},
    ]:
        assert names(client.get(URL, query)) == ["登録した業務"], query


def test_search_box_keeps_the_filters(marked, ward):
    keep = ward.client("担当").get(URL, {"deceased": "1", "q": "業務", "page": "1"}).context["list"]["keep"]
    assert keep == [("deceased", "1")]


def test_paper_says_the_day_and_every_condition(ward):
    registered_activity(ward.department, name="保健の業務")
    client = ward.client("担当")
    asked = {"q": "保健", "as_of": "R6.4.1", "department": ward.department.pk}
    page = client.get(URL, asked).content.decode()
    (said,) = re.findall(r'<p class="on-paper">(.*?)</p>', page, re.DOTALL)
    assert said.strip().startswith("基準日：令和6年4月1日　検索語：「保健」")
    assert ward.department.name in said


def test_activities_are_found_by_how_they_collect_and_those_without_an_answer_are_counted(client):
    client.force_login(person(Role.OFFICE))
    for name, sources in [("甲", ["person"]), ("乙", ["person", "others"])]:
        version = registered_activity(name=f"収集の見本{name}", collected_from=sources, collection_note="他の課")
    registered_activity(name="収集の見本丙").store_as(SYSTEM, action="load_demo", collected_from=[])
    found = client.get(URL, {"q": "収集の見本", "f.収集の方法": "本人以外から", "format": "json"}).json()
    assert ([row["業務の名称"] for row in found["rows"]], found["unknown_count"]) == ([version.name], 1)
