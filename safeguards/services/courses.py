"""Courses, and attendance from an e-learning list or from a department's ticks."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import Any
from uuid import UUID

from django.core.exceptions import ValidationError
from django.db import transaction

from common import fiscal_year
from exchange.rows import Place, Record
from history.writing import Actor
from organization import rules
from safeguards import attendance
from safeguards.imports import Line
from safeguards.models import Course, CourseAttendance, Duty, SafeguardPlan
from safeguards.models.roster import number_key
from safeguards.services.attendance import Sheet
from safeguards.services.rows import Entered, cancel, locked, require_open, write

FIELDS = ("title", "audience", "due_on")


@transaction.atomic
def plan_course(plan: SafeguardPlan, *, values: Mapping[str, Any], actor: Actor) -> Course:
    """研修の計画; the same again (two clicks) gives the first back."""
    plan = locked(plan, actor, "plan_course")
    there = Course.objects.standing().filter(plan=plan, **values).first()
    return there or _write(Course(plan=plan), values, actor, "plan_course")


@transaction.atomic
def edit_course(course: Course, *, values: Mapping[str, Any], lock: int, actor: Actor) -> Course:
    """研修の計画の編集."""
    course = locked(course, actor, "edit_course")
    course.check_lock(lock)
    return _write(course, values, actor, "edit_course")


@transaction.atomic
def cancel_course(course: Course, *, reason: str, actor: Actor) -> Course:
    """研修の計画の取消し: its attendance counts no more."""
    course = locked(course, actor, "cancel_course")
    require_open(course.plan)
    return write(course, {"is_removed": True}, actor, "cancel_course", reason)


def _write(course: Course, values: Mapping[str, Any], actor: Actor, action: str) -> Course:
    require_open(course.plan, Duty.TRAINING)
    if fiscal_year.of(values["due_on"]) != course.plan.fiscal_year:
        raise ValidationError({"due_on": f"{course.plan.year_label}の日付を入力してください。"})
    return write(course, values, actor, action)


@transaction.atomic
def import_attendance(
    course: Course,
    *,
    lines: Sequence[Line],
    attended_on: date | None,
    token: UUID,
    actor: Actor,
    on: date,
    is_same_course: bool = False,
) -> Entered:
    """受講記録の取込み for a program, without the review. Raises ValidationError with the rows at fault."""
    sheet = Sheet(course, token, actor, attendance.ACTION, on)
    resource = attendance.AttendanceResource(token)
    labels = {column.attribute: column.label for column in resource.columns} | {"number": "職員番号"}
    cells = ({labels[name]: text for name, text in line.cells.items() if name in labels} for line in lines)
    records = [Record(Place("", at), one) for at, one in enumerate(cells, start=1)]
    options = attendance.options_for(sheet.course, attended_on, is_same_course=is_same_course)
    headings = [*dict.fromkeys(label for one in (options.constants, *(row.cells for row in records)) for label in one)]
    checked = resource.check_records(records, headings, options.plus(accepted=[attendance.RESULT]), today=on)
    if faults := [f"{lines[row.line - 1].place}：{one.message}" for row in checked.drafts for one in row.faults]:
        raise ValidationError(faults)
    resource.write(checked.written, actor=actor, reason="")
    return Entered(len(checked.written), [*dict.fromkeys(one.message for row in checked.drafts for one in row.remarks)])


@transaction.atomic
def record_attendance(
    *, ticks: Mapping[Course, Iterable[str]], attended_on: date, is_excused: bool, token: UUID, actor: Actor, on: date
) -> int:
    """受講の登録: the staff numbers that a department ticks, by course. Gives how many were new."""
    saved = 0
    for course, numbers in ticks.items():
        sheet = Sheet(course, token, actor, "record_attendance", on)
        for number in numbers:
            if (people := sheet.people.get(number_key(number))) is None:
                raise rules.NotPermitted("record_attendance")
            try:
                sheet.add(people[0], attended_on, is_excused)
            except ValueError as refusal:
                raise ValidationError({"attended_on": str(refusal)}) from None
        saved += sheet.save()
    return saved


@transaction.atomic
def cancel_attendance(row: CourseAttendance, *, reason: str, with_others: bool = False, actor: Actor) -> int:
    """受講記録の取消し: the person is absent again."""
    require_open(row.course.plan)
    return cancel(row, with_others, actor, "cancel_attendance", reason)
