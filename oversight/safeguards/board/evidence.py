"""Lists the individual obligations under the safeguards duties, with their states.

`courses`, `checks` and `systems` return [] if their duty is disabled.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from typing import NamedTuple

from django.db.models import Count, Q, QuerySet

from nerima_core.common import fiscal_year
from nerima_core.common.text import name_key
from nerima_core.common.wareki import format_date
from nerima_core.web.linked_counts import DONE, NOT_APPLICABLE
from oversight.assessments.models import WorkDepartment
from oversight.safeguards.board.scopes import Scope
from oversight.safeguards.models import (
    Course,
    CourseAttendance,
    Designation,
    DesignationKind,
    LoggedSystem,
    LogReview,
    SelfCheck,
    SelfCheckAnswer,
)
from oversight.safeguards.models.logs import LogReviewQuerySet

_DAY = timedelta(days=1)


def roster(scope: Scope) -> QuerySet[Designation]:
    """Return the staff designations (指定) to safeguards posts or My Number work in the scope's
    departments on its day.
    """
    return Designation.objects.as_of(scope.day).filter(department__in=scope.departments).order_by()


class Work(NamedTuple):
    """A department's part in a work (事務) that uses My Number files (特定個人情報ファイル), and whether it has
    handlers.
    """

    department_id: int
    name: str
    has_handlers: bool
    held_from: date | None = None


def works(scope: Scope, *, lasting_on: date | None = None) -> list[Work]:
    """Return each department's work (事務) that uses My Number files, with whether staff are designated to handle it.

    `scope` gives the departments and the day. After a department is split, a handler in any of its successors counts.
    """
    shares = WorkDepartment.objects.standing().filter(department__in=scope.departments, work__is_removed=False)
    shares = shares.exclude(work__ended_on__lte=lasting_on or scope.day).exclude(work__held_from__gt=scope.day)
    handlers = Designation.objects.as_of(scope.day).filter(kind=DesignationKind.HANDLER).order_by()
    staffed: dict[int | str, set[int]] = defaultdict(set)
    for department, work, name in handlers.values_list("department", "work", "work_name").distinct():
        staffed[work or name_key(name)] |= set(scope.lineage.heirs(department))
    return [
        Work(
            department,
            name,
            not (staffed[work] | staffed[name_key(name)]).isdisjoint(scope.lineage.heirs(department)),
            held_from,
        )
        for department, work, name, held_from in shares.values_list(
            "department", "work", "work__name", "work__held_from"
        )
    ]


class Trainee(NamedTuple):
    """One person who must attend one course. An excused person has the state `not_applicable`."""

    department_id: int
    course: Course
    number: str
    name: str
    state: str
    attendance: int | None = None
    attended_on: date | None = None
    recorded_by: int | None = None

    @property
    def result(self) -> str:
        """The attendance as a label: excused, attended, attended late or not attended."""
        if self.state == NOT_APPLICABLE:
            return "免除"
        if self.attended_on:
            return "受講済（期限後）" if self.attended_on > self.course.due_on else "受講済"
        return "未受講"


def courses(scope: Scope) -> list[Course]:
    """Return the courses of the scope's fiscal year, or [] if its plan does not track training."""
    return list(scope.plan.courses.filter(is_removed=False)) if scope.plan.training else []


def trainees(scope: Scope, asked: Sequence[Course]) -> list[Trainee]:
    """Return a Trainee for each course in `asked` and each person on the scope's roster who must attend it.

    A person who serves two sections is listed for each. One without a staff number is omitted.
    """
    people = list(roster(scope).order_by("department", "number").values_list("department", "number", "name", "kind"))
    rows = CourseAttendance.objects.standing().filter(course__in=asked, number__in=roster(scope).values("number"))
    columns = ("course", "number", "is_excused", "pk", "attended_on", "department")
    attended = {row[:2]: row[2:] for row in rows.values_list(*columns)}
    found = []
    for course in asked:
        absent = scope.state(False, course.due_on)
        names = {(one, number): name for one, number, name, kind in people if number and course.is_for(kind)}
        for (department, number), name in names.items():
            is_excused, *entry = attended.get((course.pk, number), [None])
            state = NOT_APPLICABLE if is_excused else DONE if entry else absent
            found.append(Trainee(department, course, number, name, state, *entry))
    return found


def trainee_counts(scope: Scope, asked: Sequence[Course]) -> dict[int, Counter[str]]:
    """Return a dict from department id to its counts of trainees by state, computed in the database.

    Excused people are not counted.
    """
    counted = {}
    for course in asked:
        rows = CourseAttendance.objects.standing().filter(course=course).values("number")
        attended, entered = Q(number__in=rows.filter(is_excused=False)), Q(number__in=rows)
        for state, condition in ((DONE, attended), (scope.state(False, course.due_on), ~entered)):
            counted[f"{state}_{course.pk}"] = Count("number", distinct=True, filter=course.asked & condition)
    found: dict[int, Counter[str]] = defaultdict(Counter)
    grouped = roster(scope).values("department").annotate(**counted).values_list("department", *counted)
    for department, *counts in grouped if asked else ():
        for name, count in zip(counted, counts, strict=True):
            found[department][name.rpartition("_")[0]] += count
    return found


