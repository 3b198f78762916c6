"""The wheel, unpacked as pip does it and used from outside the checkout."""

import os
import sqlite3
import subprocess
import sys
import tomllib
import urllib.request
import zipfile
from contextlib import closing

import pytest
from django.apps import apps
from django.conf import settings
from hatchling.builders.wheel import WheelBuilder

from tests import migrated
from tests.layers import PLAIN_PACKAGES, contracts
from tests.printing.papers import text_of
from tests.setup.ports import free_port

ENTRY_POINT = "from importlib.metadata import *; distribution('nerima-privacy').entry_points['nerima-privacy'].load()()"


@pytest.fixture(scope="module")
def site_packages(tmp_path_factory):
    folder = tmp_path_factory.mktemp("installed")
    [wheel] = WheelBuilder(str(settings.BASE_DIR)).build(directory=str(folder), versions=["standard"])
    zipfile.ZipFile(wheel).extractall(folder / "site-packages")
    return folder / "site-packages"


@pytest.fixture
def command(site_packages, tmp_path):
    """Starts `nerima-privacy` for a user whose home is `tmp_path`."""

    def start(*arguments, **variables):
        environment = {"PATH": os.environ["PATH"], "HOME": str(tmp_path), "PYTHONPATH": str(site_packages)}
        return subprocess.Popen(
            [sys.executable, "-P", "-c", ENTRY_POINT, *arguments],  # as a script: without the current folder
            stdin=subprocess.DEVNULL,
            start_new_session=True,  # without a terminal
            cwd=tmp_path,
            env=environment | variables,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )

    return start


def result(process):
    output, _ = process.communicate(timeout=120)
    return process.returncode, output


def files(folder, pattern="*"):
    found = (path for path in folder.rglob(pattern) if path.is_file() and "__pycache__" not in path.parts)
    return {path.relative_to(folder) for path in found}


def test_project_apps_are_those_of_the_repository():
    folders = {config.name: settings.BASE_DIR / config.name.replace(".", "/") for config in apps.get_app_configs()}
    assert [name for name, folder in folders.items() if folder.is_dir()] == settings.PROJECT_APPS


def test_the_repository_and_the_wheel_have_the_seven_packages_of_the_layers(site_packages):
    packages = {name for layer in contracts()[""] for name in layer}
    assert len(packages) == 7
    assert {path.parent.name for path in settings.BASE_DIR.glob("*/__init__.py")} == {*packages, "tests"}
    assert {path.name for path in site_packages.iterdir() if path.suffix != ".dist-info"} == packages


def test_it_holds_every_app_with_templates_static_files_fixtures_and_the_manual(site_packages):
    for app in (name.replace(".", "/") for name in [*settings.PROJECT_APPS, *PLAIN_PACKAGES]):
        assert files(site_packages / app) == files(settings.BASE_DIR / app)
    data = site_packages / "nerima_privacy/data"
    for folder in ("templates", "fixtures", "static/css", "static/js", "static/manual"):
        assert files(data / folder) == files(settings.BASE_DIR / folder)
    assert (data / "docs/manual.md").is_file()


def test_it_tells_its_version(command):
    version = tomllib.loads((settings.BASE_DIR / "pyproject.toml").read_text())["project"]["version"]
    assert result(command("--version")) == (0, f"nerima-privacy {version}\n")


def test_it_prints_its_units_for_its_own_place(command, site_packages):
    status, unit = result(command("system-files", "nerima-privacy-backup.service"))
    assert (status, f"WorkingDirectory={site_packages}/nerima_privacy/data\n" in unit) == (0, True)


def test_a_wrong_call_shows_the_usage_and_the_data_folder(command):
    status, output = result(command("serve", "--new", XDG_DATA_HOME="/srv/data"))
    assert status == 2
    assert "nerima-privacy serve --new-ward" in output
    assert "/srv/data/nerima-privacy" in output


def test_missing_fonts_and_programs_are_named_with_one_command_before_anything_is_prepared(command, tmp_path):
    status, output = result(command("serve", PATH=str(tmp_path), PORT=str(free_port())))
    [install] = [line for line in output.splitlines() if "apt-get install" in line]
    assert status == 3
    assert {"fontconfig", "fonts-morisawa-bizud-mincho", "fonts-ipamj-mincho", "poppler-utils"} <= set(install.split())
    assert "Traceback" not in output
    assert not list(tmp_path.rglob("*.sqlite3"))


def test_a_command_before_the_first_start_names_the_data_folder_and_the_way_out(command, tmp_path):
    status, output = result(command("manage", "print_sheet", "linkage-record", "1", "--out", "f.pdf"))
    assert (status, "Traceback" in output) == (1, False)
    assert str(tmp_path) in output
    assert "nerima-privacy serve" in output


def test_a_new_ward_without_a_terminal_says_so_and_nothing_is_imported_from_the_current_folder(command, tmp_path):
    for name in ("nerima_core", "axes"):
        (tmp_path / f"{name}.py").write_text("raise SystemError")
    (tmp_path / "data").mkdir()
    migrated.begin(tmp_path / "data/ward.sqlite3")
    (tmp_path / "data/migrate-unfinished").touch()  # as a start leaves it that is killed after the last migration
    status, output = result(command("serve", "--new-ward", PORT=str(free_port()), VAR_DIR="data"))
    assert (status, "Traceback" in output, "端末から実行してください" in output) == (1, False, True), output
    assert ("続きを実行します" in output, (tmp_path / "data/migrate-unfinished").exists()) == (True, False)


def test_an_interpreter_that_a_command_starts_ignores_the_current_folder_too(command, tmp_path):
    (tmp_path / "nerima_core.py").write_text("raise SystemError")
    child = "import subprocess, sys; sys.exit(subprocess.call([sys.executable, '-c', 'import nerima_core']))"
    assert result(command("manage", "shell", "-v0", "-c", child)) == (0, "")


@pytest.mark.sweep
def test_it_serves_and_prints_from_the_users_data_folder(command, site_packages, tmp_path):
    before, port = files(site_packages), free_port()
    database = tmp_path / ".local/share/nerima-privacy/ward.sqlite3"
    database.parent.mkdir(parents=True)
    migrated.begin(database)  # test_serve.py begins without any table
    server = command("serve", PORT=str(port))
    try:
        announcement = next(line for line in server.stdout if "http://" in line)
        assert f":{port}/" in announcement
        for path in ("login/", "public/", "static/css/base.css", "static/manual/office-home.webp"):
            assert urllib.request.urlopen(f"http://127.0.0.1:{port}/{path}").status == 200
    finally:
        server.terminate()
        result(server)
    assert result(command("manage", "print_sheet", "linkage-record", "1", "--out", "f.pdf"))[0] == 0
    assert "第5号様式" in text_of((tmp_path / "f.pdf").read_bytes()).replace(" ", "").replace("５", "5")
    with closing(sqlite3.connect(database)) as ward:
        assert ward.execute("SELECT 1 FROM organization_user").fetchone()
    assert files(site_packages) == before
