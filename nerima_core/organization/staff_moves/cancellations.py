"""Cancels staff moves and reorganisations (異動・改正の取消し) that have not taken effect yet.

Rows that the change created are marked as cancelled, and rows that it ended get their previous end date back. The role
assignments of people who have since moved elsewhere are left unchanged.
"""

from collections.abc import Callable, Iterable, Mapping
from datetime import date
from typing import Any

from django.utils import timezone

from nerima_core.common import write_lock
from nerima_core.history.bulk import save_all_as
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.organization import reassignment, rules
from nerima_core.organization.administrators import keeping_an_administrator
from nerima_core.organization.models import Assignment, ChangeKind, Department, HandOver, OrganizationChange, Succession
from nerima_core.organization.signals import work_moved
from nerima_core.organization.staff_moves.hooks import followers
from nerima_core.organization.staff_moves.staff import Staff
from nerima_core.organization.staff_moves.undo_log import entered_at, entries, values_of

# Restores a higher app's rows. Takes {ended department id: successor ids}, the change's date and the write context.
Reverser = Callable[[Mapping[int, set[int]], date, WriteContext], None]
_REVERSERS: list[Reverser] = []
MAX_NAMED_ROWS = 3


def register(reverser: Reverser) -> None:
    """Register a callback that restores an app's rows when a reorganisation is cancelled.

    An app whose `reassignment.Share` uses `Way.MOVES` calls this in `AppConfig.ready`.
    """
    if reverser not in _REVERSERS:
        _REVERSERS.append(reverser)


def cancellation_blocker(change: OrganizationChange, today: date) -> str:
    """Return why `change` cannot be cancelled, or "" if no reason is known before trying."""
    if change.is_cancelled:
        return f"{change}は、既に取り消されています。"
    if change.on <= today:
        return f"{change}は、既に効力が生じているため取り消せません。誤りは、改めて登録して訂正してください。"
    later = OrganizationChange.objects.pending(today).filter(pk__gt=change.pk).order_by("-pk")
    if built := [str(other) for other in later if _overlap(change, other)]:
        return f"同じ職員または組織に、{'、'.join(built)}が登録されています。先にそちらを取り消してください。"
    return ""


@write_lock.named_transaction("組織改正・異動の取消し")
@keeping_an_administrator()
def cancel_change(change: OrganizationChange, *, actor: Actor, reason: str) -> list[Assignment]:
    """Cancel staff moves or a reorganisation before it takes effect, and return the role assignments not restored.

    Raises DomainError, LastAdministrator, ApprovalRequired.
    """
    write = WriteContext(actor, change.cancel_action, reason)
    today = timezone.localdate()
    rules.require_action(actor, write.action)
    change = OrganizationChange.objects.select_for_update().get(pk=change.pk)
    if why := cancellation_blocker(change, today):
        raise DomainError(why)
    change.is_cancelled = True
    change.save_as(actor, action=write.action, reason=reason)
    left = _restore_roles(change, today, write)
    _cancel(HandOver.objects.filter(pk__in=entries(change, HandOver)), write)
    if change.kind == ChangeKind.REORGANIZATION:
        _restore_departments(change, write)
        work_moved.send(None, write=write, entered_at=entered_at(change))
    saved = change.undo_log.get("followers", {})
    for follower in followers():
        if follower.code in saved:
            follower.cancel(saved[follower.code], change.on, write)
    return left


def _overlap(one: OrganizationChange, other: OrganizationChange) -> bool:
    """Return whether two changes affect the same user, or one involves a department that the other ends or creates."""
    return not set(one.undo_log["users"]).isdisjoint(other.undo_log["users"]) or any(
        not entries(first, Department).keys().isdisjoint(second.undo_log["departments"])
        for first, second in ((one, other), (other, one))
    )


def _restore_roles(change: OrganizationChange, today: date, write: WriteContext) -> list[Assignment]:
    staff, logged = Staff(today), entries(change, Assignment)
    rows = Assignment._base_manager.select_related("user", "department__parent").in_bulk(logged)
    rows |= {row.pk: row for row in staff.rows}
    created = [rows[pk] for pk, entry in logged.items() if entry["before"] is None]
    # A user who has since been moved elsewhere must not get the old role back.
    gone, leavers = {row.user_id for row in created if row.is_cancelled}, _users_moved_later(change)
    written = _merge_continuations(change, staff) if change.kind == ChangeKind.REORGANIZATION else set()
    left = []
    for row, entry in ((rows[pk], entry) for pk, entry in logged.items() if rows[pk] not in written):
        if entry["before"] is None:
            _require_not_started(row, today)
            written |= set() if row.is_cancelled else {row}
            row.is_cancelled = True
            continue
        changed = {name: value for name, value in entry["before"].items() if value != entry["after"][name]}
        # A reorganisation that has since taken effect has moved the end date to the assignment's continuation.
        course = staff.course(row) if changed.keys() == {"valid_to"} else [row]
        target = next((one for one in course if _has(one, entry["after"], changed)), None)
        is_gone = row.user_id in gone or (row.is_cancelled and row.user_id in leavers)
        if target is None or (is_gone and "department_id" not in changed):
            left.append(row)
            continue
        for name, value in changed.items():
            setattr(target, name, Assignment._meta.get_field(name).to_python(value))  # type: ignore[union-attr]
        written.add(target)
    _save(sorted(written, key=lambda row: row.pk), write)
    return left


