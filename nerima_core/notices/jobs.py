"""背景処理: long work is begun here, done by the worker (`bin/manage db_worker`), and found again on its own page.

An application registers a kind of work in its AppConfig.ready; the work takes the job, a `Progress` and the arguments,
runs its own transactions, and may set `job.message` and `job.result_url`, which are kept with its end. Work that can be
called off asks `go_on` between two steps and writes its result under `completing`.
"""

import errno
import logging
import uuid
from collections.abc import Callable, Iterator
from contextlib import contextmanager, nullcontext
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from django.db import InterfaceError, OperationalError, close_old_connections, transaction
from django.urls import reverse
from django.utils import timezone

from nerima_core.common import error_isolation, municipality, write_lock
from nerima_core.common.shutdown import Stopped, stoppable
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import request_id
from nerima_core.notices.errors import Cancelled
from nerima_core.notices.life import signs
from nerima_core.notices.mail_text import about, mailable
from nerima_core.notices.models import Job, JobState
from nerima_core.notices.progress import Progress, alive, standing
from nerima_core.notices.services import tell
from nerima_core.notices.tasks import run_job
from nerima_core.notices.workers import queues
from nerima_core.organization import rules
from nerima_core.organization.models import User

logger = logging.getLogger("notices.jobs")

Work = Callable[..., None]  # work(job, progress, **arguments)

# Before each new try of what may be repeated; the first is for a worker that was only started anew.
PAUSES = tuple(timedelta(minutes=minutes) for minutes in (0, 1, 5, 20))
_PASSING = frozenset({errno.ENOSPC, errno.EDQUOT, errno.EIO, errno.ENOMEM, errno.EAGAIN})

OTHER = "その他の処理"
AGAIN = "処理が中断しました。{time}頃に、{start}から自動で再実行します。"
STOPPED = "一括処理のプログラムが停止したため、起動後に{start}から自動で再実行します。"
INTERRUPTED = "処理の途中で、一括処理のプログラムが停止しました。"
UNEXPECTED = (
    "予期しないエラーが発生したため、処理を中止しました。情報システムの担当に、この処理の番号（{pk}）を伝えてください。"
)


@dataclass(frozen=True)
class Kind:
    """処理の種類: what is done, and how people call it.

    repeatable   doing it again after it stopped halfway is the same as doing it once
    cancellable  the work asks `go_on`, so that its owner can call it off while it runs
    resumable    it commits item by item, and goes on where it stopped when it is repeated
    interactive  somebody waits for it at the screen, so it does not queue behind long work; or a test of each job
    """

    name: str
    work: Work
    repeatable: bool
    cancellable: bool
    resumable: bool
    interactive: bool | Callable[[Job], bool]


_KINDS: dict[str, Kind] = {}


def register(
    kind: str,
    work: Work,
    *,
    name: str = OTHER,
    repeatable: bool = False,
    cancellable: bool = False,
    resumable: bool = False,
    interactive: bool | Callable[[Job], bool] = False,
) -> None:
    """Make a kind of work known, with what may be done to it (see Kind)."""
    _KINDS[kind] = Kind(name, work, repeatable or resumable, cancellable, resumable, interactive)


def is_interactive(job: Job) -> bool:
    """Say whether somebody waits for the job at the screen."""
    interactive = job.kind in _KINDS and _KINDS[job.kind].interactive
    if callable(interactive):
        return interactive(job)
    return interactive


def name_of(job: Job) -> str:
    """What kind of work it is, in words that tell nothing of what is worked on."""
    return _KINDS[job.kind].name if job.kind in _KINDS else OTHER


@transaction.atomic
def start(kind: str, *, title: str, owner: User, arguments: dict[str, Any] | None = None) -> Job:
    """処理の依頼: the job and its place in the queue, both with the caller's transaction or neither.

    `arguments` must be fit for JSON. KeyError for a kind that nobody registered.
    """
    _KINDS[kind]  # a misspelt kind is a fault of the programme, told at once
    job = Job(owner=owner, kind=kind, title=title, arguments=arguments or {})
    job.full_clean()
    job.save()
    _enqueue(job)
    return job


