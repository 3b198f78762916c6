"""`db_worker` without flags does all work, and neither a mail nor a print waits for a long job."""

import os
import signal
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest
from django.core import mail
from django.core.management import call_command
from django.db import connection
from django_tasks_db.models import DBTaskResult

from nerima_core.notices import housekeeping, jobs
from nerima_core.notices.models import Job, JobState
from nerima_core.notices.tasks import run_hourly, send_text
from tests.faults.workers import forked
from tests.waiting import eventually

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.both_engines]


def wait_for(job, state):
    eventually(Job.objects.filter(pk=job.pk, state=state).exists)


@pytest.mark.sweep
def test_a_mail_and_a_print_pass_a_long_job_even_after_a_print_has_died(kind, clerk, settings, tmp_path, monkeypatch):
    def print_or_die(job, progress):
        if job.tries == 1:
            signal.raise_signal(signal.SIGKILL)
        job.message = str(os.getpid())

    monkeypatch.setattr(housekeeping, "_more", [])
    settings.MAILERS = {
        "default": {"BACKEND": "django.core.mail.backends.filebased.EmailBackend", "OPTIONS": {"file_path": tmp_path}}
    }
    end = tmp_path / "end"
    kind(print_or_die, name="print", repeatable=True, interactive=True)
    scan = jobs.start(kind(lambda job, progress: eventually(end.exists, 120)), title="読取り", owner=clerk)
    with forked(lambda: call_command("db_worker", interval=0.1, startup_delay=False)) as worker:
        wait_for(scan, JobState.RUNNING)
        send_text.enqueue("mihon@example.jp", "件名", "本文")
        printed = jobs.start("print", title="印刷", owner=clerk)
        eventually(lambda: list(tmp_path.glob("*.log")))
        wait_for(printed, JobState.DONE)
        assert Job.objects.get(pk=scan.pk).state == JobState.RUNNING
        end.touch()
        wait_for(scan, JobState.DONE)
        worker.terminate()
        worker.join(30)
        assert worker.exitcode == 0
    assert not Path("/proc", Job.objects.get(pk=printed.pk).message).exists()


def test_a_starting_worker_leaves_the_reminders_to_their_hour(settings, monkeypatch):
    settings.WATCH_OPERATION = True
    monkeypatch.setattr(housekeeping, "_more", [])
    send_text.enqueue("mihon@example.jp", "件名", "本文")
    with forked(lambda: call_command("db_worker", max_tasks=1, startup_delay=False)) as worker:
        worker.join(60)
    due = DBTaskResult.objects.ready().filter(task_path=run_hourly.module_path)
    assert [entry.args_kwargs["kwargs"] for entry in due] == [{"is_start": True}]


def test_a_mail_that_an_earlier_release_queued_is_sent(worker):
    send_text.using(queue_name="default").enqueue("mihon@example.jp", "件名", "本文")
    worker()
    assert len(mail.outbox) == 1


def test_the_prints_are_interactive_and_the_long_jobs_are_not():
    kinds = ["batch-print", "slow-request", "council-packet", "read-originals", "burn-copy", "disposal", "entry-update"]
    assert [kind for kind in kinds if jobs.is_interactive(Job(kind=kind))] == kinds[:3]


@pytest.mark.sweep
@pytest.mark.only_on("sqlite")
def test_the_main_worker_outlives_a_lock_that_outlasts_its_patience(kind, clerk, monkeypatch):
    def serve():
        connection.close()
        connection.settings_dict["OPTIONS"]["timeout"] = 0.05  # in place of 30 seconds
        call_command("db_worker", interval=0.05, startup_delay=False)

    monkeypatch.setattr(housekeeping, "_more", [])
    name = kind(lambda job, progress: None)
    with forked(serve) as worker:
        for _ in ("at its start", "while it waits for work"):
            with closing(sqlite3.connect(connection.settings_dict["NAME"], isolation_level=None, uri=True)) as other:
                other.execute("BEGIN IMMEDIATE")
                worker.join(1)
            assert worker.is_alive()
            job = jobs.start(name, title="見本", owner=clerk)
            eventually(DBTaskResult.objects.filter(args_kwargs__args=[job.pk]).exclude(status="READY").exists)
        worker.terminate()
        worker.join(30)
