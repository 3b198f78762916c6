"""bin/bundle: what it packs is set up where there is no network. This project is small, its one part made for it."""

import os
import shutil
import subprocess
import sys
import zipfile
from pathlib import Path

import pytest
from django.conf import settings

from tests.setup.ports import NO_NETWORK

pytestmark = [pytest.mark.only_on("sqlite"), pytest.mark.sweep]

ABOUT = {
    "METADATA": "Metadata-Version: 2.1\nName: greeting\nVersion: 1.0\n",
    "WHEEL": "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
    "RECORD": "",
}
PROJECT = """
[project]
name = "ward"
version = "1"
requires-python = ">=3.11"
{needs} = ["greeting"]
[tool.uv]
no-index = true
find-links = ["{parts}"]
"""


@pytest.fixture
def parts(tmp_path: Path) -> Path:
    """A folder that stands for the index of all parts."""
    folder = tmp_path / "parts"
    folder.mkdir()
    with zipfile.ZipFile(folder / "greeting-1.0-py3-none-any.whl", "w") as wheel:
        wheel.writestr("greeting.py", "print('おはようございます')")
        for name, text in ABOUT.items():
            wheel.writestr(f"greeting-1.0.dist-info/{name}", text)
    return folder


@pytest.fixture
def project(tmp_path: Path, parts: Path, extra: list[str]) -> Path:
    """A committed project that needs that part, and a package of the system for its tests."""
    folder = tmp_path / "project"
    shutil.copytree(settings.BASE_DIR / "bin", folder / "bin")
    (folder / "bin/system-packages.txt").write_text("# For the tests alone.\nno-such-package\n")
    needs = "optional-dependencies.suggest" if extra else "dependencies"
    (folder / "pyproject.toml").write_text(PROJECT.format(parts=parts, needs=needs))
    (folder / "requirements.txt").touch()
    git = ["git", "-c", "user.name=ward", "-c", "user.email=ward@example.jp"]
    for call in (["init", "--quiet"], ["add", "."], ["commit", "--quiet", "--message=ward"]):
        subprocess.run([*git, *call], cwd=folder, check=True)
    (folder / "var").mkdir()
    (folder / "var/venv").symlink_to(sys.prefix)
    return folder


@pytest.mark.parametrize("extra", [[], ["--suggest"]], ids=["plain", "with the extra"])
def test_a_host_without_any_network_is_set_up_from_the_archive_alone(project, parts, tmp_path, extra):
    def run(*call, folder=tmp_path, **more):
        done = subprocess.run(call, cwd=folder, env=os.environ | more, capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stderr
        return done.stdout.strip()

    archive = run(project / "bin/bundle", *extra, tmp_path, PIP_NO_INDEX="1", PIP_FIND_LINKS=str(parts))
    shutil.rmtree(parts)
    run("sha256sum", "--check", f"{archive}.sha256")
    run("tar", "-xf", archive)
    host = Path(archive.removesuffix(".tar.gz"))
    assert (host / "VERSION").read_text().strip() == host.name
    run(*NO_NETWORK, "bin/setup", folder=host)
    (tmp_path / "ward").symlink_to(host)  # what is served from then on
    run(tmp_path / "ward/bin/setup", "--check")
    assert run("var/venv/bin/python", "-c", "import greeting", folder=host) == "おはようございます"
