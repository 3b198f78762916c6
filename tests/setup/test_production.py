"""The production settings: what they refuse to run with, and that the ward is served when nothing is wrong."""

import http.client
import json
import os
import re
import subprocess
import sys
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path
from urllib.parse import urlsplit

import psycopg
import pytest
from django.conf import settings
from django.contrib.auth.hashers import make_password

from nerima_core.organization.demo import DEMO_PASSWORD
from nerima_privacy.settings import checks
from tests import migrated
from tests.organization.factories import UserFactory
from tests.setup.ports import free_port

# Each of these starts several Python processes, so each runs once: on the ward's engine what reaches its database.
once = pytest.mark.only_on("sqlite")
on_the_wards_engine = pytest.mark.only_on("postgresql")

SECRET_KEY = "pD4s8-vK2w_qZ7mX1cN6bL9rT3yH5gF0jU-aEoIiWx_RtYuMnB"
CASE_KEYS = "cHJvZHVjdGlvbiB0ZXN0cyBvbmx5LCAzMiBieXRlcyE="
HISTORY_KEY = "cHJvZHVjdGlvbiB0ZXN0cyBvbmx5LCAzMiBieXRlcyE="
GIVEN_FROM_OUTSIDE = {"SECRET_KEY", "CASE_KEYS", "HISTORY_KEY", "DEBUG", "ALLOWED_HOSTS", "DATABASE_URL", "VAR_DIR"}
HTTPS = {"Host": "ward.example", "X-Forwarded-Proto": "https"}


def production(**variables: str) -> dict[str, str]:
    """The environment of a production process in which only `variables` are set."""
    machine = {name: value for name, value in os.environ.items() if name not in GIVEN_FROM_OUTSIDE}
    return {**machine, "DJANGO_SETTINGS_MODULE": "nerima_privacy.settings.production", **variables}


def run(*arguments: str, environment: dict[str, str]) -> subprocess.CompletedProcess:
    """A Python program of the environment, to its end."""
    call = [sys.executable, *arguments]
    return subprocess.run(call, cwd=settings.BASE_DIR, env=environment, capture_output=True, text=True, check=False)


WARM_PARENT = ("-c", "bin/gunicorn.conf.py")  # loads the application before it forks


def gunicorn(port: int, options: Sequence[str] = WARM_PARENT) -> list[str]:
    return ["-m", "gunicorn", "-b", f"127.0.0.1:{port}", *options, "nerima_privacy.wsgi"]


def refusal(environment: dict[str, str], options: Sequence[str] = WARM_PARENT) -> list[str]:
    """The lines with which gunicorn refuses to start."""
    done = run(*gunicorn(free_port(), options), environment=environment)
    assert done.returncode == 3, done.stderr
    return [line for line in done.stderr.splitlines() if "[ERROR]" not in line]  # gunicorn's own word that it gives up


@contextmanager
def served(environment: dict[str, str]) -> Iterator[http.client.HTTPConnection]:
    """A connection to the ward as bin/serve --production serves it, once it answers."""
    port = free_port()
    call = [settings.BASE_DIR / "bin/serve", "--production"]
    process = subprocess.Popen(call, env=environment | {"PORT": str(port)})
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=20)
    try:
        until = time.monotonic() + 180  # it looks through tables and static files first
        while connection.sock is None:
            assert process.poll() is None, "bin/serve ended"
            assert time.monotonic() < until, "it did not answer"
            try:
                connection.connect()
            except ConnectionRefusedError:
                time.sleep(0.1)
        yield connection
    finally:
        connection.close()
        process.terminate()
        process.wait(timeout=60)


@pytest.fixture
def safe(settings):
    """Settings with which production runs."""
    settings.SECRET_KEY = SECRET_KEY
    settings.CASE_KEYS = [CASE_KEYS]
    settings.HISTORY_KEY = HISTORY_KEY
    settings.DEBUG = False
    settings.ALLOWED_HOSTS = ["ward.example"]
    settings.DATABASE_IS_CHOSEN = True
    return settings


def test_safe_settings_are_not_refused(safe):
    assert list(checks.settings_refusals()) == []


@pytest.mark.parametrize(
    ("setting", "value", "named"),
    [
        ("SECRET_KEY", checks.NO_SECRET_KEY, "secret_key"),
        ("SECRET_KEY", SECRET_KEY[:49], "secret_key"),
        ("SECRET_KEY", "ab" * 30, "secret_key"),
        ("SECRET_KEY", f"django-insecure-{SECRET_KEY}", "secret_key"),
        ("CASE_KEYS", [], "case_keys"),
        ("CASE_KEYS", [CASE_KEYS, "short"], "case_keys"),
        ("HISTORY_KEY", "", "history_key"),
        ("HISTORY_KEY", "short", "history_key"),
        ("DEBUG", True, "debug"),
        ("ALLOWED_HOSTS", [], "allowed_hosts"),
        ("ALLOWED_HOSTS", ["ward.example", "*"], "allowed_hosts"),
        ("DATABASE_IS_CHOSEN", False, "database"),
    ],
)
def test_each_unsafe_setting_is_refused_by_name(safe, setting, value, named):
    setattr(safe, setting, value)
    [error] = checks.check_settings()
    assert error.id == f"nerima_privacy.{named}"
    assert setting in error.msg or named == "database"


