"""情報の流れ lists the records of all four kinds, and draws those that its conditions leave."""

from datetime import date
from urllib.parse import urlencode

import pytest
from django.urls import reverse
from lxml import html

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, DepartmentKind, Role
from registry.activities.transfers.services import transfer_activity
from registry.records.register import flows
from registry.records.register.flow_picture import HEAD, MOST_SIDES, MOST_STRONG, picture
from registry.records.register.flows import Flow
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING, PROVISION
from tests.incidents.pages import signed_in
from tests.organization.factories import person
from tests.printing.papers import pages_of
from tests.records.factories import FOR_COUNCIL, decided, draft, reported, section, the_record
from tests.registry.factories import registered_activity
from tests.wards import shared

DAY = date(2022, 6, 30)


def build():
    contract = decided(
        OUTSOURCING,
        department=section("税務課"),
        subcontracts=[{"name": "見本倉庫", "work": "保管", "permitted_on": "R4.1.20"}],
    )
    answers = {"cloud": ["yes"], "storage": ["domestic"]}
    the_record(contract).store_as(
        SYSTEM, action="load_demo", sensitive_data="yes", answers=answers, system_name="見本台帳"
    )
    decided(LINKAGE, partner_name="ＡＢＣ＆Ｄ株式会社", provided_items="氏名", received_items="口座番号")
    reported(providing_number="1303-02", providing_department=section("区立中学校"), period_to="R5.3.31")
    provision = the_record(decided(PROVISION, **FOR_COUNCIL))
    provision.store_as(SYSTEM, action="load_demo", foreign_country="見本国", sensitive_data="no")
    draft(OUTSOURCING, subject="下書きの委託")
    return signed_in(Role.CLERK, contract.department), contract.department


_rows, ward = shared(build)


def get(ward, query=""):
    return ward[0].get(f"{reverse('flow_map')}?as_of=R4.6.30&{query.removeprefix('?')}")


def listed(ward, query="", column="種類"):
    return " ".join(row[column] for row in get(ward, f"{query}&format=json").json()["rows"])


@pytest.mark.django_db
@pytest.mark.both_engines
def test_one_list_has_the_four_kinds_and_a_question_that_a_kind_is_not_asked_is_not_unknown(ward):
    assert listed(ward, "sort=種類") == "外部委託 電算結合 目的外利用 外部提供"
    assert listed(ward, "sort=種類", "クラウドへの保存").split()[1:] == ["未確認", "対象外", "対象外"]
    assert listed(ward, "sort=種類", "保存先") == "国内 未確認 対象外 国外"
    assert listed(ward, "f.種類=目的外利用", "相手方").endswith("区立中学校")
    wanted = {
        "q=見本倉庫": "外部委託", "f.再委託先・経由・最終提供先.has=見本倉庫": "外部委託", "own=1": "外部委託",
        "f.個人情報の項目.has=口座": "電算結合", "f.個人情報の項目.has=戸籍": "目的外利用",
        "kind=provision": "外部提供", f"department={ward[1].pk}": "外部委託", "f.期間.to=R3.12.31": "目的外利用",
    }  # fmt: skip
    assert {query: listed(ward, query) for query in wanted} == wanted
    columns = get(ward, "format=json").json()["columns"]
    for name in set(columns) - {"件数・人数"}:
        assert get(ward, urlencode({"sort": name, "format": "json"})).json()["count"] == 4, name
    assert get(ward, urlencode({"columns": columns, "pick": "all"}, doseq=True)).status_code == 200


@pytest.mark.django_db
def test_the_lists_that_come_with_it_are_ordinary_conditions(ward):
    presets = {label: url for label, url, _ in get(ward, "sort=種類").context["presets"]}
    assert {label: listed(ward, url) for label, url in presets.items()} == {
        "すべて": "外部委託 電算結合 目的外利用 外部提供", "要配慮": "外部委託", "要配慮・クラウド": "外部委託",
        "マイナンバー": "", "国外に保存": "外部提供", "再委託あり": "外部委託",
    }  # fmt: skip
    context = get(ward, presets["要配慮・クラウド"]).context
    assert [label for label, _, is_on in context["presets"] if is_on] == ["要配慮・クラウド"]
    assert (len(context["list"]["facets"]["chips"]), context["list"]["unknown"]["count"]) == (2, 1)


