"""A program that follows the user documents keeps working. documented.toml has what they show."""

import csv
import json
import os
import re
import subprocess
import sys
import tomllib
from contextlib import suppress
from io import StringIO
from pathlib import Path

import pytest
from django.conf import settings
from django.core.management import CommandError, call_command, get_commands, load_command_class
from django.db import connection
from django.urls import reverse
from django.utils import timezone

from nerima_core.exchange import registers
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from oversight.audits.services.trail_checks import check_trail
from tests.ending import end_transaction
from tests.files.redaction_engine.pages import pdf
from tests.organization.factories import DepartmentFactory, person
from tests.wards import add_samples, copy_ward

DOCUMENTED = tomllib.loads(Path(__file__).with_name("documented.toml").read_text())
PRINT_SETTINGS = """
import json, nerima_privacy.settings.production as production
print(json.dumps({name: value for name, value in vars(production).items() if name.isupper()}, default=str))
"""


def output_of(*call):
    output = StringIO()
    with suppress(SystemExit):  # an exit status that tells of findings
        call_command(*call, stdout=output)
    return json.loads(output.getvalue())


def keys_at(value, path):
    """Return the keys that every object at the dotted path has. A list stands for its members."""
    objects = [value]
    for name in ["", *filter(None, path.split("."))]:
        found = [one[name] for one in objects] if name else objects
        objects = [member for one in found for member in (one if isinstance(one, list) else [one])]
    return set.intersection(*map(set, objects))


def headings_of(response):
    assert response.status_code == 200
    return next(csv.reader(StringIO(response.getvalue().decode("utf-8-sig"))))


def assert_in_order(documented, headings):
    """A release may add columns."""
    assert [heading for heading in headings if heading in documented.split()] == documented.split()


def test_commands_take_their_flags():
    for call in DOCUMENTED["calls"]:
        name = call.split()[0]
        parser = load_command_class(get_commands()[name], name).create_parser("manage", name)
        choices = re.search(r"\{(.+)\}|$", call)
        for choice in (choices[1] or "").split(","):
            try:
                parser.parse_args(call.replace(choices[0], choice).split()[1:])
            except CommandError as refusal:
                pytest.fail(f"{call}: {refusal}")


def test_scripts_offer_their_options():
    for name in ("manage", "backup", "restore", "nerima-privacy", "with-postgresql"):
        assert os.access(settings.BASE_DIR / "bin" / name, os.X_OK), name
    for call, options in DOCUMENTED["scripts"].items():
        words = [sys.executable if word == "python" else word for word in call.split()]
        done = subprocess.run(words, cwd=settings.BASE_DIR, capture_output=True, text=True, check=False)
        assert [option for option in options.split() if option not in done.stdout + done.stderr] == [], call


def test_the_production_settings_read_the_variables(tmp_path):
    texts = {name: f"<{name}>" for name in DOCUMENTED["text_variables"].split()}
    texts |= {"VAR_DIR": str(tmp_path)}
    others = {name: value for name, (value, _, _) in DOCUMENTED["variables"].items()}
    database = {"DATABASE_URL": f"sqlite:///{tmp_path}/mihon.sqlite3"}

    def read(variables):
        call = [sys.executable, "-c", PRINT_SETTINGS]
        return json.loads(subprocess.check_output(call, cwd=settings.BASE_DIR, env=variables))

    found = read(texts | others | database)
    found |= {f"MAIL_SERVER.{key}": value for key, value in found["MAIL_SERVER"].items()}
    assert [name for name, text in texts.items() if text not in str(found)] == []
    assert [name for name, (_, setting, value) in DOCUMENTED["variables"].items() if found[setting] != value] == []
    assert found["DATABASES"]["default"]["NAME"] == f"{tmp_path}/mihon.sqlite3"
    assert found["WSGI_APPLICATION"] == "nerima_privacy.wsgi.application"
    assert read(texts | {"EMAIL_USE_SSL": "true"})["MAIL_SERVER"]["port"] == 465
    assert read(texts)["MAIL_SERVER"]["use_tls"] is True  # because there is a password


@pytest.mark.django_db
def test_doctor_and_verify_history_answer_in_json(settings, tmp_path):
    settings.VAR_DIR = tmp_path
    diagnosis = output_of("doctor", "--format", "json")
    assert keys_at(diagnosis, ".") >= {"version", "checks"}
    assert keys_at(diagnosis, "checks") >= {"code", "subject", "state", "messages"}
    assert {check["state"] for check in diagnosis["checks"]} <= {"ok", "warning", "error", "skipped"}
    department = DepartmentFactory()
    end_transaction()
    with connection.cursor() as cursor:
        cursor.execute("UPDATE organization_department SET name = '履歴にない課' WHERE id = %s", [department.pk])
    verification = output_of("verify_history", "--format", "json")
    assert keys_at(verification, ".") >= {"rows", "broken"}
    assert keys_at(verification, "broken") >= {"model", "row", "what"}


@pytest.mark.django_db
def test_monitoring_finds_its_urls_and_metrics(client, settings, tmp_path):
    settings.HISTORY_ANCHOR = tmp_path / "anchor.txt"
    check_trail(in_full=True, actor=SYSTEM, begun_at=timezone.now())  # before the first, no faults are given
    settings.METRICS_HOSTS = ["127.0.0.1"]
    assert client.get("/health/ready").status_code in (200, 503)  # no worker runs here
    served = client.get("/metrics").text
    assert [name for name in DOCUMENTED["metrics"].split() if f"# TYPE {name} " not in served] == []


