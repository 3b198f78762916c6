"""稼働状況: what watches the server hears whether it works; only the administrator hears what does not."""

import pytest
from django.db import OperationalError, connection
from django.db.migrations.recorder import MigrationRecorder

from nerima_core.files.storage import store
from nerima_core.notices.life import signs
from nerima_core.organization.models import Role
from tests.client import Client
from tests.organization.factories import person

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines, pytest.mark.quick]
READY = "/health/ready"


@pytest.fixture
def worker():
    """A worker that lives."""
    with signs().of_worker():
        yield


@pytest.fixture
def state():
    """The page of the administrator, as text."""
    administrator = Client()
    administrator.force_login(person(Role.ADMIN))
    return lambda: administrator.get("/system-state/").text


def test_whoever_asks_hears_that_all_is_there_by_one_statement_and_without_a_session(
    client, worker, django_assert_num_queries
):
    client.get(READY)  # the first of a process reads the list of migrations
    with django_assert_num_queries(1):
        answer = client.get(READY)
    assert (answer.status_code, answer.text, answer.cookies) == (200, "ready\n", {})
    assert "no-store" in answer.headers["Cache-Control"]


def test_without_a_worker_it_is_not_ready_and_the_administrator_reads_what_to_do(client, state):
    with signs().of_worker(), signs().of_worker():
        assert "停止しています" not in state()
    answer = client.get(READY)
    assert (answer.status_code, answer.text) == (503, "not ready\n")
    assert "停止しています。db_worker" in state()


def test_tables_of_an_earlier_version_are_not_ready(client, worker, state):
    MigrationRecorder.Migration.objects.filter(app="records").delete()
    assert client.get(READY).status_code == 503
    assert "bin/manage migrate" in state()


def test_tables_that_were_migrated_under_a_running_server_are_not_ready(client, worker, state):
    MigrationRecorder(connection).record_applied("records", "9999_of_a_later_version")
    assert client.get(READY).status_code == 503
    assert "プログラムより新しい版" in state()


def test_a_store_that_takes_no_file_is_not_ready(client, worker, monkeypatch, tmp_path):
    (tmp_path / "file").touch()
    monkeypatch.setattr(store(), "location", tmp_path / "file" / "below")
    assert client.get(READY).status_code == 503


def test_a_database_that_is_away_is_told_and_the_process_still_answers(client, worker, monkeypatch):
    def refuse(*args):
        raise OperationalError("connection refused by db.example as ward_server")

    monkeypatch.setattr(connection, "cursor", refuse)
    assert client.get("/health/live").status_code == 200
    answer = client.get(READY)
    assert (answer.status_code, answer.text) == (503, "not ready\n")


def test_only_who_runs_the_system_reads_the_state(client):
    client.force_login(person(Role.CLERK))
    assert client.get("/system-state/").status_code == 403
