"""停電のとき: a server that dies amid many writes leaves a whole chain, and everything that it confirmed."""

import os
import signal
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from itertools import count

import pytest
from django.conf import settings
from django.db import connection

from nerima_core.history.links import Link
from nerima_core.history.verification import verify
from nerima_core.organization.models import Role
from registry.records.models import Partner
from tests.client import Client
from tests.elsewhere import address_of
from tests.faults.clients import save
from tests.organization.factories import person
from tests.setup.ports import free_port
from tests.waiting import eventually

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.both_engines]
CLIENTS, WRITES, KILLED_AFTER = 8, 200, 50


def environment(folder):
    """Of a server on the database of this test."""
    name = connection.settings_dict["NAME"]
    if connection.vendor == "postgresql":
        return {"DATABASE_URL": address_of(name)}
    (folder / "test.sqlite3").symlink_to(name)
    return {"VAR_DIR": str(folder)}


@contextmanager
def served(folder):
    """gunicorn with two processes of four threads; gives its port, and what kills all of it."""
    port = free_port()
    call = ["-m", "gunicorn", "-c", "bin/gunicorn.conf.py", "-b", f"127.0.0.1:{port}", "--threads", "4"]
    process = subprocess.Popen(
        [sys.executable, *call, "nerima_privacy.wsgi"],
        cwd=settings.BASE_DIR,
        env=os.environ | {"DJANGO_SETTINGS_MODULE": "nerima_privacy.settings.test"} | environment(folder),
        start_new_session=True,
    )

    def kill():
        os.killpg(process.pid, signal.SIGKILL)
        process.wait()

    try:
        yield port, kill
    finally:
        if process.poll() is None:
            kill()


def write(port, session, name):
    """The name, once the server has said that it is saved."""
    answer = save(port, session, name)
    assert answer.status in {0, 303}
    return name if answer.status else None


@pytest.mark.sweep
def test_a_server_killed_amid_the_writes_of_eight_clients(tmp_path):
    clerk = Client()
    clerk.force_login(person(Role.CLERK))
    session = clerk.cookies[settings.SESSION_COOKIE_NAME].value
    with served(tmp_path) as (port, kill):
        eventually(lambda: write(port, session, "はじめの相手方"), seconds=60)
        answered = count(1)

        def one(number):
            name = write(port, session, f"相手方{number}")
            if name and next(answered) == KILLED_AFTER:
                kill()
            return name

        with ThreadPoolExecutor(CLIENTS) as clients:
            confirmed = [name for name in clients.map(one, range(WRITES)) if name]
    assert KILLED_AFTER <= len(confirmed) < WRITES
    standing = set(Partner.objects.values_list("name", flat=True))
    assert set(confirmed) <= standing
    assert list(verify()) == []
    assert Link.objects.filter(table=Partner.history.model._meta.db_table).count() == len(standing)
