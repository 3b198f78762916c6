"""業務登録のページ and its 履歴: the version in force on a day, the others beside it, and what may be done next."""

from datetime import date
from itertools import product

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from nerima_core.exchange.lives import Entry, Life
from nerima_core.history.write_context import SYSTEM
from registry.activities.migrating import ActivityWriter, migrate_activities
from registry.activities.models import ActivityVersion
from registry.activities.moving import move_activity
from registry.activities.services import register_activity
from registry.filing.procedure import transitions
from registry.filing.states import FilingStatus
from tests.audits.sheet_history.pages import HistoryPage
from tests.organization.factories import DepartmentFactory
from tests.registry.factories import (
    activity_draft,
    activity_in,
    change_of,
    registered_activity,
    submitted_change_of,
)
from tests.registry.small_ward import SmallWard
from tests.wards import shared

pytestmark = pytest.mark.django_db


def url(version, name="view_activity"):
    return reverse(name, args=[version.activity_id])


def labels(answer):
    return [button.label for button in answer.context["page"].buttons]


def build_ward():
    ward = SmallWard(activity_in, *FilingStatus.values)
    first = registered_activity(ward.department, purpose="はじめの目的", number_as_printed="（1309-14）")
    change = submitted_change_of(first, purpose="改めた目的")
    ward.versions["changed"] = register_activity(change, on=date(2022, 4, 1), actor=SYSTEM)
    return ward


_rows, ward = shared(build_ward)


@pytest.fixture
def changed(ward):
    """A business whose purpose changed on 2022-04-01."""
    return ward.versions["changed"]


def test_is_missing_for_who_may_not_see_it(ward):
    cases = [
        ("担当", "draft", 200),
        ("課長", "draft", 200),
        ("情報公開課", "draft", 200),
        ("監査", "draft", 200),
        ("他課の担当", "draft", 404),
        ("他課の課長", "submitted", 404),
        ("管理者", "draft", 404),
        ("他課の担当", "registered", 200),
        ("管理者", "registered", 200),
    ]
    for page, (who, status, code) in product(["view_activity", "activity_history"], cases):
        version = ward.versions[status]
        assert ward.client(who).get(url(version, page)).status_code == code, (page, who, status)


def test_shows_the_version_in_force_on_the_day_asked_for(changed, ward):
    client = ward.client("他課の担当")
    before = client.get(url(changed), {"as_of": "R4.3.31"}).content.decode()
    after = client.get(url(changed), {"as_of": "R4.4.1"}).content.decode()
    assert "はじめの目的" in before
    assert "改めた目的" not in before
    assert "改めた目的" in after
    assert "はじめの目的" not in after


def test_lists_every_registered_version_with_its_days(changed, ward):
    page = ward.client("担当").get(url(changed)).content.decode()
    assert "令和3年4月1日から令和4年3月31日まで" in page
    assert "令和4年4月1日から" in page


def test_shows_the_lines_of_the_form_in_its_order_and_the_number_as_printed(changed, ward):
    lines = ward.client("担当").get(url(changed)).context["page"].lines
    assert [(line.label, line.text) for line in lines] == [
        ("業務登録番号", "（1309-14）"),
        ("業務の名称", "児童生徒指導上の課題対応に関する業務"),
        ("業務の目的", "改めた目的"),
        ("所管課", "区民部 学校教育支援センター"),
        ("個人情報保護管理責任者", "学校教育支援センター所長"),
        ("対象者（個人の範囲）", "区立小中学校の児童生徒"),
        ("対象者の人数", "約1,200人"),
        ("記録項目の種別", "戸籍等事項、生活状況"),
        ("記録項目", "氏名、住所、生年月日"),
        ("収集の方法", "本人から"),
        ("収集に用いる帳票", ""),
        ("利用目的の明示", ""),
        ("記録の媒体", "文書"),
        ("要注意情報", "なし"),
        ("死者に関する情報", ""),
        ("業務の開始年月日", "平成12年4月1日（土）"),
        ("登録年月日", "令和3年4月1日"),
        ("変更年月日", "令和4年4月1日"),
    ]


