"""控え: what was backed up comes back whole, for who has the key, and only into an empty place."""

import errno
import os
import re
import resource
import signal
import sqlite3
import subprocess
from contextlib import closing, contextmanager
from dataclasses import replace
from io import StringIO
from pathlib import Path

import boto3
import pytest
from cryptography.fernet import Fernet
from django.conf import settings
from django.core.management import CommandError, call_command
from django.db import connection, transaction
from django.db.migrations.recorder import MigrationRecorder
from django.test import override_settings
from django.utils import timezone

from nerima_core.files.kinds import FileType
from nerima_core.files.models import StoredFile
from nerima_core.files.services import discard, store
from nerima_core.files.storage import place_of
from nerima_core.files.storage import store as storage
from nerima_core.history import signing, triggers
from nerima_core.history.anchors import Anchor
from nerima_core.history.casekeys import CaseKey
from nerima_core.history.links import Link
from nerima_core.history.write_context import SYSTEM
from nerima_privacy.operations.backups import archives, databases
from nerima_privacy.operations.backups.errors import Damaged
from nerima_privacy.settings import checks
from registry.records.papers import attaching
from tests import buckets
from tests.elsewhere import DATABASE, another_machine, manage
from tests.files.conftest import SAMPLES
from tests.organization.factories import OrganFactory

pytestmark = pytest.mark.django_db(transaction=True)
PICTURE = SAMPLES[FileType.PNG]


@pytest.fixture(scope="module")
def key(tmp_path_factory):
    """A key of age: the file with the private half, and the public half."""
    path = tmp_path_factory.mktemp("keys") / "key.txt"
    done = subprocess.run(["age-keygen", "-o", path], capture_output=True, text=True, check=True)
    return path, re.search(r"age1\w+", done.stderr)[0]


@pytest.fixture
def ward():
    """Something in the registers and something in the store."""
    OrganFactory(name="区長")
    return store("はじめの画面.png", PICTURE, purpose=attaching.PURPOSE, actor=SYSTEM)


@pytest.fixture
def elsewhere(tmp_path):
    with another_machine(tmp_path / "var") as place:
        yield place


@contextmanager
def at(place):
    """This process works on the database and in the folder of that machine."""
    folder, own = Path(place["VAR_DIR"]), connection.settings_dict["NAME"]
    files = {"BACKEND": "nerima_core.files.storage.DigestStorage", "OPTIONS": {"location": folder / "files"}}
    connection.close()
    connection.settings_dict["NAME"] = DATABASE if connection.vendor == "postgresql" else folder / "test.sqlite3"
    try:
        with override_settings(VAR_DIR=folder, STORAGES={**settings.STORAGES, "files": files}):
            yield
    finally:
        connection.close()
        connection.settings_dict["NAME"] = own


def refusal_at(place, backup, identity):
    """The words with which that machine refuses to restore."""
    with at(place), pytest.raises(CommandError, match="バックアップを復元できませんでした") as refusal:
        call_command("restore", backup, identity=identity)
    assert refusal.value.returncode == 1
    return str(refusal.value)


@pytest.mark.postgresql_sweep
def test_a_ward_comes_back_whole_where_its_public_key_is_known_and_over_nothing_that_stands(
    ward, key, elsewhere, settings, tmp_path
):
    private, public = key
    usual_key = settings.HISTORY_KEY  # which the other machine has
    settings.HISTORY_PUBLIC_KEYS = [signing.public_key()]
    settings.HISTORY_KEY = signing.new_key()
    CaseKey.objects.create()
    settings.CASE_KEYS = [Fernet.generate_key().decode()]  # which the other machine has not
    CaseKey.objects.create()
    folder = tmp_path / "backups"
    folder.mkdir()
    call_command("backup", folder, to=[public], keep=3)
    (made,) = folder.iterdir()
    assert b"SQLite" not in made.read_bytes()
    with override_settings(HISTORY_KEY=usual_key, HISTORY_PUBLIC_KEYS=[]):
        assert "HISTORY_PUBLIC_KEYS" in refusal_at(elsewhere, made, private)
    elsewhere["HISTORY_PUBLIC_KEYS"] = signing.public_key()
    status, said, complaint = manage(elsewhere, "restore", made, "--identity", private)
    assert (status, "異常なし" in said) == (0, True), said + complaint
    assert "案件の鍵のうち1件を開けません" in said
    with override_settings(LAST_BACKUP=Path(elsewhere["VAR_DIR"]) / "last-backup"):
        assert f"{timezone.localtime(archives.last_made()):%Y%m%d-%H%M%S}" in made.name
    assert "空ではありません" in refusal_at(elsewhere, made, private)
    with at(elsewhere):
        assert [*StoredFile.objects.values_list("name", "digest")] == [(ward.name, ward.digest)]
    assert StoredFile.objects.count() == 1


