"""稼働上の問題: the administrator and the office have it as a task and are told once; the demo stays calm."""

import os
import shutil
import socket
import subprocess
import sys
import time
from datetime import timedelta

import pytest
from django.core import mail
from django.core.management import CommandError, call_command
from django.db import connection
from django.db.migrations.recorder import MigrationRecorder
from django.urls import reverse
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from nerima_core.common import crash_markers
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices import services
from nerima_core.notices.life import signs
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.models import Notice
from nerima_core.organization import demo
from nerima_core.organization.models import MailTiming, Role, Ward
from nerima_privacy.operations.backups import archives
from nerima_privacy.operations.health import backups, notifications
from nerima_privacy.operations.health.problems import problems
from oversight.audits.models import TrailCheck
from tests.configuring import configure
from tests.home.dashboards import groups, listed
from tests.notices.conftest import worker
from tests.notices.test_jobs import due_now
from tests.notices.test_periodic_jobs import mailed
from tests.organization.factories import person
from tests.setup.test_production import run

__all__ = ["worker"]
pytestmark = pytest.mark.django_db
GIGABYTE = 2**30


@pytest.fixture(autouse=True)
def _healthy(db, true_clock, settings, tmp_path, monkeypatch):
    """A ward that was set up and backed up just now, on a disk with room."""
    settings.WATCH_OPERATION, settings.LAST_BACKUP = True, tmp_path / "last-backup"
    archives.note_made()
    MigrationRecorder.Migration.objects.update(applied=timezone.now())
    room(monkeypatch, 100, 50)


def room(monkeypatch, total, free):
    usage = shutil._ntuple_diskusage(total * GIGABYTE, 0, free * GIGABYTE)
    monkeypatch.setattr(shutil, "disk_usage", lambda path: usage)


def found(**later):
    return {problem.code: problem.state for problem in problems(timezone.now() + timedelta(**later))}


def verified(faults=0):
    now = timezone.now()
    TrailCheck(begun_at=now, ended_at=now, is_full=True, links=1, fault_count=faults).save_as(
        SYSTEM, action="check_trail"
    )


def test_an_old_backup_or_none_is_a_task_of_administrator_and_office_that_leads_to_the_way_out(client, settings):
    people = {role: person(role) for role in (Role.CLERK, Role.AUDITOR, Role.OFFICE, Role.ADMIN)}
    assert groups(people[Role.ADMIN]) == []
    old = (timezone.now() - timedelta(days=40)).timestamp()
    os.utime(settings.LAST_BACKUP, (old, old))
    assert found() == {"backup": "遅延"}
    settings.LAST_BACKUP.unlink()
    assert [role for role, user in people.items() if groups(user)] == [Role.OFFICE, Role.ADMIN]
    for role in (Role.OFFICE, Role.ADMIN):
        client.force_login(people[role])
        home = client.get(reverse("home"))
        (task,) = listed(home)["problems"]
        assert task.title == "バックアップが一度も実施されていません"
        assert "bin/backup" not in home.text
        way_out = client.get(task.url).text
        assert 'id="problem-backup"' in way_out
        assert "bin/backup 保存先のフォルダー --to " in way_out
        assert client.get(reverse("menu_counts")).json() == {"system_state": 1, "home": 1}


@pytest.mark.parametrize(
    ("age", "is_told"), [(None, False), (6, False), (7, True)], ids=["unanswered", "new", "a week"]
)
def test_a_new_ward_has_a_week_for_its_first_backup(settings, age, is_told):
    administrator = person(Role.ADMIN)
    settings.LAST_BACKUP.unlink()
    if age:
        started_on = timezone.localdate() - timedelta(days=age)
        Ward(name="見本町", started_on=started_on).save_as(SYSTEM, action="edit_organization")
    notifications.notify(timezone.now())
    assert (bool(groups(administrator, only="problems")), Notice.objects.exists()) == (is_told, is_told)
    assert found() == {"backup": "未実施"}


@pytest.mark.postgresql_sweep
def test_a_backup_that_failed_is_a_problem_at_once_and_until_one_is_whole(tmp_path):
    with pytest.raises(CommandError):
        call_command("backup", tmp_path / "not-mounted", to=["age1"])
    assert found() == {"backup": "失敗"}
    with backups.recording_outcome(tmp_path):
        archives.note_made()
    assert found() == {}


@pytest.mark.sweep
def test_a_backup_that_ends_on_its_arguments_or_settings_has_failed(tmp_path):
    environment = os.environ | {"VAR_DIR": str(tmp_path)}
    for option, wrong, problem in (("--to", {}, True), ("--to=age1", {"DATABASE_URL": "x"}, True), ("-h", {}, False)):
        done = run("manage.py", "backup", str(tmp_path), option, environment=environment | wrong)
        assert (bool(done.returncode), found()) == (problem, {"backup": "失敗"} if problem else {})
        with backups.recording_outcome(tmp_path):
            archives.note_made()


