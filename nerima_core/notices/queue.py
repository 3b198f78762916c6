"""順番: what becomes of an entry of the queue that failed, or whose worker died with it in hand.

It is tried again, later and later, and in the end stays there as failed, for the administrator to see; a chore is never
given up, and a mail whose recipient was refused, or that the server may have taken, is not repeated. What is put into
the queue must do no harm when it is done twice; a job looks after itself (notices.jobs).
"""

import logging
from datetime import datetime, timedelta
from typing import Any, NamedTuple

from django.db import transaction
from django.db.models import Case, Count, Max, Min, Q, QuerySet, When
from django.dispatch import receiver
from django.tasks import TaskResultStatus
from django.tasks.signals import task_finished
from django.utils import timezone
from django_tasks_db.models import DBTaskResult, get_date_max

from nerima_core.common.shutdown import Stopped
from nerima_core.notices import jobs
from nerima_core.notices.delivery import ServerFault, ServerUnavailable, Undelivered
from nerima_core.notices.life import signs
from nerima_core.notices.models import Job, JobState
from nerima_core.notices.tasks import run_chore, run_job, run_nightly, send_digest, send_notice, send_text
from nerima_core.organization.models import User
from nerima_core.organization.models.users import in_service

logger = logging.getLogger("notices.queue")

# Before each new try.
PAUSES = tuple(timedelta(minutes=minutes) for minutes in (1, 5, 20, 60, 240, 720))
LOST = timedelta(hours=1)  # no mail and no night's work takes as long
CHORE_PAUSES = PAUSES[:4]  # the last one is repeated
SERVER_PATIENCE = timedelta(days=10)  # a mail server's fault may last over the closed days of the new year
LATE = timedelta(minutes=30)  # what is due waits no longer for a worker that works
UNATTENDED = timedelta(minutes=2)  # a worker is started again sooner
_NOT_DONE = [TaskResultStatus.READY, TaskResultStatus.RUNNING, TaskResultStatus.FAILED]
_MAILS = [task.module_path for task in (send_notice, send_digest, send_text)]
_EXAMINATIONS = "nerima_core.files.gate."  # how the paths of these tasks begin
_UNDELIVERED, _SERVER_FAULT, _UNAVAILABLE = (
    f"{one.__module__}.{one.__name__}" for one in (Undelivered, ServerFault, ServerUnavailable)
)

NAMES = {
    "send_notice": "お知らせのメール",
    "send_digest": "まとめメール",
    "send_text": "その他のメール",
    "run_nightly": "夜間処理",
    "run_chore": "定期処理の再実行",
    "index_more": "変更履歴の索引の更新",
    "delete_expired": "一時ファイルの削除",
    "inspect_later": "配布・公表するファイルの検査",
    "inspect_sent": "配布・公表済みファイルの検査",
    "list_exposures": "配布・公表済みファイルの点検",
}


class Standing(NamedTuple):
    """順番の状況: of one kind of entry, how many wait, when the first is due (None: now), and how many have failed."""

    name: str
    waiting: int
    due_at: datetime | None
    failed: int


class Backlog(NamedTuple):
    """滞留: how many mails have not gone out, which chores fail, and whether work waits without a worker."""

    mails: int
    chores: list[str]
    is_unattended: bool
    undelivered: dict[str, str]  # the reason by address, of mails that are not tried again
    server_fault: str = ""  # what the mail server last said or did, where that keeps mails back


class WorkerLost(Exception):
    """The worker died each time that it had this entry in hand."""


@receiver(task_finished)
def look_after(sender: object, task_result: Any, **kwargs: object) -> None:
    """Try again what has just failed, and what a worker that died has left."""
    entry = task_result.db_result
    if entry.exception_class_path.endswith(f".{Stopped.__name__}"):  # no failure: the next worker does it
        entry.exception_class_path = ""
        put_back(entry, timezone.now())
    elif entry.status == TaskResultStatus.FAILED:
        try_later(entry)
    try:
        recover(timezone.now())
    except Exception:  # raised here it would count against the entry, which would be done once more
        logger.exception("the queue could not be looked after; the next entry does it")


def try_later(entry: DBTaskResult) -> None:
    """Put a failed entry back, unless it has had all its tries."""
    if pause := _pause(entry):
        put_back(entry, timezone.now() + pause)
        if entry.exception_class_path == _UNAVAILABLE:
            _postpone_mails(entry.run_after)


@transaction.atomic
def _postpone_mails(until: datetime) -> None:
    """One retry stands for all: each may take a timeout, and many failed sign-ins lock the account."""
    waiting = DBTaskResult.objects.filter(status=TaskResultStatus.READY, exception_class_path=_UNAVAILABLE)
    for entry in waiting.filter(run_after__lte=timezone.now()).select_for_update(skip_locked=True):
        put_back(entry, until)


def recover(now: datetime) -> None:
    """Put back what is at work for so long that nobody can be working on it, and find jobs without a process."""
    running = {str(pk) for pk in Job.objects.filter(state=JobState.RUNNING).values_list("pk", flat=True)}
    for entry in DBTaskResult.objects.running().filter(started_at__lt=now - LOST):
        if _job_of(entry) not in running:
            with transaction.atomic():
                entry.set_failed(WorkerLost())
                if _pause(entry):
                    put_back(entry, now)
    jobs.note_interrupted()


@transaction.atomic
def recover_chores() -> None:
    """For a worker that is about to start: where no other lives, the chores and examinations in hand are lost."""
    is_chore = Q(task_path__in=[run_chore.module_path, run_nightly.module_path])
    entries = DBTaskResult.objects.running().filter(is_chore | Q(task_path__startswith=_EXAMINATIONS))
    for entry in entries.annotate(has_worker=signs().any_worker()):
        if entry.has_worker:
            continue
        entry.set_failed(WorkerLost())
        if entry.task_path.startswith(_EXAMINATIONS) and _pause(entry):
            put_back(entry, timezone.now())  # prints and publications wait for it
        else:
            try_later(entry)


