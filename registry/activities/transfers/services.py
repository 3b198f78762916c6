"""Records, completes and undoes the transfer of an activity to another section (業務の移管).

The activity's versions are split at once, as in a reorganization. Its dependent rows stay with the old department until
the transfer's date, and then move as their `reassignment.Share` specifies.
"""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Model, QuerySet
from django.urls import reverse
from django.utils import timezone

from nerima_core.common import write_lock
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.versions import VersionModel
from nerima_core.history.write_context import SYSTEM, Actor, WriteContext
from nerima_core.notices.services import tell
from nerima_core.organization import reassignment, rules
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.models import Department, DepartmentKind, Role, Succession
from nerima_core.organization.models.walking import reached
from nerima_core.organization.reassignment import Share, WithActivity
from nerima_core.organization.signals import work_moved
from registry.activities.corrections import ACTIVITIES
from registry.activities.departments import current_and_future_versions, outlasts_department, realign
from registry.activities.models import Activity, ActivityTransfer, ActivityVersion
from registry.activities.signals import activity_moved
from registry.activities.transfers import undo_log
from registry.activities.transfers.responsible_departments import (
    current_owner_map,
    department_lineage_ids,
    owners_after_transfers,
    with_successors,
)
from registry.filing.plan_changes.services import lapse_outdated, revive_lapsed
from registry.filing.procedure.corrections import withdraw_moved_version
from registry.filing.procedure.undo_effects import UndoBlocked, named
from registry.filing.procedure.version_writes import validate_and_save
from registry.filing.states import UNDECIDED


class NotTransferable(DomainError):
    """Raised when an activity's transfer to another department (移管) cannot be recorded or completed."""


@dataclass(frozen=True)
class Dependents:
    """An activity's dependent rows of one kind: those that move with it, and those that stay for other activities."""

    share: Share
    going: list[Any]
    staying: list[Any]


def dependents(activity: int, source: Department, on: date, *, target: int | None = None) -> Iterator[Dependents]:
    """Yield a transferred activity's related rows, such as files, by kind, divided into those that go and stay.

    These are the rows of the department `source`, its predecessors and its successors, but not of `target`. Each kind
    is queried only when it is reached.
    """
    departments = department_lineage_ids(source, timezone.localdate()) - {target}
    # A row that a split left to both successors also stays for the other successor's activities.
    keepers = reached(departments, Succession.objects.values_list("before_id", "after_id")) - {target}
    for share, way in _transferable_shares():
        rows = list(way.rows(activity, departments, on))
        staying = [row for row in rows if way.stays and way.stays(row, activity, keepers, on)]
        if rows:
            yield Dependents(share, [row for row in rows if row not in staying], staying)


@transaction.atomic
def transfer_activity(
    version: ActivityVersion, *, department: Department, on: date, reason: str, actor: Actor
) -> ActivityTransfer:
    """Transfer the activity to `department` from `on`, past or future (業務の移管), and notify both departments.

    A repeated call, as after a double click, returns the first transfer. Raises NotTransferable or ValidationError.
    """
    write = WriteContext(actor, "transfer_activity", reason)
    version = ACTIVITIES.locked(version, write)
    activity = version.activity_id
    latest = ActivityTransfer.objects.standing().filter(activity=activity).last()
    if latest is not None and (latest.target, latest.on) == (department, on):
        return latest
    before = _validate_transfer(activity, department, on, latest)
    transfer = ActivityTransfer(
        activity=version.activity, source=before.department, target=department, on=on, reason=reason.strip(),
        former_responsible=before.responsible,
    )  # fmt: skip
    validate_and_save(transfer, write)
    for later in current_and_future_versions(activity, on).filter(valid_from__gte=on):
        validate_and_save(later, write, department=department, responsible=department.head_title or later.responsible)
    realign(activity, on, write)
    if outlasts_department(activity, on):
        fault = "この課は、移管日の後に分割または廃止されます。組織改正の日以後に、その後の課へ移管してください。"
        raise ValidationError({"department": fault})
    if on <= timezone.localdate():
        _complete(transfer, write)
    else:
        _notify(transfer, "は、{day}に{source}から{target}へ移管されます。", actor)
    work_moved.send(None, write=write, activity=activity, entered_at=transfer.entered_at)
    return transfer


@write_lock.named_transaction("業務の移管")
def complete_activity_transfer(transfer: ActivityTransfer, *, actor: Actor) -> ActivityTransfer:
    """Carry out an activity's transfer: move its files, records and other related rows to the new department.

    Raises NotTransferable unless the transfer is due.
    """
    write = WriteContext(actor, "complete_activity_transfer", transfer.reason)
    transfer = _locked(transfer, write)
    if not ActivityTransfer.objects.due(timezone.localdate()).filter(pk=transfer.pk).exists():
        raise NotTransferable("この移管は、移管日の前であるか、実施済みであるか、その日までに業務が廃止されています。")
    return _complete(transfer, write)