@transaction.atomic
def restart(job: Job, *, actor: User) -> Job:
    """やり直し: put a failed or broken-off job back into the queue. Raises DomainError, NotPermitted."""
    job = Job.objects.select_for_update().get(pk=job.pk)
    rules.require(actor, "restart_job", job)
    if not can_restart(job):
        raise DomainError(
            "この処理は、この画面からは再実行できません。処理を依頼した画面から、もう一度実行してください。"
        )
    job.tries = 0
    _wait(job, message="")
    return job


def can_restart(job: Job) -> bool:
    """Whether the job stopped halfway and its kind may be done again."""
    return job.state in {JobState.FAILED, JobState.INTERRUPTED, JobState.CANCELLED} and _is_repeatable(job)


@transaction.atomic
def cancel(job: Job, *, actor: User) -> Job:
    """取消し: what waits is not begun; what runs stops at its next step and keeps nothing.

    Raises DomainError, NotPermitted.
    """
    job = Job.objects.select_for_update().get(pk=job.pk)
    rules.require(actor, "cancel_job", job)
    if not can_cancel(job):
        raise DomainError("この処理は、既に取り消せない段階です。")
    job.state, job.message, job.finished_at = JobState.CANCELLED, "", timezone.now()
    job.save()
    return job


def can_cancel(job: Job) -> bool:
    """Whether the job has not ended and its kind can be called off."""
    kind = _KINDS.get(job.kind)
    return job.is_unfinished and kind is not None and kind.cancellable


def go_on(job: Job) -> None:
    """Raise Cancelled where the owner has called the job off; asked by the work between two steps."""
    if not Job.objects.filter(pk=job.pk, state=JobState.RUNNING).exists():
        raise Cancelled


@transaction.atomic
def requeue(job: Job, *, message: str) -> None:
    """Put a running job into the queue that its changed arguments call for. Its work must return at once."""
    if not _is_held(job):
        raise Cancelled
    job.tries -= 1
    _wait(job, message=message)


@contextmanager
def completing(job: Job, progress: Progress) -> Iterator[None]:
    """完了: what the block writes and the end of the job, both or neither. Raises Cancelled.

    So whoever kills the worker finds a job that is done, or one that can be done again and has left nothing.
    """
    with write_lock.named_transaction(name_of(job)):
        if not _is_held(job):
            raise Cancelled
        yield
        _write_end(job, progress, JobState.DONE, job.message)


def brought_up_to_date(job: Job) -> Job:
    """`job` with its progress of this moment; 中断 where its process died silently and no worker has noted it yet."""
    if job.state != JobState.RUNNING:
        return job
    now = standing(job.pk)
    if not now.alive:
        job.refresh_from_db()  # it may have ended between the two looks
        if job.state == JobState.RUNNING:
            job.state, job.message = JobState.INTERRUPTED, INTERRUPTED
            job.done, job.total = now.done, now.total
        return job
    job.done, job.total = now.done, now.total
    return job


def run(job_pk: int) -> None:
    """Do the work of a waiting job, to whatever end; called by the worker. What is not waiting is left alone."""
    with alive(job_pk) as progress, request_id(uuid.uuid4().hex), municipality.cache_scope(reads_on_demand=True):
        job = _begin(job_pk)
        if job is None:
            return
        try:
            with stoppable() if _is_repeatable(job) else nullcontext():
                _KINDS[job.kind].work(job, progress, **job.arguments)
            if job.state == JobState.RUNNING:
                with completing(job, progress):
                    pass  # whatever it wrote, it wrote in transactions of its own
        except Stopped:
            close_old_connections()
            _postpone(job, progress)
        except DomainError as refusal:
            _fail(job, progress, str(refusal), passing=refusal.is_passing)
        except Exception as fault:
            logger.exception("job %s (%s) failed", job.pk, job.kind)
            close_old_connections()  # of a database that was away the next statement would hear again
            _fail(job, progress, UNEXPECTED.format(pk=job.pk), passing=_is_passing(fault))


def note_interrupted() -> int:
    """中断の記録: what runs without a process is tried again, or its owner told; answers how many there were."""
    running = Job.objects.filter(state=JobState.RUNNING).order_by("pk").values_list("pk", flat=True)
    return sum(error_isolation.each(running, _note_interrupted))


@transaction.atomic
def _note_interrupted(job_pk: int) -> bool:
    # One that is locked is just being ended by whoever does it.
    job = Job.objects.select_for_update(skip_locked=True).filter(pk=job_pk, state=JobState.RUNNING).first()
    if job is None or (now := standing(job.pk)).alive:
        return False
    signs().forget(job.pk)
    job.done = now.done
    job.total = now.total
    if _may_try_again(job):
        _try_again(job)
        return True
    job.state, job.message, job.finished_at = JobState.INTERRUPTED, INTERRUPTED, timezone.now()
    job.save()
    _tell_owner(job)
    return True