def behind(now: datetime) -> QuerySet:
    """The entries that have failed, or have been due for a while; without any there is no backlog."""
    due_at = Case(When(run_after=get_date_max(), then="enqueued_at"), default="run_after")
    is_late = Q(status=TaskResultStatus.READY, due_at__lt=now - UNATTENDED)
    entries: QuerySet = DBTaskResult.objects.filter(status__in=_NOT_DONE).annotate(due_at=due_at)
    return entries.filter(~Q(exception_class_path="") | is_late)


def is_waited_for() -> bool:
    """Whether a job or a mail is due, so that long regular work should give way."""
    return bool(DBTaskResult.objects.ready().filter(task_path__in=[run_job.module_path, *_MAILS]).exists())


def backlog(now: datetime) -> Backlog:
    """One query, and more where a mail was given up: that counts until a later one has gone out."""
    entries = behind(now).annotate(has_worker=signs().any_worker()).defer("traceback").order_by()
    mails, given_up, chores, is_unattended = [], [], set(), False
    for entry in entries:
        is_mail, has_failed = entry.task_path in _MAILS, bool(entry.exception_class_path)
        if entry.status == TaskResultStatus.FAILED:
            given_up += [entry] if is_mail and entry.exception_class_path != _UNDELIVERED else []
            continue
        is_unattended |= entry.due_at < now - UNATTENDED and not entry.has_worker
        if is_mail:
            mails += [entry] if has_failed or entry.due_at < now - LATE else []
        elif has_failed and (name := _chore_of(entry)):
            chores.add(name)
    if given_up:
        done = DBTaskResult.objects.successful().filter(task_path__in=_MAILS)
        was_sent = Q(return_value__isnull=True) | ~Q(return_value="")  # a mail that was left out proves nothing
        sent = done.filter(was_sent).aggregate(last=Max("finished_at"))["last"]
        mails += [entry for entry in given_up if sent is None or entry.finished_at > sent]
    is_refused = any(entry.exception_class_path == _UNDELIVERED for entry in entries)
    undelivered = _undelivered() if is_refused else {}
    return Backlog(len(mails), sorted(chores), is_unattended, undelivered, _server_fault(mails))


def _server_fault(mails: list[DBTaskResult]) -> str:
    faulted = [entry for entry in mails if entry.exception_class_path in (_SERVER_FAULT, _UNAVAILABLE)]
    return _text_of(max(faulted, key=lambda entry: entry.started_at or entry.enqueued_at)) if faulted else ""


def _text_of(entry: DBTaskResult) -> str:
    """Of the exception that ended its last try."""
    return str(entry.traceback.splitlines()[-1].removeprefix(f"{entry.exception_class_path}: "))


def _undelivered() -> dict[str, str]:
    """Those addresses that an active user still has, and that no later mail has reached."""
    mails = DBTaskResult.objects.filter(task_path__in=_MAILS).order_by()
    reached = dict(mails.successful().values_list("return_value").annotate(Max("finished_at")))
    in_use = set(User.objects.filter(in_service()).values_list("email", flat=True))
    found = {}
    for entry in mails.failed().filter(exception_class_path=_UNDELIVERED).order_by("finished_at"):
        address, _, reason = _text_of(entry).partition(" ")
        if address in in_use and reached.get(address, entry.finished_at) <= entry.finished_at:
            found[address] = reason
    return found


def standing() -> list[Standing]:
    """What stands in the queue beside the jobs, each kind on its line; one statement."""
    waits = ~Q(status__in=[TaskResultStatus.SUCCESSFUL, TaskResultStatus.FAILED])
    kinds = DBTaskResult.objects.order_by().values_list("task_path")
    counted = kinds.annotate(
        waiting=Count("pk", filter=waits),
        due_at=Min("run_after", filter=waits & Q(run_after__lt=get_date_max())),
        failed=Count("pk", filter=Q(status=TaskResultStatus.FAILED)),
    )
    found = {path.rpartition(".")[2]: figures for path, *figures in counted}
    return [Standing(name, *found.get(code, (0, None, 0))) for code, name in NAMES.items()]


def _pause(entry: DBTaskResult) -> timedelta | None:
    if entry.exception_class_path == _UNDELIVERED:
        return None
    tries = max(len(entry.worker_ids), 1)
    repeated = CHORE_PAUSES[min(tries, len(CHORE_PAUSES)) - 1]
    if entry.task_path == run_chore.module_path:
        return repeated
    if entry.exception_class_path in (_SERVER_FAULT, _UNAVAILABLE):
        return repeated if timezone.now() < entry.enqueued_at + SERVER_PATIENCE else None
    return PAUSES[tries - 1] if tries <= len(PAUSES) else None


def _chore_of(entry: DBTaskResult) -> str:
    if entry.task_path == run_chore.module_path:
        return str(entry.args_kwargs["args"][0])
    return NAMES.get(entry.task_path.rpartition(".")[2], "")


def put_back(entry: DBTaskResult, at: datetime) -> None:
    """Have it done again `at` that time."""
    entry.status, entry.run_after, entry.finished_at = TaskResultStatus.READY, at, None
    entry.save(update_fields=["status", "run_after", "finished_at", "exception_class_path"])


def _job_of(entry: DBTaskResult) -> str:
    return str(entry.args_kwargs["args"][0]) if entry.task_path == run_job.module_path else ""
