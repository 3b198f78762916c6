"""bin/with-postgresql: a cluster of its own for one command, and nothing of it left afterwards."""

import os
import signal
import subprocess
import sys
from pathlib import Path

import psycopg
import pytest
from django.conf import settings

from tests.waiting import eventually

# It starts a cluster beside whichever database the suite runs on: once is enough.
pytestmark = pytest.mark.only_on("sqlite")

SCRIPT = str(settings.BASE_DIR / "bin/with-postgresql")
SHOW_URL_AND_WAIT = ["sh", "-c", "echo $DATABASE_URL; exec sleep 60"]
# Short sleeps: Python raises a signal that comes just before a sleep only when that sleep is over.
SAY_WHEN_INTERRUPTED = """
import os, time
try:
    print(os.environ["DATABASE_URL"], flush=True)
    for _ in range(600):
        time.sleep(0.1)
except KeyboardInterrupt:
    print("stopped")
"""


def cluster_of(url: str) -> Path:
    """The cluster's folder, which is its socket's folder too."""
    return Path(url.strip().partition("?host=")[2])


def hear_signals() -> None:
    """As in a terminal: a shell cannot trap what was ignored before it began, in the background or under nohup."""
    for number in (signal.SIGHUP, signal.SIGINT):
        signal.signal(number, signal.SIG_DFL)


@pytest.fixture
def running():
    """The script with a command that waits, and the folder of its cluster."""
    process = subprocess.Popen(
        [SCRIPT, *SHOW_URL_AND_WAIT],
        stdout=subprocess.PIPE,
        text=True,
        preexec_fn=hear_signals,
    )
    yield process, cluster_of(process.stdout.readline())
    process.terminate()
    process.wait()
    process.stdout.close()


def is_alive(pid: int) -> bool:
    """Whether a process of that number runs (a dead one that nobody waited for does not)."""
    try:
        return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0] != "Z"
    except FileNotFoundError:
        return False


def server_pid(cluster: Path) -> int:
    return int((cluster / "data/postmaster.pid").read_text().splitlines()[0])


ASK_AND_FAIL = """
echo $DATABASE_URL
psql -XAtc "select current_setting('listen_addresses') = '', current_setting('fsync')" $DATABASE_URL
stat --format=%a ${DATABASE_URL#*host=}
exit 7
"""


@pytest.fixture(scope="module")
def ended():
    """The exit status of the script with that command, and the lines that it said."""
    done = subprocess.run([SCRIPT, "sh", "-c", ASK_AND_FAIL], capture_output=True, text=True, check=False)
    return done.returncode, done.stdout.splitlines()


def test_the_command_gets_a_database_that_listens_on_no_network(ended):
    _, (_, answer, _) = ended
    assert answer == "t|off"


def test_the_commands_exit_status_is_passed_on_and_the_cluster_is_gone(ended):
    status, (url, _, _) = ended
    assert status == 7
    assert cluster_of(url).is_absolute()
    assert not cluster_of(url).exists()


def test_nobody_else_can_enter_the_cluster(ended):
    _, (_, _, mode) = ended
    assert int(mode, 8) & 0o077 == 0


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGHUP])
def test_a_stopped_run_leaves_no_cluster_and_no_command(running, number):
    process, cluster = running
    server = server_pid(cluster)
    process.send_signal(number)
    assert process.wait(timeout=10) == 143
    assert not cluster.exists()
    assert not is_alive(server)


def test_even_a_killed_run_leaves_nothing(running):
    process, cluster = running
    server = server_pid(cluster)
    process.kill()
    process.wait()
    eventually(lambda: not is_alive(server) and not cluster.exists(), seconds=10)


def test_ctrl_c_reaches_the_command_and_the_cluster_is_removed():
    command = [SCRIPT, sys.executable, "-c", SAY_WHEN_INTERRUPTED]
    process = subprocess.Popen(
        command, stdout=subprocess.PIPE, text=True, start_new_session=True, preexec_fn=hear_signals
    )
    cluster = cluster_of(process.stdout.readline())
    os.killpg(process.pid, signal.SIGINT)  # as a terminal does
    rest, _ = process.communicate(timeout=10)
    assert rest == "stopped\n"
    assert process.returncode == 130
    assert not cluster.exists()


@pytest.mark.sweep
def test_a_checkpoint_keeps_the_log_from_which_a_base_backup_has_just_started(running):
    """pg_basebackup reserves the log only after its start, and the failover tests share their cluster with others."""
    _, cluster = running
    with psycopg.connect(host=str(cluster), user="ward", autocommit=True) as server:
        (segment,) = server.execute("SELECT pg_walfile_name(pg_backup_start('copy', true))").fetchone()
        server.execute("SELECT pg_switch_wal()")
        server.execute("CHECKPOINT")
        assert (segment,) in server.execute("SELECT name FROM pg_ls_waldir()").fetchall()
