"""bin/serve from an empty folder to a ward that answers."""

import os
import re
import resource
import signal
import socket
import subprocess
import urllib.request
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from email import message_from_bytes
from pathlib import Path

import pytest
from django.conf import settings
from django.db import connection
from django.utils import timezone

from nerima_core.exchange.batches import start
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.models import UNFINISHED, Job, JobState
from nerima_core.notices.services import tell
from nerima_core.organization import demo
from nerima_core.organization.models import User
from nerima_privacy.settings import key_files
from registry.activities.models import ActivityVersion
from registry.activities.sheets import BATCH
from tests.setup.ports import free_port
from tests.waiting import eventually
from tests.wards import copy_ward

# On PostgreSQL the served ward is tested with the production settings: once is enough here.
pytestmark = pytest.mark.only_on("sqlite")

SERVE = str(settings.BASE_DIR / "bin/serve")


def environment(folder: Path, port: int) -> dict[str, str]:
    """Of a shell in which somebody calls bin/serve; `folder` is given so as to leave the project's own data alone."""
    machine = {name: value for name, value in os.environ.items() if name not in {"DJANGO_SETTINGS_MODULE", "DEBUG"}}
    return {**machine, "VAR_DIR": str(folder), "PORT": str(port)}


@contextmanager
def served(folder: Path, end: signal.Signals = signal.SIGINT) -> Iterator[tuple[str, str]]:
    """What bin/serve says until it names the address, and that address; ended by Ctrl-C or another signal."""
    process = subprocess.Popen(
        [SERVE],
        env=environment(folder, free_port()),
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        start_new_session=True,  # in ours, its worker would give way to all the other tests too
    )
    said = ""
    for line in process.stdout:
        said += line
        if address := re.search(r"http://127\.0\.0\.1:\d+/", line):
            break
    else:
        pytest.fail(f"bin/serve ended: {said}")
    try:
        yield said, address[0]
    finally:
        process.send_signal(end)
        process.communicate(timeout=60)
    assert process.returncode == (-end if end == signal.SIGKILL else 0)


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Where bin/serve keeps its data."""
    return tmp_path_factory.mktemp("var")


@pytest.fixture(scope="module")
def first_start(folder: Path) -> str:
    """What bin/serve says on a machine that has no data yet, having answered a browser."""
    with served(folder) as (said, address), urllib.request.urlopen(address) as page:
        assert page.status == 200
        assert "ログイン" in page.read().decode()
        return said


def test_the_first_start_loads_the_demo_ward_and_says_who_can_sign_in(first_start):
    assert "見本データを取り込みました。" in first_start
    assert demo.DEMO_PASSWORD in first_start
    for account in demo.read_ward("nerima")["accounts"]:
        assert account["username"] in first_start


def test_a_second_start_loads_nothing(first_start, folder):
    with served(folder) as (said, address):
        assert "取り込みました" not in said
        assert urllib.request.urlopen(address).status == 200


def processes_of(folder: Path) -> list[int]:
    """Every process that was started for `folder`."""
    found = []
    for entry in Path("/proc").iterdir():
        with suppress(OSError):  # it may end while we look
            if entry.name.isdigit() and f"VAR_DIR={folder}".encode() in (entry / "environ").read_bytes().split(b"\0"):
                found.append(int(entry.name))
    return found


def parent_of(pid: int) -> int:
    return int(Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[1])


def worker_of(folder: Path) -> int:
    """The process that does the long work: its keeper leads its process group, and is a child of the server."""
    kept = [pid for pid in processes_of(folder) if os.getpgid(pid) not in {pid, os.getsid(pid)}]
    (worker,) = [pid for pid in kept if parent_of(os.getpgid(pid)) not in kept]
    return worker


def letters(folder: Path) -> str:
    """The bodies of what was mailed; on one's own machine a letter is a file."""
    mailed = [message_from_bytes(path.read_bytes()) for path in (folder / "mail").glob("*")]
    return "".join(letter.get_payload(decode=True).decode() for letter in mailed)


@pytest.fixture(scope="module")
def used_folder(django_db_setup: None, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The data of a ward whose database and keys are those of the tests."""
    folder = tmp_path_factory.mktemp("used")
    (folder / "ward.sqlite3").symlink_to(connection.settings_dict["NAME"])
    files = key_files.paths(folder)
    files["SECRET_KEY"].write_text(settings.SECRET_KEY)
    files["CASE_KEYS"].write_text(settings.CASE_KEYS[0])
    files["HISTORY_KEY"].write_text(settings.HISTORY_KEY)
    return folder


@pytest.fixture
def officer(transactional_db: None) -> User:
    """Of the demo ward's papers, with an address."""
    copy_ward("nerima")
    user = User.objects.get(username="kokai-tanto")
    user.email = "kokai@example.jp"
    return user.save_as(SYSTEM, action="edit_organization")


@pytest.mark.sweep
@pytest.mark.django_db(transaction=True)
def test_the_served_ward_does_a_job_is_still_read_when_no_file_can_grow_and_ends_with_its_worker(
    officer, used_folder, monkeypatch
):
    monkeypatch.setenv("WORKERS", "1")
    pks = list(ActivityVersion.objects.values_list("pk", flat=True)[:12])
    with served(used_folder) as (_, address):
        urllib.request.urlopen(f"{address}public/")  # a process begins to count in a file, which lies in memory
        job = start(BATCH, pks, missing="geta", owner=officer, today=timezone.localdate())
        eventually(lambda: Job.objects.get(pk=job.pk).state not in UNFINISHED)
        for process in processes_of(used_folder):
            resource.prlimit(process, resource.RLIMIT_FSIZE, (0, 0))
        assert [urllib.request.urlopen(f"{address}public/").status for _ in range(4)] == [200] * 4
    assert processes_of(used_folder) == []
    assert Job.objects.get(pk=job.pk).state == JobState.DONE
    assert [path for path in (used_folder / "files").rglob("*") if path.is_file()]


@pytest.mark.sweep
@pytest.mark.django_db(transaction=True)
def test_the_worker_is_started_again_when_it_dies_and_does_not_outlive_a_server_that_is_killed(officer, used_folder):
    with served(used_folder, end=signal.SIGKILL):
        tell(officer, mailable("the first letter"))
        eventually(lambda: "the first letter" in letters(used_folder))
        os.kill(worker_of(used_folder), signal.SIGKILL)
        tell(officer, mailable("the second letter"))
        eventually(lambda: "the second letter" in letters(used_folder))
    eventually(lambda: not processes_of(used_folder))


def test_a_port_that_is_taken_is_named(folder):
    with closing(socket.create_server(("127.0.0.1", 0))) as taken:
        port = taken.getsockname()[1]
        done = subprocess.run([SERVE], env=environment(folder, port), capture_output=True, text=True, check=False)
    assert done.returncode == 1
    assert done.stderr.startswith(f"ポート {port} は使われています。")
