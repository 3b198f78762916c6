"""Runs a worker in a child process, restarts it if it dies, and stops it when the server exits.

It is forked, because starting another Python with Django takes seconds. A supervisor process between the server and the
worker restarts the worker, logs that, and stops it even if the server was killed.
"""

import logging
import os
import signal
import sys
import time
from collections.abc import Callable

from django.db import connection

from nerima_core.common import temp_files

POLL_INTERVAL = 0.3  # seconds between checks on the worker and the server
SHUTDOWN_TIMEOUT = 20  # seconds that a worker may take to finish what it is doing, before it is killed
RESTART_DELAYS = (1, 5, 30, 60)  # seconds before each new start of a worker that keeps dying
RECOVERED = 600  # a worker that ran for this many seconds resets the restart delay
DIED = "一括処理のプログラムが停止しました（%s）。%s秒後に再起動します。"

logger = logging.getLogger("nerima_privacy.worker")  # the released name


class Supervisor:
    """A supervisor that runs `work` in a forked process from `start` until `stop`, restarting it if it dies."""

    def __init__(self, work: Callable[[], object]) -> None:
        self._work = work
        self._pid = 0

    def start(self) -> None:
        """Fork the supervisor process, which starts the worker. Call it before any thread is started."""
        connection.close()  # two processes cannot share a connection or a pool
        if hasattr(connection, "close_pool"):
            connection.close_pool()
        server = os.getpid()
        self._pid = os.fork()
        if not self._pid:
            _run_and_exit(lambda: _supervise(server, self._work))

    def stop(self) -> None:
        """Terminate the supervisor process and its worker, and wait for it to exit."""
        try:
            os.kill(self._pid, signal.SIGTERM)
            os.waitpid(self._pid, 0)
        except ProcessLookupError, ChildProcessError:
            return  # it has already exited, and gunicorn has reaped it


def _supervise(server: int, work: Callable[[], object]) -> None:
    """Run `work` in a child process and restart it when it dies, until SIGTERM or until the process `server` exits."""
    # A process group of its own, so that Ctrl-C reaches only the server and the worker is signalled once, afterwards.
    # Not a session of its own: Linux shares the CPU equally among sessions, whatever their niceness.
    os.setpgid(0, 0)
    told: list[int] = []
    signal.signal(signal.SIGTERM, lambda number, frame: told.append(number))
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    deaths = 0
    while True:
        started = time.monotonic()
        worker = os.fork()
        if not worker:
            _run_and_exit(lambda: _run(work))
        while not (ended := os.waitpid(worker, os.WNOHANG))[0]:
            if told or os.getppid() != server:
                _end(worker)
                temp_files.sweep()
                return
            time.sleep(POLL_INTERVAL)
        temp_files.sweep()
        deaths = 1 if time.monotonic() - started > RECOVERED else deaths + 1
        pause = RESTART_DELAYS[min(deaths, len(RESTART_DELAYS)) - 1]
        logger.error(DIED, os.waitstatus_to_exitcode(ended[1]), pause)
        until = time.monotonic() + pause
        while time.monotonic() < until and not told and os.getppid() == server:
            time.sleep(POLL_INTERVAL)
        if told or os.getppid() != server:
            return


def _run(work: Callable[[], object]) -> None:
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    temp_files.use_process_folder()
    work()


def _end(worker: int) -> None:
    """Send the worker SIGTERM, and kill it if it has not exited in time.

    A job that is cut off shows as interrupted (中断).

    A job that can be repeated stops by itself before that (`common.shutdown`).
    """
    os.kill(worker, signal.SIGTERM)
    until = time.monotonic() + SHUTDOWN_TIMEOUT
    while not os.waitpid(worker, os.WNOHANG)[0]:
        if time.monotonic() > until:
            os.kill(worker, signal.SIGKILL)
            os.waitpid(worker, 0)
            return
        time.sleep(POLL_INTERVAL)


def _run_and_exit(call: Callable[[], object]) -> None:
    """Run `call` in a forked process and then `os._exit`, so that none of the parent's code or cleanup runs there."""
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
