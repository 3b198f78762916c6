"""The nightly work removes what a failed upload has left in the store, and nothing else."""

from datetime import timedelta

import pytest
from django.core.files.base import ContentFile
from django.db import OperationalError, connection, transaction
from django.utils import timezone

from nerima_core.files import services
from nerima_core.files.kinds import FileType
from nerima_core.files.storage import digest_of, place_of, store
from nerima_core.history.write_context import SYSTEM
from tests.files.conftest import SAMPLES

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.usefixtures("true_clock", "own_store")]
CONTENT = SAMPLES[FileType.PDF]
PLACE = place_of(digest_of(CONTENT))


@pytest.fixture
def own_store(settings, tmp_path):
    files = settings.STORAGES["files"] | {"OPTIONS": {"location": tmp_path}}
    settings.STORAGES = settings.STORAGES | {"files": files}


def full_disk(execute, sql, *arguments):
    if sql.startswith("INSERT"):
        raise OperationalError("database or disk is full")
    return execute(sql, *arguments)


def fail_to_upload(code):
    with connection.execute_wrapper(full_disk), pytest.raises(OperationalError):
        services.store("票.pdf", CONTENT, actor=SYSTEM, purpose=code)


def next_night():
    services.remove_unclaimed(timezone.now() + timedelta(days=1))


def test_a_content_without_its_row_is_removed_once_no_transaction_can_still_commit_it(purpose, tmp_path):
    fail_to_upload(purpose().code)
    services.remove_unclaimed(timezone.now())
    assert store().exists(PLACE)
    next_night()
    assert [path for path in tmp_path.rglob("*") if path.is_file()] == []


def test_so_is_that_of_a_step_that_was_rolled_back_later(purpose):
    with transaction.atomic():
        services.store("票.pdf", CONTENT, actor=SYSTEM, purpose=purpose().code)
        transaction.set_rollback(True)
    next_night()
    assert not store().exists(PLACE)


def test_a_content_that_another_row_has_stays(purpose):
    code = purpose().code
    stored = services.store("票.pdf", CONTENT, actor=SYSTEM, purpose=code)
    assert store().listdir(services.UNCLAIMED) == ([], [])
    fail_to_upload(code)
    next_night()
    assert services.content_of(stored) == CONTENT


def test_a_content_that_a_restore_or_another_database_has_put_there_stays():
    store().save(PLACE, ContentFile(CONTENT))
    next_night()
    assert store().exists(PLACE)