@pytest.mark.django_db
def test_registers_import_and_export_their_headings(client, tmp_path):
    client.force_login(person(Role.OFFICE))
    table = tmp_path / "table.csv"
    for code, documented in DOCUMENTED["register_headings"].items():
        headings = documented.split()
        table.write_text(f"{','.join(headings)}\n{','.join(['見本'] * len(headings))}\n")
        assert output_of("import_register", code, table, "--dry-run", "--format", "json")["left_aside"] == [], code
        if code != "attendance":  # which is only imported
            exported = client.get(reverse(registers.get(code).list_url), {"export": "csv-utf8", "items": "all"})
            assert_in_order(documented, headings_of(exported))
    for code, documented in DOCUMENTED["list_headings"].items():
        exported = client.get(reverse(registers.get(code).list_url), {"export": "csv-utf8"})
        assert_in_order(documented, headings_of(exported))


@pytest.mark.django_db
def test_an_import_names_the_encoding_of_its_file(tmp_path):
    table = tmp_path / "table.csv"
    for codec, documented in DOCUMENTED["encodings"].items():
        table.write_bytes("名称,住所,備考\n見本株式会社,見本市見本町一丁目,これは見本の相手方です。\n".encode(codec))
        answer = output_of("import_register", "partners", table, "--dry-run", "--format", "json")
        assert (answer["encoding"], answer["read"][0]["values"]["名称"]) == (documented, "見本株式会社")


def check_public_files(client, places):
    for url in DOCUMENTED["public_urls"].format(**places).split():
        assert client.get(url).status_code == 200, url
    for path, documented in DOCUMENTED["public_headings"].items():
        assert_in_order(documented, headings_of(client.get(f"/public/{path.format(**places)}")))
    known = client.get("/public/files.json")["ETag"]
    assert client.get("/public/files.json", headers={"If-None-Match": known}).status_code == 304


def check_json_keys(client, places):
    for source, objects in DOCUMENTED["json"].items():
        words = [word.format(**places) for word in source.split()]
        answer = client.get(*words).json() if source.startswith("/") else output_of(*words)
        for path, keys in objects.items():
            assert set(keys.split()) - keys_at(answer, path) == set(), (source, path)


def check_list_parameters(client):
    def rows(query):
        return client.get(f"/proposals/?format=json&{query}").json()["rows"]

    client.force_login(person(Role.OFFICE))
    whole = client.get("/proposals/?format=json").json()
    assert keys_at(whole, ".") >= {"title", "as_of", "conditions", "count", "columns", "rows"}
    assert keys_at(whole, "conditions") >= {"label", "text"}
    assert_in_order("件名 所管課 記録票 提出日 状態 注意事項", whole["columns"])
    assert rows("f.件名.has=委託") == [row for row in whole["rows"] if "委託" in row["件名"]] != []
    assert rows("f.提出日.empty=1") == [row for row in whole["rows"] if not row["提出日"]] != []
    assert rows("f.提出日=2021") == rows("f.提出日.from=R3.4&f.提出日.to=令和3年度") != []
    assert 0 < len(rows("f.状態=下書き")) < len(rows("f.状態=下書き&f.状態=課長承認待ち")) < whole["count"]
    assert rows("sort=提出日")[0]["提出日"] != rows("sort=-提出日")[0]["提出日"]
    assert list(rows("columns=件名&columns=提出年度")[0]) == ["件名", "提出年度"]
    assert "集計" in client.get("/proposals/?tally=所管課").text
    assert client.get("/proposals/?export=xlsx").getvalue().startswith(b"PK")
    assert "件名".encode("cp932") in client.get("/proposals/?export=csv-cp932&f.提出日.empty=1").getvalue()
    refused = client.get("/proposals/?format=json&f.ない列=1")
    assert (refused.status_code, list(refused.json())) == (400, ["errors"])
    activities = client.get("/activities/?format=json&f.部=区民部&columns=部").json()["rows"]
    assert {row["部"] for row in activities} == {"区民部"}
    assert "rows" in client.get("/activities/?format=json&state=coming").json()
    assert client.get("/activities/status/?year=2022").status_code == 200
    client.force_login(person(Role.AUDITOR))
    changes = client.get("/audits/changes/?register=records.linkageversion&who=システム&export=csv-utf8")
    documented = "番号 日時 操作者 所属 操作 台帳 対象 変更の内容 理由・取込みのファイル 変更の内容（表示用）"
    assert_in_order(documented, headings_of(changes))


@pytest.mark.django_db
def test_the_demo_ward_answers_as_documented(client, settings, tmp_path):
    """One test, because each would pay for the ward."""
    settings.HISTORY_ANCHOR = tmp_path / "anchor.txt"
    copy_ward("nerima")
    add_samples()
    places = {
        "minutes": settings.BASE_DIR / "fixtures/demo/minutes-2013-01-17.txt",
        "table": tmp_path / "departments.csv",
        "pdf": tmp_path / "見本",
        "year": re.search(r"/public/reports/(\d+)/", client.get("/public/reports/").text)[1],
    }
    for register in ("files", "activities", "incidents"):
        places[register] = client.get(f"/public/{register}.json").json()["entries"][0]["id"]
    places["table"].write_text("コード,名称,段階,上位の組織,設置日\n,見本課,不明な段階,,\n")
    places["pdf"].write_bytes(pdf('<p>電話は090-0123-4567です。</p><p style="color: white">見えない文字</p>'))
    check_public_files(client, places)
    check_json_keys(client, places)
    check_list_parameters(client)
