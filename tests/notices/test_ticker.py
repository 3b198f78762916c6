"""The running worker indexes a change without a page or a chore asking for it."""

import os
import signal
import threading

import pytest
from django.core.management import call_command
from django_tasks_db.management.commands.db_worker import Worker

from nerima_core.notices.workers import ticker
from oversight.audits.models import IndexedChange
from tests.organization.factories import DepartmentFactory
from tests.waiting import eventually


@pytest.mark.both_engines
@pytest.mark.django_db(transaction=True)
def test_a_change_reaches_the_global_history_while_a_long_job_runs(monkeypatch):
    def long_job(worker):
        DepartmentFactory(name="新しい課")
        eventually(indexed.exists)
        # A job may fork, and its child would wait for ever for a lock that the ticker held at that moment.
        assert [thread for thread in threading.enumerate() if "_tick" in thread.name] == []

    indexed = IndexedChange.objects.filter(subject__contains="新しい課")
    assert ticker.INTERVAL <= 30
    monkeypatch.setattr(ticker, "INTERVAL", 0.05)
    monkeypatch.setattr(Worker, "run", long_job)
    # This process keeps pytest's handlers. The forked supervisor needs its own, to stop the ticker's process.
    pytests, install = os.getpid(), signal.signal
    monkeypatch.setattr(signal, "signal", lambda *handling: os.getpid() == pytests or install(*handling))
    call_command("db_worker", max_tasks=1, reload=False)
    assert indexed.exists()