def test_a_restore_says_how_to_hand_over_a_file_that_it_cannot_read_and_names_a_wrong_key(key, elsewhere, tmp_path):
    backup = tmp_path / "ward.age"
    assert "install --owner" in refusal_at(elsewhere, backup, key[0])
    subprocess.run(["age", "--recipient", key[1], "--output", backup], input=b"mihon", check=True)
    assert "--identity - <" in refusal_at(elsewhere, backup, tmp_path / "missing")
    assert "この秘密鍵では" in refusal_at(elsewhere, backup, settings.BASE_DIR / "tests/upgrade/key.txt")


def test_a_missing_folder_is_named(key, tmp_path):
    with pytest.raises(CommandError, match="nowhere がありません"):
        call_command("backup", tmp_path / "nowhere", to=[key[1]])


@pytest.mark.only_on("postgresql")
@pytest.mark.sweep
def test_files_in_a_bucket_are_backed_up_and_come_back_in_another(settings, key, elsewhere, tmp_path):
    private, public = key
    in_bucket = {"BACKEND": "nerima_core.files.bucket.BucketStorage", "OPTIONS": {"bucket_name": "ward"}}
    settings.STORAGES = {**settings.STORAGES, "files": in_bucket}
    with buckets.served("ward", "restored") as variables:
        kept = store("はじめの画面.png", PICTURE, purpose=attaching.PURPOSE, actor=SYSTEM)
        call_command("backup", tmp_path, to=[public])
        (made,) = tmp_path.glob("*.age")
        place = elsewhere | variables | {"FILES_BUCKET": "restored"}
        status, said, complaint = manage(place, "restore", made, "--identity", private)
        assert (status, "異常なし" in said) == (0, True), said + complaint
        restored = boto3.resource("s3").Object("restored", place_of(kept.digest)).get()
        assert restored["Body"].read() == PICTURE
        boto3.resource("s3").Object("ward", place_of(kept.digest)).delete()
        with pytest.raises(CommandError, match=f"{kept.name}（files/{place_of(kept.digest)}）"):
            call_command("backup", tmp_path, to=[public], keep=1)
        assert made.exists()


@pytest.mark.both_engines
def test_a_lost_or_altered_content_is_named_and_no_whole_backup_goes(ward, key, settings, tmp_path):
    settings.LAST_BACKUP = tmp_path / "last-backup"
    altered, destroyed = (
        store(name, SAMPLES[kind], purpose=attaching.PURPOSE, actor=SYSTEM)
        for name, kind in (("変わる.jpg", FileType.JPEG), ("廃棄する.pdf", FileType.PDF))
    )
    with transaction.atomic():
        discard(StoredFile.objects.filter(pk=destroyed.pk), action="discard_file", actor=SYSTEM, at=timezone.now())
    storage().delete(place_of(ward.digest))
    with open(storage().path(place_of(altered.digest)), "ab") as content:
        content.write(b" ")
    earlier = tmp_path / "ward-20260101-030000.tar.gz.age"
    earlier.write_text("whole")
    lacking = tmp_path / "ward-20260102-030000-lacking.tar.gz.age"
    lacking.write_text("of the night before")
    with pytest.raises(CommandError, match="2件") as refusal:
        call_command("backup", tmp_path, to=[key[1]], keep=1)
    assert all(file.name in str(refusal.value) for file in (ward, altered))
    assert len([*tmp_path.glob("*.age")]) == 2
    assert (earlier.exists(), lacking.exists()) == (True, False)
    assert archives.last_made() is None


def test_a_backup_of_a_later_version_is_not_restored_and_names_that_version(key, elsewhere, monkeypatch, tmp_path):
    monkeypatch.setattr(archives, "_program", lambda: "nerima-privacy-20990101-abcdef0")
    later = MigrationRecorder(connection)
    later.record_applied("records", "9999_of_a_later_version")
    try:
        call_command("backup", tmp_path, to=[key[1]])
    finally:
        later.record_unapplied("records", "9999_of_a_later_version")
    assert "nerima-privacy-20990101-abcdef0" in refusal_at(elsewhere, *tmp_path.glob("*.age"), key[0])


def test_a_restored_trail_that_ends_before_its_anchor_fails_the_restore(key, elsewhere, monkeypatch, tmp_path):
    OrganFactory(name="区長")
    anchor = Anchor.now(timezone.now())
    monkeypatch.setattr(Anchor, "now", lambda at: replace(anchor, count=anchor.count + 1))
    call_command("backup", tmp_path, to=[key[1]])
    said = StringIO()
    with at(elsewhere), pytest.raises(SystemExit, match="1"):
        call_command("restore", *tmp_path.glob("*.age"), identity=key[0], stdout=said)
    assert "履歴の末尾が削除されている" in said.getvalue()


