"""The load test still finds all its work in today's pages."""

import os
import subprocess

import pytest
from django.conf import settings

from tests.load.timings import by_period
from tests.load.work import Work, never_done


def test_a_kind_of_work_that_never_ran_is_named():
    assert never_done(dict.fromkeys(Work, 1)) == []
    assert never_done(dict.fromkeys(Work, 1) | {Work.EDIT: 0}) == ["一度も実行されなかった作業: 記録票の編集と保存"]


def test_the_first_minute_is_told_apart_from_the_rest():
    assert by_period([(1, 3000), (59, 3000), (60, 100), (200, 100), (300, 100)]) == [
        "最初の1分: 2回、中央値 3000ミリ秒、95％点 3000ミリ秒",
        "その後: 3回、中央値 100ミリ秒、95％点 100ミリ秒",
    ]


@pytest.mark.sweep
def test_six_users_do_every_kind_of_work_once():
    """On a server of its own on 127.0.0.1, with a SQLite file in a temporary folder."""
    command = [settings.BASE_DIR / "bin/load-test", "--users", "6", "--rows", "5", "--minutes", "3", "--once"]
    environment = {name: value for name, value in os.environ.items() if name != "DATABASE_URL"}
    with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as run:
        try:
            said, _ = run.communicate(timeout=900)
        finally:
            run.terminate()  # it then stops its server
    assert run.returncode == 0, said
    assert [work for work in Work if f"{work.value} 0回" in said or work.value not in said] == []
