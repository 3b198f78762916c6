"""gunicorn's settings, for bin/serve and for the ward's server: processes forked from one warm parent."""

import atexit
import gc
import os
import shutil
import sys
import tempfile

from gunicorn.workers.base import Worker

preload_app = True
workers = int(os.environ.get("WORKERS", "4"))  # sync; two slow requests leave two for the pages
timeout = 60  # seconds; a packet of many sheets takes several
graceful_timeout = 10  # seconds until a worker that does not hear it should stop is ended
loglevel = "error"  # its warnings quote the address that was asked for
limit_request_line = 8190  # as nginx: a letter of Japanese takes nine
proc_name = "nerima-privacy"
worker_tmp_dir = "/dev/shm" if os.path.isdir("/dev/shm") else None  # noqa: S108  the heartbeat file, never on a slow disk
control_socket_disable = True  # nobody steers a running server from outside

if "PROMETHEUS_MULTIPROC_DIR" not in os.environ:  # it stands there already when this file is read again (HUP)
    # Where the processes count together (operations.health.counting), from zero with each start.
    server, counts = os.getpid(), tempfile.mkdtemp(prefix="nerima-privacy-", dir=worker_tmp_dir)
    os.environ["PROMETHEUS_MULTIPROC_DIR"] = counts
    atexit.register(lambda: os.getpid() == server and shutil.rmtree(counts, ignore_errors=True))


def post_fork(server: object, worker: Worker) -> None:
    """Each process has its own temporary folder, since each may be killed by itself."""
    from nerima_core.common import temp_files

    temp_files.use_process_folder()


def child_exit(server: object, worker: Worker) -> None:
    """However a process ended, its temporary files go at once."""
    from nerima_core.common import temp_files

    temp_files.sweep()


def worker_abort(worker: object) -> None:
    """End a page that takes longer than `timeout` here and now.

    The database takes back what it was writing, and no log names its address, in which typed words may stand.
    """
    os._exit(1)


def worker_exit(server: object, worker: Worker) -> None:
    """A process that was told to stop goes at once: taking Python apart would first copy all that it shares."""
    from nerima_privacy.settings.checks import close_connections

    if worker.pid == os.getpid() and not worker.alive:
        close_connections()
        os._exit(0)


def when_ready(server: object) -> None:
    """Do once, before the workers fork, what the first visitor would otherwise wait for."""
    from django.urls import reverse

    from nerima_core.printing.pdf import warm_up
    from nerima_privacy.settings.checks import close_connections, is_production

    reverse("home")  # reads every view and address
    if is_production():  # on one's own machine there are more starts than prints
        warm_up()
    close_connections()
    gc.freeze()  # what all processes share is neither copied nor taken apart by any of them
    gc.set_threshold(10_000)  # looking for garbage every 700 objects takes a twentieth of a page
    if announcement := os.environ.get("ANNOUNCEMENT"):
        print(announcement, file=sys.stderr, flush=True)
