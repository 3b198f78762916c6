"""The check that nothing was written sees what was."""

import pytest
from django.db import transaction

from nerima_core.organization.models import Department, Role
from tests.organization.factories import OrganFactory, person
from tests.writes import nothing_written, rolled_back


def check(client):
    user = person(Role.CLERK)
    with nothing_written():
        client.force_login(user)
        with rolled_back():
            OrganFactory()
        assert Department.objects.count() == 3
    with pytest.raises(AssertionError, match="INSERT"), nothing_written(), transaction.atomic():
        OrganFactory()
    with pytest.raises(AssertionError, match="UPDATE"), nothing_written():
        user.save(update_fields=["password"])


@pytest.mark.both_engines
@pytest.mark.django_db(transaction=True)
def test_a_write_counts_unless_it_is_rolled_back_with_real_commits_and_inside_a_transaction(client):
    with rolled_back():
        check(client)
    check(client)