def test_the_day_of_registration_is_that_of_the_first_version_and_a_change_stands_beside_it(changed, ward):
    client = ward.client("担当")
    days = [client.get(url(changed), {"as_of": day}).context["page"].lines[16:] for day in ("R3.6.1", "R4.6.1")]
    assert [[(line.label, line.text) for line in lines] for lines in days] == [
        [("登録年月日", "令和3年4月1日")],
        [("登録年月日", "令和3年4月1日"), ("変更年月日", "令和4年4月1日")],
    ]


@pytest.mark.parametrize(
    ("typed", "shown"),
    [("昭和60年ごろ", "昭和60年ごろ"), ("S60頃", "昭和60年頃"), ("S60", "昭和60年"), ("", "")],
)
def test_the_start_of_a_business_is_shown_with_all_that_was_written(typed, shown, ward):
    version = registered_activity(ward.department, started_on=typed)
    lines = ward.client("担当").get(url(version)).context["page"].lines
    assert [line.text for line in lines if line.label == "業務の開始年月日"] == [shown]


def test_a_business_that_only_moved_has_no_day_of_change(ward):
    version = ward.versions["registered"]
    move_activity(version, DepartmentFactory(), on=date(2022, 4, 1), actor=SYSTEM, reason="組織改正")
    lines = ward.client("担当").get(url(version)).context["page"].lines[16:]
    assert [(line.label, line.text) for line in lines] == [("登録年月日", "令和3年4月1日")]


def test_shows_a_change_under_way_line_by_line_to_those_who_may_see_it(ward):
    version = ward.versions["registered"]
    change_of(version, purpose="改めた目的", collected_from=["person", "others"], collection_note="保護者")
    own, other = ward.client("担当").get(url(version)), ward.client("他課の担当").get(url(version))
    assert [(line.label, line.after) for line in own.context["page"].differences] == [
        ("業務の目的", "改めた目的"),
        ("収集の方法", "本人から、本人以外から（保護者）"),
    ]
    assert other.context["page"].undecided is None
    assert "改めた目的" not in other.content.decode()


def test_compares_a_change_with_what_it_replaces_whatever_day_is_looked_at(changed, ward):
    change_of(changed, purpose="また改めた目的")
    page = ward.client("担当").get(url(changed), {"as_of": "R3.4.1"}).context["page"]
    assert page.shown.purpose == "はじめの目的"
    assert [(line.before, line.after) for line in page.differences] == [("改めた目的", "また改めた目的")]


def test_of_a_day_before_the_registration_shows_the_first_version_as_not_yet_in_force(changed, ward):
    page = ward.client("担当").get(url(changed), {"as_of": "H31.4.1"}).context["page"]
    assert (page.shown, page.state[1]) == (changed.replaces, "効力発生前")


def test_warns_of_a_missing_number_once_the_office_has_registered_it_without_one(ward):
    warning = "業務登録番号が未設定です。"
    assert warning in ward.client("担当").get(url(ward.versions["registered"])).content.decode()
    assert warning not in ward.client("担当").get(url(ward.versions["draft"])).content.decode()
    numbered = registered_activity(ward.department, number_as_printed="1309-77")
    assert warning not in ward.client("担当").get(url(numbered)).content.decode()


def test_offers_the_steps_of_the_permission_table(ward):
    for who, status, expected in [
        ("担当", "draft", ["編集", "帳票を編集", "取下げ", "情報公開課へ提出"]),
        ("課長", "draft", ["編集", "帳票を編集", "取下げ", "情報公開課へ提出"]),
        ("情報公開課", "draft", ["編集", "帳票を編集", "情報公開課へ提出"]),
        ("監査", "draft", []),
        ("担当", "submitted", ["取下げ"]),
        ("情報公開課", "submitted", ["取下げ", "差戻し", "登録"]),
        ("担当", "withdrawn", []),
        ("担当", "registered", []),
        ("情報公開課", "registered", ["業務登録番号を付ける"]),
        ("他課の担当", "registered", []),
    ]:
        assert labels(ward.client(who).get(url(ward.versions[status]))) == expected, (who, status)


def test_offers_no_second_change_and_no_change_of_what_was_replaced(changed, ward):
    client = ward.client("担当")
    options = client.get(url(changed), {"as_of": "R3.4.1"}).context["page"].menu.options
    assert [one.step for one in options] == ["変更の起案", "廃止を申請"]
    change_of(changed)
    assert labels(client.get(url(changed))) == ["編集", "帳票を編集", "取下げ", "情報公開課へ提出"]


