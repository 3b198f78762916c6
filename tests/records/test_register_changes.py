"""The list of register changes (異動一覧): its rows, who sees them, the graphs' figures, and the council's paper."""

from dataclasses import replace
from datetime import date, datetime, timedelta
from types import SimpleNamespace
from uuid import uuid4

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from councils.agenda.register_changes import paper_text
from councils.agenda.services.agenda import put_on_agenda
from councils.models import MeetingPaper
from nerima_core.common.wareki import format_date
from nerima_core.history.result_cache import ResultCache
from nerima_core.history.write_context import SYSTEM, request_id
from nerima_core.organization import rules
from nerima_core.organization.models import Role
from nerima_core.organization.permissions.grants import own
from nerima_privacy.reports.pictures import pictures
from registry.activities import services
from registry.activities.corrections import correct_activity
from registry.activities.transfers.services import transfer_activity
from registry.file_register.models import PersonalFileVersion
from registry.file_register.services.steps import abolish_personal_file
from registry.records.register.services import amending, record_ends
from registry.records.register_changes.events import MAIN_EVENTS, changes_for
from registry.records.register_changes.periods import Period
from registry.records.register_changes.registers import RecordRegister
from registry.records.sheets.kinds import OUT_OF_PURPOSE, OUTSOURCING, PROVISION
from registry.records.states import Route, Status
from tests.councils.factories import TermFactory, meeting_of
from tests.file_register.factories import changed_file, counted, registered_file
from tests.organization.factories import DepartmentFactory, person
from tests.records import factories as records
from tests.registry.factories import registered_activity, submitted_change_of
from tests.seeds import seed_layouts
from tests.wards import shared

pytestmark = pytest.mark.django_db
URL = "/register-changes/"
YEAR = {"year": 2022}


def a_year_of_changes():
    """One of each kind in the fiscal year 2022. Activities and files are submitted in time, before it begins."""
    seed_layouts(SYSTEM)
    tax = DepartmentFactory(name="税務課")
    school = DepartmentFactory(name="学務課")
    with pytest.MonkeyPatch.context() as patched:
        patched.setattr(timezone, "now", lambda: datetime(2021, 3, 1, tzinfo=timezone.get_default_timezone()))
        activity = registered_activity(tax, name="軽自動車税に関する業務", number_as_printed="1303-01")
        file = registered_file(tax, date(2021, 4, 1), name="健診ファイル", scope="40歳以上の区民")
        changed_file(file, date(2022, 12, 15), scope="30歳以上の区民")
        secret = {"is_withheld": True, "withholding_reason": "事務に支障があるため"}
        registered_file(tax, date(2022, 5, 1), name="内偵ファイル", purpose="内偵のため", **secret)
        ending = registered_activity(school, name="給付金の業務")
        services.abolish_activity(ending, on=date(2022, 10, 1), reason="支給が完了したため", actor=SYSTEM)
    late = submitted_change_of(registered_activity(school, name="就学援助の業務"), items="氏名、住所、生年月日、所得")
    services.register_activity(late, on=date(2022, 8, 1), actor=SYSTEM)
    contract = records.the_record(records.decided(OUTSOURCING, department=tax, activity_number="1303-01"))
    change = records.change_of(
        contract, continues_from="令和4年9月1日", items="住所、氏名、生年月日、受診歴", media="紙"
    )
    records.carry_on(change, Status.DECIDED)
    records.reported(department=school)  # it runs out on March 31, 2022
    provision = records.the_record(records.proposal_in(Status.DECIDED, PROVISION, department=school))
    end = record_ends.end_record(
        provision,
        title="終了",
        ends_on=date(2023, 1, 31),
        reason="協議会が解散したため",
        actor=person(Role.CLERK, school),
    )
    records.accepted_under_the_act(end, Route.NOTIFICATION)  # filed on April 3, 2023
    transfer_activity(activity, department=school, on=date(2023, 1, 1), reason="事務の移管", actor=SYSTEM)
    records.draft(OUT_OF_PURPOSE, department=tax, activity_name="下書きの業務")
    return SimpleNamespace(tax=tax, school=school, contract=contract, activity=activity)