@once
def test_every_command_says_all_that_is_wrong_without_a_traceback():
    done = run("manage.py", "verify_history", environment=production(DEBUG="true"))
    assert done.returncode == 1
    assert done.stderr.count("(nerima_privacy.") == 6
    assert "Traceback" not in done.stderr


@once
@pytest.mark.parametrize("options", [WARM_PARENT, ("--workers=1", "--log-level=error")], ids=["parent", "worker"])
def test_gunicorn_refuses_all_that_is_wrong_at_once_one_line_each(options):
    lines = refusal(production(DEBUG="true"), options)
    assert len(lines) == 6
    assert all(line.startswith("起動できません: ") for line in lines)


@once
def test_a_value_that_cannot_be_read_is_refused_in_one_line():
    assert refusal(production(DEBUG="maybe")) == [
        "起動できません: 環境変数 DEBUG は true か false です（現在の値: maybe）。"
    ]


@once
def test_a_command_too_names_a_value_that_cannot_be_read_in_one_line():
    done = run("manage.py", "check", environment=production(DEBUG="maybe"))
    assert done.returncode == 1
    assert done.stderr == "設定を読めません: 環境変数 DEBUG は true か false です（現在の値: maybe）。\n"


@once
def test_a_server_without_tables_and_collected_files_is_refused_with_the_commands_to_run(tmp_path):
    given = {
        "SECRET_KEY": SECRET_KEY,
        "CASE_KEYS": CASE_KEYS,
        "HISTORY_KEY": HISTORY_KEY,
        "ALLOWED_HOSTS": "ward.example",
    }
    lines = refusal(production(**given, VAR_DIR=str(tmp_path)))
    assert len(lines) == 2
    assert "bin/manage collectstatic" in lines[0]
    assert "bin/manage migrate" in lines[1]


@pytest.mark.django_db
def test_a_demo_password_stops_the_serving_until_it_is_changed(safe, tmp_path, monkeypatch, capsys):
    safe.REFUSE_UNSAFE_START = True
    safe.VAR_DIR = safe.STATIC_ROOT = tmp_path
    (tmp_path / "staticfiles.json").touch()
    monkeypatch.setattr(checks, "close_connections", lambda: None)  # The test's transaction needs its own.
    user = UserFactory(password=make_password(DEMO_PASSWORD))
    for _ in range(2):  # The second start remembers what the first has tried.
        with pytest.raises(SystemExit, match="3"):
            checks.refuse_unsafe_start()
        [line] = capsys.readouterr().err.splitlines()
        assert ("見本のパスワード" in line, user.username in line) == (True, True)
    assert checks.check_settings() == []  # The commands still run, for one of them changes the password.
    user.set_password("another-password-than-the-papers-print")
    user.save(update_fields=["password"])
    assert list(checks.installation_refusals()) == []


@pytest.fixture(scope="module")
def collected(tmp_path_factory: pytest.TempPathFactory) -> dict[str, str]:
    """A production environment whose static files are collected."""
    variables = {
        "SECRET_KEY": SECRET_KEY,
        "CASE_KEYS": CASE_KEYS,
        "HISTORY_KEY": HISTORY_KEY,
        "ALLOWED_HOSTS": "ward.example",
        "VAR_DIR": str(tmp_path_factory.mktemp("var")),
        "PROXY_SSL_HEADER": "X-Forwarded-Proto",
        "METRICS_HOSTS": "127.0.0.1",
    }
    environment = production(**variables)
    done = run("manage.py", "collectstatic", "--noinput", "--verbosity=0", environment=environment)
    assert done.returncode == 0, done.stderr
    return environment


@pytest.fixture
def demo_ward(collected: dict[str, str]) -> dict[str, str]:
    """The same with a database that, beside the one of the tests, holds the demo ward."""
    url = os.environ["DATABASE_URL"]
    name = f"production_{os.environ.get('PYTEST_XDIST_WORKER', 'alone')}"
    with psycopg.connect(url, autocommit=True) as connection:
        connection.execute(f"CREATE DATABASE {name} TEMPLATE {migrated.template()}")
    environment = collected | {"DATABASE_URL": url.replace("@/ward?", f"@/{name}?")}
    done = run("manage.py", "load_demo", "--papers-only", environment=environment)
    assert done.returncode == 0, done.stderr
    return environment


