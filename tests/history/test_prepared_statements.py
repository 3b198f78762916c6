"""PostgreSQL prepares what a connection repeats, and still runs the statements that cannot have bound parameters."""

import pytest
from django.db import connection
from django.db.models import Count, F, Max, Value
from django.db.models.functions import Concat, Greatest, Least

from nerima_core.organization.models import Department
from tests.organization.factories import DepartmentFactory

pytestmark = [pytest.mark.django_db, pytest.mark.only_on("postgresql")]


def test_a_repeated_statement_is_prepared_once_for_all_values():
    for number in range(10):
        Department.objects.filter(head_title=str(number)).count()
    with connection.cursor() as cursor:
        cursor.execute("SELECT statement FROM pg_prepared_statements")
        assert len([sql for (sql,) in cursor if '"head_title" = $1' in sql]) == 1


def test_a_statement_may_have_more_parameters_than_the_protocol_carries():
    department = DepartmentFactory(name="100%の課")
    rows = Department.objects.filter(name="100%の課", pk__in=range(department.pk, department.pk + 70_000))
    assert list(rows) == list(rows.iterator()) == [department]


def test_rows_are_grouped_and_told_apart_by_an_expression_with_a_parameter():
    department = DepartmentFactory()
    rows = Department.objects.filter(pk=department.pk).order_by()
    grouped = rows.annotate(key=Greatest("pk", Value(0))).values("key").annotate(least=Least(Max("pk"), F("key")))
    assert list(grouped.values_list("least", flat=True)) == [department.pk]
    marked = Concat("name", Value("様"))
    counted = rows.values("name").annotate(total=Count("pk")).order_by(marked)
    assert [row["total"] for row in counted] == [1]
    distinct = rows.values_list("pk", flat=True).order_by(marked).distinct()
    assert list(distinct) == list(distinct.iterator()) == [department.pk]