_rows, ward = shared(a_year_of_changes)


def rows_of(client, **query):
    response = client.get(URL, {**query, "format": "json"})
    assert response.status_code == 200, response.text
    return response.json()["rows"]


def cells(rows, *headings):
    return sorted(tuple(row[heading] for heading in headings) for row in rows)


@pytest.fixture
def office(client):
    client.force_login(person(Role.OFFICE))
    return client


def limit_clerks_to_their_own(monkeypatch, action):
    """Today's table lets all staff read every accepted entry and its history. The list must follow a stricter one."""
    rule = rules.RULES[action]
    monkeypatch.setitem(rules.RULES, action, replace(rule, grants={**rule.grants, Role.CLERK: own()}))
    ResultCache.forget_all()


@pytest.fixture(autouse=True)
def _no_result_of_another_permission_table():
    yield
    ResultCache.forget_all()


def correct_both(ward):
    ward.contract.refresh_from_db()
    ward.activity.refresh_from_db()
    amending.correct_record(
        ward.contract,
        values={"activity_name": "軽自動車税の業務"},
        reason="誤記",
        lock=ward.contract.lock,
        actor=person(Role.OFFICE),
    )
    correct_activity(
        ward.activity, values={"media": "電磁的記録"}, lock=ward.activity.lock, reason="誤記", actor=SYSTEM
    )


@pytest.mark.both_engines
def test_lists_what_began_changed_moved_and_ended_on_the_day_it_took_effect(ward, office):
    rows = rows_of(office, **YEAR)
    assert [row["異動日"] for row in rows][:2] == ["R5.2.1", "R5.1.1"]
    assert cells(rows, "区分", "台帳", "異動日", "名称", "事後届出") == sorted(
        [
            ("新規", "外部委託", "R4.4.1", "軽自動車税事務等委託", "なし"),
            ("新規", "外部提供", "R4.4.1", "見守りに関する業務", "なし"),
            ("新規", "個人情報ファイル", "R4.5.1", "内偵ファイル", "なし"),
            ("変更", "業務登録", "R4.8.1", "就学援助の業務", "あり"),
            ("変更", "外部委託", "R4.9.1", "軽自動車税事務等委託", "なし"),
            ("変更", "個人情報ファイル", "R4.12.15", "健診ファイル", "なし"),
            ("移管", "業務登録", "R5.1.1", "軽自動車税に関する業務", "なし"),
            ("移管", "外部委託", "R5.1.1", "軽自動車税事務等委託", "なし"),
            ("終了", "目的外利用", "R4.4.1", "児童生徒指導上の課題対応に関する業務", "なし"),
            ("終了", "業務登録", "R4.10.1", "給付金の業務", "なし"),
            ("終了", "外部提供", "R5.2.1", "見守りに関する業務", "あり"),
        ]
    )
    words = {(row["区分"], row["台帳"]): (row["項目"], row["変更前"], row["変更後"]) for row in rows}
    assert words["変更", "個人情報ファイル"] == ("記録範囲", "40歳以上の区民", "30歳以上の区民")
    assert words["変更", "外部委託"] == (
        "取り扱う個人情報\n記録媒体",
        "【取り扱う個人情報】住所、氏名、生年月日\n【記録媒体】",
        "【取り扱う個人情報】住所、氏名、生年月日、受診歴\n【記録媒体】紙",
    )
    assert words["移管", "外部委託"] == ("所管課", ward.tax.full_name, ward.school.full_name)
    assert words["終了", "目的外利用"][2] == "期間の満了（令和4年3月31日まで）"
    assert words["終了", "外部提供"][2] == "協議会が解散したため（令和5年1月31日まで）"
    assert words["終了", "業務登録"][2] == "支給が完了したため"
    holders = {row["区分"]: row["所管課"] for row in rows if row["台帳"] == "外部委託"}
    assert holders == {"新規": ward.tax.full_name, "変更": ward.tax.full_name, "移管": ward.school.full_name}


