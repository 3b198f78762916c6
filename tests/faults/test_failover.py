"""予備への切替え: the primary dies under load, the standby takes over; pages are readable meanwhile, no save is lost.

A short form of it is a test; FAULT_SECONDS=300 makes it a longer one (docs/several-hosts.md).
"""

import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from itertools import count
from pathlib import Path
from threading import Event

import pytest
from django.conf import settings
from django.db import connection
from django.urls import reverse_lazy

from nerima_core.history.verification import verify
from nerima_core.notices.models import Job, JobState
from nerima_core.organization.models import Role
from oversight.audits.models import TrailCheck
from oversight.audits.services import trail_checks
from registry.records.models import Partner
from tests.client import Client
from tests.faults.clients import NONE, ask, save
from tests.faults.clusters import PROMOTE, alone, pair
from tests.organization.factories import person
from tests.setup.ports import free_port
from tests.waiting import eventually

pytestmark = [
    pytest.mark.django_db(transaction=True),
    pytest.mark.only_on("postgresql"),
    pytest.mark.sweep,
    pytest.mark.usefixtures("true_clock"),  # the hosts keep the machine's time, and would find a session expired
]
SECONDS = float(os.environ.get("FAULT_SECONDS", "1"))  # of writing, before the primary dies and after it; of an absence
CLIENTS = 4
LIST = reverse_lazy("partner_list")
READING = "現在、閲覧のみ利用できます。"
KEPT = "入力した内容は、この画面に残っています。"


@pytest.fixture
def folder():
    """A short path: that of a socket may have 107 bytes."""
    path = Path(tempfile.mkdtemp(prefix="failover.", dir="/tmp"))
    yield path
    shutil.rmtree(path)


@contextmanager
def host(folder, database, *call):
    """A host of the ward, with nothing but the database in common with the others; gives its process."""
    folder.mkdir()
    for name, secret in (("secret-key", settings.SECRET_KEY), ("case-key", settings.CASE_KEYS[0])):
        (folder / name).write_text(secret)
    (folder / "history-key").write_text(settings.HISTORY_KEY)
    variables = {"DJANGO_SETTINGS_MODULE": "nerima_privacy.settings.dev", "DATABASE_URL": database}
    process = subprocess.Popen(
        call, cwd=settings.BASE_DIR, env=os.environ | variables | {"VAR_DIR": str(folder)}, start_new_session=True
    )
    try:
        yield process
    finally:
        os.killpg(process.pid, signal.SIGKILL)
        process.wait()


def pages(port):
    """What serves the pages."""
    options = ["--bind", f"127.0.0.1:{port}", "--threads", str(CLIENTS), "--log-level", "error"]
    return [sys.executable, "-m", "gunicorn", *options, "nerima_privacy.wsgi"]


# As a service of systemd: started again when it ends.
WORKER = ["sh", "-c", f"while :; do {sys.executable} manage.py db_worker 2>/dev/null; sleep 1; done"]


@contextmanager
def asked(server):
    """This process asks that server instead of the one of the tests."""
    before = connection.settings_dict["HOST"]
    connection.close()
    connection.settings_dict["HOST"] = str(server.folder)
    try:
        yield
    finally:
        connection.close()
        connection.settings_dict["HOST"] = before


def session_of(user):
    """Of a browser in which somebody is signed in."""
    browser = Client()
    browser.force_login(user)
    return browser.cookies[settings.SESSION_COOKIE_NAME].value


class Load:
    """People who save one partner after the other, by each host in turn, until `over` is set."""

    def __init__(self, ports, session):
        self.ports, self.session = ports, session
        self.numbers, self.over = count(1), Event()
        self.confirmed, self.refused = [], Counter()

    def write_on(self):
        while not self.over.is_set():
            number = next(self.numbers)
            answer = save(self.ports[number % len(self.ports)], self.session, f"相手方{number}")
            if answer.status == 303:
                self.confirmed.append(f"相手方{number}")
            else:
                self.refused[answer.status] += 1
                time.sleep(0.1)

    def goes_on(self):
        """Some more saves are confirmed, for as long as the test is to last."""
        enough = len(self.confirmed) + 20
        time.sleep(SECONDS)
        eventually(lambda: len(self.confirmed) >= enough, seconds=60)


def test_the_standby_takes_over_under_load_and_nothing_that_was_confirmed_is_lost(folder):
    auditor = person(Role.AUDITOR)
    session, auditors = session_of(person(Role.CLERK)), session_of(auditor)
    name = connection.settings_dict["NAME"]
    ports = [free_port(), free_port()]
    with ExitStack() as running:
        first, second = pair(folder, settings.DATABASE_URL, name)
        running.callback(first.kill)
        running.callback(second.kill)
        servers = f"{first.folder},{second.folder}"
        database = f"postgresql://ward@/{name}?host={servers}&target_session_attrs=read-write"
        running.enter_context(host(folder / "worker", database, *WORKER))
        for port in ports:
            running.enter_context(host(folder / str(port), database, *pages(port)))
        for port in ports:
            eventually(lambda port=port: ask(port, session, LIST) != NONE, seconds=60)
        load = Load(ports, session)
        clients = running.enter_context(ThreadPoolExecutor(CLIENTS))
        running.callback(load.over.set)
        writing = [clients.submit(load.write_on) for _ in range(CLIENTS)]
        load.goes_on()

        first.kill()
        for port in ports:
            page = ask(port, session, LIST)
            assert (page.status, READING in page.text) == (200, True), page.text
            sent = save(port, session, "書きかけの相手方")
            assert (sent.status, KEPT in sent.text, "書きかけの相手方" in sent.text) == (503, True, True), sent.text

        # The search over all changes has more to read than it had found time to index.
        assert READING in ask(ports[0], auditors, reverse_lazy("change_list")).text

        second.do(*PROMOTE)
        load.goes_on()
        load.over.set()
        for one in writing:
            one.result()
        assert set(load.refused) == {503}
        with asked(second):
            names = set(Partner.objects.values_list("name", flat=True))
            assert set(load.confirmed) <= names
            assert "書きかけの相手方" not in names
            assert list(verify()) == []
            job = trail_checks.ask_for_check(actor=auditor)  # the worker has found the new server, too
            eventually(lambda: Job.objects.filter(pk=job.pk, state=JobState.DONE).exists(), seconds=60)
            assert TrailCheck.objects.get().fault_count == 0


def test_a_lone_database_is_away_for_a_while_and_all_goes_on_without_a_new_start(folder):
    session, name, port = session_of(person(Role.CLERK)), connection.settings_dict["NAME"], free_port()
    with ExitStack() as running:
        server = alone(folder, settings.DATABASE_URL, name)
        running.callback(server.kill)
        running.enter_context(host(folder / "pages", f"postgresql://ward@/{name}?host={server.folder}", *pages(port)))
        eventually(lambda: ask(port, session, LIST) != NONE, seconds=60)
        assert save(port, session, "前の相手方").status == 303

        server.stop()
        back = time.monotonic() + SECONDS
        while time.monotonic() < back:
            page = ask(port, session, LIST)
            assert (page.status, "データベースに接続できません" in page.text) == (503, True), page.text

        server.start()
        eventually(lambda: "前の相手方" in ask(port, session, LIST).text, seconds=60)
        assert save(port, session, "あとの相手方").status == 303
        with asked(server):
            assert list(verify()) == []
