"""Courses, and attendance from an e-learning list or from a department's ticks."""

import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import Any
from uuid import UUID

from django.core.exceptions import ValidationError
from django.db import transaction

from common import fiscal_year
from common.text import name_key
from common.values.dates import Around
from common.wareki import format_date
from history import bulk
from history.errors import DomainError
from history.writing import Actor
from organization import rules
from safeguards.imports import Line, day_in, each
from safeguards.models import Course, CourseAttendance, Designation, Duty, SafeguardPlan
from safeguards.models.roster import number_key
from safeguards.services.rows import Entered, cancel, locked, require_open, write
from web.figures import day_within

FIELDS = ("title", "audience", "due_on")
# Over `name_key`, which has katakana for hiragana and small letters.
_ATTENDED = re.compile(
    r"(受講|学習)?(修了|完了|終了|済|合格)(済)?ミ?|受講|補講|出席|[○〇◯✓]|100(\.0*)?%|completed?|passed"
)
_ABSENT = re.compile(
    r"|未.*|(受講|学習|進行|実施)中|不合格|欠席|期限切レ|期限超過|[×✕x-]|[0-9]{1,2}(\.[0-9]*)?%|incomplete|failed|not.*"
    r"|inprogress"
)
_EXCUSED = ("免除", "対象外")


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


class _Sheet:
    """The attendance of one course that is being entered."""

    def __init__(self, course: Course, token: UUID, actor: Actor, action: str, today: date) -> None:
        rules.require_action(actor, action)
        self.course = Course.objects.select_for_update().get(pk=course.pk)
        if self.course.is_removed:
            raise DomainError(f"「{course}」は、取り消されています。")
        require_open(self.course.plan, Duty.TRAINING)
        self.token, self.actor, self.action, self.today = token, actor, action, today
        self.year = self.course.plan.fiscal_year
        # Also who has left, or comes later: a certificate holds for the whole year.
        roster = Designation.objects.lasting(fiscal_year.first_day(self.year)).exclude(department=None)
        day = day_within(self.year, today)
        self.people: dict[str, list[Designation]] = {}
        for row in sorted(rules.permitted(roster, actor, action), key=lambda one: (one.valid_to or date.max) <= day):
            self.people.setdefault(number_key(row.number), []).append(row)
        stored = CourseAttendance.objects.standing().filter(course=self.course)
        self.entered = set(stored.values_list("number", flat=True))
        self.rows: list[CourseAttendance] = []

    def add(self, person: Designation, day: date, is_excused: bool) -> bool:
        """False for somebody who is entered already. Raises ValueError for a day that cannot be."""
        if not fiscal_year.first_day(self.year) <= day <= self.today:
            raise ValueError(
                f"{format_date(day)}は、{self.course.plan.year_label}の初日から本日までの日にしてください。"
            )
        if person.number in self.entered:
            return False
        self.entered.add(person.number)
        row = CourseAttendance(course=self.course, number=person.number, department_id=person.department_id or 0)
        row.attended_on, row.is_excused, row.token = day, is_excused, self.token
        self.rows.append(row)
        return True

    def save(self) -> int:
        bulk.create_all_as(self.rows, self.actor, action=self.action)
        return len(self.rows)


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
    """受講記録の取込み; `attended_on` holds for rows without a day. Raises ValidationError with the rows at fault."""
    sheet, strangers = _Sheet(course, token, actor, "import_attendance", on), []

    def read(cells: Mapping[str, str]) -> str:
        """Why the row is left out; empty if it is not."""
        people = sheet.people.get(number_key(cells["number"])) if cells["number"] else None
        if people is None:
            strangers.append((cells["number"] or "空欄")[:20])
            return "名簿にない"
        if cells.get("name") and name_key(cells["name"]) not in {name_key(one.name) for one in people}:
            raise ValueError(f"氏名が、名簿の「{people[0].name}」と異なります。職員番号と名簿を確認してください。")
        day = day_in(cells.get("day", ""), Around.fiscal_year(sheet.year))
        if not _has_attended(cells, day):
            return "未受講の"
        is_excused = name_key(cells.get("result", "")) in _EXCUSED
        if not (day := day or attended_on or (on if is_excused else None)):
            raise ValueError("受講した日がありません。表か、この画面の「受講した日」に入力してください。")
        return "" if sheet.add(people[0], day, is_excused) else "登録済みの"

    own = _of_course(lines, sheet.course, is_same_course=is_same_course)
    left = [*each(own, read), *["他の研修の"] * (len(lines) - len(own))]
    notes = [f"{why}{left.count(why):,}件は、登録していません。" for why in dict.fromkeys(left) if why]
    if strangers:
        notes.append(f"名簿にない職員番号：{'、'.join(strangers[:10])}{'ほか' if strangers[10:] else ''}")
    return Entered(sheet.save(), notes)


def _has_attended(cells: Mapping[str, str], day: date | None) -> bool:
    """Or is excused. A list without a result has the day of those who did, or names nobody else."""
    if "result" not in cells:
        return day is not None or "day" not in cells
    result = name_key(cells["result"])
    if result in _EXCUSED or _ATTENDED.fullmatch(result):
        return True
    if _ABSENT.fullmatch(result):
        return False
    raise ValueError(f"受講状況「{cells['result'][:20]}」は、「修了」「未受講」「免除」のいずれかにしてください。")


def _of_course(lines: Sequence[Line], course: Course, *, is_same_course: bool) -> Sequence[Line]:
    """The rows of this course; `is_same_course`: the only one that the list names is this under another title."""
    named = dict.fromkeys(filter(None, (line.cells.get("course") for line in lines)))
    if not named or (len(named) == 1 and is_same_course):
        return lines
    if own := [line for line in lines if name_key(line.cells.get("course", "")) == name_key(course.title)]:
        return own
    words = "」「".join(one[:30] for one in list(named)[:3])
    if len(named) == 1:
        question = f"一覧は、「{words}」のものです。「{course}」と同じ研修であれば、ここを選択してください。"
        raise ValidationError({"is_same_course": question})
    raise DomainError(f"表に複数の研修（「{words}」など）があります。「{course}」の行だけにして取り込んでください。")


@transaction.atomic
def record_attendance(
    *, ticks: Mapping[Course, Iterable[str]], attended_on: date, is_excused: bool, token: UUID, actor: Actor, on: date
) -> int:
    """受講の登録: the staff numbers that a department ticks, by course. Gives how many were new."""
    saved = 0
    for course, numbers in ticks.items():
        sheet = _Sheet(course, token, actor, "record_attendance", on)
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