@pytest.mark.both_engines
def test_an_abolition_that_the_office_enters_after_its_day_is_late(ward, office):
    by_office = {"reason": "終了したため", "actor": person(Role.OFFICE)}
    today = timezone.localdate()
    for name, day in {"遅れた廃止": today - timedelta(days=42), "当日の廃止": today}.items():
        services.abolish_activity(registered_activity(ward.tax, name=name), on=day, **by_office)
        abolish_personal_file(registered_file(ward.tax, name=name), on=day, **by_office)
    rows = rows_of(office, event="ended", q="廃止", **{"from": "R4.4.1"})
    assert cells(rows, "名称", "事後届出") == [("当日の廃止", "なし")] * 2 + [("遅れた廃止", "あり")] * 2


def test_an_unanswered_question_is_unconfirmed_and_not_blank(ward, office):
    first, change = OUTSOURCING.model.objects.filter(outsourcing=ward.contract.outsourcing).order_by("pk")
    first.store_as(SYSTEM, action="load_demo", sensitive_data="", answers={})
    change.store_as(SYSTEM, action="load_demo", sensitive_data="no", answers={"cloud": ["no"]})
    (row,) = rows_of(office, **YEAR, event="changed", **{"f.台帳": "外部委託"})
    assert "【要配慮個人情報】未確認" in row["変更前"]
    assert row["変更前"].count("】未確認") == 2


def test_the_page_shows_the_first_changed_field_and_counts_the_others(ward, office):
    page = office.get(URL, YEAR).text
    for part in ("主な異動 11件", "移管 2件", '<b class="chg">受診歴</b>', "ほか1欄", "事後届出", "審議会の次第に追加"):
        assert part in page


@pytest.mark.parametrize(
    ("query", "count"),
    [
        ({"from": "R4.9.1", "to": "R4.10.1"}, 2),
        ({"year": "days", "to": "R4.4.30"}, 3),
        ({**YEAR, "from": "R4.9.1", "event": "ended"}, 3),
        ({**YEAR, "q": "軽自動車 民間"}, 3),
        ({**YEAR, "f.台帳": "業務登録", "f.事後届出": "1"}, 1),
    ],
)
def test_narrows_by_period_kind_words_and_columns(ward, office, query, count):
    assert len(rows_of(office, **query)) == count


@pytest.mark.parametrize("query", [{"from": "R4.13.1"}, {"from": "R5.1.1", "to": "R4.1.1"}, {"year": "0000"}])
def test_a_period_that_is_not_understood_is_named_and_gives_no_file(ward, office, query):
    response = office.get(URL, query | {"export": "csv-utf8"})
    assert "指定した期間は、適用していません。" in response.text
    assert "審議会の次第に追加" not in response.text
    assert office.get(URL, query | {"format": "json"}).status_code == 400


@pytest.mark.both_engines
def test_a_correction_is_one_row_that_is_left_out_at_first(ward, office):
    correct_both(ward)
    assert rows_of(office) == []
    assert cells(rows_of(office, event="all"), "区分", "台帳", "変更前", "変更後") == [
        ("正誤", "外部委託", "軽自動車税に関する業務", "軽自動車税の業務"),
        ("正誤", "業務登録", "文書", "電磁的記録"),
    ]
    assert len(rows_of(office, **{"f.区分": "正誤"})) == 2


def test_removed_words_need_the_right_to_read_the_entrys_history(ward, client, monkeypatch):
    correct_both(ward)
    client.force_login(person(Role.CLERK, DepartmentFactory(name="保育課")))
    limit_clerks_to_their_own(monkeypatch, "activity_history")
    rows = rows_of(client, event="corrected", **{"f.台帳": "業務登録"})
    assert cells(rows, "変更前", "変更後") == [("（非表示）", "電磁的記録")]
    assert "文書" not in client.get(URL, {"event": "corrected"}).text.partition("<tbody>")[2].partition("</tbody>")[0]


