"""変更の一括反映: entered, completed on its day, undone.

Until its day an update writes no version, so it freezes no entry, and takes each as it is by then.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import date
from hashlib import sha256
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.urls import reverse
from django.utils import timezone

from common import failures, progress
from common.wareki import format_date
from history.errors import DomainError, StalePage
from history.writing import SYSTEM, Actor, Write
from notices import jobs
from notices.models import UNFINISHED, Job, Notice
from notices.progress import Progress
from notices.services import tell
from organization import rules
from organization.charge_holders import holders
from organization.models import Department, Role, User
from registry.copies import queries
from registry.copies.sources import SOURCES, Cause, Entry, Source, copied_fields
from registry.models import ActivityStatus, EntryUpdate
from registry.procedure.effects import BuiltUpon, named
from registry.procedure.registers import notify_departments
from registry.procedure.steps import store
from registry.transfers import undo_log

UPDATE, UNDO = "update_entries", "undo_entry_update"
JOB = "entry-update"
Logged = Mapping[str, Any]  # what `EntryUpdate.undo_log` has of one entry


@transaction.atomic
def update_entries(
    *, cause: str, chosen: Collection[str], on: date, reason: str, actor: Actor, kept: Collection[str] = ()
) -> EntryUpdate:
    """変更の一括反映: from `on` the `chosen` entries say the new values, also in public. The `kept` ones stay for good.

    `cause` and the entries are given by their keys. Raises NotPermitted, ReasonRequired, and as `check`.
    """
    rules.require_action(actor, UPDATE)
    _lock((one.source, one.identity) for one in check(cause, [*chosen, *kept], on)[1])
    found, entries = check(cause, [*chosen, *kept], on)
    update = EntryUpdate(
        cause=cause, title=found.title, on=on, reason=reason.strip(), chosen=sorted(chosen), kept=sorted(kept)
    )
    write = Write(actor, UPDATE, reason)
    store(update, write)
    if on <= timezone.localdate():
        _complete(update, [one for one in entries if one.key in chosen], write)
    return update


def check(cause: str, keys: Collection[str], on: date) -> tuple[Cause, list[Entry]]:
    """The cause and the entries with these keys. Raises StalePage where one waits no more, ValidationError."""
    found, entries = queries.of_cause(queries.waiting(timezone.localdate()), cause)
    if found is None or not {one.key for one in entries}.issuperset(keys):
        raise StalePage
    if not keys:
        raise ValidationError("反映する登録が選択されていません。一覧で1件以上を選択してください。")
    if found.since and on < found.since:
        raise ValidationError({"on": f"この変更は{format_date(found.since)}からです。その日以後の日にしてください。"})
    return found, [one for one in entries if one.key in keys]


def complete_due_updates(today: date) -> None:
    """For the housekeeping and for requests. The entries of one that fails are the office's task again."""
    failures.each(list(EntryUpdate.objects.due(today).values_list("pk", flat=True)), _complete_due)


@transaction.atomic
def _complete_due(pk: int) -> None:
    today = timezone.localdate()
    if (update := EntryUpdate.objects.due(today).select_for_update().filter(pk=pk).first()) is None:
        return

    def chosen() -> list[Entry]:
        return [one for one in queries.of_cause(queries.outdated(today), update.cause)[1] if one.key in update.chosen]

    _lock((one.source, one.identity) for one in chosen())
    _complete(update, chosen(), Write(SYSTEM, UPDATE, update.reason))


def _complete(update: EntryUpdate, entries: Sequence[Entry], write: Write) -> None:
    logged = []
    for done, entry in enumerate(entries):
        progress.report(done, len(entries))
        logged.append(_update(entry, update.on, write))
    progress.report(len(entries), len(entries))
    logged = [one | {"state": state} for one, state in zip(logged, _states(logged), strict=True)]
    store(update, write, completed_on=timezone.localdate(), undo_log={"entries": logged})
    _notify(logged, f"に、{update.title}を反映しました（効力発生日：{format_date(update.on)}）。", write.actor)


def _update(entry: Entry, on: date, write: Write) -> dict[str, Any]:
    source, register = entry.source, entry.source.register
    log = undo_log.UndoLog(Department(pk=entry.department), on, write)
    try:
        with source.publishing(entry.identity, write):
            for pk, values in entry.versions.items():
                if values:
                    source.update(pk, values, log)
    except ValidationError as refusal:
        fault = f"{register.noun}「{entry.name}」に反映できません。{' '.join(refusal.messages)}"
        raise DomainError(f"{fault}この登録の選択を外して、再度操作してください。") from refusal
    own = {"identity": entry.identity, "name": entry.name, "department": entry.department}
    return own | {"register": register.identity, "writes": log.entries}


