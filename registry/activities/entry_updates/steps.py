"""Writes or undoes a recorded entry update, one entry in each transaction.

An entry is committed with its `EntryUpdateStep`, so interrupted work resumes where it stopped. Each transaction locks
the update and reads its state, so an undo stops a running update, and two processes never write an entry twice.
"""

from collections import defaultdict

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from nerima_core.common import write_lock
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import WriteContext
from nerima_core.notices.progress import Progress
from nerima_core.organization.models import Department
from registry.activities.entry_updates import logs, queries
from registry.activities.entry_updates.sources import CopiedFactSource, OutdatedEntry, UpdateLog
from registry.activities.models import EntryUpdate, EntryUpdateStep
from registry.activities.transfers import undo_log
from registry.filing.procedure.register_interface import notify_departments
from registry.filing.procedure.undo_effects import UndoBlocked, named
from registry.filing.procedure.version_writes import validate_and_save

NAME = "変更の一括反映"
CHANGED_SINCE = "反映の後に変更されているため、元に戻していません。"


def write_entries(update: EntryUpdate, write: WriteContext, progress: Progress) -> None:
    """Refresh the outdated text of the activities, files or records chosen for a bulk update.

    Their departments are notified. One that cannot be written is skipped and reported to `progress`.
    """
    if update.completed_on is None:
        _write_remaining(update, write, progress)
        _record_end(update, write)
    if not update.is_undone:
        _notify(update, f"に、{update.title}を反映しました（効力発生日：{format_date(update.on)}）。", write)


def _write_remaining(update: EntryUpdate, write: WriteContext, progress: Progress) -> None:
    chosen = set(update.chosen)
    _, outdated = queries.find_cause(queries.outdated(timezone.localdate()), update.cause)
    entries = [entry for entry in outdated if entry.key in chosen]
    sources = {source: source() for source in {entry.source for entry in entries}}
    done = update.steps.count()
    progress.step(done, done + len(entries))
    for entry in write_lock.in_turns(entries):
        label = f"{entry.source.register.noun}「{entry.name}」"
        try:
            with write_lock.named_transaction(NAME):
                if not _lock_if(update, is_undone=False, completed_on=None):
                    return
                _write_entry(update, sources[entry.source], entry, write)
        except ValidationError as refusal:
            progress.fail(label, " ".join(refusal.messages))
        except DomainError as refusal:
            if refusal.is_passing:
                raise
            progress.fail(label, str(refusal))
        progress.step(progress.done + 1, progress.total)


def _write_entry(update: EntryUpdate, source: CopiedFactSource, planned: OutdatedEntry, write: WriteContext) -> None:
    """Write a bulk update's new values to one activity, file or record, and store the log for undoing that.

    It is read again under its lock, because somebody may have saved it since the update was planned.
    """
    register = source.register.identity
    logs.lock([(planned.source, planned.identity)])
    _, found = queries.find_cause(source.entries(timezone.localdate(), planned.identity), update.cause)
    entry = next((entry for entry in found if entry.key == planned.key), None)
    if entry is None or update.steps.filter(register=register, identity=entry.identity).exists():
        return
    order = update.history.earliest("history_id")
    log = UpdateLog(
        Department(pk=entry.department),
        update.on,
        write,
        ordered_on=timezone.localdate(order.history_date),
        ordered_by=order.actor_name,
    )
    ended = source.ended_version_values(entry, update.cause, update.on, timezone.localdate())
    with source.publishing(entry.identity, write):
        for pk, values in (ended | entry.versions).items():
            if values:
                source.update(pk, values, log)
    logged = {
        "identity": entry.identity,
        "name": entry.name,
        "department": entry.department,
        "register": register,
        "writes": log.entries,
    }
    logged["state"] = logs.state_digests([logged])[0]
    update.steps.create(register=register, identity=entry.identity, undo_log=logged, is_done=True)


@transaction.atomic
def _record_end(update: EntryUpdate, write: WriteContext) -> None:
    is_open = _lock_if(update, is_undone=False, completed_on=None)
    update.refresh_from_db()
    if is_open:
        validate_and_save(update, write, completed_on=timezone.localdate(), undo_log={"entries": update.entries})


def plan_undo(update: EntryUpdate, returning: list[logs.Logged], write: WriteContext) -> None:
    """Mark the locked bulk update as undone, and queue each undo log in `returning` for `reverse_entries`."""
    if update.entries:
        update.undo_log = {"entries": update.entries}
    validate_and_save(update, write, is_undone=True)
    update.steps.all().delete()
    EntryUpdateStep.objects.bulk_create(
        EntryUpdateStep(update=update, register=log["register"], identity=log["identity"], undo_log=log, is_done=False)
        for log in returning
    )


def reverse_entries(update: EntryUpdate, write: WriteContext, progress: Progress) -> None:
    """Restore the activities, files or records that an undone bulk update changed, unless already restored.

    Their departments are notified. One that has changed meanwhile is skipped and reported to `progress`.
    """
    planned = list(update.steps.all())
    waiting = [step for step in planned if not step.is_done]
    progress.step(len(planned) - len(waiting), len(planned))
    for step in write_lock.in_turns(waiting):
        try:
            _reverse_entry(step, write)
        except UndoBlocked, ValidationError:
            progress.fail(f"「{step}」", CHANGED_SINCE)
            step.delete()
        progress.step(progress.done + 1, progress.total)
    _notify(update, f"への{update.title}の反映は、取り消されました。", write)


@write_lock.named_transaction(NAME)
def _reverse_entry(step: EntryUpdateStep, write: WriteContext) -> None:
    _lock_if(step.update)
    if not EntryUpdateStep.objects.filter(pk=step.pk, is_done=False).exists():
        return
    source = logs.source_of(step.undo_log)
    logs.lock([(source, step.identity)])
    if logs.state_digests([step.undo_log]) != [step.undo_log["state"]]:
        raise UndoBlocked(CHANGED_SINCE)
    with source.publishing(step.identity, write):
        undo_log.reverse(step.undo_log["writes"], write)
    step.is_done = True
    step.save()


def _notify(update: EntryUpdate, words: str, write: WriteContext) -> None:
    """Send each department one notice that names its activities, files or records affected by the bulk update.

    The `update.steps` rows that a notice covers are deleted in the same transaction.
    """
    by_department = defaultdict(list)
    for step in update.steps.all():
        by_department[step.undo_log["department"]].append(step)
    for department in write_lock.in_turns(Department.objects.filter(pk__in=by_department)):
        steps = by_department[department.pk]
        url = logs.source_of(steps[0].undo_log).url(steps[0].identity)
        with transaction.atomic():
            if not _lock_if(update, is_undone=update.is_undone):
                return
            deleted, _ = update.steps.filter(pk__in=[step.pk for step in steps]).delete()
            if deleted:
                notify_departments([department], f"登録{named(map(str, steps))}{words}", url, write.actor)


def _lock_if(update: EntryUpdate, **state: object) -> bool:
    """Lock the update's row if it still matches the field values `state`, and return whether it does."""
    return bool(EntryUpdate.objects.select_for_update().filter(pk=update.pk, **state).values_list("pk"))
