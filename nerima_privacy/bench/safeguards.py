"""Benchmarks the safeguards board with 200 sections and 10,000 people against a plain Django admin list
of the people.
"""

import uuid
from collections.abc import Iterator
from functools import partial

from django.db import transaction
from django.urls import reverse
from django.utils import timezone

from nerima_core.common import fiscal_year
from nerima_core.organization.models import Department, DepartmentKind
from nerima_privacy.bench.database import settle
from nerima_privacy.bench.rows import BenchWard, written
from nerima_privacy.bench.timing import Line, counted, statements, timed, within
from nerima_privacy.bench.visitors import Visitor, of_django
from oversight.safeguards.board.rows import read_board
from oversight.safeguards.models import (
    Course,
    CourseAttendance,
    Designation,
    Duty,
    LoggedSystem,
    SafeguardPlan,
    SelfCheck,
)

PERSONS, A_ROW, A_SECTION = 10_000, 20, 50
ROUNDS, TO_ADMIN, MOST = 15, 3.0, 32


def board_lines(ward: BenchWard, row_count: int) -> Iterator[Line]:
    """Yield benchmark lines for the safeguards board's time and query count.

    Must run after the other pages are measured, because it adds departments. A run with under 500 rows uses fewer
    people.
    """
    today, rounds = timezone.localdate(), min(ROUNDS, ward.most_rounds)
    plan, persons = _plan(), min(PERSONS, row_count * A_ROW)
    anew = partial(read_board, plan.fiscal_year, today)
    _add(plan, range(1))
    few = statements(anew)
    _add(plan, range(1, max(2, persons // A_SECTION)))
    settle()
    board = partial(Visitor(ward.office).get, reverse("safeguard_board"))
    admin = partial(of_django(ward.office).get, reverse("plain:safeguards_designation_changelist"))
    yield timed("安全管理措置の実施状況／素の管理画面の一覧", board, admin, target=TO_ADMIN, rounds=rounds)
    yield within("安全管理措置の集計（変更後の初回）", anew, rounds=rounds)
    yield counted("安全管理措置の集計", statements(anew), few, most=MOST)


@transaction.atomic
def _plan() -> SafeguardPlan:
    year = fiscal_year.of(timezone.localdate())
    first, last = fiscal_year.first_day(year), fiscal_year.last_day(year)
    plan = SafeguardPlan(fiscal_year=year, handlers_due_on=last, self_check_due_on=last, logs_from=first)
    for duty in Duty:
        setattr(plan, duty, True)
    written([plan])
    written([Course(plan=plan, title=one, audience=one, due_on=last) for one in ("all", "handler")])
    return plan


@transaction.atomic
def _add(plan: SafeguardPlan, places: range) -> None:
    """Add a section for each number in `places`, with a system, a self-check and 50 people.

    Nine in ten of the people have attended both courses.
    """
    first, token = fiscal_year.first_day(plan.fiscal_year), uuid.uuid4()
    parent = Department.objects.filter(kind=DepartmentKind.DIVISION).earliest("pk")
    sections = written([Department(kind=DepartmentKind.SECTION, name=f"測定第{at}課", parent=parent) for at in places])
    written([SelfCheck(plan=plan, department=one) for one in sections])
    written([LoggedSystem(name=f"{one.name}のシステム", department=one, valid_from=first) for one in sections])
    people = [
        Designation(
            department=one, work_name="測定", number=f"{one.pk}-{at}", name="見本", valid_from=first, token=token
        )
        for one in sections
        for at in range(A_SECTION)
    ]
    written(people)
    for course in plan.courses.all():
        entry = partial(CourseAttendance, course=course, attended_on=first, token=token)
        written([entry(number=one.number, department=one.department) for at, one in enumerate(people) if at % 10])