@transaction.atomic
def undo_entry_update(update: EntryUpdate, *, reason: str, actor: Actor) -> EntryUpdate:
    """一括反映の取消し: its versions never were, and what it published gets a further 修正 today.

    An entry that has changed since stays as it is. Raises NotPermitted, ReasonRequired, BuiltUpon.
    """
    rules.require_action(actor, UNDO)
    update, write = EntryUpdate.objects.select_for_update().get(pk=update.pk), Write(actor, UNDO, reason)
    _lock((_source_of(one), one["identity"]) for one in update.entries)
    returning, _ = undoable(update)
    store(update, write, is_undone=True)
    for done, one in enumerate(returning):
        progress.report(done, len(returning))
        with _source_of(one).publishing(one["identity"], write):
            undo_log.reverse(one["writes"], write)
    progress.report(len(returning), len(returning))
    _notify(returning, f"への{update.title}の反映は、取り消されました。", actor)
    return update


def undoable(update: EntryUpdate) -> tuple[list[Logged], list[Logged]]:
    """The entries that an undo puts back, and those that have changed since. Raises BuiltUpon where it does nothing."""
    if update.is_undone:
        raise BuiltUpon("この一括反映は、既に取り消されています。")
    written = [one for one in update.entries if one["writes"]]
    returning: list[Logged] = []
    staying: list[Logged] = []
    for one, state in zip(written, _states(written), strict=True):
        (returning if one["state"] == state else staying).append(one)
    if update.completed_on and not (returning or update.kept):
        changed = f"{named(one['name'] for one in staying)}は、反映の後に変更されています。" if staying else ""
        raise BuiltUpon(f"元に戻せる登録がありません。{changed}誤りは、各登録の画面で訂正してください。")
    return returning, staying


def _source_of(one: Logged) -> type[Source]:
    """The sources of one register write and publish alike."""
    return next(source for source in SOURCES if source.register.identity == one["register"])


def _states(logged: Sequence[Logged]) -> list[str]:
    """For each entry, a digest of all that an undo relies on; a query for each register."""
    versions: dict[tuple[str, int], list[object]] = defaultdict(list)
    for register in {_source_of(one).register for one in logged}:
        keys = [one["identity"] for one in logged if one["register"] == register.identity]
        rows = register.model.objects.filter(**{f"{register.identity}__in": keys}).order_by("pk")
        columns = ["pk", "status", "valid_from", "valid_to", "department", "replaces", *copied_fields(register.model)]
        for identity, *values in rows.exclude(status=ActivityStatus.WITHDRAWN).values_list(register.identity, *columns):
            versions[register.identity, identity].append(list(map(str, values)))
    return [sha256(repr(versions[one["register"], one["identity"]]).encode()).hexdigest() for one in logged]


def _lock(entries: Iterable[tuple[type[Source], int]]) -> None:
    """As `Register.locked` does for one: the identity, then its versions; 業務 before files."""
    keys = defaultdict(list)
    for source, identity in entries:
        keys[source.register].append(identity)
    for register in sorted(keys, key=lambda one: one.identity):
        identities = register.model._meta.get_field(register.identity).related_model.objects
        versions = register.model.objects.filter(**{f"{register.identity}__in": keys[register]})
        for rows in (identities.filter(pk__in=keys[register]), versions):
            list(rows.select_for_update().order_by("pk").values_list("pk"))


def _notify(logged: Iterable[Logged], words: str, actor: Actor) -> None:
    """One notice for each department."""
    by_department = defaultdict(list)
    for one in logged:
        by_department[one["department"]].append(one)
    for pk, department in Department.objects.in_bulk(by_department).items():
        its = by_department[pk]
        url = reverse(_source_of(its[0]).register.page, args=[its[0]["identity"]])
        notify_departments([department], f"登録{named(one['name'] for one in its)}{words}", url, actor)


def tell_office(cause: Cause, entries: Sequence[Entry]) -> None:
    """Once, of a change that somebody else has saved. The task itself announces nothing, so neither does an upgrade."""
    text = f"{cause.title}を、{queries.counted(entries)}に反映してください。"
    for user in holders([Role.OFFICE], timezone.localdate()):
        if not Notice.objects.filter(user=user, url=cause.url, text=text).exists():
            tell(user, text, cause.url)


@transaction.atomic
def start_job(title: str, *, actor: User, **arguments: object) -> Job:
    """Either service as a job, with its arguments as JSON. A second click finds the job of the first."""
    under_way = Job.objects.filter(kind=JOB, owner=actor, state__in=UNFINISHED)
    same = next((job for job in under_way if job.arguments == arguments), None)
    return same or jobs.start(JOB, title=title, owner=actor, arguments=arguments)


def work(job: Job, standing: Progress, reason: str, undone: int | None = None, **arguments: Any) -> None:
    """The job: all entries or none."""
    with progress.listening(standing.step), jobs.completing(job, standing):
        if undone is None:
            on = date.fromisoformat(arguments.pop("on"))
            update = update_entries(on=on, reason=reason, actor=job.owner, **arguments)
        else:
            update = undo_entry_update(EntryUpdate.objects.get(pk=undone), reason=reason, actor=job.owner)
        job.message, job.result_url = update.outcome, update.get_absolute_url()
