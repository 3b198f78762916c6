"""定期処理: each chore, and each of its rows, fails alone, is tried again, and is seen until it succeeds."""

import multiprocessing
import os
import signal
import time
from contextlib import suppress
from datetime import timedelta

import boto3
import pytest
from django.core import mail
from django.db import connection
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from nerima_core.common import error_isolation, shutdown
from nerima_core.files import private, storage
from nerima_core.files.errors import StoreAway
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices import housekeeping, nightly, periodic_jobs, queue, services
from nerima_core.notices.tasks import run_nightly
from nerima_core.organization.models import MailTiming, Role
from oversight.audits.models import TrailCheck
from tests import buckets
from tests.notices.test_jobs import due_now
from tests.organization.factories import person
from tests.waiting import eventually

commits = pytest.mark.django_db(transaction=True)


@pytest.fixture
def register(monkeypatch):
    """Puts a chore before all others of the housekeeping."""
    monkeypatch.setattr(periodic_jobs, "_WORKS", dict(periodic_jobs._WORKS))
    return lambda work, name: monkeypatch.setattr(
        housekeeping, "_more", [periodic_jobs.define(work, name), *housekeeping._more]
    )


def failing():
    return queue.backlog(timezone.now()).chores


def mailed(role, timing):
    user = person(role)
    user.email, user.mail_timing = f"{timing}@example.jp", timing
    return user.save_as(SYSTEM, action="edit_organization")


@commits
def test_while_the_bucket_answers_503_the_worker_starts_mails_and_verifies(settings, worker, monkeypatch):
    in_bucket = {"BACKEND": "nerima_core.files.bucket.BucketStorage", "OPTIONS": {"bucket_name": "ward"}}
    settings.STORAGES = {**settings.STORAGES, "files": in_bucket}
    people = [mailed(Role.CLERK, timing) for timing in (MailTiming.AT_ONCE, MailTiming.DAILY)]
    with buckets.served("ward"):
        with monkeypatch.context() as patched:
            patched.setattr(private, "LIFETIME", timedelta())
            private.PrivateFolder.create(people[0])
        for user in people:
            services.tell(user, "お知らせ。")
        run_nightly.enqueue()
        with buckets.unavailable():
            worker()
        assert sorted(letter.to[0] for letter in mail.outbox) == sorted(user.email for user in people)
        assert TrailCheck.objects.get().fault_count == 0
        assert failing() == ["一時ファイルの削除", "保存に失敗したファイルの削除"]
        due_now()
        DBTaskResult.objects.filter(task_path=run_nightly.module_path).delete()
        monkeypatch.setattr(housekeeping, "_more", [])  # so it is the queue that tries again, and not the start
        worker()
        assert (failing(), list(boto3.resource("s3").Bucket("ward").objects.all())) == ([], [])


@commits
@pytest.mark.postgresql_sweep
def test_a_chore_is_tried_again_soon_then_each_hour_and_never_given_up(register, worker):
    def query_nothing(now):
        connection.cursor().execute("SELECT * FROM no_such_table")

    register(query_nothing, "試しの処理")
    done = []
    register(done.append, "先の処理")
    nightly.run(timezone.now())
    assert (len(done), TrailCheck.objects.count(), failing()) == (1, 1, ["試しの処理"])
    entries, pauses = DBTaskResult.objects.filter(task_path="nerima_core.notices.tasks.run_chore"), []
    for _ in range(8):
        pauses.append(round((entries.get(status="READY").run_after - timezone.now()) / timedelta(minutes=1)))
        periodic_jobs.run(["試しの処理"], timezone.now())
    assert pauses == [1, 5, 20, 60, 60, 60, 60, 60]
    register(done.append, "試しの処理")
    worker()
    assert (failing(), entries.count()) == ([], 0)


@commits
@pytest.mark.postgresql_sweep
def test_a_chore_that_kills_its_worker_does_not_keep_the_next_one_from_starting(register, worker):
    parent, tries = os.getpid(), []
    register(lambda now: tries.append(now) if os.getpid() == parent else signal.raise_signal(signal.SIGKILL), "試し")
    services.tell(mailed(Role.CLERK, MailTiming.AT_ONCE), "お知らせ。")
    connection.close()
    process = multiprocessing.get_context("fork").Process(target=worker)
    process.start()
    process.join(30)
    assert process.exitcode == -signal.SIGKILL
    eventually(lambda: worker() or failing() == ["試し"])  # PostgreSQL notices the death within moments
    assert (len(mail.outbox), tries) == (1, [])
    due_now()
    worker()
    assert (len(tries), failing()) == (1, [])


@commits
@pytest.mark.postgresql_sweep
@pytest.mark.parametrize("calls_before", [0, 1], ids=["at the start", "at night"])
def test_a_stop_amid_a_chore_is_no_failure_and_the_next_worker_goes_on(calls_before, register, worker, monkeypatch):
    calls = []

    def work(now):
        calls.append(now)
        if len(calls) == calls_before + 1:
            signal.raise_signal(signal.SIGTERM)
            time.sleep(30)

    monkeypatch.setattr(shutdown, "GRACE", 1)
    register(work, "試し")
    run_nightly.enqueue()
    with suppress(shutdown.Stopped):
        worker()
    assert (failing(), TrailCheck.objects.count(), DBTaskResult.objects.running().count()) == ([], 0, 0)
    worker()
    assert (failing(), TrailCheck.objects.count(), DBTaskResult.objects.ready().count()) == ([], 1, 0)


def test_a_bad_row_is_raised_after_the_others_and_a_store_that_is_away_is_not_asked_for_every_row():
    done = []
    with pytest.raises(ZeroDivisionError):
        error_isolation.each([0] * 10 + [1, 2], lambda row: done.append(2 // row))
    assert done == [2, 1]

    def ask(row):
        done.append(row)
        raise StoreAway

    with pytest.raises(StoreAway):
        error_isolation.each(range(100), ask)
    assert done[2:] == [0, 1, 2, 3, 4]


@pytest.mark.django_db
def test_the_sweeps_of_the_store_go_past_what_they_cannot_read(true_clock, settings, tmp_path):
    on_disk = {"BACKEND": "nerima_core.files.storage.DigestStorage", "OPTIONS": {"location": tmp_path}}
    settings.STORAGES = {**settings.STORAGES, "files": on_disk}
    owner, later = person(Role.OFFICE), timezone.now() + timedelta(hours=3)
    folders = [private.PrivateFolder.create(owner) for _ in range(4)]
    folders[1].write("label", b"no JSON")
    (tmp_path / "private" / "stray").mkdir()
    with pytest.raises(ValueError, match="Expecting value"):
        private.sweep(later)
    assert {path.name for path in (tmp_path / "private").iterdir()} == {"stray", str(folders[1].key)}

    (tmp_path / "ab" / "cd").mkdir(parents=True)
    for name in ("tmpa1b2c3", "abcd"):
        (tmp_path / "ab" / "cd" / name).touch()
    for now, left in ((timezone.now(), {"tmpa1b2c3", "abcd"}), (later, {"abcd"})):
        storage.sweep_unfinished(now)
        assert {path.name for path in tmp_path.glob("ab/cd/*")} == left
