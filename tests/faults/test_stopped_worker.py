"""A process that is killed or stopped amid a PDF with personal data leaves none of it in clear."""

import http.client
import os
import signal
import subprocess
import sys
import tempfile
from contextlib import contextmanager, suppress
from io import BytesIO
from pathlib import Path

import pikepdf
import pytest
from django.conf import settings
from django.urls import reverse

from disclosures.redaction.services.upload_checks import flatten_copy
from nerima_core.common import temp_files
from nerima_core.files.private import PrivateFolder
from nerima_core.notices.models import JobState
from nerima_core.organization.models import Role
from tests.client import Client
from tests.faults.test_killed_server import environment, served
from tests.organization.factories import person
from tests.setup.test_serve import processes_of
from tests.waiting import eventually

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.sweep, pytest.mark.only_on("sqlite")]


def lying(pattern):
    """What lies in any temporary folder of the application."""
    places = {Path("/dev/shm"), Path(tempfile.gettempdir())}
    with suppress(FileNotFoundError):
        return [path for place in places for path in place.glob(f"{temp_files.PREFIX}*/{pattern}")]
    return []


@pytest.fixture
def copy_job(settings, tmp_path):
    """交付用の写し of more pages than can be drawn in some seconds, and its original."""
    on_disk = {"BACKEND": "nerima_core.files.storage.DigestStorage", "OPTIONS": {"location": tmp_path / "files"}}
    settings.STORAGES = {**settings.STORAGES, "files": on_disk}
    original, office = BytesIO(), person(Role.OFFICE)
    with pikepdf.new() as pdf:
        for _ in range(300):
            pdf.add_blank_page(page_size=(1190, 1684))
        pdf.save(original)
    folder = PrivateFolder.create(office)
    folder.write("original", original.getvalue())
    return flatten_copy(folder, colour=True, mono=False, actor=office), original.getvalue()


@contextmanager
def worker_amid(original, place):
    """The worker, once it draws the pages of `original`, and the folder where that lies."""
    call = [sys.executable, "manage.py", "db_worker", "--no-startup-delay"]
    process = subprocess.Popen(call, cwd=settings.BASE_DIR, env=place)

    def folders():
        return [path.parent for path in lying("source.pdf") if path.read_bytes() == original]

    try:
        eventually(lambda: any(next(folder.glob("copy/page-*"), None) for folder in folders()))
        yield process, folders()[0]
    finally:
        process.kill()
        process.wait()


def test_a_stop_ends_the_copy_cleanly_and_the_next_start_sweeps_what_a_kill_leaves(copy_job, tmp_path):
    job, original = copy_job
    place = os.environ | environment(tmp_path) | {"DJANGO_SETTINGS_MODULE": "nerima_privacy.settings.test"}
    with worker_amid(original, place) as (process, folder):
        process.terminate()
        assert process.wait(15) == 0
    job.refresh_from_db()
    assert (folder.exists(), job.state, job.tries) == (False, JobState.WAITING, 0)

    with worker_amid(original, place) as (process, folder):
        children = Path(f"/proc/{process.pid}/task/{process.pid}/children").read_text().split()
    try:
        start = [sys.executable, "manage.py", "db_worker", "--batch", "--no-startup-delay", "--queue-name=none"]
        subprocess.run(start, cwd=settings.BASE_DIR, env=place, check=True)
        assert children
        job.refresh_from_db()
        assert (folder.exists(), job.state) == (False, JobState.WAITING)
    finally:
        for child in children:
            with suppress(ProcessLookupError):
                os.killpg(int(child), signal.SIGKILL)


def test_the_upload_of_a_killed_process_of_the_server_goes_at_once(tmp_path, monkeypatch):
    monkeypatch.setenv("WORKERS", "1")
    office, token, before = Client(), "a" * 32, set(lying("*.upload.pdf"))
    office.force_login(person(Role.OFFICE))
    cookies = f"sessionid={office.cookies['sessionid'].value}; csrftoken={token}"
    with served(tmp_path) as (port, _):
        server = http.client.HTTPConnection("127.0.0.1", port)

        def connects():
            with suppress(ConnectionRefusedError):
                return server.connect() is None

        eventually(connects)
        headers = {"Cookie": cookies, "Content-Type": "multipart/form-data; boundary=x", "Content-Length": 2**24}
        begun = b'--x\r\nContent-Disposition: form-data; name="file"; filename="a.pdf"\r\n\r\n' + bytes(2**20)
        server.request("POST", reverse("check_redaction"), begun, headers)
        eventually(lambda: set(lying("*.upload.pdf")) - before)
        (upload,) = set(lying("*.upload.pdf")) - before
        os.kill(holder_of(upload, tmp_path), signal.SIGKILL)
        eventually(lambda: not upload.parent.exists())
        server.close()


def holder_of(path, folder):
    """The process of this test's server that has `path` open."""
    for process in processes_of(folder):
        with suppress(OSError):
            if any(link.readlink() == path for link in Path(f"/proc/{process}/fd").iterdir()):
                return process
    raise LookupError(path)
