"""変更の一括反映: entered, completed on its day, undone.

Until its day an update writes no version, so it freezes no entry, and takes each as it is by then.
"""

from collections.abc import Collection, Sequence
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from nerima_core.common import progress
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError, StalePage
from nerima_core.history.write_context import SYSTEM, Actor, WriteContext
from nerima_core.notices import jobs
from nerima_core.notices.models import UNFINISHED, Job, Notice
from nerima_core.notices.progress import Progress
from nerima_core.notices.services import tell
from nerima_core.organization import rules
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.models import Role, User
from registry.activities.entry_updates import logs, queries, steps
from registry.activities.entry_updates.logs import Logged
from registry.activities.entry_updates.sources import Cause, OutdatedEntry
from registry.activities.models import EntryUpdate
from registry.filing.procedure.undo_effects import UndoBlocked, named
from registry.filing.procedure.version_writes import validate_and_save

UPDATE, UNDO = "update_entries", "undo_entry_update"
JOB = "entry-update"
_TITLE_LENGTH = 200


@transaction.atomic
def update_entries(
    *, cause: str, chosen: Collection[str], on: date, reason: str, actor: Actor, kept: Collection[str] = ()
) -> EntryUpdate:
    """変更の一括反映: from `on` the `chosen` entries say the new values, also in public. The `kept` ones stay for good.

    `cause` and the entries are given by their keys. Raises NotPermitted, ReasonRequired, and as `check`.
    """
    update = record_update(cause=cause, chosen=chosen, on=on, reason=reason, actor=actor, kept=kept)
    if on <= timezone.localdate():
        standing = Progress(progress.report)
        carry_out(update, actor, standing)
        if standing.failures:
            fault = "{item}に反映できません。{reason}".format_map(standing.failures[0])
            raise DomainError(f"{fault}この登録の選択を外して、再度操作してください。")
    return update


def record_update(
    *, cause: str, chosen: Collection[str], on: date, reason: str, actor: Actor, kept: Collection[str] = ()
) -> EntryUpdate:
    """Store the office's choice in the caller's transaction, and write no entry. Raises as `update_entries`."""
    rules.require_action(actor, UPDATE)
    keys = {*chosen, *kept}
    logs.lock((entry.source, entry.identity) for entry in check(cause, keys, on)[1])
    found, _ = check(cause, keys, on)
    update = EntryUpdate(
        cause=cause, title=found.title, on=on, reason=reason.strip(), chosen=sorted(chosen), kept=sorted(kept)
    )
    return validate_and_save(update, WriteContext(actor, UPDATE, reason))


def check(cause: str, keys: Collection[str], on: date) -> tuple[Cause, list[OutdatedEntry]]:
    """The cause and the entries with these keys. Raises StalePage where one waits no more, ValidationError."""
    found, entries = queries.of_cause(queries.waiting(timezone.localdate()), cause)
    if found is None or not {one.key for one in entries}.issuperset(keys):
        raise StalePage
    if not keys:
        raise ValidationError("反映する登録が選択されていません。一覧で1件以上を選択してください。")
    if found.since and on < found.since:
        raise ValidationError({"on": f"この変更は{format_date(found.since)}からです。その日以後の日にしてください。"})
    return found, [one for one in entries if one.key in keys]


def carry_out(update: EntryUpdate, actor: Actor, standing: Progress) -> None:
    """Do what is left of a due update, or of its undo."""
    if update.is_undone:
        reason = update.history.latest("history_id").history_change_reason
        steps.reverse_entries(update, WriteContext(actor, UNDO, reason), standing)
    else:
        steps.write_entries(update, WriteContext(actor, UPDATE, update.reason), standing)


