"""Declares the home page's to-do items for safeguards."""

from collections.abc import Iterator
from datetime import date, timedelta
from typing import NamedTuple

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.urls import reverse, reverse_lazy

from nerima_core.common import fiscal_year
from nerima_core.common.wareki import format_date
from nerima_core.organization.charge_holders import SECTION_STAFF
from nerima_core.organization.models import Role
from nerima_core.web.linked_counts import DONE, OPEN, OVERDUE
from nerima_core.web.tasks import Calendar, Due, Priority, Task, TaskSource, register
from oversight.audits.independence import with_reporter
from oversight.audits.models import FindingStatus
from oversight.safeguards.board import evidence
from oversight.safeguards.board.deadlines import handlers_deadline, last_deadline
from oversight.safeguards.board.scopes import Scope
from oversight.safeguards.board.steps import review_url
from oversight.safeguards.models import CheckStatus, Course, Duty, LogReview, SafeguardPlan, SelfCheck, SelfCheckAnswer
from oversight.safeguards.services.self_checks import is_own_report

_BOARD = "safeguard_board"
_CALENDAR = Calendar("safeguards", "安全管理措置", 105)
_VERBS = {"指定": "マイナンバーを扱う職員を名簿に登録する", "登録": "研修の受講を登録する", "記録": "ログを点検する"}


@register
class SelfChecks(TaskSource):
    """The to-do items for departments' security self-checks (自己点検) that need to be answered or approved."""

    code, title, order = "self_checks", "自己点検", 106
    verb = "自己点検を承認する"
    button = "承認"
    actions, counted_in = ("answer_self_check", "approve_self_check"), _BOARD
    due, calendar = "plan__self_check_due_on", _CALENDAR
    related, can_return = ["plan", "department__parent"], True
    queryset = SelfCheck.objects.filter(plan__self_check=True, plan__closed_on=None, submitted_on=None)
    is_personal = False

    def task(self, row: SelfCheck) -> Task:
        if row.status == CheckStatus.DRAFT:
            form = reverse("answer_self_check", args=[row.pk])
            return self.line(row, verb="自己点検に回答する", button="回答", step_url=form)
        return self.line(row, concerns_head=True, priority=Priority.REVIEW)


@register
class Remedies(TaskSource):
    """The to-do items for the unresolved "no" (否) answers in departments' submitted security self-checks.

    The department must remedy each, and the privacy office must then confirm that.
    """

    code, title, order = "self_check_remedies", "自己点検の改善事項", 107
    verb = "改善の報告を確認する"
    button = "報告を確認"
    assumed_days = 14
    actions, counted_in = ("report_remedy", "confirm_remedy"), _BOARD
    detail = "{row.department.name}"
    due = "due_on"
    list_url, calendar = reverse_lazy("remedy_list"), _CALENDAR
    related, can_return = ["sheet__department__parent"], True
    queryset = SelfCheckAnswer.objects.unmet().exclude(status=FindingStatus.DONE)

    def read(self, rows: QuerySet) -> QuerySet:
        answers: QuerySet = super().read(with_reporter(rows, "report_remedy"))
        return answers

    def task(self, row: SelfCheckAnswer) -> Task:
        if row.status == FindingStatus.OPEN:
            form = reverse("report_remedy", args=[row.pk])
            task = self.line(row, verb="自己点検の改善を報告する", button="報告", step_url=form)
            return self.owed_by(row.department.pk, task, "自己点検の改善を督促する")
        is_own = is_own_report(row, self.user, self.day)
        return self.line(row, countdown=None, priority=Priority.REVIEW, is_awaited=is_own)

    def dates(self, row: SelfCheckAnswer) -> Iterator[Due]:
        if row.status == FindingStatus.OPEN:
            yield from self.entry(row)


