"""Updates the roster of designated staff after a reorganization (組織改正) or bulk staff moves (一括異動)."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from copy import copy
from datetime import date
from typing import Any
from uuid import uuid4

from django.db.models import QuerySet

from nerima_core.common.wareki import format_date
from nerima_core.history import bulk
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.organization import reassignment
from nerima_core.organization.models import Department, Succession
from nerima_core.organization.models.walking import reached
from nerima_core.organization.reassignment import Share, Way
from nerima_core.organization.staff_moves.hooks import Move
from oversight.safeguards.models import (
    CourseAttendance,
    Designation,
    DesignationKind,
    LoggedSystem,
    SafeguardReminder,
    SelfCheck,
)
from oversight.safeguards.models.roster import number_key


def register_shares() -> None:
    """Register how each safeguards model is reassigned when departments are reorganized. Called at startup."""
    roster = Share("department", "責任者・担当者の指定", Way.MOVES, _roster, "view_designation", str, _reassign)
    reassignment.register(Designation, roster)
    reassignment.register(SelfCheck, Share("department", "自己点検票", Way.FOLLOWS, _sheets, "view_selfcheck", str))
    systems = Share("department", "ログを点検するシステム", Way.FOLLOWS, _systems, "view_loggedsystem", str)
    reassignment.register(LoggedSystem, systems)
    reassignment.exempt(CourseAttendance, "department", "登録したときの所属の記録であり、受講は職員番号で引き継がれる")
    reassignment.exempt(SafeguardReminder, "department", "督促したときの宛先の記録であり、改正の後も変わらない")


def _roster(departments: Collection[int], on: date) -> QuerySet:
    return Designation.objects.lasting(on).filter(department__in=departments).order_by("work_name", "number", "pk")


def _sheets(departments: Collection[int], on: date) -> QuerySet:
    return SelfCheck.objects.filter(department__in=departments, plan__closed_on=None).select_related(
        "plan", "department"
    )


def _systems(departments: Collection[int], on: date) -> QuerySet:
    return LoggedSystem.objects.filter(department__in=departments).exclude(valid_to__lte=on)


def _reassign(row: Designation, successor: Department | None, *, on: date, actor: Actor, reason: str) -> Designation:
    later = _continued(row, successor, on)
    _ended(row, on).save_as(actor, action="reorganize", reason=reason)
    same = Designation.objects.as_of(on).filter(
        department=successor, kind=row.kind, work_name=row.work_name, number=row.number, valid_to=None
    )
    # Save a continuation even if it is removed at once (after an abolition, or for somebody who served both of two
    # merged departments), because it stores the former end date for `restore_roster`.
    later.continues, later.is_removed = row, successor is None or same.exists()
    return later.save_as(actor, action="reorganize", reason=reason)


def restore_roster(successors: Mapping[int, set[int]], on: date, write: WriteContext) -> None:
    """Rejoin the entries of the staff roster that a reorganization split at `on`, after it is cancelled.

    Each continuation is marked removed. The entry that it continued gets its end date, unless that entry's own end date
    was edited since.
    """
    carried = Designation.objects.filter(continues__department__in=list(successors), valid_from__gte=on)
    rows: list[Designation] = []
    for later in carried.select_related("continues").order_by("pk"):
        row, later.continues, later.is_removed = later.continues, None, True
        if row and (row.valid_to == on or row.valid_from >= on):
            row.valid_to, row.is_removed = later.valid_to, row.is_removed and row.valid_from < on
            row.lock += 1
            rows.append(row)
        rows.append(later)
    bulk.save_all_as(rows, write.actor, action=write.action, reason=write.reason)


def _continued(row: Designation, department: Department | None, on: date) -> Designation:
    later = copy(row)
    later.pk, later._state.adding, later.continues = None, True, None
    later.department, later.valid_from, later.token, later.lock = department, max(on, row.valid_from), uuid4(), 0
    return later


def _ended(row: Designation, on: date) -> Designation:
    """End the designation on `on`, or mark it removed if it starts then or later. Does not save."""
    if row.valid_from < on:
        row.valid_to = on
    else:
        row.is_removed = True
    row.lock += 1
    return row


class RosterFollower:
    """The hook that updates the roster when staff move: a person who leaves a section loses their designations there.

    Only "other staff" (その他の職員) are added to the new section, which makes its own designations.
    """

    code, title = "safeguards", "責任者・担当者の名簿"

    def known(self, numbers: Collection[str], on: date) -> Mapping[str, str]:
        """Return a dict from staff number to name, for the `numbers` that are on the roster on or after `on`."""
        listed = Designation.objects.lasting(on).exclude(number="").values_list("number", "name")
        names = {number_key(number): name for number, name in listed}
        return {number: names[number_key(number)] for number in numbers if number_key(number) in names}

    def preview(self, moves: Sequence[Move], on: date) -> Sequence[str]:
        """Return a sentence for each roster entry that would end because its person moves to another department."""
        return [
            f"{row}：{format_date(on)}に{f'{row.department.name}の' if row.department else ''}指定を解除します。"
            + (f"{'、'.join(one.name for one in targets)}の名簿に加えます。" if targets else "")
            for row, targets in _ending_designations(moves, on)
        ]

    def save(self, moves: Sequence[Move], on: date, write: WriteContext) -> Any:
        """End the designations of the staff who move, and add "other staff" to their new sections.

        Returns the data that `cancel` needs: each ended row's former end date, and the ids of the new rows.
        """
        leaving = list(_ending_designations(moves, on))
        ends = {row.pk: row.valid_to and row.valid_to.isoformat() for row, _ in leaving}
        begun = [_continued(row, one, on) for row, targets in leaving for one in targets]
        bulk.save_all_as([_ended(row, on) for row, _ in leaving], write.actor, action=write.action, reason=write.reason)
        bulk.create_all_as(begun, write.actor, action=write.action, reason=write.reason)
        return {"ended": list(ends.items()), "begun": [row.pk for row in begun]}

    def cancel(self, saved: Any, on: date, write: WriteContext) -> None:
        """Undo the roster changes of `save`, given the data that it returned. An end date edited since then is kept."""
        ends = dict(saved["ended"])
        rows = list(Designation.objects.select_for_update().filter(pk__in=[*ends, *saved["begun"]]))
        for row in rows:
            row.lock += 1
            if row.pk not in ends or row.valid_from >= on:
                row.is_removed = row.pk not in ends
            elif row.valid_to == on:
                row.valid_to = ends[row.pk] and date.fromisoformat(ends[row.pk])
        bulk.save_all_as(rows, write.actor, action=write.action, reason=write.reason)


def _ending_designations(moves: Sequence[Move], on: date) -> Iterator[tuple[Designation, list[Department]]]:
    """Yield each staff roster entry that ends because its person moves, with the departments in which it continues."""
    by_number = {number_key(move.number): move for move in moves}
    ties = list(Succession.objects.filter(on__lte=on).values_list("before_id", "after_id"))
    rows = list(Designation.objects.lasting(on).exclude(number="").select_related("department"))
    listed = {(row.number, row.department_id) for row in rows}
    for row in rows:
        move = by_number.get(number_key(row.number))
        if move is None or (row.department_id is None and move.departments):
            continue
        if move.leaves(reached([row.department_id or 0], ties)):
            goes_on = move.departments if row.kind == DesignationKind.STAFF else ()
            targets = [one for one in goes_on if (row.number, one.pk) not in listed]
            listed |= {(row.number, one.pk) for one in targets}
            yield row, targets
