"""すべての書き出し: whoever leaves takes every row and file along, can read them, and carries no secret out."""

import csv
import json
import subprocess
from io import StringIO
from pathlib import Path
from zipfile import ZipFile

import pytest
from django.apps import apps
from django.core.management import CommandError, call_command
from django.db.models import JSONField, QuerySet

from nerima_core.common.tables.formula_escaping import unescape_formula
from nerima_core.files.kinds import FileType
from nerima_core.files.services import store
from nerima_core.files.storage import place_of
from nerima_core.files.storage import store as storage
from nerima_core.history.links import Link
from nerima_core.history.sealed import SealedField
from nerima_core.history.write_context import SYSTEM
from nerima_privacy.operations.leaving.tables import LEFT_OUT
from registry.records.papers import attaching
from tests.disclosures.factories import PERSON, SUBJECT, received
from tests.files.conftest import SAMPLES
from tests.layers import own_apps
from tests.organization.factories import DepartmentFactory, OrganFactory, UserFactory
from tests.unzipping import modes_in, unzip
from tests.wards import shared

pytestmark = pytest.mark.django_db
PICTURE = SAMPLES[FileType.PNG]
HASH = "argon2$the-hash-of-a-password"


def ward():
    """A ward with a person, a request, a file, and a name that a spreadsheet would calculate."""
    UserFactory(password=HASH)
    DepartmentFactory(name="=1+1", parent=OrganFactory(name="「区長」,\n'改行'"))
    received()
    return store("はじめの画面.png", PICTURE, purpose=attaching.PURPOSE, actor=SYSTEM)


def exported(folder, *options):
    """The parts of the archive by their names."""
    path = folder / "ward.zip"
    call_command("export_all", path, *options, stdout=StringIO())
    assert [one.name for one in folder.iterdir()] == ["ward.zip"]
    with ZipFile(path) as archive:
        return {name: archive.read(name) for name in archive.namelist()}


_rows, stored = shared(ward)


@pytest.fixture(scope="module")
def parts(tmp_path_factory):
    """Of that ward's export without any option."""
    return exported(tmp_path_factory.mktemp("export"))


def rows_of(part):
    """A table as another program reads it, by what はじめに.txt says."""
    read = csv.DictReader(StringIO(part.decode("utf-8-sig"), newline=""))
    return [{name: unescape_formula(cell) for name, cell in row.items()} for row in read]


def value_of(field, cell):
    """What a cell says, in the terms of its column."""
    if cell == "" and field.null:
        return None
    kind = field.target_field if field.is_relation else field
    return json.loads(cell) if isinstance(kind, JSONField) else kind.to_python(cell)


def ours():
    """Every table of the project's own applications but those that are left out with a reason."""
    own = {app.label for app in own_apps()}
    models = apps.get_models(include_auto_created=True)
    return [m for m in models if m._meta.app_label in own and m._meta.label not in LEFT_OUT]


@pytest.mark.both_engines
def test_every_row_of_every_table_comes_back_from_the_files(parts):
    counts = {row["表"]: int(row["行数"]) for row in rows_of(parts["tables.csv"])}
    assert counts == {model._meta.db_table: QuerySet(model).count() for model in ours()}
    for model in ours():
        fields = [field for field in model._meta.concrete_fields if field.name != "password"]
        open_fields = [f for f in fields if not isinstance(f, SealedField) and (model, f.name) != (Link, "content")]
        read = [
            tuple(value_of(field, row[field.column]) for field in open_fields)
            for row in rows_of(parts[f"tables/{model._meta.db_table}.csv"])
        ]
        names = [field.attname for field in open_fields]
        assert read == list(QuerySet(model).order_by("pk").values_list(*names)), model


def test_the_schema_names_every_column_and_where_each_key_leads(parts):
    schema = rows_of(parts["columns.csv"])
    for name in (name for name in parts if name.startswith("tables/")):
        header = next(csv.reader(StringIO(parts[name].decode("utf-8-sig"))))
        table = Path(name).stem
        assert [row["列"] for row in schema if row["表"] == table] == header
    told = {(row["表"], row["列"]): row for row in schema}
    assert all(row["列の名称"] and row["型"] for row in schema)
    leads_to = {(row["参照先の表"], row["参照先の列"]) for row in schema if row["参照先の表"]}
    assert leads_to - set(told) == {("history_casekey", "id")}
    assert told["organization_department", "parent_id"]["参照先の表"] == "organization_department"
    assert "draft＝下書き" in told["records_proposal", "status"]["値の意味"]
    assert "health＝心身健康" in told["records_historicaloutofpurposeuseversion", "kinds"]["値の意味"]


def test_nothing_secret_leaves_but_requesters_for_who_asks_for_them(parts, tmp_path):
    secrets = [HASH, *PERSON.values(), SUBJECT, "gAAAA"]  # so begins every encrypted text
    whole = "\n".join(part.decode("utf-8", "replace") for part in parts.values())
    assert [secret for secret in secrets if secret in whole] == []
    parts = exported(tmp_path, "--open-sealed")
    for table in ("disclosures_requesteridentity", "disclosures_historicalrequesteridentity"):
        (person,) = rows_of(parts[f"tables/{table}.csv"])
        assert {name: person[name] for name in PERSON} == PERSON
    assert HASH not in "\n".join(part.decode("utf-8", "replace") for part in parts.values())


def test_files_are_there_with_checksums(parts, stored, tmp_path):
    assert parts[f"files/{stored.digest}.png"] == PICTURE
    for name, content in parts.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_bytes(content)
    checked = subprocess.run(["sha256sum", "--check", "--strict", "SHA256SUMS"], cwd=tmp_path, check=False)
    assert (checked.returncode, parts["SHA256SUMS"].count(b"\n")) == (0, len(parts) - 1)


def test_a_lost_file_is_told_and_the_archive_is_made_but_never_over_another(tmp_path):
    lost = store("失われる.jpg", SAMPLES[FileType.JPEG], purpose=attaching.PURPOSE, actor=SYSTEM)
    storage().delete(place_of(lost.digest))
    with pytest.raises(CommandError, match=lost.digest):
        call_command("export_all", tmp_path / "ward.zip", stdout=StringIO())
    assert (tmp_path / "ward.zip").exists()
    with pytest.raises(CommandError, match="既にある"):
        call_command("export_all", tmp_path / "ward.zip")


def test_the_unzipped_tables_stay_closed_to_other_users(tmp_path):
    exported(tmp_path)
    unzip((tmp_path / "ward.zip").read_bytes(), tmp_path / "out")
    assert modes_in(tmp_path / "out") == {"-rw-------", "drwx------"}
