"""Runs a disposal as a background job, one transaction for each document. It resumes from the items' statuses."""

from datetime import date, datetime
from functools import partial

from django.db import transaction
from django.utils import timezone

from nerima_core.common import error_isolation, write_lock
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM, Actor
from nerima_core.notices import jobs
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.models import UNFINISHED, Job
from nerima_core.notices.progress import Progress
from nerima_core.notices.services import tell
from nerima_core.organization.locks import lock_rows
from nerima_core.organization.models import User
from nerima_core.organization.paper_approvals import PaperApproval
from registry.disposal import kinds
from registry.disposal.models import Disposal, DisposalItem, DisposalStatus, ItemStatus
from registry.disposal.running_out import is_run_out, run_out
from registry.disposal.services import deciding
from registry.disposal.services.destruction import ACTION, destroy

KIND = "disposal"
SPARED = "決定の後に廃棄の対象でなくなったため、廃棄していません"


def start_disposal(
    disposal: Disposal, *, seen: str, on: date, actor: User, on_paper: PaperApproval | None = None
) -> Job:
    """Record the decision on the disposal list, and queue the job that destroys its documents.

    Raises the same errors as `record_decision`.
    """
    expired = run_out(disposal)  # before the lock is taken; the job checks each document again
    with transaction.atomic():
        disposal = deciding.record_decision(disposal, expired, seen=seen, on=on, actor=actor, on_paper=on_paper)
        title = f"{disposal.year_label}の文書の廃棄"
        return jobs.start(KIND, title=title, owner=actor, arguments={"disposal": disposal.pk})


def work(job: Job, progress: Progress, disposal: int) -> None:
    """Destroy the remaining documents on a list of expired ones, as a background job, and report those spared."""
    decided = _carry_out(Disposal.objects.get(pk=disposal), job.owner, progress)
    for item in decided.items.spared():
        progress.fail(str(item), SPARED)
    job.message = decided.outcome
    job.result_url = decided.get_absolute_url()


def finish_abandoned(now: datetime) -> None:
    """Finish destroying the expired documents of each disposal list whose background job has given up.

    This is a periodic job, so it is retried, and a failure shows up as a task.
    """
    for disposal in Disposal.objects.filter(status=DisposalStatus.RUNNING):
        if not Job.objects.filter(kind=KIND, state__in=UNFINISHED, arguments__disposal=disposal.pk).exists():
            _notify_decider(_carry_out(disposal, SYSTEM, Progress()))


def _notify_decider(disposal: Disposal) -> None:
    """Notify the user who decided the disposal that it has completed. Their last notice was that the job had failed."""
    words = f"中断していた{disposal.year_label}の文書の廃棄が完了しました。{disposal.outcome}"
    if spared := disposal.items.spared().count():
        words += f"決定の後に廃棄の対象でなくなった文書が{spared:,}件あります。"
    decision = disposal.history.filter(action=ACTION).earliest("history_id")
    tell(User.objects.get(pk=decision.history_user_id), mailable(words), disposal.get_absolute_url())


def _carry_out(disposal: Disposal, actor: Actor, progress: Progress) -> Disposal:
    progress.step(*disposal.progress)
    deciding.prepare(disposal)
    left = list(disposal.items.due())
    error_isolation.each(write_lock.in_turns(left), partial(_dispose_of, actor=actor, progress=progress))
    with transaction.atomic():
        disposal = Disposal.objects.select_for_update().get(pk=disposal.pk)
        if disposal.status == DisposalStatus.RUNNING:
            deciding.record_end(disposal, on=timezone.localdate(), actor=actor)
    return disposal


def _dispose_of(item: DisposalItem, actor: Actor, progress: Progress) -> None:
    kind = kinds.get(item.kind)
    # This check is a third of the work for a disclosure request. If `erase` repeats it under the lock, it can run
    # before the lock, so that others can write meanwhile.
    is_checked = kind.erase_checks and is_run_out(item)
    with write_lock.named_transaction(deciding.NAME):
        lock_rows(Disposal.objects.filter(pk=item.disposal_id))
        lock_rows(kind.model._default_manager.filter(pk=item.document))
        item.refresh_from_db()
        if item.status != ItemStatus.DUE:
            return
        if is_checked or is_run_out(item):
            _destroy_unless_in_use(item, actor)
        else:
            _spare(item, actor)
    progress.step(*item.disposal.progress)


def _destroy_unless_in_use(item: DisposalItem, actor: Actor) -> None:
    try:
        destroy(item, on=timezone.localdate(), actor=actor)
    except DomainError:
        if is_run_out(item):
            raise
        item.refresh_from_db()  # discard the counts that the failed `destroy` left on the item
        _spare(item, actor)


def _spare(item: DisposalItem, actor: Actor) -> None:
    item.status = ItemStatus.OUT
    item.save_as(actor, action=ACTION)