def test_a_department_sees_the_entries_and_reasons_that_it_may_open(ward, client, monkeypatch):
    client.force_login(person(Role.CLERK, ward.tax))
    rows = rows_of(client, **YEAR)
    assert len(rows) == 11
    assert "解散" not in str(rows)  # the sheet that ends a record is open only to its own department
    assert "審議会の次第に追加" not in client.get(URL, YEAR).text
    assert len(rows_of(client, **YEAR, own=1)) == 6
    limit_clerks_to_their_own(monkeypatch, "view_provisionversion")
    assert {row["台帳"] for row in rows} - {row["台帳"] for row in rows_of(client, **YEAR)} == {"外部提供"}


def test_each_figure_of_the_graphs_links_to_its_rows(ward, office):
    (table,) = (one for one in pictures(2022, timezone.localdate()) if one.code == "registers")
    figures = [cell for line in table.lines for cell in line.cells[1:] if cell.number is not None]
    assert sum(cell.number for cell in figures) == 9
    for cell in figures:
        assert office.get(f"{cell.url}&format=json").json()["count"] == cell.number


def test_the_queries_do_not_grow_with_the_rows(ward, office):
    def queries():
        with CaptureQueriesContext(connection) as captured:
            office.get(URL, {**YEAR, "event": "all"})
            office.get(URL, {**YEAR, "event": "all", "export": "csv-utf8"})
        return len(captured)

    queries()
    few = queries()
    for number in range(3):
        changed_file(
            registered_file(ward.tax, date(2021, 4, 1), name=f"ファイル{number}"), date(2022, 6, 1), scope="区民"
        )
    queries()
    assert queries() == few


def test_the_list_becomes_a_paper_that_keeps_its_text_and_leaves_out_what_is_withheld(ward, client):
    meeting = meeting_of(TermFactory())
    client.force_login(person(Role.SECRETARIAT))
    registered_file(ward.tax, date(2022, 5, 1), name="内偵の名簿", exclusions=["criminal_investigation"])
    counted(registered_file(ward.tax, date(2022, 5, 1), name="少人数の名簿"), "30人")
    counted(PersonalFileVersion.objects.filter(name="健診ファイル").last(), "5,000人")
    url = reverse("report_register_changes") + "?year=2022&f.区分=新規&f.区分=変更"
    assert "8件の異動" in client.get(url).text
    assert client.post(url, {"meeting": meeting.pk, "title": "台帳の異動について"}).status_code == 303
    paper = MeetingPaper.objects.get(item__meeting=meeting, item__block__kind="report", is_ready=False)
    for words in ("令和4年4月1日から令和5年3月31日まで", "新規（5件）", "記録範囲：40歳以上の区民 → 30歳以上の区民"):
        assert words in paper.text
    assert paper.text.startswith(f"{format_date(timezone.localdate())}までに台帳に入力された異動（8件）")
    assert "内偵" not in paper.text
    assert "少人数" not in paper.text
    assert "給付金" not in paper.text
    changed_file(registered_file(ward.tax, date(2021, 4, 1)), date(2022, 6, 1), scope="区民")
    assert MeetingPaper.objects.get(pk=paper.pk).text == paper.text


def test_the_paper_and_the_files_name_the_other_party_on_each_row_of_a_record(ward, office):
    officer = person(Role.OFFICE)
    changes = changes_for(officer, Period(date(2022, 4, 1), date(2023, 3, 31)))
    of_records = [change for change in changes if isinstance(change.register, RecordRegister)]
    assert {change.event for change in of_records} == set(MAIN_EVENTS)
    for change in of_records:
        line = " ".join(f"{change.register.summary_label}：{change.version.counterpart}".split())
        assert paper_text([change], [], officer).count(line) == 1
    parties = [row["相手方"] for row in rows_of(office, **YEAR) if row["相手方"]]
    assert parties == [change.version.counterpart for change in of_records]


