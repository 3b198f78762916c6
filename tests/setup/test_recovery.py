"""A server is installed, lost and recovered by the lines that the guide prints.

Users, file modes, PostgreSQL, nginx and age are real. A script stands in for systemd, and the bundle uses the tests'
environment instead of installing one (test_bundle.py covers that).
"""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from django.conf import settings

from tests.signin.slapd import certificate

pytestmark = [
    pytest.mark.sweep,
    pytest.mark.only_on("sqlite"),  # once: it brings its own PostgreSQL
    pytest.mark.skipif(os.geteuid() != 0, reason="the guide's commands are root's"),
]
BUNDLE = "nerima-privacy-NEW"
BACKUP = "ward-20261222-033000.tar.gz.age"
PASSWORD = "nagai-kotoba-2022"
COPIES = f"cp -p /etc/nerima-privacy.env /media/key/; cp /var/backups/nerima-privacy/*.age /media/usb/{BACKUP}"
INSPECTION = f"""nerima-privacy as-service shell --no-imports --command '
from django.utils import timezone
from nerima_privacy.operations.health.problems import problems
from nerima_core.organization.models import User
print("signs in:", User.objects.get(username="kanri").check_password("{PASSWORD}"))
print("problems:", problems(timezone.now()))
print("advice:", problems(timezone.now() + timezone.timedelta(days=2))[0].remedy)'"""
KEY_SEARCH = (
    'echo "keys left: [$(grep ^AGE-SECRET /media/key/backup-key.txt | grep -rlFf - /run/written /srv /tmp /dev/shm)]"'
)


def blocks(heading):
    """Return the blocks of commands under a heading of the guide."""
    guide = (settings.BASE_DIR / "docs/guide.md").read_text()
    section = guide.split(f"# {heading}\n")[1].split("\n#")[0]
    return re.findall(r"(?:^    .*\n)+", section, re.MULTILINE)


@pytest.fixture
def media(tmp_path):
    """Make the two media of the guide, which only root can read."""
    program = tmp_path / BUNDLE
    shutil.copytree(settings.BASE_DIR, program, symlinks=True, ignore=shutil.ignore_patterns(".*", "var", "tests"))
    (program / "bin/setup").write_text("#!/bin/sh\n")
    (program / "var").mkdir()
    (program / "var/venv").symlink_to("/run/venv")
    for name in ("usb", "key"):
        (tmp_path / name).mkdir(mode=0o700)
    pack = f"tar -C .. --mode=go=rX -caf {BUNDLE}.tar.gz {BUNDLE} && sha256sum {BUNDLE}.tar.gz >{BUNDLE}.tar.gz.sha256"
    subprocess.run(pack, shell=True, cwd=tmp_path / "usb", check=True)
    subprocess.run(["age-keygen", "-o", tmp_path / "key/backup-key.txt"], check=True)
    certificate(tmp_path / "key", "privacy.example.jp")
    return tmp_path


def on_new_server(media, *commands):
    script = "\n".join(commands).replace("age1…", "$(age-keygen -y /media/key/backup-key.txt)")
    call = [Path(__file__).parent / "recovery/machine", media, sys.prefix, script]
    done = subprocess.run(call, input=f"{PASSWORD}\n" * 2, capture_output=True, text=True, check=False, timeout=1200)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def test_a_lost_server_is_recovered_and_so_is_one_that_holds_data(media):
    until_first_backup = "".join(blocks("サーバーへの導入")).partition("systemctl enable")[0]
    on_new_server(media, until_first_backup, COPIES)
    *preparation, restore, start = blocks("サーバーの復旧")
    emptying = blocks("データのあるサーバーへの復元")
    said = on_new_server(media, *preparation, restore, start, *emptying, restore, INSPECTION, KEY_SEARCH)
    assert said.count("時点のバックアップを復元しました") == 2
    assert "［正常］一括処理、バックアップ、ディスク" in said
    assert "signs in: True\nproblems: []" in said
    assert "advice: systemctl start nerima-privacy-backup.service " in said
    assert "keys left: []" in said