@pytest.mark.django_db
def test_the_page_and_its_pdf_name_the_system_the_subcontractor_and_the_country(ward):
    printed = "".join("".join(pages_of(get(ward, "export=pdf").content)).split())
    shown = html.fromstring(get(ward).text).text_content()
    for words in ("見本台帳", "再委託先：見本倉庫", "国外見本国"):
        assert words in printed
        assert words in shown
    assert "\n" not in listed(ward, column="件名・システム") + listed(ward, column="相手方")


@pytest.mark.django_db
def test_the_picture_draws_the_rows_that_the_conditions_leave_and_each_line_opens_them(ward):
    lines = get(ward, "view=picture").context["picture"].lines
    assert {line.flow.kind.short: line.flow.way for line in lines} == {
        "外部委託": "→", "電算結合": "⇄", "目的外利用": "→", "外部提供": "→",
    }  # fmt: skip
    assert [listed(ward, line.url) for line in lines] == [line.flow.kind.short for line in lines]
    page = html.fromstring(get(ward, "view=picture&f.保存先=国外").text)
    (*_, name) = page.xpath("//svg[@class='flows']/a[text]/@href")
    (line,) = get(ward, name).context["picture"].lines
    assert (line.flow.target, len(page.xpath("//svg[@class='flows']//path"))) == ("見守り協議会", 1)


@pytest.mark.django_db
def test_a_record_belongs_to_who_runs_its_business_on_the_day():
    heir, version = section("保険課"), registered_activity(number_as_printed="1309-14")
    decided(LINKAGE, department=version.department, activity_number="1309-14", partner_name="見本銀行")
    transfer_activity(version, department=heir, on=DAY, reason="移管", actor=SYSTEM)
    found = flows.grouped(flows.flows_on(person(Role.OFFICE), DAY), DAY)
    assert [flow.source for flow in found if flow.target == "見本銀行"] == [heir]


def many(partners: int, departments: int) -> list[Flow]:
    """Outsourcings of so many 課, four in a 部, to so many partners; the last partner has the most."""
    organ = Department(pk=1, kind=DepartmentKind.ORGAN, name="区長")
    divisions = [Department(pk=10 + n, kind=DepartmentKind.DIVISION, name=f"{n}部", parent=organ) for n in range(50)]
    sections = [
        Department(pk=100 + n, kind=DepartmentKind.SECTION, name=f"{n}課", parent=divisions[n // 4])
        for n in range(departments)
    ]
    return [Flow(OUTSOURCING, sections[n % departments], f"{n}社", n + 1) for n in range(partners)]


@pytest.mark.parametrize(("partners", "departments"), [(1, 1), (40, 40), (41, 41), (617, 100)])
def test_the_picture_has_every_record_and_no_more_names_than_fit(partners, departments):
    found = many(partners, departments)
    drawn = picture(found, side_url=urlencode, line_url=urlencode)
    total = sum(flow.count for flow in found)
    for column in (drawn.left, drawn.right):
        assert len(column) <= MOST_SIDES
        assert sum(side.count for side in column) == total
        heights = [side.y for side in column]
        assert heights == sorted(heights)
        assert HEAD < heights[0] <= heights[-1] < drawn.height
    assert sum(line.flow.count for line in drawn.lines) == total
    assert drawn.is_by_division == (departments > MOST_SIDES)
    assert all("holder=" in line.url for line in drawn.lines)
    assert any("partner=" not in line.url for line in drawn.lines) == (partners > MOST_SIDES)


def test_of_many_lines_those_of_the_most_records_are_drawn_strongly_over_the_others():
    drawn = picture(many(MOST_STRONG + 5, 8), side_url=urlencode, line_url=urlencode)
    assert [line.is_faint for line in drawn.lines] == [True] * 5 + [False] * MOST_STRONG
    assert {line.flow.count for line in drawn.lines if line.is_faint} == {1, 2, 3, 4, 5}
