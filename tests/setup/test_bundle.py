"""bin/bundle: what it packs is set up where there is no network. This project is small, its one part made for it."""

import os
import platform
import shutil
import subprocess
import zipfile
from hashlib import sha256
from pathlib import Path

import pytest
from django.conf import settings

from tests.setup.ports import NO_NETWORK
from tests.setup.test_ci import script

pytestmark = [pytest.mark.only_on("sqlite"), pytest.mark.sweep]

ABOUT = {
    "METADATA": "Metadata-Version: 2.1\nName: greeting\nVersion: 1.0\n",
    "WHEEL": "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
    "RECORD": "",
}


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
def project(tmp_path: Path, parts: Path) -> Path:
    """Committed and never set up. An extra needs that part; another one, and the tests, a package of the system."""
    folder = tmp_path / "project"
    shutil.copytree(settings.BASE_DIR / "bin", folder / "bin")
    shutil.copy(settings.BASE_DIR / ".python-version", folder)
    (folder / "deploy").mkdir()
    container = (settings.BASE_DIR / "deploy/Containerfile").read_text()
    (folder / "deploy/Containerfile").write_text(container.replace("3.14-slim-bookworm", "3.6-slim-stretch"))
    packages = "postgresql: no-such-server\n# For the tests alone.\nno-such-package\n"
    (folder / "bin/system-packages.txt").write_text(packages)
    (folder / "pyproject.toml").write_text('version = "1.2.3"\n')
    (folder / "requirements-serve.txt").write_text("# no part\n")
    digest = sha256(next(parts.iterdir()).read_bytes()).hexdigest()
    (folder / "requirements-polite.txt").write_text(f"greeting==1.0 --hash=sha256:{digest}\n")
    git = ["git", "-c", "user.name=ward", "-c", "user.email=ward@example.jp"]
    for call in (["init", "--quiet"], ["add", "."], ["commit", "--quiet", "--message=ward"]):
        subprocess.run([*git, *call], cwd=folder, check=True)
    return folder


def test_a_host_without_any_network_is_set_up_from_the_archive_alone(project, parts, tmp_path):
    def run(*call, folder=tmp_path, **more):
        done = subprocess.run(call, cwd=folder, env=os.environ | more, capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stderr
        return done.stdout.strip()

    script(project / "var/venv/bin/python", '[ "$*" = "-m pip --version" ]')  # left by a release on an older Python
    archive = run(project / "bin/bundle", tmp_path, "--with", "polite", PIP_NO_INDEX="1", PIP_FIND_LINKS=str(parts))
    shutil.rmtree(parts)
    run("sha256sum", "--check", f"{archive}.sha256")
    run("tar", "-xf", archive)
    host = Path(archive.removesuffix(".tar.gz"))
    assert (host / "VERSION").read_text().strip() == host.name
    assert host.name.startswith("nerima-privacy-1.2.3-")
    system = platform.freedesktop_os_release()
    tag = f"3.14-slim-{system['VERSION_CODENAME']}" if system["ID"] == "debian" else "3.6-slim-stretch"
    assert f"/python:{tag}\nFROM " in (host / "deploy/Containerfile").read_text()
    run(*NO_NETWORK, "bin/setup", folder=host)
    (tmp_path / "ward").symlink_to(host)  # what is served from then on
    run(tmp_path / "ward/bin/setup", "--check")
    assert run("var/venv/bin/python", "-c", "import greeting", folder=host) == "おはようございます"


def test_an_upgrades_bundle_repeats_the_options_of_the_first_with_the_clients_version(project, parts, tmp_path):
    def bundle(folder, *options):
        (tmp_path / folder).mkdir()
        variables = os.environ | {"PIP_NO_INDEX": "1", "PIP_FIND_LINKS": str(parts)}
        call = [project / "bin/bundle", tmp_path / folder, *options]
        return subprocess.run(call, env=variables, capture_output=True, text=True, check=False)

    first = bundle("first", "--with", "polite", "--pg-client", "99").stdout.strip()
    second = bundle("second", "--like", first, "--with", "postgresql")
    assert "--pg-client 99 --with polite --with postgresql" in second.stderr
    subprocess.run(["tar", "-xf", second.stdout.strip(), "--strip-components=1"], cwd=tmp_path / "second", check=True)
    asked = subprocess.run([tmp_path / "second/bin/setup", "--check"], capture_output=True, text=True, check=False)
    assert "postgresql-99 postgresql-client-99" in asked.stderr
    assert bundle("third", "--pg-client", "new").returncode == bundle("fourth", "--like", __file__).returncode == 2
