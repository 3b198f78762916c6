"""Two who write at once: what the other has begun is in the search, too."""

import threading
import time

import pytest
from django.db import connection, connections, transaction

from nerima_core.search import documents, writing
from nerima_core.search.models import SearchDocument
from tests.registry.factories import change_of, registered_activity

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.only_on("postgresql")]
WAITING = "SELECT count(*) FROM pg_locks WHERE NOT granted"


def wait_for_another():
    """Until another connection waits for a row that this one holds."""
    with connection.cursor() as cursor:
        for _ in range(200):
            cursor.execute(WAITING)
            if cursor.fetchone()[0]:
                return
            time.sleep(0.05)
    pytest.fail("nobody waits")


def test_a_draft_begun_while_its_department_is_renamed_is_found():
    version = registered_activity()

    def renew():
        """What a new name of the department does at its end."""
        writing.renew(documents.kind_of("activity"), [version.activity_id])
        connections.close_all()

    other = threading.Thread(target=renew)
    with transaction.atomic():
        draft = change_of(version)
        writing.renew_waiting()
        other.start()
        wait_for_another()
    other.join()
    assert SearchDocument.objects.filter(version=draft.pk).exists()