@register
class Anomalies(TaskSource):
    """The to-do items for unresolved anomalies found in log reviews.

    The department head sees them too and may report an incident, but only the office can dismiss one. The items never
    quote the anomaly.
    """

    code, title, order = "log_anomalies", "ログの点検で見つかった異常", 13
    verb = "ログの異常を確認する"
    button = "異常を確認"
    assumed_days = 0
    actions, roles, counted_in = ("edit_log_review",), [Role.OFFICE, Role.HEAD], _BOARD
    detail, related = "{row.system.department.full_name}", ["system__department__parent"]
    due, counts_down = "reviewed_on", False
    is_urgent = True  # the period for a leak's prompt report (速報) may already be running
    queryset = LogReview.objects.with_open_anomaly()
    is_personal = False

    def task(self, row: LogReview) -> Task:
        return self.line(row, state=("submitted", "異常あり"))


@register
class YearsToClose(TaskSource):
    """The to-do items for past fiscal years whose safeguards plan is not closed.

    Until the office closes a year, its open duties stay on every section's to-do list.
    """

    code = "safeguards_to_close"
    title = "締め切っていない安全管理措置"
    order = 108
    verb = "安全管理措置の年度を締め切る"
    button = "締切り"
    actions = ("close_safeguards",)
    counted_in = _BOARD
    ordering = ["fiscal_year"]
    is_personal = False

    def rows(self) -> QuerySet:
        return SafeguardPlan.objects.filter(closed_on=None, fiscal_year__lt=fiscal_year.of(self.day))

    def read(self, rows: QuerySet) -> QuerySet:
        plans: QuerySet = super().read(rows.prefetch_related("courses"))
        return plans

    def task(self, row: SafeguardPlan) -> Task:
        last_day = last_deadline(row)
        detail = "締め切るまで、未完了のものが各課の要対応に残ります。"
        if last_day >= self.day:
            detail = f"各課の最後の期限（{format_date(last_day)}）の後に締め切ってください。"
        form = reverse("close_safeguards", args=[row.fiscal_year])
        since = last_day + timedelta(days=1)
        return self.line(row, detail=detail, state=("waiting", "年度終了"), since=since, step_url=form)


@register
class YearsToStart(TaskSource):
    """The to-do item to start this fiscal year's safeguards plan, if last year's plan tracked any duty.

    Its row is last year's plan. Until the office starts the new plan, duties such as this year's log reviews are on no
    section's to-do list.
    """

    code = "safeguards_to_start"
    title = "開始していない安全管理措置"
    order = 108
    verb = "安全管理措置の年度を開始する"
    button = "開始"
    actions = ("plan_safeguards",)
    counted_in = _BOARD
    ordering = ["fiscal_year"]
    is_personal = False

    def rows(self) -> QuerySet:
        year = fiscal_year.of(self.day)
        started = SafeguardPlan.objects.filter(fiscal_year=year)
        all_off = Q(**dict.fromkeys(Duty.values, False))
        return SafeguardPlan.objects.filter(~Exists(started), ~all_off, fiscal_year=year - 1)

    def task(self, row: SafeguardPlan) -> Task:
        plan = SafeguardPlan(fiscal_year=row.fiscal_year + 1)
        return Task(
            str(plan),
            plan.get_absolute_url(),
            detail="開始するまで、ログの点検などは各課の要対応に表示されません。",
            state=("waiting", "未開始"),
            since=fiscal_year.first_day(plan.fiscal_year),
            step_url=reverse("plan_safeguards", args=[plan.fiscal_year]),
        )


@register
class CoursesToPlan(TaskSource):
    """The to-do item to plan a course, if this year's plan tracks training but has none.

    Nobody is required to attend training in a year without a course.
    """

    code = "courses_to_plan"
    title = "計画していない研修"
    order = 108
    verb = "研修を計画する"
    button = "計画"
    actions = ("plan_course",)
    counted_in = _BOARD
    ordering = ["fiscal_year"]
    assumed_days = 90
    detail = "計画するまで、研修の受講は各課の要対応に表示されません。"
    is_personal = False

    def rows(self) -> QuerySet:
        courses = Course.objects.filter(plan=OuterRef("pk"), is_removed=False)
        running = SafeguardPlan.objects.filter(fiscal_year=fiscal_year.of(self.day), closed_on=None)
        return running.filter(~Exists(courses), training=True)

    def task(self, row: SafeguardPlan) -> Task:
        return self.line(row, state=("waiting", "未計画"), step_url=reverse("plan_course", args=[row.fiscal_year]))


