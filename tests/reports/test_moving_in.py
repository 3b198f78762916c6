"""移行: carried-over figures, complete registers, and the year that a page is asked for."""

import json
import re
from datetime import date
from importlib import import_module
from io import StringIO

import pytest
from django.apps import apps
from django.core.management import call_command
from django.urls import reverse

from incidents.cases.services.reporting import accept_incident
from incidents.models import YearlyTable
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.services import name_ward
from nerima_privacy.public.models import PublicPolicy
from nerima_privacy.reports import sheets, trends
from nerima_privacy.reports.annual import annual_report
from nerima_privacy.reports.corrections import corrections
from nerima_privacy.reports.models import AnnualReport, CarriedOverYear, PresumedCompletion
from nerima_privacy.reports.pictures import pictures
from tests.disclosures.factories import received
from tests.exported import read_table
from tests.incidents.factories import reported
from tests.incidents.pages import boxes, signed_in
from tests.registry.factories import registered_activity
from tests.reports.factories import TODAY, carried, declared, issued, layouts, table_issued
from tests.wards import shared

pytestmark = pytest.mark.django_db
_rows, _own = shared(layouts)


def paper(year=2024):
    report = AnnualReport.objects.of_year(year)
    return re.sub("<[^>]+>", "", sheets.fragment(report, sheets.values(report)))


def imported(path, content):
    """The command's answer; nothing is written where a row is wrong."""
    path.write_bytes(content if isinstance(content, bytes) else content.encode())
    out = StringIO()
    try:
        call_command("import_register", "yearly_figures", str(path), stdout=out)
    except SystemExit:
        assert json.loads(out.getvalue())["errors"]
    return json.loads(out.getvalue())


@pytest.mark.both_engines
def test_a_count_is_no_fact_until_its_register_is_declared_complete_for_the_year():
    registered_activity(on=date(2023, 5, 1))
    received()
    assert "登録数は未確定（登録済み1件）である" in paper()
    assert "開示等請求処理状況（未確定）" in paper()
    assert annual_report(2024)["provisional"] == ["requests", "requesters", "appeals", "activities"]
    assert pictures(2024, TODAY)[0].what.endswith("（未確定：業務登録）")
    declared(activities=2024, requests=2023, files=2024, incidents=2024, provisions=2024)
    assert "未確定" not in paper()
    now, before = annual_report(2024), annual_report(2023)
    assert (now["files"], now["incidents"], now["linkages"], now["provision_persons"]) == (0, [], None, None)
    assert (before["provisional"], before["files"], before["requests"]["requests"]["total"]) == (
        ["activities"], None, 0,
    )  # fmt: skip
    lines = {line.code: line.cells for line in trends.lines([2023, 2024])}
    assert (lines["activities"], lines["requests"]) == ([(1, "未確定"), (1, "")], [(0, ""), (1, "")])


def test_a_running_municipality_keeps_its_facts_until_the_office_says_otherwise():
    registered_activity(on=date(2023, 5, 1))
    import_module("nerima_privacy.reports.migrations.0003_presume_registers_in_use").presume(apps, None)
    assert list(PresumedCompletion.objects.values_list("register", flat=True)) == ["activities"]
    office, url = signed_in(Role.OFFICE), reverse("declare_registers")
    opened = boxes(office, url)
    assert office.post(url, opened | {"linkages": "2024"}).status_code == 303
    assert ("provisional" in annual_report(2024), annual_report(2024)["linkages"]) == (False, 0)
    assert office.post(url, opened | {"activities": "none"}).status_code == 422  # opened before that save
    assert office.post(url, boxes(office, url) | {"activities": "none"}).status_code == 303
    assert annual_report(2024)["provisional"] == ["activities"]


