"""年度の表と件数のページ: every figure leads to the cases it counts, and what was issued stays as it was."""

from datetime import date
from urllib.parse import parse_qs, urlsplit

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from incidents.cases.services.reporting import accept_incident, cancel_incident
from incidents.models import CauseCode, Incident, YearlyTable
from incidents.publication import counts
from incidents.publication.services.yearly_tables import NotReady, edit_yearly_table
from nerima_core.common import charts, fiscal_year
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import ReasonRequired, StaleEdit
from nerima_core.history.writing import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from nerima_privacy.bench.timing import statements
from nerima_privacy.bench.visitors import Visitor
from tests.client import Client
from tests.home.dashboards import groups
from tests.incidents.factories import IncidentKindFactory, confirmed, edited, reported
from tests.incidents.pages import boxes, signed_in
from tests.organization.factories import DepartmentFactory, DivisionFactory, person
from tests.printing.papers import fold, text_of
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.web.test_exports import exported

pytestmark = pytest.mark.django_db

ON = date(2025, 6, 1)
CALL = {"breaks": "", "note": "", "issued_on": None, "reason": "", "lock": 0, "on": ON, "actor": SYSTEM}


def five_cases():
    """Cases of 令和6年度 in two kinds, three months and two departments, and one of the year before."""
    lost, sent = IncidentKindFactory(name="紛失"), IncidentKindFactory(name="誤送信")
    first, second = DepartmentFactory(name="介護保険課"), DepartmentFactory(name="保育課")
    given = {"cause": "文書の管理体制が不十分であったため"}
    return [
        reported(first, figures="2名分", kind=lost, occurred_on="R6.5.1", **given),
        reported(first, figures="発信履歴28件", kind=lost, occurred_on="令和6年5月", actor="contractor", **given),
        reported(second, figures="40名分", kind=sent, occurred_on="R7.3.31", **given),
        reported(second, figures="1件", kind=sent, occurred_on="令和5年", **given),
        reported(second, kind=sent, occurred_on="R6.3.31"),
    ]


def accepted(case):
    case = accept_incident(case, actor=SYSTEM)
    confirmed(case, state="")
    return case


def _office_with_layouts():
    seed_layouts(SYSTEM)
    return signed_in(Role.OFFICE)


_rows, office = shared(_office_with_layouts)


def cells(page, name):
    """The lines of the pictures and divisions of the page 件数, {label: (cases, url)} of one."""
    context = page.context
    found = [one for one in (*context["pictures"], *context["divisions"]) if one["division"].key == name]
    return {line["label"]: (line["cases"], line["url"]) for line in found[0]["lines"]}


def test_two_departments_of_one_name_are_counted_apart_and_each_count_leads_to_its_cases(office):
    sections = [DepartmentFactory(name="学務課", parent=DivisionFactory(name=name)) for name in ("教育部", "こども部")]
    for section, times in zip(sections, (1, 2), strict=True):
        for _time in range(times):
            reported(section, occurred_on="R6.5.1")
    found = cells(office.get(f"{reverse('incident_figures')}?year=2024"), "department")
    assert {label: number for label, (number, _) in found.items()} == {"こども部 学務課": 2, "教育部 学務課": 1}
    for number, url in found.values():
        assert len(office.get(url).context["rows"]) == number
    chips = office.get(found["教育部 学務課"][1]).context["list"]["filters"]
    assert {chip["label"] for chip in chips} == {"所管：教育部 学務課", "令和6年度に発生"}


@pytest.mark.parametrize(
    ("day", "year"),
    [("令和3年", 2021), ("令和3年度", 2021), ("令和3年3月", 2020), ("R3.12.31", 2021), ("平成31年", 2018)],
)
def test_a_case_counts_in_one_fiscal_year_and_a_calendar_year_in_that_of_its_name(day, year):
    incident = reported(occurred_on=day)
    assert fiscal_year.of_span(incident.occurred_on.start, incident.occurred_on.end) == year
    assert [one for one in range(2017, 2024) if Incident.objects.in_fiscal_year(one).exists()] == [year]
    trend = counts.by_years(Incident.objects.all(), 2024).tallies
    assert [one.asked["year"] for one in trend if one.cases] == [str(year)]


