"""Queues entry updates (変更の一括反映) and their undos as jobs, and finishes the updates that have no job."""

from datetime import date, datetime

from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils import timezone

from nerima_core.common import error_isolation
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import UNFINISHED, Job
from nerima_core.notices.progress import Progress
from nerima_core.notices.services import tell
from nerima_core.organization.models import User
from registry.activities.entry_updates import services
from registry.activities.models import EntryUpdate


@transaction.atomic
def start_undo(update: EntryUpdate, *, reason: str, actor: User) -> Job:
    """Start undoing a bulk update of register entries (変更の一括反映), and return the job that restores them.

    The undo is recorded at once, which stops the update if it is running.
    """
    if not update.is_being_undone:
        services.record_undo(update, reason=reason, actor=actor)
    return services.start_job(f"{update}の取消し", undone=update.pk, reason=reason, actor=actor)


def queue_due(today: date, requester: User) -> None:
    """Queue a background job for each bulk update of register entries (変更の一括反映) that is due and has none.

    The job belongs to the user who entered the update, or else to `requester`.
    """
    for update in EntryUpdate.objects.due(today):
        if _jobs_of(update).exists():  # read first, so that the page need not wait for the write lock
            continue
        author = update.history.earliest("history_id").history_user_id
        owner = User.objects.filter(pk=author).first() or requester
        with transaction.atomic():
            EntryUpdate.objects.select_for_update().get(pk=update.pk)
            if not _jobs_of(update).exists():
                services.start_job(str(update), update=update.pk, reason=update.reason, actor=owner)


def finish_without_job(now: datetime) -> None:
    """Carry out the due or half-finished bulk updates of register entries that have no queued or running job."""
    unfinished = EntryUpdate.objects.unfinished(timezone.localdate(now))
    left = [update for update in unfinished if not _jobs_of(update).filter(state__in=UNFINISHED).exists()]
    error_isolation.each(left, _finish)


def _finish(update: EntryUpdate) -> None:
    """Finish a due or interrupted bulk update of register entries, and notify the owner of its last job, if any.

    That user was told that the job had failed.
    """
    progress = Progress()
    services.carry_out(update, SYSTEM, progress)
    if job := _jobs_of(update).order_by("pk").last():
        words = f"中断していた「{job.title}」が完了しました。"
        if progress.failures:
            words += f"処理できなかった登録：{'、'.join(failure['item'] for failure in progress.failures)}"
        tell(job.owner, words, update.get_absolute_url())


def _jobs_of(update: EntryUpdate) -> QuerySet[Job]:
    return Job.objects.filter(Q(arguments__update=update.pk) | Q(arguments__undone=update.pk), kind=services.JOB)