def test_carried_over_figures_replace_the_counts_and_details_that_do_not_add_up_to_them():
    received()
    accept_incident(reported(occurred_on="R6.5.1"), actor=SYSTEM)
    figures = {"requests": 335, "appeals": 3, "outsourcings": 617, "reviews": 2, "incidents": 1}
    carried(**figures, source="見本の年報")
    text, data = paper(), annual_report(2024)
    for words in (
        "335件で、請求者は未確定（登録済み1人）", "審査請求が3件あった。", "617件である",
        "第三者点検は、2件である。", "表1 個人情報に係る事務処理ミス",
        "数の出典：見本の年報",
    ):  # fmt: skip
        assert words in text
    assert "移行値" not in text
    assert (data["carried_over"], data["outsourcings"], data["appeals"], len(data["incidents"])) == (figures, 617, 3, 1)
    assert (data["requests"]["requests"]["total"], data["requests"]["outcomes"]) == (335, None)
    office = signed_in(Role.OFFICE)

    def rows(page):
        content = office.get(reverse(page), {"year": 2024, "export": "csv-utf8"}).content
        return [list(row.cells) for row in read_table("a.csv", content).rows]

    assert ["", "移行値", "委託の業務数", "件", "617"] in rows("annual_report")
    assert {row[0]: row[-1] for row in rows("annual_report_trends")}["未確定の項目"] == "開示等請求の請求者数"
    assert "事務処理ミスの件数" in [row[0] for row in rows("annual_report_trends")]  # as released
    assert ["委託", "年度末に効力のあるもの", "617件（移行値）"] in rows("commission_answers")
    assert ["開示等請求", "令和6年度（移行値）", "合計", "件数", "335"] in rows("annual_report_pictures")
    assert "開示等請求の件数（移行値 335、台帳 1）" in office.get("/reports/?year=2024").content.decode()


def test_a_year_from_before_the_move_is_issued_and_published_without_marks(client):
    carried(2015, activities=480, incidents=28)
    issued(2015)
    assert not YearlyTable.objects.exists()
    PublicPolicy(publishes_reports=True).save_as(SYSTEM, action="edit_reference", reason="試験のため")
    page = client.get(reverse("public_report", args=[2015])).content.decode()
    assert ("事務処理ミスは、28件である。" in page, "移行値" in page, "請求者" in page) == (True, False, False)
    data = client.get(reverse("public_report_json", args=[2015])).json()
    assert data["carried_over"] == {"activities": 480, "incidents": 28}
    assert [one["label"] for one in data["pictures"] if one["code"] == "incidents"] == ["事務処理ミス"]  # as released
    assert data["pictures"][0]["about"] == "平成28年3月末現在"
    assert "移行値" not in client.get(reverse("public_report_pictures", args=[2015])).text


def test_a_report_that_was_issued_with_its_marks_keeps_them_and_has_no_difference_for_that():
    carried(2015, requests=3, activities=480, incidents=28)
    report = issued(2015)
    del report.printed["sheet"]["is_plain"]  # as an earlier release stored it
    text = sheets.fragment(report, sheets.values(report))
    assert ("3件（移行値）で、請求者の数は不明である" in text, corrections(report)) == (True, [])


def test_an_issued_report_stays_whatever_is_declared_or_carried_over_later():
    registered_activity(on=date(2023, 5, 1))
    table_issued()
    report, before = issued(), paper()
    declared(activities=2023)
    assert (corrections(report), annual_report(2024)["checks"][-1]["holds"]) == ([], True)
    carried(activities=498)
    assert (paper(), annual_report(2024)["activities"]) == (before, 1)
    assert [(one.before, one.after) for one in corrections(report)] == [("1件", "498件")]