def test_a_sum_is_no_surer_than_its_parts(office):
    for figures in ("約100名分", "3名分以上", "発信履歴28件"):
        reported(figures=figures, occurred_on="R6.5.1")
    totals = office.get(f"{reverse('incident_year')}?year=2024").context["total"]
    assert totals["figures"] == ["約103以上", "28"]


def test_a_case_without_a_month_is_counted_as_such(office):
    reported(occurred_on="令和6年度")
    number, url = cells(office.get(f"{reverse('incident_figures')}?year=2024"), "month")["複数月・月不明"]
    assert (number, len(office.get(url).context["rows"])) == (1, 1)


def test_the_causes_are_counted_by_their_code(office):
    code = CauseCode(name="BCCの取りちがえ", position=1).save_as(SYSTEM, action="edit_reference")
    reported(occurred_on="R6.5.1", cause_code=code)
    reported(occurred_on="R6.5.1")
    found = cells(office.get(f"{reverse('incident_figures')}?year=2024"), "cause")
    assert {label: number for label, (number, _) in found.items()} == {"BCCの取りちがえ": 1, "未分類": 1}


def test_the_axis_of_a_picture_reaches_every_column_with_whole_steps():
    for most in (0, 1, 4, 5, 6, 28, 101, 12345):
        chart = charts.columns([("4月", most), ("5月", 0)])
        figures = [figure for _, figure in chart.lines]
        assert figures[-1] >= most
        assert len(figures) <= 6
        assert all(0 <= column.y <= chart.ground and column.height >= 0 for column in chart.columns)
    assert charts.columns([]).columns == []
    assert [charts.share(value, 4) for value in (0, 1, 4)] == [0, 25, 100]
    assert charts.share(0, 0) == 0


def test_somebody_without_the_right_sees_neither_page():
    client = Client()
    client.force_login(person(Role.IT))
    assert {client.get(reverse(name)).status_code for name in ("incident_figures", "incident_year")} == {403}
    assert not Incident.objects.exists()


