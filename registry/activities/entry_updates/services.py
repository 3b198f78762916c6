"""Records, carries out and undoes entry updates (変更の一括反映).

An update writes no version before its effective date. It therefore blocks no other edit, and is applied to each entry
as that entry is by then.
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
    """Record a bulk update (変更の一括反映) that replaces outdated text in the `chosen` register entries from `on`.

    It is applied at once if `on` has come, to the published text too. The `kept` entries stay unchanged and are not
    offered again. `cause` is the change that outdated them, such as a department's renaming; it and the entries are
    given by their keys.

    Raises NotPermitted, ReasonRequired, StalePage, ValidationError, or DomainError if an entry cannot be written.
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
    """Save which outdated register entries to update (`chosen`) and to leave (`kept`), without writing any.

    Runs in the caller's transaction. Raises NotPermitted, ReasonRequired, StalePage or ValidationError.
    """
    rules.require_action(actor, UPDATE)
    keys = {*chosen, *kept}
    logs.lock((entry.source, entry.identity) for entry in check(cause, keys, on)[1])
    found, _ = check(cause, keys, on)
    update = EntryUpdate(
        cause=cause, title=found.title, on=on, reason=reason.strip(), chosen=sorted(chosen), kept=sorted(kept)
    )
    return validate_and_save(update, WriteContext(actor, UPDATE, reason))


def check(cause: str, keys: Collection[str], on: date) -> tuple[Cause, list[OutdatedEntry]]:
    """Validate the register entries selected for a bulk update; return the change that outdated them, and them.

    `cause` is that change's key. Raises StalePage if the change or an entry is no longer pending, and ValidationError
    if nothing is selected or `on` is before the change.
    """
    found, entries = queries.find_cause(queries.waiting(timezone.localdate()), cause)
    if found is None or not {one.key for one in entries}.issuperset(keys):
        raise StalePage
    if not keys:
        raise ValidationError("反映する登録が選択されていません。一覧で1件以上を選択してください。")
    if found.since and on < found.since:
        raise ValidationError({"on": f"この変更は{format_date(found.since)}からです。その日以後の日にしてください。"})
    return found, [one for one in entries if one.key in keys]


def carry_out(update: EntryUpdate, actor: Actor, standing: Progress) -> None:
    """Write the register entries that a due bulk update has not written yet, or restore them if it is undone.

    Progress and failures are reported to `standing`.
    """
    if update.is_undone:
        reason = update.history.latest("history_id").history_change_reason
        steps.reverse_entries(update, WriteContext(actor, UNDO, reason), standing)
    else:
        steps.write_entries(update, WriteContext(actor, UPDATE, update.reason), standing)


@transaction.atomic
def undo_entry_update(update: EntryUpdate, *, reason: str, actor: Actor) -> EntryUpdate:
    """Undo a bulk update of register entries (一括反映の取消し): withdraw its versions and restore the old values.

    What it published gets a further amendment (修正) dated today. An entry that has changed since stays as it is.
    Raises NotPermitted, ReasonRequired or UndoBlocked.
    """
    update = record_undo(update, reason=reason, actor=actor)
    standing = Progress(progress.report)
    carry_out(update, actor, standing)
    if standing.failures:
        raise UndoBlocked(f"{standing.failures[0]['item']}を元に戻せません。誤りは、各登録の画面で訂正してください。")
    return update


@transaction.atomic
def record_undo(update: EntryUpdate, *, reason: str, actor: Actor) -> EntryUpdate:
    """Mark a bulk update of register entries as undone, even a half-finished one, without restoring any yet.

    Raises NotPermitted, ReasonRequired or UndoBlocked.
    """
    rules.require_action(actor, UNDO)
    update = EntryUpdate.objects.select_for_update().get(pk=update.pk)
    logs.lock((logs.source_of(entry), entry["identity"]) for entry in update.entries)
    returning, _ = partition_for_undo(update)
    steps.plan_undo(update, returning, WriteContext(actor, UNDO, reason))
    return update


def partition_for_undo(update: EntryUpdate) -> tuple[list[Logged], list[Logged]]:
    """Return the register entries that undoing a bulk update would restore, and those that it would skip.

    An entry is skipped if it has changed since the update. Raises UndoBlocked if the update is already undone, or if an
    undo would do nothing.
    """
    if update.is_undone:
        raise UndoBlocked("この一括反映は、既に取り消されています。")
    written = [one for one in update.entries if one["writes"]]
    returning: list[Logged] = []
    staying: list[Logged] = []
    for entry, state in zip(written, logs.state_digests(written), strict=True):
        (returning if entry["state"] == state else staying).append(entry)
    if update.completed_on and not (returning or update.kept):
        changed = f"{named(one['name'] for one in staying)}は、反映の後に変更されています。" if staying else ""
        raise UndoBlocked(f"元に戻せる登録がありません。{changed}誤りは、各登録の画面で訂正してください。")
    return returning, staying


def notify_office(cause: Cause, entries: Sequence[OutdatedEntry]) -> None:
    """Notify each privacy office member, once, that somebody else's change has outdated these register entries.

    The office's task for them sends no notification, so that upgrading the application sends none either.
    """
    text = f"{cause.title}を、{queries.count_summary(entries)}に反映してください。"
    for user in holders([Role.OFFICE], timezone.localdate()):
        if not Notice.objects.filter(user=user, url=cause.url, text=text).exists():
            tell(user, text, cause.url)


@transaction.atomic
def start_job(title: str, *, actor: User, **arguments: object) -> Job:
    """Queue a job that runs or undoes a bulk update of register entries, with `arguments` stored as JSON.

    If the actor already has an unfinished job with these arguments, as after a double click, return that job.
    """
    under_way = Job.objects.filter(kind=JOB, owner=actor, state__in=UNFINISHED)
    same = next((job for job in under_way if arguments.items() <= job.arguments.items()), None)
    return same or jobs.start(JOB, title=title[:_TITLE_LENGTH], owner=actor, arguments=arguments)


def work(
    job: Job, standing: Progress, reason: str, undone: int | None = None, update: int | None = None, **arguments: Any
) -> None:
    """Run the background job that updates outdated register entries in bulk, or undoes such an update.

    `undone` is the ID of an update to undo, and `update` that of a recorded update to carry out. With neither,
    `arguments` are those of `update_entries`.
    """
    if undone is not None:
        row = EntryUpdate.objects.get(pk=undone)
        if not row.is_undone:
            row = record_undo(row, reason=reason, actor=job.owner)
    elif update is not None:
        row = EntryUpdate.objects.get(pk=update)
    else:
        on = date.fromisoformat(arguments.pop("on"))
        queries.outdated(timezone.localdate())  # fills the cache before the lock is taken
        with transaction.atomic():
            row = record_update(on=on, reason=reason, actor=job.owner, **arguments)
            # Not set on `job`, which is saved again after a failure: the ID must roll back with the update's row.
            Job.objects.filter(pk=job.pk).update(arguments=job.arguments | {"update": row.pk})
        job.refresh_from_db(fields=["arguments"])
    is_scheduled = undone is None and not arguments
    is_due = not row.is_undone and row.on <= timezone.localdate()
    if undone is not None or is_due:
        carry_out(row, SYSTEM if is_scheduled else job.owner, standing)
    job.message = row.outcome
    job.result_url = row.get_absolute_url()
