"""A list of several models' rows is filtered, counted, sorted and paged by the database."""

import pytest
from django.db.models import Value
from django.http import QueryDict

from incidents.models import IncidentKind
from nerima_core.organization.models import Department
from nerima_core.web.columns import Column, ColumnKind, extra_column
from nerima_core.web.facets.union_queries import UnionQuery
from nerima_core.web.unions import Union
from tests.incidents.factories import IncidentKindFactory
from tests.organization.factories import DepartmentFactory

pytestmark = [pytest.mark.django_db, pytest.mark.quick, pytest.mark.both_engines]

COLUMNS = [
    Column("名称", "name", expression="name"),
    extra_column("種類", {"unit": Value("u"), "kind": Value("k")}, choices={"u": "組織", "k": "事故"}),
    extra_column("長", {"unit": "head_title", "kind": Value("")}, ColumnKind.CHOICE),
]


def query_of(text):
    parts = {"unit": Department.objects, "kind": IncidentKind.objects}
    rows = Union(parts).map(lambda rows: rows.filter(name__startswith="x")).order_by("name")
    return UnionQuery(QueryDict(text), COLUMNS, rows, None)


def test_conditions_orders_counts_and_cells_hold_across_the_parts(django_assert_num_queries):
    for name, head in (("xa", "課長"), ("xc", "所長")):
        DepartmentFactory(name=name, head_title=head)
    for name in ("xb", "xd"):
        IncidentKindFactory(name=name)
    wanted = {"": "abcd", "sort=-名称": "dcba", "sort=-種類": "bdac", "f.種類=事故": "bd", "f.長.empty=0": "ac"}
    wanted["sort=-長&f.名称=xa&f.名称=xb"] = "ab"
    assert {text: "".join(row.name[1] for row in query_of(text).result()) for text in wanted} == wanted
    query = query_of("f.名称=xa&f.名称=xb&f.名称=xd&sort=種類")
    assert (query.count(), query.count({})) == (3, 4)
    assert query.groups("種類", "長") == {("u", "課長"): 1, ("k", ""): 2}
    assert query_of("f.種類=組織").counts("種類") == {"u": 2}
    with django_assert_num_queries(3):
        page = query.result()[0:2]
    assert [[column.text(row) for column in query.with_cells(page)] for row in page] == [["xa", "組織"], ["xb", "事故"]]
