"""背景処理: what the worker does with a job, and what becomes of work that fails or dies."""

import errno
import multiprocessing
import os
import signal

import pytest
from django.core.exceptions import ValidationError
from django.db import connection, transaction
from django.urls import reverse
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from nerima_core.files.errors import StoreAway
from nerima_core.history.errors import DomainError
from nerima_core.notices import jobs, progress
from nerima_core.notices.models import Job, JobState, Notice
from nerima_core.organization.models import Department, Role
from nerima_core.organization.rules import NotPermitted
from nerima_privacy.operations.health.parts import parts
from tests.organization.factories import OrganFactory, person
from tests.waiting import eventually

# The worker has transactions of its own; so have the tests.
pytestmark = pytest.mark.django_db(transaction=True)


class Refused(DomainError):
    """A refusal that a person can mend."""


def counted(job, progress, *, items):
    """Work: each item in turn; one named 悪い fails."""
    for number, item in enumerate(items, 1):
        if item == "悪い":
            progress.fail(item, "読めません")
        progress.step(number, len(items))
    job.message, job.result_url = f"{len(items)}件を調べました。", "/result/"


def start(kind, clerk, **arguments):
    return jobs.start(kind, title="試しの処理", owner=clerk, arguments=arguments)


@pytest.mark.both_engines
def test_the_worker_does_the_work_and_keeps_how_it_ended(kind, worker, clerk):
    job = start(kind(counted), clerk, items=["一", "悪い", "三"])
    assert (job.state, job.started_at) == (JobState.WAITING, None)
    worker()
    job.refresh_from_db()
    assert (job.state, job.done, job.total) == (JobState.DONE, 3, 3)
    assert (job.message, job.result_url) == ("3件を調べました。", "/result/")
    assert job.failures == [{"item": "悪い", "reason": "読めません"}]
    assert job.created_at <= job.started_at <= job.finished_at


def test_its_owner_is_told_where_to_look_and_how_much_was_left_out(kind, worker, clerk):
    job = start(kind(counted), clerk, items=["悪い"])
    worker()
    notice = Notice.objects.get(user=clerk)
    assert notice.text == "「試しの処理」が完了しました。処理できなかった項目が1件あります。"
    assert notice.url == reverse("view_job", args=[job.pk])


@pytest.mark.both_engines
def test_nothing_waits_when_the_step_that_asked_for_it_is_undone(kind, worker, clerk):
    name = kind(counted)
    with transaction.atomic():
        start(name, clerk, items=["一"])
        transaction.set_rollback(True)
    worker()
    assert not Job.objects.exists()
    assert not Notice.objects.exists()


@pytest.mark.django_db
def test_a_kind_that_nobody_registered_is_a_fault_at_once(clerk):
    with pytest.raises(KeyError):
        start("no-such-kind", clerk)


@pytest.mark.django_db
def test_a_title_that_is_too_long_is_refused(kind, clerk):
    with pytest.raises(ValidationError):
        jobs.start(kind(counted), title="長" * 201, owner=clerk)


@pytest.mark.both_engines
def test_a_refusal_ends_the_job_with_its_own_words_and_nothing_half_saved(kind, worker, clerk):
    def work(job, progress):
        progress.step(1, 2)
        with transaction.atomic():
            Notice.objects.create(user=job.owner, text="途中")
            raise Refused("3行目の業務登録番号が重なっています。")

    job = start(kind(work), clerk)
    worker()
    job.refresh_from_db()
    assert (job.state, job.message) == (JobState.FAILED, "3行目の業務登録番号が重なっています。")
    assert (job.done, job.total) == (1, 2)
    assert [notice.text for notice in Notice.objects.all()] == [
        "「試しの処理」に失敗しました。原因は、一括処理のページで確認してください。"
    ]


def test_a_fault_is_logged_with_its_traceback_and_told_without_it(kind, worker, clerk, caplog):
    def work(job, progress):
        raise RuntimeError("secret detail")

    job = start(kind(work), clerk)
    worker()
    job.refresh_from_db()
    assert job.state == JobState.FAILED
    assert f"番号（{job.pk}）" in job.message
    assert "secret detail" not in job.message
    assert "secret detail" in caplog.text


