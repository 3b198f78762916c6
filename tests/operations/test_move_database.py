"""move_database: the demo ward goes from SQLite to PostgreSQL."""

import json
import os
import signal
import subprocess
import sys
from hashlib import sha256

import psycopg
import pytest
from django.conf import settings

from nerima_core.common.schema_version import UNFINISHED_MOVE
from tests import migrated
from tests.elsewhere import DATABASE, another_machine, manage
from tests.upgrade.test_upgrade import HERE

pytestmark = pytest.mark.only_on("postgresql")
NEXT_ROW = """
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.services import add_user
from nerima_core.search.models import SearchDocument
add_user(username="new", name="見本", password=None, actor=SYSTEM)
print(SearchDocument.objects.count())
"""


@pytest.fixture
def target(tmp_path):
    with another_machine(tmp_path / "var") as place:
        yield place


@pytest.fixture
def source(target):
    return target | {"DATABASE_URL": ""}


def moving(source, url):
    """A move that has begun, with what it starts in a group of their own."""
    return subprocess.Popen(
        [sys.executable, "manage.py", "move_database", "--to", url],
        cwd=settings.BASE_DIR,
        env=os.environ | source,
        stdout=subprocess.PIPE,
        text=True,
        start_new_session=True,
    )


def is_marked(url):
    with psycopg.connect(url) as target:
        return target.execute("SELECT to_regclass(%s)", [UNFINISHED_MOVE]).fetchone() != (None,)


def leave_all_tables(url):
    """As a move does that is killed amid its copying; copied, since making them takes as long as all the rest."""
    with psycopg.connect(settings.DATABASE_URL, autocommit=True) as server:
        server.execute(f"DROP DATABASE {DATABASE} WITH (FORCE)")
        server.execute(f"CREATE DATABASE {DATABASE} TEMPLATE {migrated.template()}")
    with psycopg.connect(url) as target:
        target.execute(f"CREATE TABLE {UNFINISHED_MOVE} ()")


@pytest.mark.sweep
def test_an_interrupted_move_is_run_again_and_the_ward_goes_on_as_it_was(source, target, tmp_path):
    url, file = target["DATABASE_URL"], tmp_path / "var/test.sqlite3"
    assert manage(source, "migrate")[0] == 0
    assert manage(source, "load_demo", "--papers-only")[0] == 0
    before = sha256(file.read_bytes()).digest()
    with moving(source, url) as move:
        assert "表を作成しています" in move.stdout.readline()
        os.killpg(move.pid, signal.SIGKILL)
    assert is_marked(url)
    leave_all_tables(url)
    status, _, complaint = manage(target, "shell", "-c", "from nerima_privacy.serve import *; prepare()")
    assert (status, "移行が完了していません" in complaint) == (3, True), complaint

    with moving(source, url) as move:
        assert any("100%" in line for line in move.stdout)
        assert is_marked(url)
        said = move.stdout.read()

    assert (move.returncode, "異常なし" in said, is_marked(url)) == (0, True, False), said
    assert sha256(file.read_bytes()).digest() == before
    figures = manage(target, "annual_report", 2021, "--format", "json")[1]
    assert json.loads(figures) == json.loads((HERE / "b92490c0-figures.json").read_text())
    status, _, complaint = manage(source, "move_database", "--to", url)
    assert (status, "空ではありません" in complaint) == (1, True)
    documents = [manage(place, "shell", "-v0", "-c", NEXT_ROW)[:2] for place in (source, target)]
    assert documents[0] == documents[1] != (1, "")
    with psycopg.connect(url) as moved:
        assert moved.execute("SELECT count(*) FROM audits_indexedchange").fetchone()[0] > 1000


def test_a_missing_source_is_refused_and_not_created(source, target, tmp_path):
    status, _, complaint = manage(source, "move_database", "--to", target["DATABASE_URL"])
    assert (status, "VAR_DIR を確認" in complaint) == (1, True)
    assert list((tmp_path / "var").glob("*.sqlite3")) == []
