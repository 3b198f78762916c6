"""The documented upgrade and its way back, run as they are printed: they switch the program, or fail aloud."""

import os
import re
import subprocess

import pytest
from django.conf import settings

NEW, EARLIER = "nerima-privacy-NEW", "nerima-privacy-EARLIER"
UPGRADE, BACK = f"ln -sfnT {NEW}", f"ln -sfnT {EARLIER}"


def script(path, text):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f"#!/bin/sh\n{text}\n")
    path.chmod(0o755)


@pytest.fixture
def host(tmp_path):
    """The earlier program in use, the new one's archive, and a systemctl that notes what it would have started."""
    for folder in (tmp_path / NEW, tmp_path / "srv" / EARLIER):
        script(folder / "bin/setup", 'exit "${SETUP_STATUS:-0}"')
        (folder / "VERSION").write_text(f"{folder.name}\n")
    pack = f"tar -czf {NEW}.tar.gz {NEW} && sha256sum {NEW}.tar.gz >{NEW}.tar.gz.sha256"
    subprocess.run(pack, shell=True, cwd=tmp_path, check=True)
    (tmp_path / "srv/nerima-privacy").symlink_to(EARLIER)
    script(
        tmp_path / "path/systemctl", f'[ "$1" = stop ] || cat {tmp_path}/srv/nerima-privacy/VERSION >{tmp_path}/started'
    )
    script(tmp_path / "path/nerima-privacy", 'exit "${UPGRADE_STATUS:-0}"')
    return tmp_path


def run(host, link, **variables):
    """The guide's chain of commands that sets the link: whether it succeeded, and the release that was started."""
    blocks = re.findall(r"(?:^    .*\n)+", (settings.BASE_DIR / "docs/guide.md").read_text(), re.MULTILINE)
    (block,) = (one for one in blocks if f"{link} /srv/nerima-privacy &&" in one)
    (host / "started").write_text("")
    environment = os.environ | {"PATH": f"{host}/path:{os.environ['PATH']}"} | variables
    call = ["bash", "-c", block.replace("/srv", f"{host}/srv")]
    done = subprocess.run(call, cwd=host, env=environment, capture_output=True, check=False)
    return done.returncode == 0, (host / "started").read_text().strip()


def test_the_upgrade_starts_the_new_program_and_the_way_back_the_earlier_one(host):
    assert run(host, UPGRADE) == (True, NEW)
    assert run(host, BACK) == (True, EARLIER)


def test_a_real_folder_in_the_place_of_the_link_stops_both_until_it_is_moved(host):
    place = host / "srv/nerima-privacy"
    place.unlink()
    script(place / "bin/setup", "")
    assert run(host, UPGRADE) == run(host, BACK) == (False, "")
    assert [path.name for path in place.iterdir()] == ["bin"]
    place.rename(host / "srv/moved")
    assert run(host, UPGRADE) == (True, NEW)


def test_a_failed_step_switches_and_restarts_nothing(host):
    assert run(host, UPGRADE, SETUP_STATUS="1") == (False, "")
    (host / f"{NEW}.tar.gz.sha256").write_text(f"{'0' * 64}  {NEW}.tar.gz\n")
    assert run(host, UPGRADE) == (False, "")
    assert (host / "srv/nerima-privacy").resolve().name == EARLIER
    (host / "srv" / EARLIER).rename(host / "srv/gone")
    assert run(host, BACK) == (False, "")


def test_a_failed_upgrade_of_the_data_starts_nothing(host):
    assert run(host, UPGRADE, UPGRADE_STATUS="1") == (False, "")
