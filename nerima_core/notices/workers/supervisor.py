"""A worker in a process of its own, kept alive and ended with the process that started it (the server).

Forked, not started: another Python with Django in it takes seconds. A keeper stands between the two, which starts the
worker again when it dies, says so, and ends it when the server ends, even when that was killed.
"""

import logging
import os
import signal
import sys
import time
from collections.abc import Callable

from django.db import connection

from nerima_core.common import temp_files

GLANCE = 0.3  # seconds between two looks at the worker and at the server
PATIENCE = 20  # seconds that a worker may take to finish what it is doing, before it is killed
PAUSES = (1, 5, 30, 60)  # seconds before each new start of a worker that keeps dying
RECOVERED = 600  # seconds after which a worker does not count as one that keeps dying
DIED = "一括処理のプログラムが停止しました（%s）。%s秒後に再起動します。"

logger = logging.getLogger("nerima_privacy.worker")  # the released name


class Keeper:
    """Runs `work` in a forked process from `start` until `stop`."""

    def __init__(self, work: Callable[[], object]) -> None:
        self._work = work
        self._pid = 0

    def start(self) -> None:
        """Fork the keeper. Call it before any thread is started."""
        connection.close()  # two processes cannot share a connection or a pool
        if hasattr(connection, "close_pool"):
            connection.close_pool()
        server = os.getpid()
        self._pid = os.fork()
        if not self._pid:
            _leave_with(lambda: _keep(server, self._work))

    def stop(self) -> None:
        """End it and wait."""
        try:
            os.kill(self._pid, signal.SIGTERM)
            os.waitpid(self._pid, 0)
        except ProcessLookupError, ChildProcessError:
            return  # it has ended already, and gunicorn has noticed


def _keep(server: int, work: Callable[[], object]) -> None:
    """Have a worker for as long as the process `server` is there and nobody says stop."""
    # Ctrl-C is for the server; the worker is told afterwards, and only once. Not a session of its own: Linux shares the
    # processors equally among sessions, whatever their niceness.
    os.setpgid(0, 0)
    told: list[int] = []
    signal.signal(signal.SIGTERM, lambda number, frame: told.append(number))
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    deaths = 0
    while True:
        started = time.monotonic()
        worker = os.fork()
        if not worker:
            _leave_with(lambda: _run(work))
        while not (ended := os.waitpid(worker, os.WNOHANG))[0]:
            if told or os.getppid() != server:
                _end(worker)
                temp_files.sweep()
                return
            time.sleep(GLANCE)
        temp_files.sweep()
        deaths = 1 if time.monotonic() - started > RECOVERED else deaths + 1
        pause = PAUSES[min(deaths, len(PAUSES)) - 1]
        logger.error(DIED, os.waitstatus_to_exitcode(ended[1]), pause)
        until = time.monotonic() + pause
        while time.monotonic() < until and not told and os.getppid() == server:
            time.sleep(GLANCE)
        if told or os.getppid() != server:
            return


def _run(work: Callable[[], object]) -> None:
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    temp_files.adopt()
    work()


def _end(worker: int) -> None:
    """Let the worker finish what it is doing, but not for ever; what is cut off shows as 中断.

    A job that can be done again stops by itself before that (common.shutdown).
    """
    os.kill(worker, signal.SIGTERM)
    until = time.monotonic() + PATIENCE
    while not os.waitpid(worker, os.WNOHANG)[0]:
        if time.monotonic() > until:
            os.kill(worker, signal.SIGKILL)
            os.waitpid(worker, 0)
            return
        time.sleep(GLANCE)


def _leave_with(call: Callable[[], object]) -> None:
    """In a forked process: do this and nothing of what the process was forked from."""
    status = 1
    try:
        call()
        status = 0
    except SystemExit as leaving:
        status = leaving.code if isinstance(leaving.code, int) else 0
    except BaseException:
        logger.exception("一括処理のプログラムが、エラーのため終了します。")
    finally:
        sys.stderr.flush()
        os._exit(status)
