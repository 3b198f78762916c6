"""開示等請求の状況のページ: the tables of a year as the report prints them, beside the year before."""

from datetime import date
from functools import partial
from io import BytesIO

import pytest
from django.urls import reverse
from openpyxl import load_workbook

from disclosures.kinds import RequestKind
from disclosures.models import (
    BandKind,
    CountingPolicy,
    DayBand,
    DisclosureRequest,
    Execution,
    Outcome,
    Referral,
    RequestCorrection,
    TermPolicy,
)
from disclosures.statistics.behind import Figure, requests_behind
from disclosures.statistics.breakdowns import breakdowns
from disclosures.statistics.comparing import Cell
from disclosures.statistics.counting import handled
from disclosures.statistics.reading import bases_of
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_privacy.bench.timing import statements
from nerima_privacy.bench.visitors import Visitor
from nerima_privacy.reports.models import CarriedOverYear
from tests.disclosures.factories import received, reference, requester_kind
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared
from tests.web.test_exports import exported

pytestmark = pytest.mark.django_db
MOST = 17  # who looks and what they may, the figures of two years, the 移行値, and five for the breakdowns
URL = f"{reverse('request_figures')}?year=2024"


def decided(result, received_on=date(2024, 6, 3), days=10, **given):
    """A request with this outcome."""
    case = received(received_on, **given)
    outcome = Outcome(case=case, kind=result, decided_on=date.fromordinal(received_on.toordinal() + days))
    outcome.save_as(SYSTEM, action="edit_reference", reason="試験のため")
    case.status = "withdrawn" if result == "withdrawn" else "decided"
    return case.save_as(SYSTEM, action="edit_reference", reason="試験のため")


def four_requests():
    """Three of 令和6年度, one of them running, and one of the year before; a ward with bands that counts requests."""
    for place, (code, values) in enumerate(
        {"short": {"up_to": 14}, "long": {"up_to": 30}, "gone": {"kind": BandKind.WITHDRAWN}}.items()
    ):
        reference(DayBand, code=code, label=f"区分{place}", position=place, **values)
    reference(CountingPolicy, counted_by="request")
    return [decided("full"), decided("withdrawn"), received(), decided("partial", date(2023, 6, 1))]


_office, office = shared(partial(signed_in, Role.OFFICE))


def shown(page, number):
    """The lines of a table, {label: (count, change) of each cell}."""
    (table,) = (table for table in page.context["tables"] if table.number == number)
    lines = [line for part in table.parts for line in part.lines] + [table.total]
    return {line.label: [(cell.count, cell.change) for cell in line.cells] for line in lines}


def test_without_requests_the_page_says_so_and_offers_no_file(office):
    page = office.get(f"{URL}&export=csv-utf8")
    assert "開示等請求は登録されていません。" in page.content.decode()
    assert not DisclosureRequest.objects.exists()


def test_under_the_ordinance_the_page_speaks_its_words(office):
    days = {"days": 15, "article": "条例", "basis": "条例", "valid_to": date(2023, 4, 1)}
    reference(TermPolicy, kind=RequestKind.DISCLOSURE, regime="ordinance", **days)
    decided("refused", date(2022, 6, 1))
    page = office.get(f"{reverse('request_figures')}?year=2022")
    assert shown(page, "表2")["非開示"] == [(1, "―")]
    assert [table.number for table in page.context["tables"]] == ["表1", "表2"]  # no bands, no third table
    assert page.context["figures"].rate == 0.0


def test_a_request_with_two_outcomes_stands_once_behind_the_sum(office):
    case = decided("full")
    Outcome(case=case, kind="partial", decided_on=date(2024, 6, 20)).save_as(SYSTEM, action="load_demo")
    assert shown(office.get(URL), "表2")["合計"] == [(2, "―")]
    assert len(office.get(reverse("request_list"), {"figure": "2024.outcomes.."}).context["rows"]) == 1


