"""同時に書く人たち: they want the same rows, and neither fork the chain nor wait for one another in a circle."""

from concurrent.futures import ThreadPoolExecutor
from itertools import pairwise

import pytest
from django.db import connection, transaction

from nerima_core.history.links import Link
from nerima_core.history.verification import verify
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department
from tests.organization.factories import OrganFactory

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.both_engines]
WRITERS, TIMES = 8, 5


def test_eight_writers_leave_one_whole_chain():
    shared = OrganFactory(name="区長")

    def write(writer):
        try:
            for time in range(TIMES):
                with transaction.atomic():
                    OrganFactory(name=f"機関{writer}-{time}")  # leaves a history row before it waits for the others
                    row = Department.objects.select_for_update().get(pk=shared.pk)
                    row.name = f"区長{writer}-{time}"
                    row.save_as(SYSTEM, action="edit_organization", reason="試験のため")
        finally:
            connection.close()

    with ThreadPoolExecutor(WRITERS) as writers:
        list(writers.map(write, range(WRITERS)))
    links = list(Link.objects.order_by("sequence").values_list("sequence", "previous", "digest"))
    assert [sequence for sequence, *_ in links] == list(range(1, 2 + WRITERS * TIMES * 2))
    assert all(digest == previous for (*_, digest), (_, previous, _) in pairwise(links))
    assert list(verify()) == []