def _is_repeatable(job: Job) -> bool:
    kind = _KINDS.get(job.kind)
    return kind is not None and kind.repeatable


def _is_resumable(job: Job) -> bool:
    return job.kind in _KINDS and _KINDS[job.kind].resumable


def _starting_point(job: Job) -> str:
    if _is_resumable(job):
        return "続き"
    return "最初"


def _may_try_again(job: Job) -> bool:
    return _is_repeatable(job) and job.tries <= len(PAUSES)


def _is_passing(fault: Exception) -> bool:
    """Whether the fault lies in what the work needs, which may be there again soon: database, disk, network."""
    if isinstance(fault, OSError):
        return isinstance(fault, ConnectionError | TimeoutError) or fault.errno in _PASSING
    return isinstance(fault, OperationalError | InterfaceError)


def _try_again(job: Job) -> None:
    pause = PAUSES[max(job.tries, 1) - 1]  # 0: it began before tries were counted
    time = timezone.localtime(timezone.now() + pause)
    _wait(job, message=AGAIN.format(time=f"{time:%H:%M}", start=_starting_point(job)), pause=pause)


@transaction.atomic
def _postpone(job: Job, progress: Progress) -> None:
    """Leave it to the next worker; a stop is no try that failed."""
    if _is_held(job):
        job.tries -= 1
        job.done = progress.done
        job.total = progress.total
        _wait(job, message=STOPPED.format(start=_starting_point(job)))


def _wait(job: Job, *, message: str, pause: timedelta = timedelta()) -> None:
    """Put a job that had begun back into the queue. Only a resumable one keeps its progress."""
    job.state = JobState.WAITING
    if not _is_resumable(job):
        job.done = job.total = 0
    job.message, job.failures, job.result_url = message, [], ""
    job.started_at = job.finished_at = None
    job.full_clean()
    job.save()
    _enqueue(job, pause=pause)


def _enqueue(job: Job, *, pause: timedelta = timedelta()) -> None:
    task = run_job.using(run_after=timezone.now() + pause) if pause else run_job
    if is_interactive(job):
        task = task.using(queue_name=queues.INTERACTIVE)
    task.enqueue(job.pk)


@transaction.atomic
def _begin(job_pk: int) -> Job | None:
    job = Job.objects.select_for_update(of=("self",)).select_related("owner").get(pk=job_pk)
    if job.state != JobState.WAITING:
        return None
    job.state, job.started_at, job.message = JobState.RUNNING, timezone.now(), ""
    job.tries += 1
    job.save()
    return job


def _is_held(job: Job) -> bool:
    """Whether the job still runs; nobody can call it off before the transaction ends."""
    return Job.objects.select_for_update().filter(pk=job.pk, state=JobState.RUNNING).first() is not None


@transaction.atomic
def _fail(job: Job, progress: Progress, message: str, *, passing: bool = False) -> None:
    """The end of work that came to nothing, unless it was called off or the fault may have passed soon."""
    if not _is_held(job):
        return
    if passing and _may_try_again(job):
        job.done = progress.done
        job.total = progress.total
        _try_again(job)
    else:
        _write_end(job, progress, JobState.FAILED, message)


def _write_end(job: Job, progress: Progress, state: JobState, message: str) -> None:
    job.state, job.message, job.finished_at = state, message, timezone.now()
    job.done, job.total, job.failures = progress.done, progress.total, progress.failures
    job.save()
    _tell_owner(job)


def _tell_owner(job: Job) -> None:
    """Without its message, which may quote a file: the notice leaves by mail."""
    words = {
        JobState.DONE: "が完了しました。",
        JobState.FAILED: "に失敗しました。原因は、一括処理のページで確認してください。",
        JobState.INTERRUPTED: "が中断しました。",
    }[JobState(job.state)]
    if job.state == JobState.DONE and job.failures:
        words += f"処理できなかった項目が{len(job.failures):,}件あります。"
    title = mailable(f"「{job.title}」", in_mail=f"「{name_of(job)}」")
    tell(job.owner, about(title, mailable(words)), reverse("view_job", args=[job.pk]))