def test_only_the_owner_of_the_folder_restores_into_it(key, monkeypatch, settings, tmp_path):
    settings.VAR_DIR = tmp_path
    monkeypatch.setattr(os, "geteuid", lambda: tmp_path.stat().st_uid + 1)
    with pytest.raises(CommandError, match=f"{tmp_path.owner()} として実行してください"):
        call_command("restore", tmp_path / "none", identity=key[0])


def test_without_the_key_or_the_file_nothing_is_restored(ward, key, elsewhere, tmp_path):
    private, public = key
    folder = tmp_path / "backups"
    folder.mkdir()
    call_command("backup", folder, to=[public])
    (made,) = folder.iterdir()
    other = tmp_path / "other.txt"
    subprocess.run(["age-keygen", "-o", other], capture_output=True, check=True)
    cut = tmp_path / "cut.age"
    cut.write_bytes(made.read_bytes()[:-5000])
    for file, identity in ((made, other), (cut, private), (tmp_path / "none", private)):
        refusal_at(elsewhere, file, identity)


def test_a_wrong_key_leaves_no_half_of_a_file_and_old_ones_go(ward, key, tmp_path):
    with pytest.raises(CommandError, match="age"):
        call_command("backup", tmp_path, to=["age1wrong"])
    assert list(tmp_path.iterdir()) == []
    for day in range(1, 5):
        (tmp_path / f"ward-2026010{day}-030000.tar.gz.age").write_text("old")
    call_command("backup", tmp_path, to=[key[1]], keep=2)
    assert sorted(path.name for path in tmp_path.iterdir())[0].startswith("ward-20260104")


@pytest.mark.both_engines
def test_a_full_disk_ends_a_backup_in_words_and_the_earlier_ones_stay(ward, key, tmp_path):
    earlier = tmp_path / "ward-20260101-030000.tar.gz.age"
    earlier.write_text("old")
    room = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (4096, room[1]))  # no file may grow further
    try:
        with pytest.raises(CommandError, match="バックアップを作成できませんでした"):
            call_command("backup", tmp_path, to=[key[1]], keep=1)
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, room)
    assert list(tmp_path.iterdir()) == [earlier]


def test_a_stopped_backup_leaves_nothing_open_and_the_next_removes_what_a_killed_one_left(
    ward, key, settings, tmp_path, monkeypatch
):
    settings.VAR_DIR = tmp_path
    (tmp_path / "backup-in-hand-killed").mkdir()
    (tmp_path / "ward-20260101-030000.tar.gz.unfinished").touch()
    (tmp_path / "backup-key.txt").touch()
    monkeypatch.setattr(archives, "holds", lambda *_: signal.raise_signal(signal.SIGTERM))  # the database lies open
    with pytest.raises(SystemExit, match="143"):
        call_command("backup", tmp_path, to=[key[1]])
    assert [path.name for path in tmp_path.iterdir()] == ["backup-key.txt"]


@pytest.mark.only_on("sqlite")
def test_a_damaged_database_is_neither_backed_up_nor_restored_and_pushes_no_backup_out(key, tmp_path, monkeypatch):
    damaged, earlier = tmp_path / "damaged", tmp_path / "ward-20260101-030000.tar.gz.age"
    earlier.write_text("whole")
    databases.copy_to(damaged)
    with closing(sqlite3.connect(damaged)) as copy:
        where = "SELECT rootpage, page_size FROM sqlite_master, pragma_page_size WHERE name = 'history_casekey'"
        page, size = copy.execute(where).fetchone()
    with damaged.open("r+b") as file:
        file.seek((page - 1) * size)
        file.write(bytes(size))
    monkeypatch.setattr(databases, "_file", lambda: str(damaged))
    with pytest.raises(CommandError, match="破損しています"):
        call_command("backup", tmp_path, to=[key[1]], keep=1)
    assert [*tmp_path.glob("*.age")] == [earlier]
    with pytest.raises(Damaged):
        databases.load_from(damaged)


@pytest.mark.only_on("postgresql")
def test_an_address_without_a_host_is_understood_and_its_password_stands_in_no_call(settings, tmp_path, monkeypatch):
    calls, run = [], subprocess.run
    monkeypatch.setattr(subprocess, "run", lambda call, **more: calls.append((call, more)) or run(call, **more))
    place = connection.settings_dict
    settings.DATABASE_URL = f"postgresql:///ward?host={place['HOST']}&user={place['USER']}&password=aikotoba"
    databases.copy_to(tmp_path / "copy")
    assert [call for call, _ in calls if "aikotoba" in " ".join(call)] == []
    [dump] = [more for call, more in calls if "--version" not in call]
    assert dump["env"]["PGPASSWORD"] == "aikotoba"
    assert b"history_casekey" in (tmp_path / "copy").read_bytes()