CHANGE_PASSWORDS = """
from django.contrib.auth.hashers import make_password
from nerima_core.organization.models import User
password = make_password("another-password-than-the-papers-print")  # slow on purpose: one for all
for user in User.objects.all():
    user.password = password
    user.save(update_fields=["password"])
"""


END_THE_OTHERS = """
SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()
"""


def asked(ward: http.client.HTTPConnection, address: str, headers: Mapping[str, str] = {"Host": "ward.example"}) -> str:
    """The text that a machine of the ward is answered, or a browser."""
    ward.request("GET", address, headers=headers)
    return ward.getresponse().read().decode()


@contextmanager
def no_database(environment: dict[str, str]) -> Iterator[None]:
    """Its server answers the ward no more, until the block ends."""
    name = urlsplit(environment["DATABASE_URL"]).path.strip("/")
    with psycopg.connect(os.environ["DATABASE_URL"], autocommit=True) as server:
        server.execute(f"ALTER DATABASE {name} ALLOW_CONNECTIONS false")
        server.execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = %s", [name])
        yield
        server.execute(f"ALTER DATABASE {name} ALLOW_CONNECTIONS true")


@pytest.mark.sweep
@on_the_wards_engine
def test_the_ward_is_served_over_https_and_outlasts_its_database(demo_ward):
    changed = run("manage.py", "shell", "-c", CHANGE_PASSWORDS, environment=demo_ward)
    assert changed.returncode == 0, changed.stderr

    with served(demo_ward) as ward:
        ward.request("GET", "/login/", headers={"Host": "ward.example"})
        redirected = ward.getresponse()
        redirected.read()
        assert (redirected.status, redirected.headers["Location"]) == (301, "https://ward.example/login/")

        ward.request("GET", "/login/", headers=HTTPS)
        page = ward.getresponse()
        page.read()
        assert page.status == 200
        assert page.headers["Strict-Transport-Security"] == "max-age=31536000"
        cookie = page.headers["Set-Cookie"]
        assert (cookie.startswith("__Host-csrftoken="), "Secure" in cookie, "SameSite=Lax" in cookie) == (True,) * 3

        ward.request("GET", "/login/", headers={**HTTPS, "Host": "elsewhere.example"})
        stranger = ward.getresponse()
        stranger.read()
        assert stranger.status == 400

        assert asked(ward, "/health/ready") == "ready\n"  # so the worker is there, too
        with psycopg.connect(demo_ward["DATABASE_URL"], autocommit=True) as database:
            database.execute(END_THE_OTHERS)  # as a restart of it would
        for _ in range(8):  # whichever of the two processes answers, it finds the database and tells what both counted
            assert 'ward_requests_total{page="login",status="200"} 1.0' in asked(ward, "/metrics")

        with no_database(demo_ward):
            assert "データベースが一時的に停止しています" in asked(ward, "/public/", HTTPS)
        assert "データベース" not in asked(ward, "/public/", HTTPS)  # back by itself, at the first request


@pytest.mark.sweep
@on_the_wards_engine
def test_collected_files_carry_names_that_follow_from_their_content_and_lie_there_compressed(collected):
    static = Path(collected["VAR_DIR"]) / "static"
    names = json.loads((static / "staticfiles.json").read_text(encoding="utf-8"))["paths"]
    texts = {name: served for name, served in names.items() if name.endswith((".css", ".js"))}
    assert texts
    assert all(re.search(r"\.[0-9a-f]{12}\.(css|js)$", served) for served in texts.values())
    assert [served for served in texts.values() if not (static / f"{served}.gz").is_file()] == []


@once
def test_an_empty_database_in_the_folder_of_a_ward_that_was_used_is_not_made_a_new_ward(tmp_path):
    (tmp_path / "last-backup").touch()
    keys = {"SECRET_KEY": SECRET_KEY, "CASE_KEYS": CASE_KEYS, "HISTORY_KEY": HISTORY_KEY}
    environment = production(**keys, ALLOWED_HOSTS="ward.example", VAR_DIR=str(tmp_path))
    done = run("-m", "nerima_privacy.serve", environment=environment)
    assert (done.returncode, "bin/manage restore でバックアップから復元" in done.stderr) == (3, True), done.stderr


@once
def test_a_restore_refuses_wrong_settings_before_it_opens_the_backup(tmp_path):
    done = run("manage.py", "restore", "none", "--identity", "none", environment=production(VAR_DIR=str(tmp_path)))
    assert (done.returncode, "CASE_KEYS を設定してください" in done.stderr) == (1, True), done.stderr
