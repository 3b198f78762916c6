"""Builds each duty's column of the safeguards board: a cell per section and a total, in a fixed number of queries."""

from collections import Counter
from collections.abc import Callable, Iterable, Mapping
from datetime import date
from typing import Any, NamedTuple

from django.db.models import Count
from django.urls import reverse

from nerima_core.common import fiscal_year
from nerima_core.common.countdown import Countdown
from nerima_core.common.wareki import format_date
from nerima_core.organization.models import Department
from nerima_core.web.linked_counts import DONE, NOT_APPLICABLE, OPEN, OVERDUE, SHOWN, WARD, Figure
from oversight.audits.rotation.schedule import Schedule
from oversight.audits.rotation.status import audit_status
from oversight.safeguards.board import evidence
from oversight.safeguards.board.deadlines import handlers_deadline
from oversight.safeguards.board.scopes import Scope
from oversight.safeguards.models import CheckStatus, DesignationKind, Duty
from registry.records.contracts.inspection_status import inspection_status


class Cell(NamedTuple):
    """One cell of the overview of security duties (安全管理措置): the status of one duty in one section (課).

    listed      the URL of the list that the cell opens, and its number of rows
    is_offices  the department cannot act yet or the privacy office must, so nobody is reminded
    is_flagged  the duty is done, but the privacy office has yet to review what was found
    """

    state: str
    text: str
    note: str = ""
    listed: Figure = Figure(0, "")
    is_offices: bool = False
    is_flagged: bool = False
    due_on: date | None = None  # set where the deadline can differ from the plan's

    @property
    def is_owed(self) -> bool:
        """Whether the duty is open or overdue, and the department rather than the office must act."""
        return self.state in (OPEN, OVERDUE) and not self.is_offices

    @property
    def words(self) -> str:
        """The cell's text and note on one line."""
        return f"{self.text}（{self.note}）" if self.note else self.text


class Total(NamedTuple):
    """The totals of one security duty (安全管理措置) for the whole municipality.

    `due` is the sum of the other three figures. `rule` is a text that says when the duty is due.
    """

    due: Figure
    done: Figure
    open: Figure
    overdue: Figure
    unit: str
    rule: str


Cells = dict[Department, Cell]
Column = tuple[Cells, Total]


def worst_state(states: Iterable[str]) -> str:
    """Return the most urgent of the states: OVERDUE, then OPEN, then DONE, or NOT_APPLICABLE if none of them occurs."""
    found = set(states)
    return next((one for one in (OVERDUE, OPEN, DONE) if one in found), NOT_APPLICABLE)


def _total(counts: Mapping[str, int], url: str, unit: str, rule: str) -> Total:
    figures = (Figure(sum(counts[one] for one in states), f"{url}&show={show}") for show, states in SHOWN.items())
    due, done, waiting, overdue = figures
    return Total(due, done, waiting, overdue, unit, rule)


def _by_section(scope: Scope, duty: str, cells: Cells, rule: str) -> Column:
    """Return one security duty's overview column: its `cells`, and a total that counts the sections (課) by state.

    The total links to the overview, filtered by that duty.
    """
    counts = Counter(cell.state for cell in cells.values())
    return cells, _total(counts, f"{reverse('safeguard_board')}?year={scope.year}&duty={duty}", "課", rule)


def _deadline(day: Any) -> str:
    return f"期限 {format_date(day, 'short')}" if day else ""


def _handlers(scope: Scope) -> Column:
    handlers = evidence.roster(scope).filter(kind=DesignationKind.HANDLER)
    counts, cells = dict(handlers.values_list("department").annotate(count=Count("pk"))), {}
    for section, works in scope.grouped(evidence.works(scope)).items():
        count = sum(counts.get(pk, 0) for pk in scope.lines[section])
        listed = Figure(count, f"{reverse('designation_list')}?as_of={scope.day}&kind=handler&section={section.pk}")
        if missing := list(dict.fromkeys(work.name for work in works if not work.has_handlers)):
            due_on = handlers_deadline(scope.plan, works)
            cells[section] = Cell(scope.state(False, due_on), "未指定", "、".join(missing), listed, due_on=due_on)
        elif count:
            cells[section] = Cell(DONE, f"指定済 延べ{count:,}人", "", listed)
        else:
            cells[section] = Cell(NOT_APPLICABLE, "対象外", "", listed)
    return _by_section(scope, Duty.HANDLERS, cells, _deadline(scope.plan.handlers_due_on))


def _training(scope: Scope) -> Column:
    courses = evidence.courses(scope)
    counts, cells = evidence.trainee_counts(scope, courses), {}
    for section, line in scope.lines.items():
        own = sum((counts[pk] for pk in line), Counter[str]())
        done, total = own[DONE], own.total()
        listed = Figure(total, scope.url("trainee_list", section))
        text = f"受講{'済' * (done == total)} {done:,}/{total:,}" if total else "対象外"
        cells[section] = Cell(worst_state(own), text, f"未受講 {total - done:,}人" if done < total else "", listed)
    coming = [one.due_on for one in courses if one.due_on >= scope.today] or [one.due_on for one in courses[-1:]]
    url, rule = f"{reverse('trainee_list')}?year={scope.year}", _deadline(coming[0]) if coming else "研修の計画なし"
    return cells, _total(sum(counts.values(), Counter[str]()), url, "人", rule)


