"""The released name `CompiledQuery` runs a plain queryset."""

import pytest

from common.compiled import CompiledQuery
from organization.models import Department
from tests.organization.factories import OrganFactory


@pytest.mark.django_db
def test_each_call_gives_the_rows_for_its_arguments():
    row = OrganFactory()
    query = CompiledQuery(lambda pk: Department.objects.filter(pk=pk))
    assert (query(row.pk), query.first(row.pk), query.first(10**30)) == ([row], row, None)