def test_the_office_types_a_year_and_is_told_what_cannot_be():
    office, url = signed_in(Role.OFFICE), reverse("record_carried_over")
    typed = {"fiscal_year": "H30", "requests": "１，２３４件"}
    assert office.post(url, typed).status_code == 303
    for changed, message in [
        ({}, "平成30年度の移行値は登録済み"),
        ({"fiscal_year": "30"}, "年度として読み取れません"),
        ({"fiscal_year": "2999"}, "終了していません"),
        ({"fiscal_year": "H29", "requests": ""}, "数を1つ以上"),
        ({"fiscal_year": "H29", "requesters": "1235"}, "（1,234件）を超えています"),
        *(({"files": wrong}, "0以上の整数") for wrong in ("-1", "1.5", "12,34", "約300")),
        ({"files": "9" * 11}, "以下の数"),
    ]:
        refused = office.post(url, typed | changed)
        assert (refused.status_code, message in refused.content.decode()) == (422, True), changed
    url = reverse("edit_carried_over", args=[CarriedOverYear.objects.get(fiscal_year=2018, requests=1234).pk])
    opened = boxes(office, url)
    assert office.post(url, opened | {"requests": ""}).status_code == 303
    assert office.post(url, opened).status_code == 422  # opened before that save
    assert annual_report(2018)["requests"] is None


@pytest.mark.both_engines
def test_the_years_come_in_from_a_table_and_its_export_comes_in_as_the_same(tmp_path):
    path = tmp_path / "figures.csv"
    wrong = imported(path, "年度,開示等請求の件数\nR2,300\n2020,301\n3,5\nR1,多数\n")
    assert [(one["row"], one["column"]) for one in wrong["errors"]] == [
        (3, "年度"),
        (4, "年度"),
        (5, "開示等請求の件数"),
    ]
    assert not CarriedOverYear.objects.exists()
    table = '年度,開示等請求の件数,外部提供の延べ人数\n令和2年度,300件,"398,074"\n平成31年度,0,不明\n'
    assert imported(path, table)["new"] == 2
    assert imported(path, "年度,電算結合の件数\n2020,77\n")["changed"] == 1
    stored = CarriedOverYear.objects.values_list("fiscal_year", "requests", "provision_persons", "linkages")
    assert list(stored) == [(2020, 300, 398074, 77), (2019, 0, None, None)]
    across = "項目,単位,R1,R2\n請求件数,件,0,300\n結合件数,件,－,77\n"
    assert imported(path, across)["same"] == 2
    office = signed_in(Role.OFFICE)
    for query in ("export=csv-utf8", "export=csv-cp932&items=all"):
        assert imported(path, office.get(f"{reverse('carried_over_list')}?{query}").content)["same"] == 2


def test_a_page_shows_the_year_asked_for_or_says_why_not():
    office = signed_in(Role.OFFICE)
    for name in ("annual_report", "annual_report_trends", "annual_report_pictures", "commission_answers"):
        assert office.get(reverse(name), {"year": "1873"}).context["label"] == "明治6年度"
        page = office.get(reverse(name), {"year": "2999", "export": "csv-utf8"})
        assert "まだ始まっていません" in page.content.decode()
    assert office.get("/reports/", {"year": "平成27年度"}).context["report"].fiscal_year == 2015
    assert "「去年」は年度として読み取れません" in office.get("/reports/", {"year": "去年"}).content.decode()


def test_a_city_reads_its_own_words_and_what_it_issued_in_those_of_a_ward_needs_no_correction():
    name_ward("見本区", actor=SYSTEM)
    received()
    accept_incident(reported(occurred_on="R6.5.1", summary="名簿を紛失", cause="確認不足"), actor=SYSTEM)
    table_issued()
    report = issued(remark="処理中の請求がある。")
    name_ward("見本市", actor=SYSTEM)
    assert (corrections(report), "区民以外" in paper()) == ([], True)
    assert annual_report(2024)["checks"][-1]["holds"]
    received(date(2023, 6, 1))
    assert "市民以外" in paper(2023)
    office, url = signed_in(Role.OFFICE), reverse("edit_annual_report", args=[2023])
    opened = boxes(office, url)
    assert "{市}" in opened["lead"]
    assert office.post(url, opened | {"linkages": "｛市｝の結合"}).status_code == 303
    assert "見本市の結合" in paper(2023)
