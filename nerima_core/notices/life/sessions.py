"""生きているしるし（PostgreSQL）: a lock that a session of its own holds, beside the transactions of the work.

The server ends the session with its process, or when its host has been silent for half a minute.
"""

from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from threading import Event, Thread
from typing import Any

from django.db import connection
from django.db.models import BooleanField
from django.db.models.expressions import RawSQL

from nerima_core.common.file_descriptors import not_inherited
from nerima_core.notices.models import Job

_TABLE = Job._meta.db_table
_JOB, _WORKER, _IMPORT = 1, 2, 3  # the first number of a lock; the second is the job's or the import's, or none
_SILENCE = "-c tcp_keepalives_idle=15 -c tcp_keepalives_interval=5 -c tcp_keepalives_count=3"
_IS_LOCKED = """EXISTS (
    SELECT 1 FROM pg_locks JOIN pg_database ON pg_database.oid = pg_locks.database
    WHERE datname = current_database() AND locktype = 'advisory' AND classid = %s AND objid = {} AND objsubid = 2
)"""


@contextmanager
def of_job(job_pk: int) -> Iterator[Callable[[int, int], None]]:
    """The job's process lives until the block or the process ends; gives what reports how far it is."""
    with _session() as session:
        session.execute("SELECT pg_advisory_lock(%s, %s)", [_JOB, job_pk])
        report = f"UPDATE {_TABLE} SET done = %s, total = %s WHERE id = %s"  # noqa: S608

        def tell(done: int, total: int) -> None:
            with connection.wrap_database_errors:  # a server that is lost here is lost as anywhere in the work
                session.execute(report, [done, total, job_pk])

        yield tell


def read(job_pk: int) -> tuple[int, int, bool]:
    """How far a job is, and whether its process lives."""
    is_alive = RawSQL(_IS_LOCKED.format(f"{_TABLE}.id"), [_JOB], BooleanField())  # noqa: S611 (no text of others)
    return Job.objects.annotate(is_alive=is_alive).values_list("done", "total", "is_alive").get(pk=job_pk)


@contextmanager
def of_import(run_pk: int) -> Iterator[None]:
    """An import that is no job lives until the block or the process ends."""
    with ExitStack() as held:
        with connection.wrap_database_errors:
            held.enter_context(_session()).execute("SELECT pg_advisory_lock(%s, %s)", [_IMPORT, run_pk])
        yield


def import_lives(run_pk: int) -> bool | None:
    """None where there is no sign: a session that has ended leaves no trace."""
    with connection.cursor() as cursor:
        cursor.execute(f"SELECT {_IS_LOCKED.format('%s')}", [_IMPORT, run_pk])
        return cursor.fetchone()[0] or None


def forget(job_pk: int) -> None:
    """Nothing is left of a session."""


@contextmanager
def of_worker() -> Iterator[None]:
    """A worker lives until the block or its process ends; several may be at once."""
    held, over = Event(), Event()
    keeper = Thread(target=_hold, args=[held, over], daemon=True)
    keeper.start()
    held.wait(10)  # without a database the worker itself says so
    try:
        yield
    finally:
        over.set()
        keeper.join()


def any_worker() -> RawSQL:
    """Whether one lives at this moment, for a statement that asks the database something anyway."""
    return RawSQL(_IS_LOCKED.format("0"), [_WORKER], BooleanField())  # noqa: S611 (no text of others)


def _hold(held: Event, over: Event) -> None:
    """Have the worker's lock until `over`; a server that was restarted gives it anew, as the worker outlives that."""
    while not over.is_set():
        with suppress(connection.Database.Error), _session() as session:
            session.execute("SELECT pg_advisory_lock_shared(%s, 0)", [_WORKER])
            held.set()
            while not over.wait(1):
                session.execute("SELECT 1")
        over.wait(1)


@contextmanager
def _session() -> Iterator[Any]:
    """A connection that commits each statement at once and waits for no standby."""
    options = connection.get_connection_params()
    given = f"{options.pop('options', '')} {_SILENCE} -c synchronous_commit=off"
    with connection.Database.connect(**options, options=given, autocommit=True) as session:
        with not_inherited(session.fileno()):
            yield session
        with suppress(connection.Database.OperationalError):  # a session that was lost holds nothing
            session.execute("SELECT pg_advisory_unlock_all()")  # now, and not when the server has seen the session end
