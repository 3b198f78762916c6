"""`manage upgrade` on the data of the latest release, as that release left it."""

import json
import os
import re
import sqlite3
import subprocess
import sys
import tarfile
from contextlib import closing
from io import BytesIO
from pathlib import Path

import pytest
from django.conf import settings

from tests.elsewhere import another_machine, manage
from tests.setup.ports import free_port
from tests.upgrade import sources

pytestmark = pytest.mark.sweep
HERE = Path(__file__).parent
KEY = HERE / "key.txt"


def opened(backup, key=KEY):
    return tarfile.open(fileobj=BytesIO(subprocess.check_output(["age", "--decrypt", "--identity", key, backup])))


def latest_release():
    """Passes over a release that has all of today's migrations: its upgrade changes no table and has no way back."""
    counts = {}
    for path in HERE.glob("*-migrations.json"):
        counts[path.name.removesuffix("-migrations.json")] = len(json.loads(path.read_text()))
    present = len(sources.migrations())
    return max((release for release, count in counts.items() if count < present), key=counts.get)


def lay_out(release, place):
    """The release's ward without any migration; gives the manifest of its backup."""
    folder = Path(place["VAR_DIR"])
    place["DJANGO_SETTINGS_MODULE"] = "nerima_privacy.settings.dev"  # the tests' would collect into the source
    for name, key in (
        ("history", settings.HISTORY_KEY),
        ("case", *settings.CASE_KEYS),
        ("secret", settings.SECRET_KEY),
    ):
        (folder / f"{name}-key").write_text(key)
    engine = "postgresql" if settings.DATABASE_URL else "sqlite"
    with opened(HERE / f"{release}-{engine}.tar.gz.age") as archive:
        archive.extractall(folder)
    if settings.DATABASE_URL:
        load = ["pg_restore", "--no-owner", "--no-privileges", "--dbname", place["DATABASE_URL"], folder / "database"]
        subprocess.run(load, check=True)
    else:
        (folder / "database").rename(folder / "ward.sqlite3")
    return json.loads((folder / "manifest.json").read_text())


@pytest.mark.only_on("sqlite", "postgresql")  # it has no database fixture, so `both_engines` would not reach it
def test_it_keeps_the_earlier_tables_in_a_backup_and_after_a_kill_goes_on_and_verifies(tmp_path):
    with another_machine(tmp_path / "var") as place:
        then = lay_out(latest_release(), place)
        start = {"cwd": settings.BASE_DIR, "env": os.environ | place | {"PORT": str(free_port())}, "text": True}
        with subprocess.Popen([sys.executable, "manage.py", "upgrade"], stdout=subprocess.PIPE, **start) as first:
            next(line for line in first.stdout if re.match(r" +([2-9]|\d\d+)/\d+ \w+\.\d{4}|［2/", line))
            first.kill()
        served = subprocess.run([sys.executable, "-m", "nerima_privacy", "serve"], capture_output=True, **start)
        status, diagnosis, _ = manage(place, "doctor")
        assert (served.returncode, status) == (3, 1)
        for text in (served.stderr, diagnosis):
            assert all(words in text for words in ("更新が完了していません", "manage upgrade", "restore ")), text
        status, said, complaint = manage(place, "upgrade")
        assert (status, "履歴に異常はありません" in said) == (0, True), said + complaint
        assert ("変更履歴の索引の再作成" in said, "運用担当者の残りの作業：" in said) == (True, True)
        assert "更新が完了していません" not in manage(place, "doctor")[1]
        (backup,) = (tmp_path / "var/backups").iterdir()
        assert (
            f"restore {tmp_path}/var-failed/backups/{backup.name} --identity {tmp_path}/var-failed/backup-key" in said
        )
        with opened(backup, tmp_path / "var/backup-key") as archive:
            now = json.load(archive.extractfile("manifest.json"))
        assert (now["migrations"], now["links"], now["version"]) == (
            then["migrations"],
            then["links"],
            settings.RELEASE,
        )
        assert manage(place, "migrate", "--check")[0] == 0
        assert json.loads(manage(place, "search", "収納")[1])


@pytest.mark.only_on("sqlite")
def test_it_changes_nothing_while_the_service_runs_or_the_backup_fails(tmp_path):
    with another_machine(tmp_path / "var") as place:
        then = lay_out(latest_release(), place)
        hold = "from nerima_core.notices.life import signs\nwith signs().of_worker(): print(flush=True); input()"
        call = [sys.executable, "manage.py", "shell", "-v0", "-c", hold]
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
        with subprocess.Popen(call, cwd=settings.BASE_DIR, env=place, **pipes) as worker:
            worker.stdout.readline()
            status, said, _ = manage(place, "upgrade")
            assert (status, "稼働中" in said) == (1, True)
            assert manage(place, "upgrade", "--check")[0] == 0
            worker.communicate(b"\n")
        status, _, complaint = manage(place, "upgrade", "--to", "age1chigau")
        assert (status, "データは変更していません" in complaint) == (1, True)
        with closing(sqlite3.connect(tmp_path / "var/ward.sqlite3")) as ward:
            assert ward.execute("SELECT count(*) FROM django_migrations").fetchone() == (len(then["migrations"]),)