@pytest.mark.both_engines
def test_the_work_can_be_watched_from_outside_its_transaction(kind, worker, clerk):
    seen = []

    def work(job, progress):
        with transaction.atomic():
            progress.step(250, 1000)
            seen.append(jobs.brought_up_to_date(Job.objects.get(pk=job.pk)))
            raise Refused("やめます。")

    start(kind(work), clerk)
    worker()
    assert [(job.state, job.done, job.total) for job in seen] == [(JobState.RUNNING, 250, 1000)]


def test_what_the_work_writes_is_tied_together_in_the_trail(kind, worker, clerk):
    def work(job, progress):
        for name in ("教育委員会", "議会"):
            OrganFactory(name=name)

    start(kind(work), clerk)
    worker()
    written = Department.history.filter(name__in=["教育委員会", "議会"])
    assert (written.count(), len({row.request_id for row in written} - {""})) == (2, 1)


def test_a_job_is_done_once_however_often_it_stands_in_the_queue(kind, worker, clerk):
    done = []
    job = start(kind(lambda job, progress: done.append(job.pk)), clerk)
    worker()
    jobs.run(job.pk)
    assert done == [job.pk]


def test_more_than_everything_is_not_believed(kind, worker, clerk):
    job = start(kind(lambda job, progress: progress.step(3, 2)), clerk)
    worker()
    job.refresh_from_db()
    assert (job.state, job.done) == (JobState.FAILED, 0)


def _begin_and_die(job_pk):
    """In a process of its own: begin the job, report half of it, and be killed."""
    connection.close()
    with progress.alive(job_pk) as reported:
        Job.objects.filter(pk=job_pk).update(state=JobState.RUNNING)
        connection.close()
        reported.step(5, 10)
        os.kill(os.getpid(), signal.SIGKILL)


@pytest.fixture
def broken_off(kind, clerk):
    """A job whose process was killed in the middle."""

    def make(*, repeatable=False):
        job = start(kind(counted, repeatable=repeatable), clerk, items=["一", "二"])
        connection.close()
        process = multiprocessing.get_context("fork").Process(target=_begin_and_die, args=[job.pk])
        process.start()
        process.join(timeout=60)
        assert process.exitcode == -signal.SIGKILL
        eventually(lambda: not progress.standing(job.pk).alive, seconds=10)  # PostgreSQL notices it within moments
        return Job.objects.get(pk=job.pk)

    return make


@pytest.mark.both_engines
def test_a_job_whose_process_was_killed_shows_at_once_as_broken_off(broken_off):
    job = broken_off()
    assert job.state == JobState.RUNNING
    shown = jobs.brought_up_to_date(job)
    assert (shown.state, shown.done, shown.total) == (JobState.INTERRUPTED, 5, 10)


@pytest.mark.both_engines
def test_the_next_worker_writes_it_down_and_tells_the_owner(broken_off, worker, clerk):
    job = broken_off()
    worker()
    job.refresh_from_db()
    assert (job.state, job.done, job.message) == (JobState.INTERRUPTED, 5, jobs.INTERRUPTED)
    assert Notice.objects.get(user=clerk).text == "「試しの処理」が中断しました。"


@pytest.mark.both_engines
def test_a_job_that_runs_is_not_taken_for_broken_off(kind, worker, clerk):
    noted = []
    job = start(kind(lambda job, progress: noted.append(jobs.note_interrupted())), clerk)
    worker()
    job.refresh_from_db()
    assert (noted, job.state) == ([0], JobState.DONE)


@pytest.mark.both_engines
def test_what_may_be_done_twice_is_done_again_from_the_start_by_the_next_worker(broken_off, worker):
    job = broken_off(repeatable=True)
    worker()
    job.refresh_from_db()
    assert (job.state, job.done, job.message) == (JobState.DONE, 2, "2件を調べました。")


def due_now():
    """Whatever the queue keeps for later is due."""
    DBTaskResult.objects.filter(status="READY").update(run_after=timezone.now())


