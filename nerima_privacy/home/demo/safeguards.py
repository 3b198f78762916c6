"""A sample year of safeguards (安全管理措置) in progress, in which a few departments are behind."""

from datetime import date, timedelta
from itertools import count

from nerima_core.common import fiscal_year
from nerima_core.common.working_days import working_day_on_or_after
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, Role
from nerima_privacy.home.demo.scenario import ACTION, Scenario, placeholder_letter
from nerima_privacy.home.demo.timeline import Story, Timeline, Turn
from oversight.safeguards.board import evidence
from oversight.safeguards.board.scopes import Scope
from oversight.safeguards.imports import RosterLine
from oversight.safeguards.models import CheckReply, Duty, LoggedSystem, SafeguardPlan, SelfCheck
from oversight.safeguards.services import courses, logs, plans, roster, self_checks
from registry.activities.demo import MARK


def load_safeguards(scenario: Scenario, timeline: Timeline) -> None:
    """Create this year's sample safeguard plan, roster and training, and queue the self-checks and log reviews.

    The fixture names the departments that are behind.
    """
    begun = scenario.ago(100)
    days = {
        "handlers_due_on": scenario.ago(1),
        "self_check_due_on": scenario.ago(1),
        "logs_from": begun.replace(day=1),
    }
    values = dict.fromkeys(Duty.values, True) | days
    timeline.play(before=begun)  # the safeguard stories below cannot be added until the plan exists
    with scenario.acting(Role.OFFICE, begun, hour=9) as officer:
        plan = SafeguardPlan(fiscal_year=scenario.year)
        plan = plans.plan_safeguards(plan, values=values, lock=0, actor=officer, on=begun)
    _designate(scenario)
    _train(scenario, plan)
    for sheet in plan.sheets.exclude(department__in=_fixture_departments(scenario, "unanswered")).select_related(
        "department"
    ):
        timeline.add(_self_check_story(scenario, sheet))
    _review_logs(scenario, timeline)


def _fixture_departments(scenario: Scenario, key: str) -> list[Department]:
    return [scenario.departments[one] for one in scenario.data["safeguards"][key]]


def _designate(scenario: Scenario) -> None:
    data, numbers, lines = scenario.data["safeguards"], count(9001), []

    def add(**cells: str) -> None:
        number = next(numbers)
        lines.append(
            RosterLine(
                "",
                {
                    "number": f"S{number}",
                    "name": f"見本{placeholder_letter(number // 26)}{placeholder_letter(number)}",
                    **cells,
                },
            )
        )

    for kind, post in data["posts"].items():
        add(kind=kind, post=f"{MARK}{post}")
    for key, work in data["works"].items():
        department = scenario.departments[key]
        add(kind="保護責任者", department=department.full_name, post=department.head_title)
        for _ in range(3 + len(lines) % 4):
            add(department=department.full_name, work_name=work, post="主事")
    defaults = {
        "department": None,
        "kind": "handler",
        "work_name": "",
        "valid_from": fiscal_year.first_day(scenario.year),
    }
    roster.designate_staff(lines=lines, defaults=defaults, actor=SYSTEM)


def _train(scenario: Scenario, plan: SafeguardPlan) -> None:
    due_on = min(scenario.ahead(30), fiscal_year.last_day(scenario.year))
    values = {"title": f"{MARK}特定個人情報の取扱いに関する研修", "audience": "all", "due_on": due_on}
    course = courses.plan_course(plan, values=values, actor=SYSTEM)
    people = evidence.trainees(Scope(scenario.year, scenario.today), [course])
    ticks = {course: [one.number for at, one in enumerate(people) if at % 9]}
    courses.record_attendance(
        ticks=ticks,
        attended_on=scenario.ago(14),
        is_excused=False,
        actor=SYSTEM,
        on=scenario.today,
    )


def _self_check_story(scenario: Scenario, sheet: SelfCheck) -> Story:
    day = scenario.ago(12)
    unmet = self_checks.ItemAnswer(CheckReply.UNMET, f"{MARK}持ち運びの記録簿を作成する。", scenario.ahead(20))
    has_unmet = sheet.department in _fixture_departments(scenario, "unmet")
    answers = {
        row.item_id: unmet if has_unmet and "持ち運ぶ" in row.text else self_checks.ItemAnswer(CheckReply.MET)
        for row in self_checks.answers_of(sheet, day)
    }
    role = Role.HEAD if sheet.department in _fixture_departments(scenario, "self_approved") else Role.CLERK
    writer = yield Turn(role, day, sheet.department, hour=11)
    self_checks.answer_self_check(sheet, answers=answers, lock=0, actor=writer, on=day)
    self_checks.submit_self_check(sheet, actor=writer, on=day)
    if sheet.department not in _fixture_departments(scenario, "unapproved"):
        head = yield Turn(Role.HEAD, day, sheet.department, hour=15)
        self_checks.approve_self_check(sheet, actor=head, on=day)


def _review_logs(scenario: Scenario, timeline: Timeline) -> None:
    for key, name in scenario.data["safeguards"]["systems"].items():
        system = LoggedSystem(name=f"{MARK}{name}", department=scenario.departments[key])
        system.valid_from = fiscal_year.first_day(scenario.year)
        system.save_as(SYSTEM, action=ACTION)
    scope = Scope(scenario.year, scenario.today)
    behind = {one.pk for one in _fixture_departments(scenario, "unreviewed")}
    for one in evidence.periods(scope, evidence.systems(scope)):
        is_left = one.department_id in behind and one.due_on >= scenario.today
        if one.last < scenario.today and not is_left:
            day = min(working_day_on_or_after(one.last + timedelta(days=5)), scenario.today)
            timeline.add(_review_log(one.system, one.first, one.last, day))


def _review_log(system: LoggedSystem, first: date, last: date, day: date) -> Story:
    values = {"first_day": first, "last_day": last, "reviewed_on": day, "reviewer": "見本Ａ"}
    values["method"] = f"{MARK}操作ログと申請書の突合"
    clerk = yield Turn(Role.CLERK, day, system.department)
    logs.record_log_review(system, values=values, actor=clerk, on=day)