def test_an_answer_is_in_the_words_of_its_form(ward, office):
    activity = registered_activity(ward.tax, name="回答の業務", has_sensitive=False, has_deceased=False)
    change = submitted_change_of(activity, has_sensitive=True, has_deceased=True)
    services.register_activity(change, on=date(2022, 8, 1), actor=SYSTEM)
    file = registered_file(ward.tax, date(2021, 4, 1), name="回答のファイル", has_sensitive=False)
    changed_file(file, date(2022, 8, 1), has_sensitive=True, invites_proposals=True)
    assert [row["変更後"] for row in rows_of(office, **YEAR, q="回答の")] == [
        "【要配慮個人情報】含む\n【死者に関する情報】あり",
        "【要配慮個人情報】含む\n【行政機関等匿名加工情報の提案の募集】該当",
    ]


def test_the_same_list_again_replaces_its_paper_until_that_is_final(ward, office, monkeypatch):
    meeting = meeting_of(TermFactory())
    papers = MeetingPaper.objects.filter(meeting=meeting, item__block__kind="report")

    def add(query, today, title="異動"):
        monkeypatch.setattr(timezone, "now", lambda: datetime(*today, 12, tzinfo=timezone.get_default_timezone()))
        office.force_login(person(Role.OFFICE))
        url = reverse("report_register_changes") + query
        return office.get(office.post(url, {"meeting": meeting.pk, "title": title})["Location"]).text

    add("", (2022, 9, 30))  # the current year, which ends today
    first = papers.get()
    assert "差し替えました" in add("", (2023, 3, 1), title="3月までの異動")
    paper = papers.get()
    assert (paper.pk, paper.number, paper.is_ready) == (first.pk, first.number, False)
    assert paper.title == paper.item.title == "3月までの異動"
    assert ("給付金" in first.text, "給付金" in paper.text) == (False, True)
    assert set(first.item.matter_keys) <= set(paper.item.matter_keys)
    assert any(key.startswith("abolished:") for key in paper.item.matter_keys)
    assert "追加しました" in add("?event=ended", (2023, 3, 1))
    paper.store_as(SYSTEM, action="edit_meeting_paper", is_ready=True)
    add("", (2023, 3, 2))
    assert papers.count() == 3
    assert papers.get(pk=paper.pk).text == paper.text


def test_the_paper_names_no_record_of_a_closed_session_as_observers_read_it(ward):
    meeting = meeting_of(TermFactory())
    for name, department in {"公開の委託": ward.tax, "秘密の委託": DepartmentFactory(name="内偵課")}.items():
        values = {"subject": name, "items": f"{name}の項目", "partner_name": f"{name}の会社"}
        proposal = records.accepted(OUTSOURCING, department=department, **values)
        item = put_on_agenda(meeting, proposal, kind="consultation", actor=SYSTEM)
        records.carry_on(proposal, Status.DECIDED)
    item.store_as(SYSTEM, action="edit_agenda_item", is_public=False, closed_ground="事務に支障があるため")
    officer = person(Role.OFFICE)
    changes = changes_for(officer, Period(date(2021, 4, 1), date(2023, 3, 31)))
    assert {"公開の委託", "秘密の委託"} <= {change.version.name for change in changes}
    text = paper_text(changes, [], officer)
    assert [words for words in ("公開の委託", "秘密", "内偵課") if words in text] == ["公開の委託"]


def test_the_paper_leaves_out_words_that_a_later_correction_removed(ward):
    for media in ("山田太郎の申請書", "申請書"):
        ward.activity.refresh_from_db()
        with request_id(uuid4().hex):
            correct_activity(
                ward.activity, values={"media": media}, lock=ward.activity.lock, reason="誤記", actor=SYSTEM
            )
    today, officer = timezone.localdate(), person(Role.OFFICE)
    changes = changes_for(officer, Period(today, today), with_corrections=True)
    text = paper_text(changes, [], officer)
    assert ("正誤（2件）" in text, "：申請書" in text, "山田" in text) == (True, True, False)


@pytest.mark.parametrize("query", ["?year=1999", "?year=2022&f.区分=なし"])
def test_an_empty_or_misunderstood_list_is_not_put_on_the_agenda(ward, office, query):
    meeting = meeting_of(TermFactory())
    response = office.post(reverse("report_register_changes") + query, {"meeting": meeting.pk, "title": "異動"})
    assert response.status_code == 422
    assert "指定し直してください" in response.text
    assert not meeting.items.exists()
