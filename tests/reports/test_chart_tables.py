"""図で見る運用状況: the figures of the yearly report in pictures, each beside a table that leads to the lists."""

import re
from datetime import date

import pytest
from django.urls import reverse

from nerima_core.common.chart_tables import rows
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, User
from nerima_privacy.bench.visitors import Visitor
from nerima_privacy.reports.annual import annual_report
from nerima_privacy.reports.pictures import pictures
from oversight.assessments.models import Assessment
from tests.exported import read_table
from tests.markup import unindented
from tests.wards import standing_ward

pytestmark = pytest.mark.django_db
TODAY = date(2026, 6, 1)
STATEMENTS = 32  # nine of them count the rows of 異動一覧
LINK = re.compile(r'<td class="num r"><a href="([^"]+)">([0-9,]+)</a>')


@pytest.fixture(scope="module")
def ward(django_db_setup, django_db_blocker):
    """The demo ward of Nerima."""
    with standing_ward("nerima", django_db_blocker):
        yield


def drawn(year, today=TODAY):
    """{code of a picture: {label: numbers}}."""
    return {
        picture.code: {line.label: [cell.number for cell in line.cells] for line in picture.lines}
        for picture in pictures(year, today)
    }


def test_the_figures_are_those_of_the_yearly_report(ward):
    found, report = drawn(2021), annual_report(2021)
    standing = {label: numbers[0] for label, numbers in found["registers"].items()}
    names = {"業務登録": "activities", "個人情報ファイル": "files", "外部委託": "outsourcings", "電算結合": "linkages"}
    assert {label: standing[label] for label in names} == {label: report[name] for label, name in names.items()}
    assert [sum(column) for column in zip(*found["divisions"].values(), strict=True)] == list(standing.values())
    assert {code: sum(numbers[0] for numbers in found[code].values()) for code in ("requests", "kind", "cause")} == {
        "requests": 335,
        "kind": 28,
        "cause": 28,
    }


def test_a_linked_figure_leads_to_a_list_of_as_many_rows(ward):
    office = Visitor(User.objects.filter(assignments__role=Role.OFFICE).earliest("pk"))
    page = office.get(f"{reverse('annual_report_pictures')}?year=2021").content.decode()
    links = LINK.findall(unindented(page).replace("&amp;", "&"))
    asked = {re.sub("=[^&]*", "", url): (url, number) for url, number in links}  # one of each way to ask a list
    assert len(asked) > 12
    for url, number in asked.values():
        table = read_table("a.csv", office.get(f"{url}&export=csv-utf8").content)
        assert len(table.rows) == int(number.replace(",", "")), url


@pytest.mark.parametrize("year", [2021, 2022, 1999])
def test_a_year_costs_the_same_number_of_statements_whatever_is_registered(ward, django_assert_num_queries, year):
    with django_assert_num_queries(STATEMENTS):
        list(rows(pictures(year, TODAY)))


def test_a_name_in_the_tables_of_reviews_leads_to_its_assessment(ward):
    office = Visitor(User.objects.filter(assignments__role=Role.OFFICE).earliest("pk"))
    review = Assessment.objects.filter(reviewed_on__range=("2021-04-01", "2022-03-31")).earliest("pk")
    review.store_as(SYSTEM, action="load_demo", printed_name="見本の印字名")
    page = office.get(f"{reverse('annual_report')}?year=2021").content.decode()
    (url,) = re.findall(r'<a href="([^"]+)">見本の印字名</a>', page)
    table = read_table("a.csv", office.get(f"{url.replace('&amp;', '&')}&export=csv-utf8").content)
    assert [review.work.name in str(row) for row in table.rows] == [True]