class _Owed(NamedTuple):
    pk: int
    title: str
    detail: str
    due_on: date
    url: str
    button: str
    department: str


@register
class OwedDuties(TaskSource):
    """The security to-do items of the user's own sections (課).

    They are to designate the staff who handle the data, to have staff trained, and to review logs.
    """

    code, title, order = "safeguards", "安全管理措置", 105
    actions, roles, counted_in = ("safeguard_department",), SECTION_STAFF, _BOARD
    list_url, calendar = reverse_lazy(_BOARD), _CALENDAR
    is_computed, memo = True, "safeguards"
    queryset = SafeguardPlan.objects.filter(closed_on=None)
    staff_roles = [Role.CLERK, Role.IT]
    is_personal = False

    def own_rows(self) -> QuerySet:
        return self.rows()

    def read(self, rows: QuerySet) -> list[_Owed]:
        own = self.user.departments_of(one for one in self.user.assignments_today if one.role in SECTION_STAFF)
        scopes = [Scope(plan.fiscal_year, self.day, own, plan) for plan in rows]
        found = [one for scope in scopes for read in (_handlers, _absentees, _logs) for one in read(scope)]
        return sorted(found, key=lambda one: (one.due_on, one.pk))

    def task(self, row: _Owed) -> Task:
        state, countdown = ("waiting", "未完了"), self.countdown(row.due_on)
        return Task(
            row.title,
            row.url,
            row.detail,
            state,
            row.due_on,
            countdown,
            button=row.button,
            verb=_VERBS[row.button],
            key=f"{self.code}:{row.pk}",
        )

    def outside_name(self, item: _Owed) -> str:
        return _VERBS[item.button]  # the title may contain a user-entered name of a course or a system

    def dates(self, row: _Owed) -> Iterator[Due]:
        yield Due(row.due_on, _CALENDAR, row.title, row.url, [row.department], part=str(row.pk))


def _key(kind: int, first: int, second: int) -> int:
    """Combine three integers into a unique id for a to-do item that has no database row."""
    return (first * 1_000_000 + second) * 10 + kind


def _handlers(scope: Scope) -> Iterator[_Owed]:
    works = evidence.works(scope, lasting_on=scope.today) if scope.plan.handlers else []
    for section, line in scope.lines.items():
        due_on = handlers_deadline(scope.plan, [work for work in works if work.department_id in line])
        if due_on and (missing := [one.name for one in works if one.department_id in line and not one.has_handlers]):
            url, names = scope.url("designate_staff", section), "、".join(dict.fromkeys(missing))
            yield _Owed(
                _key(1, scope.year, section.pk), "事務取扱担当者の指定", names, due_on, url, "指定", str(section)
            )


def _absentees(scope: Scope) -> Iterator[_Owed]:
    courses = evidence.courses(scope)
    absent = [one for one in evidence.trainees(scope, courses) if one.state in (OPEN, OVERDUE)] if courses else []
    for section, line in scope.lines.items():
        for course in courses:
            if count := sum(one.course is course and one.department_id in line for one in absent):
                url, detail = scope.url("record_attendance", section), f"{section.name}の未受講 {count:,}人"
                yield _Owed(
                    _key(2, course.pk, section.pk), course.title, detail, course.due_on, url, "登録", str(section)
                )


def _logs(scope: Scope) -> Iterator[_Owed]:
    for one in evidence.periods(scope, evidence.systems(scope)):
        if one.state != DONE and one.last < scope.today:
            key, title = _key(3, one.system.pk, one.last.toordinal()), f"{one.system}のログの点検（{one.label}）"
            yield _Owed(key, title, "", one.due_on, review_url(one), "記録", scope.name_of(one.department_id))
