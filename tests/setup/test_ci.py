""".ci/run: which tiers it runs, and which exit status it hands on. bin/test is a script made here."""

import shutil
import subprocess
from pathlib import Path

import pytest
from django.conf import settings

pytestmark = pytest.mark.only_on("sqlite")


def script(path: Path, body: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f"#!/bin/sh\n{body}\n")
    path.chmod(0o755)


@pytest.mark.parametrize(
    ("tests", "status", "ran"),
    [("exit 5", 5, "true\n"), ('[ -z "$1" ]', 1, "true\ntrue --slow\n"), ("exit 0", 0, "true\ntrue --slow\n")],
)
def test_the_slow_tier_follows_a_passed_quick_one_and_the_last_status_is_handed_on(tmp_path, tests, status, ran):
    shutil.copytree(settings.BASE_DIR / ".ci", tmp_path / ".ci")
    script(tmp_path / "bin/test", f'echo $CI "$@"; {tests}')
    done = subprocess.run([tmp_path / ".ci/run"], capture_output=True, text=True, check=False)
    assert (done.returncode, done.stdout) == (status, ran)