def test_a_disk_that_is_full_for_a_while_delays_the_work_and_a_lasting_one_ends_it_with_a_notice(kind, worker, clerk):
    fails = [True] * 3 + [False] + [True] * 20

    def work(job, progress):
        if fails.pop(0):
            raise OSError(errno.ENOSPC, "No space left on device")

    name = kind(work, repeatable=True)
    delayed = start(name, clerk)
    worker()  # at once, and a second time at once
    delayed.refresh_from_db()
    assert (delayed.state, delayed.tries) == (JobState.WAITING, 2)
    assert "自動で再実行します" in delayed.message
    assert not Notice.objects.exists()
    for _ in range(2):
        due_now()
        worker()
    delayed.refresh_from_db()
    assert (delayed.state, delayed.tries, delayed.message) == (JobState.DONE, 4, "")
    ended = start(name, clerk)
    for _ in range(10):
        worker()
        due_now()
    ended.refresh_from_db()
    assert (ended.state, ended.tries) == (JobState.FAILED, 1 + len(jobs.PAUSES))
    assert Notice.objects.filter(user=clerk, text__contains="失敗しました").count() == 1


def restart_database():
    """End all other sessions, as a restart of PostgreSQL would."""
    others = "FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()"
    with connection.cursor() as cursor:
        cursor.execute(f"SELECT pg_terminate_backend(pid, 5000) {others}")


@pytest.mark.only_on("postgresql")
def test_a_restart_of_the_database_amid_the_work_delays_it_and_the_worker_still_counts_as_living(kind, worker, clerk):
    tries = []

    def work(job, progress):
        tries.append(job.tries)
        if job.tries == 1:
            restart_database()
            assert worker_fault()
            eventually(lambda: not worker_fault())
        progress.step(1, 1)

    job = start(kind(work, repeatable=True), clerk)
    worker()
    job.refresh_from_db()
    assert (job.state, job.done, tries) == (JobState.DONE, 1, [1, 2])


def worker_fault():
    """What the page 稼働状況 says against the worker."""
    return parts()[2].fault


@pytest.mark.both_engines
def test_a_store_for_files_that_is_away_for_a_moment_delays_the_work(kind, worker, clerk):
    def work(job, progress):
        if job.tries == 1:
            raise StoreAway

    job = start(kind(work, repeatable=True), clerk)
    worker()
    job.refresh_from_db()
    assert (job.state, job.tries) == (JobState.DONE, 2)


def test_what_may_not_be_done_twice_fails_at_the_first_fault_of_the_disk(kind, worker, clerk):
    def work(job, progress):
        raise OSError(errno.ENOSPC, "No space left on device")

    job = start(kind(work), clerk)
    worker()
    job.refresh_from_db()
    assert (job.state, job.tries) == (JobState.FAILED, 1)


@pytest.mark.both_engines
def test_work_that_is_called_off_while_it_runs_keeps_nothing_and_tells_nobody(kind, worker, clerk):
    reached = []

    def work(job, progress):
        jobs.go_on(job)
        reached.append("begun")
        jobs.cancel(job, actor=clerk)
        with jobs.completing(job, progress):
            reached.append("written")
        reached.append("after")

    job = start(kind(work, cancellable=True), clerk)
    worker()
    job.refresh_from_db()
    assert (job.state, reached) == (JobState.CANCELLED, ["begun"])
    assert not Notice.objects.exists()


@pytest.mark.both_engines
def test_what_was_written_stays_when_the_worker_dies_right_after_it(kind, clerk):
    def work(job, progress):
        with jobs.completing(job, progress):
            job.message = "書きました。"
        raise SystemExit  # as a second SIGTERM ends a worker

    job = start(kind(work, repeatable=True), clerk)
    with pytest.raises(SystemExit):
        jobs.run(job.pk)
    jobs.note_interrupted()
    job.refresh_from_db()
    assert (job.state, job.message) == (JobState.DONE, "書きました。")
    assert Notice.objects.get().text == "「試しの処理」が完了しました。"


def test_what_may_not_be_done_twice_is_not_begun_again(broken_off, clerk):
    job = broken_off()
    jobs.note_interrupted()
    with pytest.raises(DomainError, match="再実行できません"):
        jobs.restart(job, actor=clerk)


@pytest.mark.parametrize("state", sorted({JobState.WAITING, JobState.DONE}))
def test_nothing_is_begun_again_that_did_not_stop_halfway(kind, worker, clerk, state):
    job = start(kind(counted, repeatable=True), clerk, items=["一"])
    if state == JobState.DONE:
        worker()
    with pytest.raises(DomainError, match="再実行できません"):
        jobs.restart(job, actor=clerk)


def test_somebody_else_does_not_begin_it_again(broken_off):
    job = broken_off(repeatable=True)
    jobs.note_interrupted()
    with pytest.raises(NotPermitted):
        jobs.restart(job, actor=person(Role.OFFICE))