class Check(NamedTuple):
    """A self-check with its state. `unmet` is its number of unmet (否) answers, or None until it is submitted."""

    department_id: int
    sheet: SelfCheck
    unmet: int | None
    state: str


def checks(scope: Scope) -> list[Check]:
    """Return the self-checks of the scope's year and departments. A merged section has those of both predecessors."""
    if not scope.plan.self_check:
        return []
    rows = scope.plan.sheets.filter(department__in=scope.departments).select_related("department__parent")
    counted = rows.annotate(unmet=Count("answers", filter=Q(answers__reply="unmet"))).order_by("pk")
    due_on = scope.plan.self_check_due_on
    return [
        Check(
            row.department_id, row, row.unmet if row.submitted_on else None, scope.state(bool(row.submitted_on), due_on)
        )
        for row in counted
    ]


def unmet_answers(year: int) -> QuerySet[SelfCheckAnswer]:
    """Return the unmet (否) answers of the fiscal year's submitted self-checks."""
    return SelfCheckAnswer.objects.unmet().filter(sheet__plan__fiscal_year=year)


def unmet_counts(year: int, day: date) -> dict[int, int]:
    """Return a dict from department id to its number of unmet (否) answers in `year` and the year before.

    Only self-checks submitted by `day` count. The audit rotation uses this as a risk factor.
    """
    rows = (unmet_answers(year) | unmet_answers(year - 1)).filter(sheet__submitted_on__lte=day)
    return dict(rows.order_by().values_list("sheet__department").annotate(count=Count("pk")))


class Period(NamedTuple):
    """One log review period of one system, with the review that completes it, if any."""

    department_id: int
    system: LoggedSystem
    first: date
    last: date
    due_on: date
    state: str
    review: int | None
    reviewed_on: date | None

    @property
    def label(self) -> str:
        """The period's months as a label, such as 「10月分」 or 「4～6月分」."""
        return (
            f"{self.first.month}～{self.last.month}月分"
            if self.first.month != self.last.month
            else f"{self.last.month}月分"
        )

    @property
    def days(self) -> str:
        """The period's date range as text, such as 「R8.4.1～R8.4.30」."""
        return f"{format_date(self.first, 'short')}～{format_date(self.last, 'short')}"


def systems(scope: Scope) -> list[LoggedSystem]:
    """Return the IT systems whose logs the scope's departments must review, if in use on any day of the year so far.

    Returns [] if the year's safeguards plan does not track log reviews.
    """
    rows = LoggedSystem.objects.filter(department__in=scope.departments, valid_from__lte=scope.day)
    return list(rows.exclude(valid_to__lte=fiscal_year.first_day(scope.year))) if scope.plan.log_review else []


def reviews(year: int) -> LogReviewQuerySet:
    """Return the uncancelled log reviews whose period overlaps the fiscal year."""
    first, last = fiscal_year.first_day(year), fiscal_year.last_day(year)
    return LogReview.objects.standing().filter(last_day__gte=first, first_day__lte=last)


def periods(scope: Scope, asked: Sequence[LoggedSystem]) -> list[Period]:
    """Return the ended log review periods of each system in `asked`, or its first period if none has ended.

    A period is done when reviews cover all its days.
    """
    rows = reviews(scope.year).filter(system__department__in=scope.departments).order_by("first_day", "pk")
    done = defaultdict(list)
    for key, *stored in rows.values_list("system", "first_day", "last_day", "pk", "reviewed_on") if asked else ():
        done[key].append(stored)
    found = []
    for system in asked:
        cycles = list(_cycles(system, scope))
        for first, last, due_on in [one for one in cycles if one[1] < scope.today] or cycles[:1]:
            review, reviewed_on = _covering(done[system.pk], first, last)
            state = scope.state(review is not None, due_on)
            found.append(Period(system.department_id, system, first, last, due_on, state, review, reviewed_on))
    return found


def _cycles(system: LoggedSystem, scope: Scope) -> Iterator[tuple[date, date, date]]:
    """Yield (first day, last day, deadline) for each of the system's log review periods in the scope's year.

    Periods are clipped to the days when the system was in use and the duty applied.
    """
    begins = max(system.valid_from, scope.plan.logs_from or date.min)
    for month in range(3, 15, system.months) if system.months else ():
        start, after = (date(scope.year + one // 12, one % 12 + 1, 1) for one in (month, month + system.months))
        first, last = max(start, begins), min(after, system.valid_to or after) - _DAY
        if first <= last:
            yield first, last, after.replace(day=scope.plan.log_due_day)


def _covering(done: Sequence[Sequence], first: date, last: date) -> tuple[int | None, date | None]:
    for start, end, pk, reviewed_on in done:
        if start <= first <= end:
            if end >= last:
                return pk, reviewed_on
            first = end + _DAY
    return None, None


def attended_between(first: date, last: date) -> QuerySet:
    """Return the course attendance records from `first` to `last` inclusive, without excused or cancelled ones."""
    rows = CourseAttendance.objects.standing().filter(course__in=Course.objects.standing(), is_excused=False)
    return rows.filter(attended_on__range=(first, last))
