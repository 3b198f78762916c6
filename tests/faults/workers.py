"""Real worker processes on the database of a test that commits."""

import multiprocessing
import signal
from contextlib import contextmanager
from itertools import count

from django.core.management import call_command
from django.db import connection

from nerima_core.history.signals import rows_written
from nerima_core.notices import jobs
from tests.waiting import eventually


@contextmanager
def forked(work):
    connection.close()
    process = multiprocessing.get_context("fork").Process(target=work)
    process.start()
    try:
        yield process
    finally:
        process.kill()
        process.join()


def kill_amid(job, model, *, at_write):
    """Run the job in a process that gets SIGKILL inside the transaction of its `at_write`th write to `model`."""
    writes = count(1)

    def die(**kwargs):
        if next(writes) == at_write:
            signal.raise_signal(signal.SIGKILL)

    def work():
        rows_written.connect(die, sender=model)
        jobs.run(job.pk)

    with forked(work) as process:
        process.join(60)
        assert process.exitcode == -signal.SIGKILL
    eventually(jobs.note_interrupted)  # PostgreSQL notices the death within moments
    job.refresh_from_db()


def empty_queue():
    call_command("db_worker", batch=True, interval=0, startup_delay=False, verbosity=0)
