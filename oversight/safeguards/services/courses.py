"""Courses, and attendance from a department's ticks."""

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
from oversight.safeguards.services.attendance import Sheet
from oversight.safeguards.services.rows import cancel, locked, require_open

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
    """受講の登録: the staff numbers that a department ticks, by course. Gives how many were new."""
    saved, token = 0, uuid4()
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