@pytest.mark.sweep
@pytest.mark.both_engines
def test_a_backup_that_proves_itself_in_a_rehearsal_is_whole(ward, key, settings, tmp_path):
    settings.VAR_DIR = tmp_path
    call_command("backup", tmp_path, to=[key[1]], keep=1, rehearse=True)
    (whole,) = tmp_path.iterdir()
    assert archives.LACKING not in whole.name


@pytest.mark.sweep
def test_a_backup_that_does_not_prove_itself_in_a_rehearsal_pushes_no_whole_one_out(ward, key, settings, tmp_path):
    settings.VAR_DIR = tmp_path
    whole = archives.write(tmp_path, [key[1]], timezone.localtime())
    with transaction.atomic():
        standing = triggers.drop(connection)
        connection.cursor().execute("DELETE FROM history_link WHERE sequence = %s", [Link.objects.earliest("pk").pk])
        triggers.install(connection, standing)
    with pytest.raises(CommandError, match=r"-lacking.*試験的な復元で.*2件の異常"):
        call_command("backup", tmp_path, to=[key[1]], keep=1, rehearse=True)
    assert (whole.exists(), len([*tmp_path.iterdir()])) == (True, 2)


def test_after_the_clock_was_set_back_the_backup_just_made_is_the_one_that_stays(key, tmp_path):
    (tmp_path / "ward-20990101-030000.tar.gz.age").write_text("made before the clock was set back")
    made = archives.write(tmp_path, [key[1]], timezone.localtime(), keep=1)
    assert [*tmp_path.iterdir()] == [made]


@pytest.mark.only_on("sqlite")
def test_a_restore_that_ran_out_of_room_can_be_made_again(ward, key, settings, monkeypatch, tmp_path):
    made = archives.write(tmp_path, [key[1]], timezone.localtime())
    empty = {"BACKEND": "nerima_core.files.storage.DigestStorage", "OPTIONS": {"location": tmp_path / "files"}}
    settings.STORAGES = {**settings.STORAGES, "files": empty}
    monkeypatch.setattr(databases, "require_empty", lambda: None)
    monkeypatch.setattr(databases, "_file", lambda: str(tmp_path / "restored"))

    def no_room(path):
        raise OSError(errno.ENOSPC, "No space left on device")

    with monkeypatch.context() as full:
        full.setattr(databases, "load_from", no_room)
        with pytest.raises(OSError, match="No space"):
            archives.read(made, key[0])
    archives.read(made, key[0])
    assert storage().exists(place_of(ward.digest))


@pytest.mark.only_on("postgresql")
def test_the_port_of_the_machines_only_cluster_is_not_taken_for_that_of_the_database(tmp_path, monkeypatch):
    version = connection.pg_version // 10_000
    (tmp_path / f"{version}/main").mkdir(parents=True)
    (tmp_path / f"{version}/main/postgresql.conf").write_text(f"port = 5433\nunix_socket_directories = '{tmp_path}'\n")
    monkeypatch.setenv("PG_CLUSTER_CONF_ROOT", str(tmp_path))  # where Debian's pg_dump looks for clusters
    monkeypatch.delenv("PGHOST", raising=False)
    databases.copy_to(tmp_path / "copy")
    assert b"history_casekey" in (tmp_path / "copy").read_bytes()


@pytest.mark.only_on("postgresql")
@pytest.mark.parametrize("encoding", ["SQL_ASCII", "EUC_JP"])
def test_a_database_that_is_not_utf8_is_refused_in_words(encoding, key, elsewhere, tmp_path, capsys):
    with connection.cursor() as cursor:
        cursor.execute(f"DROP DATABASE {DATABASE}")
        cursor.execute(f"CREATE DATABASE {DATABASE} TEMPLATE template0 LOCALE 'C' ENCODING '{encoding}'")
    words = f"文字コードが {encoding} です"
    assert words in refusal_at(elsewhere, tmp_path / "none", key[0])
    with at(elsewhere):
        with pytest.raises(CommandError, match=words):
            call_command("backup", tmp_path, to=[key[1]])
        with pytest.raises(CommandError, match=words):
            call_command("migrate", verbosity=0, skip_checks=False)
        with pytest.raises(SystemExit):
            checks.refuse_wrong_database()
    assert words in capsys.readouterr().err
