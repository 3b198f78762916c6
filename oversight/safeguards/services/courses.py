"""Services that plan training courses and record the attendance that a department selects."""

from collections.abc import Iterable, Mapping
from datetime import date
from typing import Any
from uuid import uuid4

from django.core.exceptions import ValidationError
from django.db import transaction

from nerima_core.common import fiscal_year
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from oversight.safeguards.models import Course, CourseAttendance, Duty, SafeguardPlan
from oversight.safeguards.models.roster import number_key
from oversight.safeguards.services.attendance import AttendanceBatch
from oversight.safeguards.services.rows import cancel, locked, require_open

FIELDS = ("title", "audience", "due_on")


@transaction.atomic
def plan_course(plan: SafeguardPlan, *, values: Mapping[str, Any], actor: Actor) -> Course:
    """Add a training course to the plan. A duplicate submission returns the existing course."""
    plan = locked(plan, actor, "plan_course")
    there = Course.objects.standing().filter(plan=plan, **values).first()
    return there or _write(Course(plan=plan), values, actor, "plan_course")


@transaction.atomic
def edit_course(course: Course, *, values: Mapping[str, Any], lock: int, actor: Actor) -> Course:
    """Update a training course's title, audience and deadline."""
    course = locked(course, actor, "edit_course")
    course.check_lock(lock)
    return _write(course, values, actor, "edit_course")


@transaction.atomic
def cancel_course(course: Course, *, reason: str, actor: Actor) -> Course:
    """Cancel a training course, so that its attendance records stop counting."""
    course = locked(course, actor, "cancel_course")
    require_open(course.plan)
    return course.store_as(actor, action="cancel_course", reason=reason, is_removed=True)


def _write(course: Course, values: Mapping[str, Any], actor: Actor, action: str) -> Course:
    require_open(course.plan, Duty.TRAINING)
    if fiscal_year.of(values["due_on"]) != course.plan.fiscal_year:
        raise ValidationError({"due_on": f"{course.plan.year_label}の日付を入力してください。"})
    return course.store_as(actor, action=action, **values)


@transaction.atomic
def record_attendance(
    *, ticks: Mapping[Course, Iterable[str]], attended_on: date, is_excused: bool, actor: Actor, on: date
) -> int:
    """Record the attendance of the staff numbers that `ticks` lists for each course, and return how many were new."""
    saved, token = 0, uuid4()
    for course, numbers in ticks.items():
        sheet = AttendanceBatch(course, token, actor, "record_attendance", on)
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
    """Cancel an attendance record, so that the person counts as absent again. Returns the number of records cancelled.

    `with_others` also cancels the records that were entered together with it.
    """
    require_open(row.course.plan)
    return cancel(row, with_others, actor, "cancel_attendance", reason)