def test_shows_the_state_as_returned_with_the_reason(ward):
    version = ward.versions["submitted"]
    transitions.send_back(version, reason="対象者が広すぎます。", actor=ward.people["情報公開課"])
    page = ward.client("担当").get(url(version))
    assert page.context["page"].state == ("returned", "差戻し")
    assert "対象者が広すぎます。" in page.content.decode()


def test_asks_the_same_statements_however_many_versions(ward):
    client, figures = ward.client("担当"), []
    version = ward.versions["registered"]
    for year in (2022, 2023, 2024):
        with CaptureQueriesContext(connection) as statements:
            client.get(url(version))
        figures.append(len(statements))
        version = register_activity(submitted_change_of(version), on=date(year, 4, 1), actor=SYSTEM)
    assert len(set(figures)) == 1
    assert figures[0] <= 10


def migrated(department, **life):
    """A business of the old paper register."""
    values = {"name": "移した業務", "department": department}
    lives = [Life(values=values, registered_on=date(2000, 4, 1), **life)]
    migrate_activities(lives, actor=SYSTEM, reason="台帳.csv")
    return lives[0].newest


def test_tells_what_came_in_from_the_paper_register_with_the_name_of_the_file(ward):
    version = migrated(
        ward.department, changed_on=(date(2008, 4, 1),), abolished_on=date(2021, 4, 1), abolition_reason="事業の終了"
    )
    answer = ward.client("他課の担当").get(url(version))
    (step,) = HistoryPage(ward.client("他課の担当"), url(version, "activity_history")).steps
    assert "取込み すべての欄 理由：台帳.csv" in step
    assert "平成12年4月1日から平成20年3月31日まで" in answer.text
    mark = '<span class="chip" title="従来の台帳から移行した登録です">移行</span>'
    assert answer.content.decode().count(mark) == 1


def test_tells_what_an_import_did_to_a_standing_business(ward):
    first = registered_activity(ward.department, on=date(2021, 4, 1))
    for step, life in enumerate([
        {"values": {"media": "電子"}},
        {"values": {"media": "文書"}, "changed_on": (date(2022, 4, 1),)},
        {"abolished_on": date(2023, 4, 1), "abolition_reason": "終了"},
    ]):  # fmt: skip
        versions = list(ActivityVersion.objects.filter(activity=first.activity).order_by("valid_from"))
        days = {"registered_on": versions[0].registered_on, "valid_from": versions[0].valid_from}
        ActivityWriter().write(
            [Life(**days, **life, entry=Entry(first.activity, versions))], actor=SYSTEM, reason=f"{step}.csv"
        )
    steps = ward.client("担当").get(url(first, "activity_history")).context["history"].steps
    assert [(step.reason, step.fields) for step in steps[:3]] == [
        ("2.csv", ["廃止年月日"]),
        ("1.csv", ["記録の媒体", "変更年月日"]),
        ("0.csv", ["記録の媒体"]),
    ]


def test_what_was_registered_here_bears_no_mark_of_the_paper_register(changed, ward):
    assert "従来の台帳から移行した" not in ward.client("担当").get(url(changed)).content.decode()


def test_warns_of_information_on_the_dead_since_the_law_parts_it(ward):
    version = registered_activity(ward.department, has_deceased=True)
    for day, warned in [("R5.3.31", False), ("R5.4.1", True)]:
        page = ward.client("担当").get(url(version), {"as_of": day}).content.decode()
        assert (
            "死者に関する情報は、法の個人情報ではありません（個人情報の保護に関する法律第2条第1項）" in page
        ) is warned, (day, warned)


@pytest.mark.parametrize(
    ("typed", "bounds"), [("", (None, None)), ("約1,200人", (1150, 1250)), ("900人以上", (900, None))]
)
def test_keeps_the_number_of_persons_as_typed_with_its_bounds(typed, bounds, ward):
    version = activity_draft(ward.department, persons=typed)
    assert (version.persons, version.persons_lowest, version.persons_highest) == (typed, *bounds)
