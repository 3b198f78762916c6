"""The worker of bin/serve: `db_worker` beside gunicorn, kept alive and ended with it."""

import os

from django.core.management import call_command

from nerima_core.notices.workers.keeper import Keeper


class WorkerBeside(Keeper):
    """Start it before gunicorn forks its own processes."""

    def __init__(self) -> None:
        super().__init__(_work)

    def stop(self, arbiter: object = None) -> None:
        """This is gunicorn's hook `on_exit`."""
        super().stop()


def _work() -> None:
    os.nice(10)  # pages come first, as with deploy/nerima-privacy-worker.service
    call_command("db_worker", reload=False)
