"""Rows of the safeguards, each made by its service. Without a day they are of today's year."""

from datetime import timedelta

from django.utils import timezone

from nerima_core.common import fiscal_year
from nerima_core.history.write_context import SYSTEM
from oversight.safeguards.imports import RosterLine
from oversight.safeguards.models import Duty, LoggedSystem, SafeguardPlan
from oversight.safeguards.services import courses, logs, plans, roster, self_checks
from oversight.safeguards.services.self_checks import ItemAnswer

WORK = "住民税に関する事務"


def april():
    return fiscal_year.first_day(fiscal_year.of(timezone.localdate()))


def plan(on=None, **values):
    on = on or timezone.localdate()
    year = fiscal_year.of(on)
    days = {"handlers_due_on": on, "self_check_due_on": on, "logs_from": fiscal_year.first_day(year)}
    values = dict.fromkeys(Duty.values, True) | days | values
    return plans.plan_safeguards(SafeguardPlan(fiscal_year=year), values=values, lock=0, actor=SYSTEM, on=on)


def designate(department, *numbers, lines=(), actor=SYSTEM, **defaults):
    lines = lines or [
        RosterLine(f"{at}行目", {"number": one, "name": f"見本 {one}"}) for at, one in enumerate(numbers, 1)
    ]
    defaults = {"department": department, "kind": "handler", "work_name": WORK, "valid_from": april()} | defaults
    return roster.designate_staff(lines=lines, defaults=defaults, actor=actor)


def course(plan, **values):
    values = {"title": "基礎研修", "audience": "handler", "due_on": timezone.localdate()} | values
    return courses.plan_course(plan, values=values, actor=SYSTEM)


def attend(course, *numbers, is_excused=False, actor=SYSTEM):
    on = timezone.localdate()
    return courses.record_attendance(ticks={course: numbers}, attended_on=on, is_excused=is_excused, actor=actor, on=on)


def answered(plan, department, unmet=0, approved=True, on=None):
    on, sheet = on or timezone.localdate(), plan.sheets.get(department=department)
    no = ItemAnswer("unmet", "記録簿を作成する。", on + timedelta(days=30))
    said = {
        row.item_id: no if at < unmet else ItemAnswer("met") for at, row in enumerate(self_checks.answers_of(sheet, on))
    }
    self_checks.answer_self_check(sheet, answers=said, lock=sheet.lock, actor=SYSTEM, on=on)
    sheet = self_checks.submit_self_check(sheet, actor=SYSTEM, on=on)
    return self_checks.approve_self_check(sheet, actor=SYSTEM, on=on) if approved else sheet


def system(department, **values):
    row = LoggedSystem(**{"name": "税務システム", "department": department, "valid_from": april()} | values)
    return row.save_as(SYSTEM, action="edit_reference")


def review(system, last_day, first_day=None, **values):
    on = timezone.localdate()
    days = {"first_day": first_day or last_day.replace(day=1), "last_day": last_day, "reviewed_on": on}
    values = days | {"reviewer": "見本Ａ", "method": "突合", "anomalies": "", "action_taken": ""} | values
    return logs.record_log_review(system, values=values, actor=SYSTEM, on=on)
