"""`manage doctor`, the files of deploy/ for this installation, and the file of variables."""

import json
import sqlite3
import ssl
import subprocess
import sys
from functools import partial
from http.server import BaseHTTPRequestHandler, HTTPServer
from io import StringIO
from pathlib import Path
from threading import Thread

import pytest
from django.conf import settings as configured
from django.core.management import call_command
from django.db import connection

from nerima_privacy import cli
from nerima_privacy.operations.deployment import system_files, variables
from nerima_privacy.operations.deployment.system_files import NGINX, SystemFiles
from nerima_privacy.operations.diagnosis import connections, database, machine, report
from nerima_privacy.settings import checks
from tests.configuring import configure
from tests.setup.ports import free_port

FILES = SystemFiles(configured.BASE_DIR, is_installed=False)
KEY = "age1" + "q" * 58


def messages(findings):
    return "".join(one.message for one in findings)


@pytest.mark.parametrize(
    "call", [["--version"], ["manage", "--version"], ["manage", "version"], ["backup", "--version"]]
)
def test_every_command_tells_the_release(call, capsys):
    cli.main(call)
    assert capsys.readouterr().out == f"nerima-privacy {configured.RELEASE}\n"


def test_the_changelog_begins_with_this_release():
    text = (configured.BASE_DIR / "CHANGELOG.md").read_text()
    assert text.split("\n## ")[1].split()[0] == configured.RELEASE


@pytest.mark.django_db
def test_each_fault_is_named_with_its_way_out_and_the_other_checks_go_on(settings, monkeypatch, tmp_path):
    settings.VAR_DIR = tmp_path
    monkeypatch.setattr(system_files, "SYSTEM_CONFIGURATION", tmp_path)
    monkeypatch.setattr(machine.shutil, "which", lambda name: None if name == "age" else name)
    said = StringIO()
    configure(settings, "MAIL", EMAIL_HOST="127.0.0.1", EMAIL_PORT=free_port())
    with pytest.raises(SystemExit, match="1"):
        call_command("doctor", format="json", stdout=said)
    checks = {one["code"]: (one["state"], "".join(one["messages"])) for one in json.loads(said.getvalue())["checks"]}
    assert {code for code, (state, _) in checks.items() if state == "error"} == {"packages", "operation", "mail"}
    assert "apt-get install age" in checks["packages"][1]
    assert "db_worker" in checks["operation"][1]
    assert "EMAIL_PORT" in checks["mail"][1]


@pytest.mark.django_db
@pytest.mark.only_on("postgresql")
def test_roles_with_too_many_and_too_few_rights_are_named():
    assert "スーパーユーザー" in messages(database.check_roles())
    with connection.cursor() as cursor:
        cursor.execute("CREATE ROLE doctors_patient; SET LOCAL ROLE doctors_patient")
        assert "読み書きできない" in messages(database.check_roles())
        cursor.execute("RESET ROLE; GRANT pg_read_all_data, pg_write_all_data TO doctors_patient")
        cursor.execute("SET LOCAL ROLE doctors_patient")
        assert messages(database.check_roles()) == ""
        assert "表の所有者" in messages(database.check_roles(will_migrate=True))


@pytest.mark.only_on("sqlite")
@pytest.mark.django_db
def test_an_sqlite_with_the_race_on_resetting_its_wal_stops_an_upgrade_and_a_start_in_production(settings, monkeypatch):
    (check,) = [one for one in report.BEFORE_UPGRADE if one.code == "sqlite"]

    def findings(version):
        monkeypatch.setattr(sqlite3, "sqlite_version_info", version)
        return list(check.run())

    assert not findings((3, 40, 1))
    settings.REFUSE_UNSAFE_START = True
    for version in [(3, 40, 1), (3, 44, 5), (3, 46, 1), (3, 50, 6), (3, 51, 2)]:
        (finding,) = findings(version)
        assert (finding.is_warning, "3.51.3" in finding.message, "PostgreSQL" in finding.message) == (False, True, True)
    assert finding.message in checks.installation_refusals()
    assert not any(map(findings, [(3, 44, 6), (3, 50, 7), (3, 51, 3), (3, 53, 0)]))


