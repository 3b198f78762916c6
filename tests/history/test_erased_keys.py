"""An erased key leaves SQLite's files while other connections stay open. test_case_keys.py has PostgreSQL."""

import sqlite3
import subprocess
import sys
from contextlib import closing

import pytest
from django.db import connection
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from nerima_core.history.casekeys import CaseKey, purge_erased
from nerima_core.history.errors import DomainError
from nerima_core.notices import nightly

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.only_on("sqlite")]


def stored_bytes():
    """Read in another process: closing a file here would release the locks that SQLite holds on it."""
    name = connection.settings_dict["NAME"]
    script = "import sys\nfor name in sys.argv[1:]: sys.stdout.buffer.write(open(name, 'rb').read())"
    return subprocess.check_output([sys.executable, "-c", script, name, f"{name}-wal"])


@pytest.fixture
def server():
    with closing(sqlite3.connect(connection.settings_dict["NAME"], isolation_level=None)) as other:
        other.execute("SELECT count(*) FROM history_casekey").fetchall()
        yield other


def test_after_the_nightly_work_neither_file_holds_an_erased_key(server):
    keys = CaseKey.objects.bulk_create(CaseKey() for _ in range(300))
    secrets = {key.pk: bytes(key.secret) for key in keys}
    server.execute("PRAGMA wal_checkpoint").fetchall()
    for key in keys[::2] + keys[1::4]:
        key.erase(timezone.now())
    nightly.run(timezone.now())
    stored = stored_bytes()
    assert {pk for pk, secret in secrets.items() if secret in stored} == {key.pk for key in keys[3::4]}
    assert not DBTaskResult.objects.filter(args_kwargs__args__0="消去した鍵の完全な削除").exists()


def test_during_a_backup_the_purge_gives_way_and_asks_to_be_tried_again(server):
    key = CaseKey.objects.create()
    secret = bytes(key.secret)
    server.execute("BEGIN")
    server.execute("SELECT count(*) FROM history_casekey").fetchall()
    key.erase(timezone.now())
    with pytest.raises(DomainError, match="再実行"):
        purge_erased(timezone.now())
    assert connection.cursor().execute("PRAGMA busy_timeout").fetchone() == (30_000,)
    server.execute("COMMIT")
    purge_erased(timezone.now())
    assert secret not in stored_bytes()