@pytest.mark.both_engines
def test_requests_are_broken_down_by_month_organ_and_kind_of_requester():
    def section(organ):
        top = DepartmentFactory(kind="organ", name=organ, parent=None)
        return DepartmentFactory(parent=DepartmentFactory(kind="division", parent=top))

    def refer(case, department, is_held=None):
        day = case.received_on
        answer = {"is_held": is_held, "answered_on": None if is_held is None else day}
        Referral(case=case, department=department, asked_on=day, due_on=day, **answer).save_as(
            SYSTEM, action="load_demo"
        )

    mayor, schools = section("市長"), section("教育委員会")
    neighbour = DepartmentFactory(name="学務課", parent=schools.parent)
    shown_in_part, both, absent = decided("partial"), received(date(2025, 1, 6)), decided("absent")
    corrected = decided(
        "partly_accepted", kind=RequestKind.CORRECTION, values={"requester_kind": requester_kind("遺族")}
    )
    for case, department, is_held in [
        (shown_in_part, schools, True), (shown_in_part, neighbour, True),
        (shown_in_part, mayor, False), (both, mayor, None), (both, schools, True), (absent, mayor, False),
    ]:  # fmt: skip
        refer(case, department, is_held)
    for method, sheets, is_removed in [("reading", None, False), *[("copy", 6, False)] * 2, ("copy", 99, True)]:
        values = {"method": method, "sheets": sheets, "fee": 10 * (sheets or 0), "is_removed": is_removed}
        row = Execution(
            case=shown_in_part, outcome=shown_in_part.outcomes.get(), executed_on=date(2024, 7, 1), **values
        )
        row.save_as(SYSTEM, action="load_demo")

    tables = breakdowns(2024)
    months, organs, kinds = (
        {
            line.label: {
                one.label: cell.count for one, cell in zip(table.measures, line.cells, strict=True) if cell.count
            }
            for line in table.lines
        }
        for table in tables
    )
    one_request, one_correction = {"開示請求": 1, "合計": 1}, {"訂正請求": 1, "合計": 1, "一部訂正": 1}
    assert organs == {
        "市長": one_request | {"不存在": 1},
        "教育委員会": one_request | {"部分開示": 1, "閲覧": 1, "写しの交付": 2, "写しの枚数": 12, "費用": 120},
        "複数の実施機関": one_request,
        "所管課への照会なし": one_correction,
    }
    assert (list(months)[::11], months["6月"]["合計"], months["7月"], months["1月"]) == (
        ["4月", "3月"],
        3,
        {},
        one_request,
    )
    assert (kinds["本人"]["合計"], kinds["遺族"]) == (3, one_correction)
    assert requests_behind(tables[1].lines[-1].cells[1].figure) == [corrected.pk]
    for table in tables:
        for line in (*table.lines, table.total):
            assert len(requests_behind(line.cells[0].figure)) == line.cells[0].count
    assert shown(signed_in(Role.OFFICE).get(URL), "表2")["一部訂正"] == [(1, "―")]


@pytest.mark.both_engines
@pytest.mark.parametrize("counted_by", ["request", "outcome"])
def test_the_lists_columns_agree_with_the_tables(office, counted_by):
    reference(CountingPolicy, counted_by=counted_by)
    mixed, late = decided("full"), decided("absent", days=90)
    Outcome(case=mixed, kind="refused", decided_on=date(2024, 6, 20)).save_as(SYSTEM, action="load_demo")
    days = {"asked_on": date(2024, 6, 5), "due_on": date(2024, 6, 9), "corrected_on": date(2024, 6, 8)}
    RequestCorrection(case=mixed, **days).save_as(SYSTEM, action="load_demo")
    decided("withdrawn")
    received()

    def listed(**conditions):
        return {row.pk for row in office.get(reverse("request_list"), conditions).context["rows"]}

    for code in ("full", "partial", "refused", "absent", "withdrawn", "pending"):
        assert listed(**{"f.決定の内容": code}) == set(requests_behind(Figure(2024, "outcomes", code))), code
    assert listed(**{"f.期限の順守": "late"}) == {late.pk}
    table = office.get(reverse("request_list"), {"columns": "決定までの日数", "format": "json"}).json()
    counted = {case.pk: handled(case, "request") for case in bases_of(2024)[2024].cases}
    found = {row["番号"]: row["決定までの日数"] for row in table["rows"]}
    assert [found[case.number] for case in (mixed, late)] == [str(counted[case.pk][0].days) for case in (mixed, late)]


def test_totals_from_before_the_move_are_last_years_figures_and_are_named_on_the_lists(office):
    decided("full")
    CarriedOverYear(fiscal_year=2023, requests=126, incidents=9).save_as(SYSTEM, action="load_demo")
    assert shown(office.get(URL), "表1")["合計"] == [(1, "―"), (1, "−125")]
    book = load_workbook(BytesIO(office.get(f"{URL}&export=xlsx").getvalue()))
    assert ("年度", "令和6年度") in list(book["出力条件"].values)
    assert "令和5年度（126件）の開示等請求" in office.get(reverse("request_list")).text
    page = office.get(reverse("incident_list"))
    assert "令和5年度（9件）の事故" in page.text
    assert "移行値" in dict(page.context["view"].get_conditions())["注"]
    assert "令和5年度の事故" in signed_in(Role.CLERK).get(reverse("incident_list")).text


