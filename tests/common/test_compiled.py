"""A query that is compiled once gives what the plain queryset gives."""

from concurrent.futures import ThreadPoolExecutor
from datetime import date

import pytest
from django.db import connection
from django.db.models import Exists, OuterRef

from common.compiled import CompiledQuery
from organization.models import Department
from tests.organization.factories import DepartmentFactory

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines]


def named(name, day):
    children = Department.objects.filter(parent=OuterRef("pk"))
    rows = Department.objects.as_of(day).filter(name=name).annotate(has_children=Exists(children))
    return rows.select_related("parent").order_by("pk")


def shown(rows):
    return [(row.pk, row.valid_from, row.parent and row.parent.name, row.has_children) for row in rows]


def test_each_call_has_its_own_arguments_and_fresh_rows_from_one_query(django_assert_num_queries):
    builds = []
    query = CompiledQuery(lambda name, day: builds.append(name) or named(name, day))
    assert query("収納課", date(2024, 4, 1)) == []
    DepartmentFactory(name="収納課", valid_from=date(2024, 4, 1))
    DepartmentFactory(name="100%'; --課")
    for name, day, count in [
        ("収納課", date(2024, 4, 1), 1),
        ("収納課", date(2024, 3, 31), 0),
        ("100%'; --課", date(2024, 4, 1), 1),
    ]:
        with django_assert_num_queries(1):
            found = shown(query(name, day))
        assert len(found) == count
        assert repr(found) == repr(shown(named(name, day)))  # False is not 0, and a date is no text
    assert len(builds) == 1


def test_what_no_row_can_match_gives_no_rows():
    row = DepartmentFactory()
    query = CompiledQuery(lambda pk: Department.objects.filter(pk=pk).values_list("name", flat=True))
    assert [query.first(pk) for pk in (row.pk, 2**63 - 1, 2**63, 10**30)] == [row.name, None, None, None]
    assert CompiledQuery(Department.objects.none)() == []


@pytest.mark.django_db(transaction=True)
def test_another_thread_asks_on_its_own_connection():
    row = DepartmentFactory()
    query = CompiledQuery(lambda pk: Department.objects.filter(pk=pk))

    def ask():
        try:
            return query(row.pk)
        finally:
            connection.close()

    with ThreadPoolExecutor(1) as thread:
        assert query(row.pk) == thread.submit(ask).result() == [row]