@pytest.mark.parametrize(("status", "named"), [(301, "X-Forwarded-Proto"), (400, "ALLOWED_HOSTS"), (502, "起動")])
def test_the_proxys_answer_tells_which_header_is_missing(status, named, settings):
    class Proxy(BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_error(status)

    settings.REFUSE_UNSAFE_START, settings.ALLAUTH_TRUSTED_PROXY_COUNT = True, 1
    with HTTPServer(("127.0.0.1", 0), Proxy) as proxy:
        settings.SITE_ADDRESS = f"http://127.0.0.1:{proxy.server_port}"
        Thread(target=proxy.handle_request).start()
        assert named in messages(connections.check_proxy())


def test_an_authority_without_a_key_usage_is_named_where_python_is_strict(tmp_path, monkeypatch):
    def issue(name, *more):
        key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout", f"{name}.key"]
        call = ["openssl", "req", "-x509", *key, "-subj", f"/CN={name}", "-out", f"{name}.pem", *more]
        subprocess.run(call, cwd=tmp_path, capture_output=True, check=True)

    issue("ca")
    extensions = ["-addext", "subjectAltName=IP:127.0.0.1", "-addext", "basicConstraints=CA:FALSE"]
    issue("site", "-CA", "ca.pem", "-CAkey", "ca.key", *extensions)
    served, strict = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER), ssl.create_default_context(cafile=tmp_path / "ca.pem")
    served.load_cert_chain(tmp_path / "site.pem", tmp_path / "site.key")
    strict.verify_flags |= ssl.VERIFY_X509_STRICT  # the default from Python 3.13 on
    monkeypatch.setattr(connections, "HTTPSConnection", partial(connections.HTTPSConnection, context=strict))
    with HTTPServer(("127.0.0.1", 0), BaseHTTPRequestHandler) as server:
        server.socket = served.wrap_socket(server.socket, server_side=True)
        Thread(target=server.handle_request).start()
        said = messages(connections._sign_in_page(f"https://127.0.0.1:{server.server_port}"))
    assert all(words in said for words in ("鍵用途", "Python 3.13", "再発行")), said


def test_a_mistyped_backup_key_and_half_a_directory_are_named(settings):
    right = subprocess.check_output(
        ["age-keygen", "-y", settings.BASE_DIR / "tests/upgrade/key.txt"], text=True
    ).strip()
    assert [bool(messages(machine.check_recipient(key))) for key in (right, KEY)] == [False, True]
    settings.LDAP_SERVER = ["ldaps://127.0.0.1"]
    assert "LDAP_BASE_DN" in messages(connections.check_directory())


def test_an_installed_file_is_outdated_by_what_it_lacks_and_not_by_what_the_site_sets(tmp_path):
    (tmp_path / "nginx/conf.d").mkdir(parents=True)
    (tmp_path / "systemd/system").mkdir(parents=True)
    cli.main(["system-files", "--units-into", str(tmp_path / "systemd/system")])
    site = tmp_path / "nginx/conf.d/nerima-privacy.conf"
    site.write_text(FILES.text(NGINX, "hogo.example.jp").replace(":8000", ":8001") + "server { listen 8080; }")
    assert list(FILES.outdated(tmp_path)) == []
    site.write_text(site.read_text().replace("proxy_set_header Host $http_host;", "", 1))
    unit = tmp_path / "systemd/system/nerima-privacy-worker.service"
    unit.write_text(unit.read_text().replace("KillMode=mixed", ""))
    found = [(path, lacking) for path, _, lacking in FILES.outdated(tmp_path)]
    assert found == [(unit, ["KillMode=mixed"]), (site, ["proxy_set_header Host $http_host;"])]


def test_a_timer_may_have_its_own_hour_but_not_lack_the_time_zone(tmp_path):
    timer = tmp_path / "systemd/system/nerima-privacy-backup.timer"
    timer.parent.mkdir(parents=True)
    timer.write_text(FILES.text(timer.name).replace("03:30", "01:00"))
    assert list(FILES.outdated(tmp_path)) == []
    timer.write_text(timer.read_text().replace(" Asia/Tokyo", ""))
    assert [lacking for _, _, lacking in FILES.outdated(tmp_path)] == [["OnCalendar=… Asia/Tokyo"]]


def test_the_units_of_a_package_call_its_own_python():
    package = SystemFiles(configured.BASE_DIR, is_installed=True)
    assert f"ExecStart={sys.executable} -m nerima_privacy serve --production" in package.text("nerima-privacy.service")
    assert f"ExecStart={Path(sys.prefix)}/bin/gunicorn " in package.text("nerima-privacy-web.service")
    assert f"WorkingDirectory={configured.BASE_DIR}\n" in package.text("nerima-privacy-backup.service")


def test_new_variables_are_private_never_written_over_and_read_alike_by_a_shell(tmp_path):
    path = tmp_path / "ward.env"
    call = ["new-env", "hogo.example.jp", "--backup-key", KEY, "--output", str(path)]
    cli.main(call)
    first = variables.read(path)
    with pytest.raises(SystemExit, match="上書きしません"):
        cli.main(call)
    assert path.stat().st_mode & 0o777 == 0o600
    with path.open("a") as file:
        file.write("LDAP_BIND_DN='CN=a b,DC=jp'\n")
    shell = subprocess.check_output(["sh", "-c", f"set -a; . {path}; env"], text=True).splitlines()
    assert variables.read(path) == first | {"LDAP_BIND_DN": "CN=a b,DC=jp"}
    assert {f"{name}={value}" for name, value in variables.read(path).items()} <= set(shell)
    assert first["SECRET_KEY"] not in variables.new_text("a", backup_key=KEY, database="sqlite")
