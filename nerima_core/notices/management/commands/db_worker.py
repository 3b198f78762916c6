"""背景処理のプログラム: django-tasks-db's worker, with the housekeeping, saying only what goes wrong."""

import logging
import signal
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, nullcontext
from functools import partial
from typing import Any

from django.core.management import CommandError
from django.db import OperationalError
from django.db.migrations.recorder import MigrationRecorder
from django.db.models.signals import pre_save
from django.utils import timezone
from django_tasks_db.management.commands import db_worker
from django_tasks_db.models import DBTaskResult
from django_tasks_db.utils import is_locked_database_exception

from nerima_core.common import schema_version, shutdown
from nerima_core.history import keys
from nerima_core.notices import hourly, housekeeping, jobs, nightly, queue
from nerima_core.notices.life import signs
from nerima_core.notices.workers import queues, ticker
from nerima_core.notices.workers.supervisor import Supervisor

REFUSED = 3  # the exit status with which the server refuses, too


class Command(db_worker.Command):
    """As the command of that name of django-tasks-db, in whose place it stands."""

    help = "一括処理（取込み、一括印刷、メール）を実行します。停止するまで動作します。"

    def configure_logging(self, verbosity: int) -> None:
        """Faults alone; -v 2 tells of each task."""
        super().configure_logging(verbosity)
        if verbosity == 1:
            for name in ("django.tasks", db_worker.logger.name):
                logging.getLogger(name).setLevel(logging.ERROR)

    def handle(self, *args: Any, **options: Any) -> None:
        """Tidy up, then work until told to stop; who only empties the queue stays for no night."""
        if refusals := schema_version.startup_errors():
            raise CommandError(f"起動できません: {''.join(refusals)}", returncode=REFUSED)
        keys.require_matching_keys()
        _despite_locks(queue.recover_chores)
        serves_all = options["queue_name"] in (queues.DEFAULT, "*") and not options["exclude_queues"]
        if queues.DEFAULT in options["queue_name"].split(","):  # which held all work in earlier releases
            options["queue_name"] = "*"
        with _on_these_tables(), ExitStack() as running:
            if serves_all and not (options["batch"] or options["max_tasks"] or options["reload"]):
                for name in queues.RESERVED:
                    _start_beside(running, partial(self._serve_reserved, name, options))
            elif options["queue_name"] == "*" and not options["batch"]:
                _start_beside(running, ticker.run_alone)  # not a thread here, where jobs fork
            signal.signal(signal.SIGTERM, shutdown.stop)  # until the library's worker listens itself
            running.enter_context(signs().of_worker())
            _despite_locks(partial(_prepare, is_batch=options["batch"]))
            _despite_locks(partial(super().handle, *args, **options))

    def _serve_reserved(self, name: str, options: dict[str, object]) -> None:
        """Serve one queue in a forked process, without the chores."""
        own = {"queue_name": name, "worker_id": f"{name}-{options['worker_id']}"[:64]}
        # The mail's process has time for it, and runs no job that forks.
        with ticker.running() if name == queues.MAIL else nullcontext():
            _despite_locks(partial(self._serve, options | own))

    def _serve(self, options: dict[str, object]) -> None:
        jobs.note_interrupted()  # also a job whose end a lock kept from being stored
        super().handle(**options)


def _start_beside(running: ExitStack, work: Callable[[], object]) -> None:
    """Run `work` in a supervised process until `running` is closed."""
    keeper = Supervisor(work)
    keeper.start()
    running.callback(keeper.stop)


def _prepare(*, is_batch: bool) -> None:
    housekeeping.tidy(timezone.now())
    if is_batch:
        hourly.plan(timezone.now())
    else:
        nightly.plan(timezone.now())
        hourly.plan_start(timezone.now())


def _despite_locks(work: Callable[[], object]) -> None:
    """An import holds SQLite's lock for longer than a connection waits, which the library does not expect."""
    while True:
        try:
            work()
            return
        except OperationalError as error:
            if not is_locked_database_exception(error):
                raise


@contextmanager
def _on_these_tables() -> Iterator[None]:
    """End the worker as it claims its first task after a migration; the claim is rolled back and the task waits."""
    applied = MigrationRecorder.Migration.objects
    at_start = applied.count()

    def check(update_fields: frozenset[str] | None, **kwargs: Any) -> None:
        if "worker_ids" in (update_fields or ()) and applied.count() != at_start:
            raise CommandError("テーブルが更新されたため、停止します。再起動してください。", returncode=REFUSED)

    pre_save.connect(check, sender=DBTaskResult)
    try:
        yield
    finally:
        pre_save.disconnect(check, sender=DBTaskResult)