class TestTwoYears:
    _rows, cases = shared(four_requests, scope="class")

    def test_the_page_shows_the_three_tables_beside_the_year_before(self, office):
        page = office.get(URL)
        assert shown(page, "表1")["合計"] == [(3, "+2"), (3, "+2")]
        outcomes = shown(page, "表2")
        assert [outcomes[label] for label in ("全部開示", "部分開示", "処理中")] == [
            [(1, "+1")],
            [(0, "−1")],
            [(1, "+1")],
        ]
        assert shown(page, "表3")["区分0"] == [(1, "±0")]
        text = page.content.decode()
        assert "保有個人情報の開示等請求件数は3件で、請求者は3人だった。" in text
        assert "※ 訂正請求および利用停止請求については請求実績なし" in text
        assert text.count("一致しています") == 4

    def test_a_year_without_one_before_compares_nothing(self):
        page = signed_in(Role.AUDITOR).get(f"{reverse('request_figures')}?year=2023")
        assert page.context["compares"] is False
        assert "前年度との差" not in page.content.decode()
        assert (Cell(3).change, Cell(3, 3).change) == ("―", "±0")

    def test_a_year_that_nobody_knows_gives_the_newest_that_is_over(self, office):
        for asked, why in {
            "": "",
            "1999": "登録されていません",
            "x": "読み取れません",
            "9" * 22: "読み取れません",
        }.items():
            page = office.get(reverse("request_figures"), {"year": asked})
            assert (page.context["label"], bool(page.context["year_error"])) == ("令和6年度", bool(why))
            assert why in page.content.decode()

    def test_a_rule_that_does_not_hold_is_told(self, office):
        case = received()
        case.status = "decided"
        case.save_as(SYSTEM, action="edit_reference", reason="試験のため")
        page = office.get(URL)
        assert page.content.decode().count("一致しません") == 2

    def test_the_file_has_every_figure_of_the_page(self):
        table = exported(Visitor(person(Role.OFFICE)), URL, "csv-utf8")
        assert table[0] == ["表", "請求の種類", "区分", "数えるもの", "数", "前年度"]
        assert ["表1 保有個人情報の開示等請求状況", "", "合計", "請求者数 (人)", "3", "1"] in table
        assert ["表2 開示等請求処理状況", "開示請求", "処理中", "件数 (件)", "1", "0"] in table
        assert ["表3 諾否の決定に要した期間", "", "合計", "件数 (件)", "3", "1"] in table
        assert ["月別の状況", "開示請求", "6月", "請求件数 (件)", "3", "1"] in table
        assert ["実施機関別の状況", "開示請求", "所管課への照会なし", "全部開示 (件)", "1", "0"] in table
        assert table[-1] == ["請求者の区分別の状況", "", "合計", "費用 (円)", "", ""]  # disclosed, but not recorded
        assert ["月別の状況", "全種類の合計", "6月", "請求件数 (件)", "3", "1"] in table

    def test_the_page_asks_as_much_for_many_requests_as_for_few(self):
        office = Visitor(person(Role.OFFICE))
        few = statements(lambda: office.get(URL))
        for _ in range(3):
            decided("full")
        assert statements(lambda: office.get(URL)) == few
        assert few <= MOST

    def test_only_the_office_and_the_auditor_see_it(self):
        people = set(Role) - {Role.SYSTEM}  # each in a department of its own: the office's head reads them too
        allowed = {
            role for role in people if signed_in(role, DepartmentFactory(name=f"{role}課")).get(URL).status_code == 200
        }
        assert allowed == {Role.OFFICE, Role.AUDITOR}

    def test_each_figure_leads_to_the_requests_that_it_counts(self, office):
        for table in office.get(URL).context["tables"]:
            for line in [line for part in table.parts for line in part.lines] + [table.total]:
                for cell in line.cells:
                    assert len(requests_behind(Figure.read(cell.figure.key))) == cell.count, (table.number, line.label)
            for cell in (table.parts[0].lines[-1].cells[-1], table.total.cells[0]):
                listed = office.get(reverse("request_list"), {"figure": cell.figure.key})
                assert len(listed.context["rows"]) == cell.count, cell.figure.key
        assert "令和6年度の表3に数えた請求" in listed.content.decode()
        assert office.get(reverse("request_list"), {"figure": "2024.nothing.at.all"}).status_code == 200
