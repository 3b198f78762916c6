"""年度の表: what was issued stays as it was."""

from datetime import date
from urllib.parse import parse_qs, urlsplit

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone
from lxml import html

from incidents.cases.services.reporting import accept_incident, cancel_incident
from incidents.models import Incident, YearlyTable
from incidents.publication.services.yearly_tables import NotReady, edit_yearly_table
from nerima_core.common import charts, fiscal_year
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import ReasonRequired, StaleEdit
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from nerima_privacy.bench.timing import statements
from nerima_privacy.bench.visitors import Visitor
from tests.client import Client
from tests.home.dashboards import groups
from tests.incidents.factories import IncidentKindFactory, confirmed, edited, reported
from tests.incidents.pages import boxes, signed_in
from tests.organization.factories import DepartmentFactory, person
from tests.printing.papers import fold, text_of
from tests.seeds import seed_layouts
from tests.wards import shared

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


@pytest.mark.parametrize(
    ("day", "year"),
    [("令和3年", 2021), ("令和3年度", 2021), ("令和3年3月", 2020), ("R3.12.31", 2021), ("平成31年", 2018)],
)
def test_a_case_counts_in_one_fiscal_year_and_a_calendar_year_in_that_of_its_name(day, year):
    incident = reported(occurred_on=day)
    assert fiscal_year.of_span(incident.occurred_on.start, incident.occurred_on.end) == year
    assert [one for one in range(2017, 2024) if Incident.objects.in_fiscal_year(one).exists()] == [year]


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


def test_only_those_who_see_every_incident_see_the_table():
    assert {signed_in(role).get(reverse("incident_year")).status_code for role in (Role.IT, Role.CLERK)} == {403}


class TestFiveCases:
    _cases, cases = shared(five_cases, scope="class")

    def test_the_table_leads_to_the_list_which_counts_by_kind_and_by_month(self, office):
        page = html.fromstring(office.get(reverse("incident_year"), {"year": 2024}).text)
        (url,) = page.xpath("//a[.='事故3件の集計']/@href")
        assert len(office.get(url).context["rows"]) == 3
        for query, count in (({"f.発生月": "2024-05"}, 2), ({"f.発生月.empty": "1"}, 1)):
            assert len(office.get(reverse("incident_list"), query | {"tally": "発生月"}).context["rows"]) == count

    def test_the_table_asks_the_same_for_many_as_for_few(self):
        office = Visitor(person(Role.OFFICE))
        url = f"{reverse('incident_year')}?year=2024"
        few = statements(lambda: office.get(url))
        for number in range(3):
            reported(DepartmentFactory(name=f"第{number}課"), occurred_on="R6.7.1")
        assert statements(lambda: office.get(url)) == few <= 10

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
        assert [office.post(publish).headers["Location"] for _ in range(2)] == [page, page]
        assert [row.issued_on for row in YearlyTable.history.all()] == [timezone.localdate()]