@transaction.atomic
def undo_entry_update(update: EntryUpdate, *, reason: str, actor: Actor) -> EntryUpdate:
    """一括反映の取消し: its versions never were, and what it published gets a further 修正 today.

    An entry that has changed since stays as it is. Raises NotPermitted, ReasonRequired, BuiltUpon.
    """
    update = record_undo(update, reason=reason, actor=actor)
    standing = Progress(progress.report)
    carry_out(update, actor, standing)
    if standing.failures:
        raise UndoBlocked(f"{standing.failures[0]['item']}を元に戻せません。誤りは、各登録の画面で訂正してください。")
    return update


@transaction.atomic
def record_undo(update: EntryUpdate, *, reason: str, actor: Actor) -> EntryUpdate:
    """Store the undo, also of a half-finished update, and put no entry back yet. Raises as `undo_entry_update`."""
    rules.require_action(actor, UNDO)
    update = EntryUpdate.objects.select_for_update().get(pk=update.pk)
    logs.lock((logs.source_of(entry), entry["identity"]) for entry in update.entries)
    returning, _ = undoable(update)
    steps.plan_undo(update, returning, WriteContext(actor, UNDO, reason))
    return update


def undoable(update: EntryUpdate) -> tuple[list[Logged], list[Logged]]:
    """The entries that an undo puts back, and those that have changed since. Raises BuiltUpon where it does nothing."""
    if update.is_undone:
        raise UndoBlocked("この一括反映は、既に取り消されています。")
    written = [one for one in update.entries if one["writes"]]
    returning: list[Logged] = []
    staying: list[Logged] = []
    for entry, state in zip(written, logs.states(written), strict=True):
        (returning if entry["state"] == state else staying).append(entry)
    if update.completed_on and not (returning or update.kept):
        changed = f"{named(one['name'] for one in staying)}は、反映の後に変更されています。" if staying else ""
        raise UndoBlocked(f"元に戻せる登録がありません。{changed}誤りは、各登録の画面で訂正してください。")
    return returning, staying


def tell_office(cause: Cause, entries: Sequence[OutdatedEntry]) -> None:
    """Once, of a change that somebody else has saved. The task itself announces nothing, so neither does an upgrade."""
    text = f"{cause.title}を、{queries.counted(entries)}に反映してください。"
    for user in holders([Role.OFFICE], timezone.localdate()):
        if not Notice.objects.filter(user=user, url=cause.url, text=text).exists():
            tell(user, text, cause.url)


@transaction.atomic
def start_job(title: str, *, actor: User, **arguments: object) -> Job:
    """Either service as a job, with its arguments as JSON. A second click finds the job of the first."""
    under_way = Job.objects.filter(kind=JOB, owner=actor, state__in=UNFINISHED)
    same = next((job for job in under_way if arguments.items() <= job.arguments.items()), None)
    return same or jobs.start(JOB, title=title[:_TITLE_LENGTH], owner=actor, arguments=arguments)


def work(
    job: Job, standing: Progress, reason: str, undone: int | None = None, update: int | None = None, **arguments: Any
) -> None:
    """Do the job. It has the number of an update or of an `undone` one, or else the arguments of `update_entries`."""
    if undone is not None:
        row = EntryUpdate.objects.get(pk=undone)
        if not row.is_undone:
            row = record_undo(row, reason=reason, actor=job.owner)
    elif update is not None:
        row = EntryUpdate.objects.get(pk=update)
    else:
        on = date.fromisoformat(arguments.pop("on"))
        queries.outdated(timezone.localdate())  # fills the memo before the lock is taken
        with transaction.atomic():
            row = record_update(on=on, reason=reason, actor=job.owner, **arguments)
            # Not on `job`, which is saved again after a failure: the number must roll back with its row.
            Job.objects.filter(pk=job.pk).update(arguments=job.arguments | {"update": row.pk})
        job.refresh_from_db(fields=["arguments"])
    is_scheduled = undone is None and not arguments
    is_due = not row.is_undone and row.on <= timezone.localdate()
    if undone is not None or is_due:
        carry_out(row, SYSTEM if is_scheduled else job.owner, standing)
    job.message = row.outcome
    job.result_url = row.get_absolute_url()
