"""情報の流れ: the picture and the table of who gets whose personal information on a day."""

from datetime import date

import pytest
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, DepartmentKind, Role
from registry.activities.transfers.services import transfer_activity
from registry.records.register import flows
from registry.records.register.flow_picture import HEAD, MOST_SIDES, MOST_STRONG, picture
from registry.records.register.flows import Flow
from registry.records.sheets.kinds import KINDS, LINKAGE, OUTSOURCING
from tests.organization.factories import person
from tests.records.factories import decided, reported, section, the_record
from tests.registry.factories import registered_activity

DAY = date(2022, 6, 30)


@pytest.fixture
def clerk(client):
    client.force_login(person(Role.CLERK))
    return client


@pytest.mark.django_db
def test_a_linkage_goes_both_ways_and_a_use_from_who_has_the_information_to_who_uses_it():
    schools = section("区立中学校")
    reported(providing_number="1303-02", providing_department=schools)
    decided(LINKAGE, provided_items="氏名", received_items="口座番号")
    (use,) = flows.flows(date(2022, 3, 31), KINDS)
    assert (use.source, use.way, use.target.name) == (schools, "→", "収納課")
    (linkage,) = flows.flows(DAY, KINDS)
    assert (linkage.source.name, linkage.way) == ("収納課", "⇄")


@pytest.mark.django_db
def test_a_record_belongs_to_who_runs_its_business_on_the_day():
    taxes = section("税務課")
    version = registered_activity(number_as_printed="1309-14")
    decided(LINKAGE, department=version.department, activity_number="1309-14")
    transfer_activity(version, department=taxes, on=DAY, reason="移管", actor=SYSTEM)
    (flow,) = flows.flows(DAY, KINDS)
    assert flow.source == taxes


@pytest.mark.django_db
def test_every_number_opens_the_list_of_as_many_records(clerk):
    decided(LINKAGE, partner_name="ＡＢＣ＆Ｄ株式会社")
    decided(OUTSOURCING)
    reported()
    for day in (date(2022, 3, 31), DAY):
        found = flows.flows(day, KINDS)
        assert found
        for flow in found:
            answer = clerk.get(flow.url(day))
            assert len(answer.context["rows"]) == flow.count == 1
            frame = answer.context["list"]
            assert [chip["pressed"] for chip in frame["filters"]] == [True, True]


@pytest.mark.django_db
def test_the_page_is_narrowed_by_kind_department_partner_and_words_and_given_away_as_shown(clerk):
    decided(LINKAGE, partner_name="あおぞら銀行", provided_items="口座番号")
    record = the_record(decided(OUTSOURCING, partner_name="みどり印刷"))
    address, shown = reverse("flow_map"), {"as_of": "R4.6.30"}
    both = clerk.get(address, shown)
    assert [flow.target_name for flow in both.context["rows"]] == ["あおぞら銀行", "みどり印刷"]
    for asked in (
        {"kind": "outsourcing"},
        {"department": record.proposal.department_id},
        {"department": record.proposal.department.parent_id},
        {"partner": "みどり印刷"},
        {"q": "みどり印刷"},
    ):
        answer = clerk.get(address, shown | asked)
        assert [flow.target_name for flow in answer.context["rows"]] == ["みどり印刷"], asked
        file = clerk.get(address, shown | asked | {"export": "csv-utf8"}).content.decode("utf-8-sig")
        assert [line.split('","')[2] for line in file.splitlines()[1:]] == ["みどり印刷"]
    for asked in ({"partner": "みどり印刷"}, {"department": record.proposal.department_id}):
        assert clerk.get(address, shown | asked | {"kind": "linkage"}).context["rows"] == [], asked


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
    drawn = picture(found, DAY)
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
    drawn = picture(many(MOST_STRONG + 5, 8), DAY)
    assert [line.is_faint for line in drawn.lines] == [True] * 5 + [False] * MOST_STRONG
    assert {line.flow.count for line in drawn.lines if line.is_faint} == {1, 2, 3, 4, 5}


@pytest.mark.django_db
def test_a_name_in_the_picture_leads_to_its_own_flows_of_the_same_day(clerk):
    file = decided(LINKAGE, partner_name="ABC")
    shown = clerk.get(reverse("flow_map"), {"as_of": "R4.6.30"}).text
    assert f'href="?as_of=R4.6.30&amp;department={file.department_id}#h-picture"' in shown
    assert 'href="?as_of=R4.6.30&amp;partner=ABC#h-picture"' in shown