def complete_due_transfers(day: date) -> None:
    """Complete every transfer that is due by `day`. Called by the periodic job and before staff requests.

    A transfer that is rejected is reported to the office and does not block the others.
    """
    for transfer in write_lock.in_turns(ActivityTransfer.objects.due(day)):
        # NotTransferable: another process has just completed it.
        with report_transfer_errors(transfer.activity), suppress(NotTransferable):
            complete_activity_transfer(transfer, actor=SYSTEM)


@contextmanager
def report_transfer_errors(activity: Activity) -> Iterator[None]:
    """Catch a DomainError or ValidationError in the block, and notify the office that the activity's
    transfer failed.
    """
    try:
        yield
    except (DomainError, ValidationError) as refusal:
        why = " ".join(getattr(refusal, "messages", [str(refusal)]))
        for user in holders([Role.OFFICE], timezone.localdate()):
            url = reverse("view_activity", args=[activity.pk])
            tell(user, f"業務 {activity} の移管を実施できませんでした。{why}", url)


def complete_passed_transfers(activity: int, write: WriteContext, **kwargs: object) -> None:
    """Complete the transfers whose date passed while the activity was abolished. Receives `activity_revived`."""
    for transfer in ActivityTransfer.objects.due(timezone.localdate()).filter(activity=activity):
        _complete(transfer, WriteContext(write.actor, "complete_activity_transfer", transfer.reason))


def remove_from_transfer_log(move: VersionModel, on: date, write: WriteContext) -> None:
    """Remove the version `move`, which a transfer split off on `on`, from that transfer's undo log.

    Call it when the version is canceled, so that undoing the transfer leaves it alone.
    """
    label, split = move._meta.label, (move.serializable_value("replaces"), {"valid_to": on.isoformat()})
    for transfer in ActivityTransfer.objects.completed().filter(on=on):
        entries = transfer.undo_log["entries"]
        own = [one for one in entries if one["model"] == label]
        if own := [one for one in own if one["pk"] == move.pk or (one["pk"], one["after"]) == split]:
            validate_and_save(
                transfer, write, undo_log=transfer.undo_log | {"entries": [one for one in entries if one not in own]}
            )


def apply_missed_transfers(rows: QuerySet, activities: Iterable[Activity], since: date, write: WriteContext) -> None:
    """Move `rows` that are back in force to the departments to which `activities` were transferred meanwhile.

    `since` is the day on which the rows had ended. The moves are added to each transfer's undo log.
    """
    for transfer in ActivityTransfer.objects.completed().filter(activity__in=activities, on__gte=since):
        log, own = undo_log.UndoLog(transfer.target, transfer.on, write), set(rows.all())
        for kind in dependents(transfer.activity_id, transfer.source, transfer.on, target=transfer.target_id):
            for row in kind.going:
                if kind.share.with_activity and row in own:
                    kind.share.with_activity.move(row, log)
        if log.entries:
            held = {*transfer.undo_log["held"], *(f"{one['model']}:{one['pk']}" for one in log.entries)}
            kept = {"entries": transfer.undo_log["entries"] + log.entries, "held": sorted(held)}
            validate_and_save(transfer, write, undo_log=kept)


@transaction.atomic
def undo_activity_transfer(transfer: ActivityTransfer, *, reason: str, actor: Actor) -> ActivityTransfer:
    """Undo the transfer (移管の取消し), returning the activity and all that moved with it to the former department.

    Raises UndoBlocked if the transfer is already undone, or if later changes are in the way.
    """
    write = WriteContext(actor, "undo_activity_transfer", reason)
    transfer = _locked(transfer, write)
    if obstacle := undo_obstacle(transfer):
        raise UndoBlocked(obstacle)
    validate_and_save(transfer, write, is_undone=True)
    undo_log.reverse(transfer.undo_log.get("entries", []), write)
    activity, on = transfer.activity_id, transfer.on
    if transfer.completed_on is not None:
        activity_moved.send(ActivityTransfer, transfer=transfer, heirs=current_owner_map(activity), write=write)
    for move in list(current_and_future_versions(activity, on).filter(moved=True, valid_from__gte=on)):
        withdraw_moved_version(move, write)
    # The new department may have drafted a change before the transfer's date, which is in no undo log.
    begun = ActivityVersion.objects.filter(activity=activity, status__in=UNDECIDED, department=transfer.target)
    for version in [*current_and_future_versions(activity, on).exclude(department=transfer.source), *begun]:
        is_retitled = version.responsible in (transfer.target.head_title, version.department.head_title)
        # A version that starts after the transfer may have named another responsible (責任者) than the one before it.
        own = version.history.filter(department=transfer.source).order_by("-history_id").first()
        former = own.responsible if own else transfer.former_responsible
        responsible = former if is_retitled else version.responsible
        validate_and_save(version, write, department=transfer.source, responsible=responsible)
    realign(activity, on, write)
    work_moved.send(None, write=write, activity=activity, entered_at=transfer.entered_at)
    revive_lapsed(transfer.entered_at, write)
    _notify(transfer, "の{source}から{target}への移管（{day}）は、取り消されました。", actor)
    return transfer