class TestFiveCases:
    _cases, cases = shared(five_cases, scope="class")

    def test_every_count_of_a_year_leads_to_just_the_cases_that_it_counts(self, office):
        page = office.get(f"{reverse('incident_figures')}?year=2024")
        assert page.context["total"] == 3
        names = ("month", "year", "kind", "cause", "actor", "department")
        found = {name: cells(page, name) for name in names}
        assert {label: number for label, (number, _) in found["kind"].items()} == {"紛失": 2, "誤送信": 1}
        assert found["month"]["令和6年5月"][0] == 2
        assert found["year"]["令和5年度"][0] == 2
        links = {link for lines in found.values() for link in lines.values()}
        totals = office.get(f"{reverse('incident_year')}?year=2024").context
        assert totals["units"] == ["名分", "発信履歴件"]
        links |= {(line["cases"], line["url"]) for _, lines in totals["divisions"] for line in lines}
        for cases_there, url in sorted(links):
            assert len(office.get(url).context["rows"]) == cases_there, url

    def test_a_department_counts_its_own_and_the_auditor_all(self, cases):
        clerk = signed_in(Role.CLERK, cases[0].department)
        url = f"{reverse('incident_figures')}?year=2024"
        assert clerk.get(url).context["total"] == 2
        assert signed_in(Role.AUDITOR).get(url).context["total"] == 3
        assert clerk.get(reverse("incident_year")).status_code == 403

    def test_the_figures_of_a_past_day_know_nothing_of_what_came_after(self, office):
        page = office.get(f"{reverse('incident_figures')}?year=2024&as_of=R6.6.1")
        assert page.context["total"] == 2
        assert all("as_of=R6.6.1" in url for _, url in cells(page, "kind").values())

    def test_figures_ask_the_same_for_many_as_for_few_and_their_file_has_every_line(self):
        office = Visitor(person(Role.OFFICE))
        urls = [f"{reverse(name)}?year=2024" for name in ("incident_figures", "incident_year")]
        few = [statements(lambda url=url: office.get(url)) for url in urls]
        for number in range(3):
            reported(DepartmentFactory(name=f"第{number}課"), occurred_on="R6.7.1")
        assert [statements(lambda url=url: office.get(url)) for url in urls] == few
        assert few[0] <= 10
        assert few[1] <= 10
        table = exported(office, urls[0], "csv-utf8")
        assert table[0] == ["分け方", "区分", "件数"]
        assert ["種別", "紛失", "5"] in table
        assert sum(int(row[2]) for row in table[1:] if row[0] == "月別") == 6

    def test_a_bad_filter_of_the_log_narrows_nothing_and_breaks_nothing(self, office):
        for query in (
            "year=9999", "month=2024-13", "told=2024-x", "actor=x", "cause=x", "cause=99999999999", "department=",
        ):  # fmt: skip
            assert len(office.get(f"{reverse('incident_list')}?{query}").context["rows"]) == 5

    def test_the_log_says_what_it_is_narrowed_by_and_a_chip_takes_it_off(self, office):
        answer = office.get(f"{reverse('incident_list')}?month=2024-05&department=保育課&page=1")
        chips = answer.context["list"]["filters"]
        assert [chip["label"] for chip in chips] == ["令和6年5月", "所管：保育課"]
        assert parse_qs(urlsplit(chips[0]["url"]).query) == {"department": ["保育課"]}

    def test_a_table_is_frozen_when_it_is_issued_and_corrected_only_with_a_reason(self, cases, office):
        with pytest.raises(NotReady, match="1番は、受付前です"):
            edit_yearly_table(2024, **CALL | {"issued_on": ON})
        cases = [accepted(case) for case in cases]
        table = edit_yearly_table(2024, **CALL | {"issued_on": ON})
        assert [row["number"] for row in table.printed["rows"]] == [1, 2, 3]
        user = person(Role.OFFICE)
        assert not groups(user, only="yearly_tables")
        cases[0] = edited(cases[0], "70名分", reason="訂正")
        (group,) = groups(user, only="yearly_tables")
        assert "1番の対外説明が、未確定か要見直しです" in office.get(group.rows[0].url).text
        confirmed(cases[0], state="")
        (change,) = office.get(group.rows[0].url).context["changes"]
        assert ("70名分" in change.before, "70名分" in change.after) == (False, True)
        cancel_incident(cases[0], reason="事故ではなかった", actor=SYSTEM)
        page = office.get(f"{reverse('incident_year')}?year=2024")
        assert (bool(page.context["changes"]), "現在の記録と異なります" in page.content.decode()) == (True, True)
        again = CALL | {"issued_on": ON, "lock": 1}
        with pytest.raises(ReasonRequired):
            edit_yearly_table(2024, **again)
        table = edit_yearly_table(2024, **again | {"reason": "1件は事故ではなかった"})
        assert len(table.printed["rows"]) == 2
        assert not groups(user, only="yearly_tables")

    def test_a_corrected_table_says_when_and_why_and_the_office_reads_the_one_before(self, cases, office):
        cases = [accepted(case) for case in cases]
        edit_yearly_table(2024, **CALL | {"issued_on": ON})
        cancel_incident(cases[0], reason="事故ではなかった", actor=SYSTEM)
        auditor = signed_in(Role.AUDITOR)
        url = reverse("edit_yearly_table", args=[2024])
        typed = boxes(office, url) | {"reason": "内部の理由", "public_reason": "1件を取り消したため"}
        assert office.post(url, typed).status_code == 303
        day = format_date(timezone.localdate())
        public = Client().get(reverse("public_incident_year", args=[2024])).content.decode()
        assert (f"{day}訂正（1件を取り消したため）" in public, "内部の理由" in public) == (True, False)
        assert f"{day}訂正" in fold(text_of(Client().get(reverse("public_incident_year_pdf", args=[2024])).content))
        assert office.post(url, boxes(office, url) | {"note": "注記", "reason": "注記"}).status_code == 303
        assert len(YearlyTable.objects.get().printed["corrections"]) == 1  # a note corrects no row
        page = f"{reverse('incident_year')}?year=2024"
        (before,) = office.get(page).context["formers"]
        former = office.get(f"{page}&issue={before.history_id}")
        assert former.context["fragment"].count('id="row-') == 3
        assert "過去に公表した版です" in former.content.decode()
        hidden = auditor.get(f"{page}&issue={before.history_id}")
        assert (hidden.context["former"], hidden.context["formers"]) == (None, [])

    def test_the_table_uses_the_words_for_the_public_and_of_a_case_kept_back_says_only_that_there_is_one(self, cases):
        first, second, *_ = (accepted(case) for case in cases)
        confirmed(first, summary="書類を紛失", state="")
        second.publication, second.publication_ground = "withheld", "本人が特定されるおそれがある"
        second.save_as(SYSTEM, action="decide_publication")
        rows = edit_yearly_table(2024, **CALL | {"issued_on": ON}).printed["rows"]
        assert [row["summary"] for row in rows] == ["書類を紛失", "（内容は公表しない）", "別人の通知を同封し、送付"]
        assert [rows[1][name] for name in ("kind", "month", "cause", "departments")] == ["紛失", "", "", []]

    @pytest.mark.parametrize(
        ("given", "words"),
        [
            ({"breaks": "9"}, "この年度の一覧は3行です"),
            ({"breaks": "1"}, "2から3まで"),
            ({"breaks": "3,2"}, "小さい順に"),
            ({"issued_on": date(2025, 3, 31)}, "年度が終わる前"),
            ({"issued_on": date(2025, 6, 2)}, "本日"),
        ],
    )
    def test_breaks_without_rows_and_wrong_days_are_refused(self, given, words):
        with pytest.raises(ValidationError, match=words):
            edit_yearly_table(2024, **CALL | given)
        assert not YearlyTable.objects.exists()

    def test_only_the_office_edits_the_table_and_of_two_the_second_is_told(self):
        for role in (Role.CLERK, Role.AUDITOR):
            with pytest.raises(NotPermitted):
                edit_yearly_table(2024, **CALL | {"actor": person(role)})
        edit_yearly_table(2024, **CALL | {"breaks": "2"})
        with pytest.raises(StaleEdit):
            edit_yearly_table(2024, **CALL | {"breaks": "3"})

    def test_the_office_edits_the_table_on_its_page_and_prints_it(self, office):
        url = reverse("edit_yearly_table", args=[2024])
        mine = boxes(office, url)
        assert office.post(url, mine | {"breaks": "2"}).status_code == 303
        refused = office.post(url, mine | {"breaks": "3"})
        assert (refused.status_code, [one.before for one in refused.context["differences"]]) == (422, ["2"])
        assert office.get(reverse("print_incident_year", args=[2024])).headers["Content-Type"] == "application/pdf"
        assert office.get(reverse("edit_yearly_table", args=[2998])).status_code == 404

    def test_a_table_names_what_it_waits_for_and_is_then_published_by_one_button_with_todays_date(self, cases, office):
        page = f"{reverse('incident_year')}?year=2024"
        publish = reverse("publish_yearly_table", args=[2024])
        said = office.get(page).content.decode()
        assert (f'"{cases[0].get_absolute_url()}">1番は、受付前です' in said, publish in said) == (True, False)
        office.post(publish)
        office.post(reverse("publish_yearly_table", args=[fiscal_year.of(timezone.localdate())]))
        assert not YearlyTable.objects.exists()
        for case in cases:
            accepted(case)
        assert publish in office.get(page).content.decode()
        for asked, led in (("/reports/", "/reports/"), ("//example.invalid/", page)):
            assert office.post(publish, {"next": asked}).headers["Location"] == led
        assert [row.issued_on for row in YearlyTable.history.all()] == [timezone.localdate()]