def test_a_backup_that_runs_is_no_problem_until_it_is_killed(tmp_path):
    os.utime(tmp_path / "last-backup", (time.time() - 60,) * 2)
    begin = (
        "import sys, pathlib, nerima_core.common.crash_markers as a; "
        "a.begin(pathlib.Path(sys.argv[1])); print(flush=True); input()"
    )
    call = [sys.executable, "-c", begin, tmp_path / crash_markers.BACKUP]
    with subprocess.Popen(call, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        process.stdout.readline()
        assert found() == {}
        process.kill()
    assert found() == {"backup": "失敗"}


@pytest.mark.only_on("postgresql")
def test_a_host_that_makes_no_backups_knows_those_of_the_one_that_does(settings, tmp_path, monkeypatch):
    with backups.recording_outcome(tmp_path):
        archives.note_made()
    settings.LAST_BACKUP = tmp_path / "elsewhere"
    monkeypatch.setattr(socket, "gethostname", lambda: "another-host")
    assert (found(), found(hours=27)["backup"]) == ({}, "遅延")


def test_the_verification_is_overdue_after_a_night_without_it_and_its_findings_are_a_problem():
    assert (found(hours=25), found(hours=27)["verification"]) == ({}, "未実施")
    verified()
    assert (found(hours=25), found(hours=27)["verification"]) == ({}, "遅延")
    verified(faults=2)
    assert found() == {"trail": "異常"}


@pytest.mark.postgresql_sweep
def test_a_disk_is_nearly_full_by_its_share_within_bounds(monkeypatch, tmp_path):
    for total, free, is_full in ((100, 11, False), (100, 9, True), (4, 0.45, True), (4000, 60, False)):
        room(monkeypatch, total, free)
        assert found() == ({"disk": "容量不足"} if is_full else {})
    room(monkeypatch, 100, 1)
    with backups.recording_outcome(tmp_path):
        pass
    room(monkeypatch, 100, 50)
    assert found() == {"backup-disk": "容量不足"}


def test_mail_that_waits_without_a_worker_is_a_problem_and_one_that_was_given_up_until_another_goes_out():
    user = mailed(Role.CLERK, MailTiming.AT_ONCE)
    services.tell(user, "お知らせ。")
    assert (found(), found(minutes=3)) == ({}, {"worker": "停止"})
    with signs().of_worker():
        assert (found(minutes=3), found(minutes=31)) == ({}, {"mail": "未送信"})
    DBTaskResult.objects.get().set_failed(OSError())
    assert found() == {"mail": "未送信"}
    services.tell(user, "お知らせ。")
    DBTaskResult.objects.ready().get().set_successful(None)
    assert found() == {}


def test_a_problem_is_told_once_again_after_three_days_and_at_once_when_it_returns(monkeypatch):
    people = [person(role) for role in (Role.ADMIN, Role.OFFICE, Role.CLERK)]

    def told(**later):
        notifications.notify(timezone.now() + timedelta(**later))
        return [Notice.objects.filter(user=user, text__startswith="ディスク").count() for user in people]

    room(monkeypatch, 100, 1)
    assert [told(), told(hours=1), told(days=2), told(days=3)] == [[1, 1, 0]] * 3 + [[2, 2, 0]]
    room(monkeypatch, 100, 50)
    assert told(days=3) == [2, 2, 0]
    room(monkeypatch, 100, 1)
    assert told(days=3) == [3, 3, 0]


@pytest.mark.django_db(transaction=True)
@pytest.mark.postgresql_sweep
def test_the_worker_mails_a_problem_and_while_mail_is_down_task_and_notice_still_say_so(worker, settings):
    administrator = mailed(Role.ADMIN, MailTiming.AT_ONCE)
    Ward(name="見本町", started_on=timezone.localdate() - timedelta(days=7)).save_as(SYSTEM, action="edit_organization")
    settings.LAST_BACKUP.unlink()
    worker()
    worker()
    (letter,) = mail.outbox
    assert "バックアップが一度も実施されていません。bin/backup " in letter.body
    (watch,) = DBTaskResult.objects.filter(status="READY")
    assert timedelta(minutes=59) < watch.run_after - timezone.now() < timedelta(hours=1)

    archives.note_made()
    with socket.create_server(("127.0.0.1", 0)) as taken:
        configure(settings, "MAIL", EMAIL_HOST="127.0.0.1", EMAIL_PORT=taken.getsockname()[1])
    services.tell(administrator, mailable("お知らせ。"))
    worker()
    worker()
    assert Notice.objects.filter(text__startswith="送信できていないメール").count() == 1
    assert [task.title for task in groups(administrator)[0].rows] == ["送信できていないメールが1件あります"]
    settings.MAILERS = {"default": {"BACKEND": "django.core.mail.backends.locmem.EmailBackend"}}
    due_now()
    worker()
    assert groups(administrator) == []
    assert [letter.subject.partition("］")[2] for letter in mail.outbox[1:]] == ["お知らせ。"]


@pytest.mark.django_db(transaction=True)
def test_a_warning_whose_problem_has_ended_is_mailed_neither_at_once_nor_in_the_digest(worker, settings):
    mailed(Role.ADMIN, MailTiming.AT_ONCE)
    mailed(Role.OFFICE, MailTiming.DAILY)
    settings.LAST_BACKUP.unlink()
    notifications.notify(timezone.now())
    archives.note_made()
    services.send_digests()
    worker()
    assert (Notice.objects.count(), mail.outbox) == (2, [])


@pytest.mark.postgresql_sweep
def test_the_demo_is_calm_and_says_why_but_not_as_a_wards_server(client, settings, django_assert_max_num_queries):
    with django_assert_max_num_queries(1 + (connection.vendor == "postgresql")):
        assert found() == {}
    demo.load_organization(demo.read_ward("nerima"))
    settings.LAST_BACKUP.unlink()
    client.force_login(person(Role.ADMIN))
    assert found(days=40) == {}
    assert "見本の区のため" in client.get(reverse("system_state")).text
    settings.REFUSE_UNSAFE_START = True
    assert found(days=40).keys() == {"backup", "verification"}
