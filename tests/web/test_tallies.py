"""The cross table and ほかに未確認: each figure is the number of rows behind its link, on the page and in the files."""

import io
from itertools import product

import pytest
from django.db.models import Case, CharField, Value, When
from django.http import QueryDict
from django.urls import reverse
from lxml import html
from openpyxl import load_workbook

from incidents.models import Incident
from nerima_core.common.tables.reader import read_book
from nerima_core.organization.models import Role
from nerima_core.web.columns import Column, ColumnKind
from nerima_core.web.facets.queries import ListQuery
from nerima_core.web.facets.tallies import Tally, find_columns_with_few_values
from nerima_core.web.facets.union_queries import UnionQuery
from nerima_core.web.facets.unknowns import query_unknown_rows
from nerima_core.web.unions import Union
from tests.incidents.factories import IncidentKindFactory, reported
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory, DivisionFactory
from tests.printing.papers import pages_of
from tests.wards import shared

pytestmark = [pytest.mark.django_db, pytest.mark.quick]

PLACES = {"home": "国内", "abroad": "国外", "open": "未確認", "none": "対象外"}
VIEW = type("View", (), {"with_details": staticmethod(list), "present": staticmethod(list)})


def build():
    """One incident for each pair of answers. Its title holds the second answer."""
    tax = DepartmentFactory(name="収納課", parent=DivisionFactory(name="区民部"))
    kinds = {True: IncidentKindFactory(name="誤送付"), False: IncidentKindFactory(name="紛失")}
    for care, place in product((True, False, None), PLACES):
        reported(tax, title=place, occurred_on="R6.4.2", kind=kinds[place != "open"], has_special_care=care)
    return signed_in(Role.OFFICE)


_rows, office = shared(build)


def ask(source, params):
    care = Column("要配慮", "has_special_care", expression="has_special_care", unknown=(None,))
    stored = Case(*(When(title=code, then=Value(code)) for code in PLACES), output_field=CharField())
    expression = None if source == "mixed" else stored
    place = Column("保存先", lambda row: row.title, expression=expression, kind=ColumnKind.CHOICE, choices=PLACES)
    columns = [care, place, Column("種別", "kind.name", expression="kind__name", kind=ColumnKind.CHOICE)]
    rows = Incident.objects.all()
    if source == "union":
        parts = {"home": rows.filter(title="home"), "others": rows.exclude(title="home")}
        return UnionQuery(QueryDict(params), columns, Union(parts), VIEW)
    return ListQuery(QueryDict(params), columns, list(rows) if source == "list" else rows, VIEW)


@pytest.mark.both_engines
@pytest.mark.usefixtures("office")
@pytest.mark.parametrize("source", ["stored", "mixed", "list", "union"])
def test_the_unknown_rows_are_those_that_no_known_answer_excludes_and_each_figure_opens_its_rows(source):
    wanted = {
        "f.要配慮=1": {(None, place) for place in PLACES},
        "f.要配慮=1&f.保存先=abroad": {(None, "abroad"), (True, "open"), (None, "open")},
        "f.要配慮=1&f.保存先=abroad&f.種別=誤送付": {(None, "abroad")},
        "f.要配慮=1&f.要配慮.empty=1&f.保存先=abroad": {(True, "open"), (None, "open")},
    }
    for params, answers in wanted.items():
        unknown = query_unknown_rows(ask(source, params))
        assert {(row.has_special_care, row.title) for row in unknown.result()} == answers
    for params in ("", "f.種別=紛失", "f.保存先=open", "f.要配慮.empty=1"):
        assert query_unknown_rows(ask(source, params)) is None
    for params, across in product(["", *wanted], ("種別", "要配慮")):
        query = ask(source, f"{params}&tally=保存先&across={across}")
        tally = Tally(query, "保存先", query_unknown_rows(query))
        assert (tally.total, tally.unknown_total) == (len(list(query.result())), len(wanted.get(params, ())) or None)
        figures = [figure for _, row in tally.rows for figure in row]
        assert sum(one.count for one in figures if not one.css) == tally.total
        for figure in figures:
            assert (ask(source, figure.url[1:]).count() if figure.url else 0) == (figure.count or 0)


def test_only_columns_with_few_values_are_offered_and_further_values_are_counted_together():
    columns = [Column("課", str, kind=ColumnKind.CHOICE), Column("偶数", lambda row: row % 2 == 0), Column("数", int)]
    query = ListQuery(QueryDict("across=課"), columns, list(range(30)), VIEW)
    assert find_columns_with_few_values(query) == ["偶数"]
    table = Tally(query, "偶数", None).for_export().table
    assert (table.columns[-2:], table.rows[-1][-2:]) == (["ほか10種類", "合計"], ["10", "30"])


def test_the_page_and_every_file_state_the_cross_table_and_the_unknown_count(office):
    url = f"{reverse('incident_list')}?f.要配慮個人情報=1&tally=部&across=種別"
    table = [
        ["部", "誤送付", "紛失", "合計", "ほかに未確認"],
        ["区民部", "3", "1", "4", "4"],
        ["合計", "3", "1", "4", "4"],
        ["ほかに未確認", "3", "1", "4", ""],
    ]
    page = html.fromstring(office.get(url).text)
    assert [[cell.text_content().strip() for cell in row] for row in page.xpath("//main//tr")] == table
    (link,) = page.xpath("//a[.='ほかに未確認 4件']/@href")
    assert [row.has_special_care for row in office.get(reverse("incident_list") + link).context["rows"]] == [None] * 4

    answer = office.get(f"{url}&format=json").json()
    assert (answer["count"], answer["unknown_count"]) == (4, 4)
    assert [answer["tally"]["columns"], *answer["tally"]["rows"]] == table

    content = office.get(f"{url}&export=xlsx").content
    book = load_workbook(io.BytesIO(content))
    assert book.sheetnames == ["事故", "出力条件", "集計"]
    assert book.active.title == "集計"
    assert {"部", "種別"} <= set(next(book["事故"].values))
    assert {("件数", 4), ("ほかに未確認", 4)} <= set(book["出力条件"].values)
    assert list(book["集計"].values)[1] == ("区民部", 3, 1, 4, 4)
    assert [sheet.name for sheet in read_book("a.xlsx", content).sheets] == ["事故"]

    headings = office.get(f"{url}&export=csv-utf8").content.decode("utf-8-sig").splitlines()[0]
    assert {"部", "種別"} <= set(headings.replace('"', "").split(","))

    printed = "".join("".join(pages_of(office.get(f"{url}&export=pdf").content)).split())
    assert "新しい順" not in printed
    for text in ("事故部別・種別別の件数", "条件：要配慮個人情報：あり", "件数：4件ほかに未確認：4件", "区民部3144"):
        assert text in printed


def test_a_list_prints_the_columns_on_screen_and_all_its_rows(office):
    url = f"{reverse('incident_list')}?f.種別=紛失&columns=種別"
    (link,) = html.fromstring(office.get(url).text).xpath("//a[.='PDF']/@href")
    printed = "".join("".join(pages_of(office.get(reverse("incident_list") + link).content)).split())
    assert printed.endswith("条件：種別：紛失件数：3件件名種別" + "open紛失" * 3)