def _self_check(scope: Scope) -> Column:
    cells, due_on = {}, scope.plan.self_check_due_on or scope.today
    for section, checks in scope.grouped(evidence.checks(scope)).items():
        state = worst_state(one.state for one in checks)
        listed = Figure(len(checks), scope.url("self_check_list", section))
        if not checks:
            cells[section] = Cell(OPEN, "未送付", "", listed, is_offices=True)
        elif state == DONE:
            cells[section] = Cell(DONE, "提出済", "「否」あり" if any(one.unmet for one in checks) else "", listed)
        else:
            text = "未提出" if any(one.sheet.status == CheckStatus.DRAFT for one in checks) else "課長の承認待ち"
            cells[section] = Cell(state, text, str(Countdown((due_on - scope.today).days)), listed)
    return _by_section(scope, Duty.SELF_CHECK, cells, _deadline(due_on))


def _log_review(scope: Scope) -> Column:
    systems, cells = evidence.systems(scope), {}
    has_systems, has_works = scope.grouped(systems), scope.grouped(evidence.works(scope))
    suspect = set(evidence.reviews(scope.year).with_open_anomaly().values_list("system", flat=True))
    for section, periods in scope.grouped(evidence.periods(scope, systems)).items():
        listed = Figure(len(periods), scope.url("log_period_list", section))
        missing = sorted((one for one in periods if one.state != DONE), key=lambda one: one.last)
        if missing:
            is_early = missing[0].last >= scope.today
            words = "、".join(dict.fromkeys(one.label for one in missing))
            state = worst_state(one.state for one in missing)
            cells[section] = Cell(state, "対象期間中" if is_early else "未点検", words, listed, is_offices=is_early)
        elif any(system.pk in suspect for system in has_systems[section]):
            cells[section] = Cell(DONE, "異常あり", "確認待ち", listed, is_flagged=True)
        elif has_works[section] and not has_systems[section]:
            cells[section] = Cell(OPEN, "システム未登録", "", listed, is_offices=True)
        else:
            cells[section] = Cell(DONE, "点検済", "", listed) if periods else Cell(NOT_APPLICABLE, "対象外", "", listed)
    return _by_section(scope, Duty.LOG_REVIEW, cells, f"周期の翌月{scope.plan.log_due_day}日まで")


def _inspections(scope: Scope) -> Column:
    found, cells = inspection_status(scope.year, scope.today), {}
    for section in scope.lines:
        own = found[section.pk]
        share = f"{own.done.count:,}/{own.due.count:,}"
        text, note = {
            OVERDUE: (f"期限超過 {own.overdue.count:,}件", f"検査 {share}"),
            OPEN: (f"検査 {share}", f"未実施 {own.open.count:,}件"),
            DONE: (f"検査済 {share}", ""),
        }.get(own.state, ("対象外", ""))
        cells[section] = Cell(own.state, text, note, own.overdue if own.state == OVERDUE else own.due)
    ward = found[WARD]
    return cells, Total(ward.due, ward.done, ward.open, ward.overdue, "件", "契約ごとに年1回")


def _audit(scope: Scope) -> Column:
    found, schedule, cells = audit_status(scope.year, scope.today), Schedule(scope.day), {}
    for line in schedule.lines():
        own, last = found[line.department.pk], fiscal_year.label(line.last.fiscal_year) if line.last else ""
        if own.findings.count and not own.missed.count:
            listed = own.overdue_findings if own.overdue_findings.count else own.findings
            note = f"{'改善の期限超過' if own.overdue_findings.count else '改善待ち'} {listed.count:,}件"
            cells[line.department] = Cell(own.state, last or "実施済", note, listed)
            continue
        planned_on = line.planned and line.planned.planned_on
        note = f"{format_date(planned_on, 'short')}に予定" if planned_on else "監査の計画が必要"
        note = note if own.state in (OPEN, OVERDUE) else "この年度は対象外" if last and own.state != DONE else ""
        listed = Figure(1, f"{reverse('rotation_list')}?as_of={scope.day}&section={line.department.pk}")
        last = f"前回 {last}" if last and own.state != DONE else last
        text = last or ("対象外" if own.state == NOT_APPLICABLE else "未実施")
        cells[line.department] = Cell(own.state, text, note, listed, is_offices=True)
    rule = f"{schedule.rotation.years}年で全課を一巡" if schedule.rotation else "中期監査計画なし"
    ward = found[WARD]  # The total counts audits held, as the audit lists do. A cell also needs the findings corrected.
    return cells, Total(ward.due, ward.audited, ward.waiting, ward.missed, "課", rule)


COLUMNS: Mapping[str, Callable[[Scope], Column]] = {
    Duty.HANDLERS: _handlers,
    Duty.TRAINING: _training,
    Duty.SELF_CHECK: _self_check,
    Duty.LOG_REVIEW: _log_review,
    Duty.INSPECTIONS: _inspections,
    Duty.AUDIT: _audit,
}