def undo_obstacle(transfer: ActivityTransfer) -> str:
    """Return why the transfer cannot be undone, or "" if no obstacle is known beforehand."""
    if transfer.is_undone:
        return "この移管は、既に取り消されています。"
    if ActivityTransfer.objects.standing().filter(activity=transfer.activity_id, on__gt=transfer.on).exists():
        return "この後にも移管が登録されています。新しい移管から順に取り消してください。"
    if transfer.completed_on is None:
        return ""
    known = set(transfer.undo_log["held"])
    if new := [text for key, text in _rows_in_target(transfer).items() if key not in known]:
        return f"移管の後に、移管先で{named(new)}が加わっています。{undo_log.AGAIN}"
    return ""


def _validate_transfer(activity: int, target: Department, on: date, latest: ActivityTransfer | None) -> ActivityVersion:
    """Validate a transfer to `target` on `on`, and return the activity's version from which it is transferred.

    Raises NotTransferable or ValidationError.
    """
    if latest is not None and (latest.completed_on is None or latest.on >= on):
        raise NotTransferable(
            f"{format_date(latest.on)}の移管が登録されています。先にその移管を取り消すか、その実施後の日に移管してください。"
        )
    current = current_and_future_versions(activity, on).first()
    if current is None or not current.in_force(on):
        raise ValidationError(
            {"on": "この日には、業務登録の効力がありません。登録から廃止までの間の日にしてください。"}
        )
    if target.kind != DepartmentKind.SECTION or not target.exists_on(on):
        raise ValidationError({"department": f"{format_date(on)}に存在する課を選択してください。"})
    if target == current.department:
        raise ValidationError({"department": "その日の所管課と同じです。別の課を選択してください。"})
    before = current_and_future_versions(activity, on - timedelta(days=1))[0]
    if (
        other := current_and_future_versions(activity, on)
        .exclude(department__in=department_lineage_ids(before.department, date.max))
        .first()
    ):
        since = format_date(other.valid_from or on)
        raise ValidationError({"on": f"{since}に所管課が変わっています。それより後の日にしてください。"})
    return before


def _complete(transfer: ActivityTransfer, write: WriteContext) -> ActivityTransfer:
    log = undo_log.UndoLog(transfer.target, transfer.on, write)
    moved = []
    for kind in dependents(transfer.activity_id, transfer.source, transfer.on, target=transfer.target_id):
        if kind.going and kind.share.with_activity:
            moved.append(kind.share.label)
            for row in kind.going:
                kind.share.with_activity.move(row, log)
    course = [*ActivityTransfer.objects.completed().filter(activity=transfer.activity_id), transfer]
    answers: list[Any] = activity_moved.send(
        ActivityTransfer, transfer=transfer, heirs=owners_after_transfers(course), write=write
    )
    # Include ended and withdrawn rows: if an undo revives one, it must not count as added by the new department.
    held = {*_rows_in_target(transfer), *(_key(row) for _, rows in answers for row in rows)}
    kept = {"entries": log.entries, "held": sorted(held)}
    validate_and_save(transfer, write, completed_on=timezone.localdate(), undo_log=kept)
    along = f"併せて移管されたもの：{'、'.join(moved)}" if moved else ""
    _notify(transfer, "は、{day}に{source}から{target}へ移管されました。" + along, write.actor)
    lapse_outdated(write)
    return transfer


def _rows_in_target(transfer: ActivityTransfer) -> dict[str, str]:
    """Return a dict from key to title for the activity's files, records and other related rows in its
    new department.
    """
    departments = with_successors(transfer.target)
    return {
        _key(row): f"{row._meta.verbose_name}：{share.text(row)}"
        for share, way in _transferable_shares()
        for row in way.rows(transfer.activity_id, departments, transfer.on)
    }


def _transferable_shares() -> list[tuple[Share, WithActivity]]:
    return [(share, share.with_activity) for share in reassignment.shares() if share.with_activity]


def _key(row: Model) -> str:
    return f"{row._meta.label}:{row.pk}"


def _locked(transfer: ActivityTransfer, write: WriteContext) -> ActivityTransfer:
    activity = type(transfer.activity).objects.select_for_update().get(pk=transfer.activity_id)
    rules.require(write.actor, write.action, activity)
    list(activity.versions.select_for_update().order_by("pk"))
    return ActivityTransfer.objects.get(pk=transfer.pk)


def _notify(transfer: ActivityTransfer, words: str, actor: Actor) -> None:
    source, target = transfer.source, transfer.target
    text = words.format(day=format_date(transfer.on), source=source.full_name, target=target.full_name)
    version = ACTIVITIES.last(transfer)
    ACTIVITIES.notify(version, text, actor, [source, target])
