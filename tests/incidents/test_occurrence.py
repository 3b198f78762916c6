"""発生日: a range or 不明, from the text to the fiscal year in which the incident is counted."""

import pytest
from django.urls import reverse

from incidents import occurrence
from incidents.cases.services.reporting import accept_incident
from incidents.cases.step_helpers import tab_url
from incidents.models import Incident, YearlyTable
from incidents.public_explanation.months import table_month
from incidents.publication import yearly
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_privacy.reports import incident_table
from tests.incidents.factories import IncidentKindFactory, confirmed, edited, reported
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory


@pytest.mark.parametrize(
    ("text", "first", "last", "in_table"),
    [
        ("令和3年5月～7月", "2021-05-01", "2021-07-31", "3年5月～3年7月"),
        ("令和3年12月から1月までの間", "2021-12-01", "2022-01-31", "3年12月～4年1月"),
        ("2019/5/14〜5/20", "2019-05-14", "2019-05-20", "元年5月"),
        ("R3.5.14-20", "2021-05-14", "2021-05-20", "3年5月"),
        ("平成31年4月～令和元年6月", "2019-04-01", "2019-06-30", "平成31年4月～令和元年6月"),
        ("令和3年5～6月", "2021-05-01", "2021-06-30", "3年5月～3年6月"),
        ("令和3年5月上旬～中旬", "2021-05-01", "2021-05-20", "3年5月"),
        ("2021-05", "2021-05-01", "2021-05-31", "3年5月"),
        ("不明（令和4年2月発覚）", "2021-04-01", "2022-03-31", "不明"),
        ("自 R3.5.1 至 R3.5.3", "2021-05-01", "2021-05-03", "3年5月"),
        ("調査中", "None", "None", "不明"),
        ("時期不詳", "None", "None", "不明"),
    ],
)
def test_a_date_is_read_with_its_first_and_last_day(text, first, last, in_table):
    day = occurrence.parse(text)
    assert (str(day.start), str(day.end), table_month(day)) == (first, last, in_table)


def test_a_range_that_runs_backwards_is_refused_and_a_fiscal_year_lends_its_year():
    with pytest.raises(ValueError, match="早い日を先に"):
        occurrence.parse("令和3年5月20日～14日")
    assert occurrence.parse("2月3日～5日", 2021).text == "令和4年2月3日～令和4年2月5日"


@pytest.mark.django_db
def test_a_department_reports_an_incident_of_unknown_date_and_number():
    section = DepartmentFactory()
    clerk = signed_in(Role.CLERK, section)
    typed = {"department": section.pk, "title": "名簿の紛失", "kind": IncidentKindFactory().pk, "summary": "紛失"}
    typed |= {"occurred_on": "不明", "noticed_on": "R4.2.1", "actor": "recipient", "persons_certainty": "unknown"}
    typed |= {"count_1_kind": "other", "count_1_value": "2", "count_1_unit": "箱"}
    typed |= clerk.tokens_for(reverse("report_incident"))
    assert [clerk.post(reverse("report_incident"), typed).status_code for _ in range(2)] == [303, 303]
    case = Incident.objects.get()
    page = clerk.get(tab_url(case, "facts")).content.decode()
    assert all(words in page for words in ("令和3年度の一覧", "人数不明", "外部提供先"))
    case = accept_incident(case, actor=SYSTEM)
    confirmed(case)
    (row,) = map(incident_table.data_of, incident_table.texts(YearlyTable(fiscal_year=2021)))
    assert (row["month"], row["actor"]) == ("", "外部提供先")
    assert row["quantities"][0] == {"value": None, "unit": "名分", "certainty": "不明"}
    edited(case, noticed_on="R4.4.1")
    assert [len(yearly.lines(year)) for year in (2021, 2022)] == [0, 1]
    echo = clerk.get(reverse("occurrence_echo"), {"text": "R3.5～7"}).content.decode()
    assert "令和3年5月～令和3年7月" in echo


@pytest.mark.django_db
@pytest.mark.both_engines
def test_a_range_is_counted_once_in_the_year_in_which_it_began():
    for text in ("令和3年6月～令和4年12月", "令和3年2月～12月15日"):
        reported(occurred_on=occurrence.parse(text), figures="件数不明")
    assert [Incident.objects.in_fiscal_year(year).count() for year in (2020, 2021, 2022)] == [1, 1, 0]
