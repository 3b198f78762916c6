"""deploy/: systemd and nginx understand it, the units call what there is, and only the service reads the ward."""

import os
import re
import subprocess
import sys

import crossplane
import pytest
from django.conf import settings
from django.core.management import get_commands

DEPLOY = settings.BASE_DIR / "deploy"
SERVICES = sorted(DEPLOY.glob("*.service"))


@pytest.mark.parametrize("unit", SERVICES, ids=lambda path: path.stem)
def test_a_unit_starts_a_command_or_the_server(unit):
    (start,) = re.findall(r"^ExecStart=/srv/nerima-privacy/(.+)$", unit.read_text(encoding="utf-8"), re.M)
    command = re.search(r"manage\.py (\w+)", start)
    if command:
        assert command[1] in get_commands()
    elif configuration := re.search(r"--config (\S+)", start):
        assert (settings.BASE_DIR / configuration[1]).exists()
    else:
        assert start == "bin/serve --production"


@pytest.mark.parametrize("unit", SERVICES, ids=lambda path: path.stem)
def test_no_other_user_of_the_machine_reads_what_a_unit_writes(unit):
    lines = unit.read_text(encoding="utf-8").splitlines()
    assert "UMask=0077" in lines
    makes_the_folder = any(line.startswith("StateDirectory=") for line in lines)
    assert makes_the_folder == ("StateDirectoryMode=0700" in lines)


def test_no_unit_offers_a_reload_which_would_keep_the_old_code():
    assert "preload_app = True" in (settings.BASE_DIR / "bin/gunicorn.conf.py").read_text()
    assert [unit.name for unit in SERVICES if re.search("^ExecReload", unit.read_text(encoding="utf-8"), re.M)] == []


def test_systemd_knows_every_word_of_the_units(tmp_path):
    for unit in [*SERVICES, *DEPLOY.glob("*.timer")]:
        text = unit.read_text(encoding="utf-8").replace("/srv/nerima-privacy/var/venv", sys.prefix)
        here = text.replace("/srv/nerima-privacy", str(settings.BASE_DIR))
        (tmp_path / unit.name.replace("@", "@nerima")).write_text(here, encoding="utf-8")
    verify = ["systemd-analyze", "verify", "--man=no", *tmp_path.iterdir()]
    done = subprocess.run(verify, capture_output=True, text=True, check=False)
    # It reads the machine's own units, too, which have faults of their own.
    assert [line for line in done.stderr.splitlines() if "nerima-privacy" in line] == []


def test_nginx_knows_every_word_of_its_configuration(tmp_path):
    whole = tmp_path / "nginx.conf"
    whole.write_text(f"events {{}} http {{ include {DEPLOY / 'nginx.conf'}; }}", encoding="utf-8")
    assert crossplane.parse(str(whole), strict=True)["errors"] == []


@pytest.mark.parametrize("timer", sorted(DEPLOY.glob("*.timer")), ids=lambda path: path.stem)
def test_a_timer_goes_off_at_night_in_japan_on_a_server_in_utc(timer):
    (when,) = re.findall(r"^OnCalendar=(.+)$", timer.read_text(encoding="utf-8"), re.M)
    said = subprocess.check_output(["systemd-analyze", "calendar", when], env=os.environ | {"TZ": "UTC"}, text=True)
    assert "18:30:00 UTC" in said


def test_the_database_container_refuses_the_data_of_another_major_version(tmp_path):
    (tmp_path / "PG_VERSION").write_text("11\n")
    place = os.environ | {"PGDATA": str(tmp_path)}
    done = subprocess.run([DEPLOY / "container/database"], env=place, capture_output=True, text=True, check=False)
    assert (done.returncode, "PostgreSQL 11 のもの" in done.stderr, "-T restore" in done.stderr) == (1, True, True)
    assert [path.name for path in tmp_path.iterdir()] == ["PG_VERSION"]


@pytest.mark.parametrize("unit", SERVICES, ids=lambda path: path.stem)
def test_a_unit_starts_after_postgresql(unit):
    assert re.search(r"^After=.*\bpostgresql\.service", unit.read_text(encoding="utf-8"), re.M)