def _has(row: Assignment, values: Mapping[str, Any], names: Iterable[str]) -> bool:
    return all(values_of(row, Assignment)[name] == values[name] for name in names)


def _users_moved_later(change: OrganizationChange) -> set[int]:
    """Return the ids of the users whose role assignments were ended by staff moves entered after `change`."""
    later = OrganizationChange.objects.filter(pk__gt=change.pk, kind=ChangeKind.MOVES, is_cancelled=False)
    return {pk for other in later for pk in other.undo_log["leavers"]}


def _merge_continuations(change: OrganizationChange, staff: Staff) -> set[Assignment]:
    """Undo the splitting of role assignments by a reorganisation that is being cancelled.

    Each assignment that it cut short and continued in a new department is extended again, and the continuation is
    marked cancelled. This includes assignments entered after the reorganisation. Return both rows of each pair, without
    saving them.
    """
    ended, logged, last = entries(change, Department), entries(change, Assignment), change.undo_log["last_assignment"]
    cut = [row for row in staff.rows if row.department_id in ended and row.valid_to == change.on]
    pairs = [(row, staff.continuation(row)) for row in cut if row.pk in logged or row.pk > last]
    merged = [(row, carried) for row, carried in pairs if carried is not None and carried.pk > last]
    for row, carried in merged:
        # Two merged departments share one continuation, whose end date comes from only the first assignment.
        is_untouched = carried.pk in logged and _has(carried, logged[carried.pk]["after"], ["valid_to"])
        if is_untouched and (before := logged.get(row.pk, {}).get("before")):
            row.valid_to = before["valid_to"] and date.fromisoformat(before["valid_to"])
        else:
            row.valid_to = carried.valid_to
        carried.is_cancelled = True
    return {row for pair in merged for row in pair}


def _require_not_started(row: Assignment, today: date) -> None:
    if not row.is_cancelled and (row.valid_from or date.min) <= today:
        raise DomainError(
            f"担当「{row}」は、開始日が変更され、既に始まっています。担当の編集で開始日を元に戻してから、取り消してください。"
        )


def _restore_departments(change: OrganizationChange, write: WriteContext) -> None:
    logged = entries(change, Department)
    rows = list(Department.objects.filter(pk__in=logged).select_related("parent").order_by("pk"))
    if edited := [row for row in rows if values_of(row, Department) != logged[row.pk]["after"]]:
        raise DomainError(
            f"{_named(edited)}の設置日または存続の最終日が、改正の後に変更されています。組織の編集で元に戻してから、取り消してください。"
        )
    created = [row for row in rows if logged[row.pk]["before"] is None]
    ended = [row for row in rows if row not in created]
    ties = list(Succession.objects.filter(pk__in=entries(change, Succession)))
    for row in ended:
        end = logged[row.pk]["before"]["valid_to"]
        row.valid_to = end and date.fromisoformat(end)
    _cancel(ties, write)
    _cancel(created, write)
    _save(ended, write)
    successors = {row.pk: {tie.after_id for tie in ties if tie.before_id == row.pk} for row in ended}
    for reverser in _REVERSERS:
        reverser(successors, change.on, write)
    _require_unused(created, change.on, write.actor)
    if taken := [row for row in ended if row.namesake()]:
        raise DomainError(
            f"{_named(taken)}と同じ名称の組織が、改正の後に登録されています。その名称を変更してから、取り消してください。"
        )


def _require_unused(created: list[Department], on: date, actor: Actor) -> None:
    """Raise DomainError if a department that the cancelled reorganisation would have created is still in use.

    It checks sub-departments and the rows that apps register as a `reassignment.Share`.
    """
    ids = [row.pk for row in created]
    found = [f"下位の組織{_named(below)}"] if (below := list(Department.objects.filter(parent__in=ids))) else []
    for share in reassignment.shares() if ids else ():
        rows = share.affected(ids, on)
        if count := rows.count():
            readable = rules.permitted(rows, actor, share.view)[:MAX_NAMED_ROWS] if share.view else ()
            found.append(f"{share.label} {count:,}件{_named(map(share.text, readable))}")
    if found:
        raise DomainError(
            f"改正の後に、{_named(created)}を指定して登録されたものがあります：{'、'.join(found)}。"
            "別の組織に変更するか、その登録を取り消してから、もう一度操作してください。"
            "変更できない場合は、改正の日より後の日で、改めて組織改正を登録してください。"
        )


def _named(rows: Iterable[object]) -> str:
    return "".join(f"「{row}」" for row in rows)


def _cancel(rows: Iterable[Any], write: WriteContext) -> None:
    rows = list(rows)
    for row in rows:
        row.is_cancelled = True
    _save(rows, write)


def _save(rows: list[Any], write: WriteContext) -> None:
    save_all_as(rows, write.actor, action=write.action, reason=write.reason)
