"""Lists a department's safeguards steps for a year, and the register facts shown beside each self-check item."""

from collections.abc import Iterable, Iterator
from datetime import date

from django.urls import reverse

from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.web.linked_counts import DONE, NOT_APPLICABLE, OVERDUE
from nerima_core.web.steps import Button, Step, StepLink
from oversight.audits.models import AuditItem, FindingStatus, Register
from oversight.audits.precheck import Checked, precheck
from oversight.safeguards.board import evidence
from oversight.safeguards.board.columns import Cell
from oversight.safeguards.board.rows import BoardRow, board_of
from oversight.safeguards.board.scopes import Scope
from oversight.safeguards.models import CheckStatus, Duty, SelfCheck

_FAULTS_SHOWN = 3


def steps_of(row: BoardRow, scope: Scope, user: User) -> list[Step]:
    """Return a section's (課) yearly checklist of security duties, with one step for each duty that is enabled.

    If its self-check had unmet items, a last step tracks their fixes. `scope` must cover only the section of `row`.
    """
    query, may_write = f"?year={scope.year}&section={row.department.pk}", not scope.plan.closed_on
    may_write = may_write and rules.may_on(user, "designate_staff", row.department)
    waiting = [one for one in evidence.periods(scope, evidence.systems(scope)) if one.state != DONE]
    buttons = {
        Duty.HANDLERS: Button("担当者を指定", reverse("designate_staff") + query),
        Duty.SELF_CHECK: _check_button(scope, user),
        Duty.LOG_REVIEW: Button("点検を記録", review_url(waiting[0])) if waiting else None,
        Duty.TRAINING: Button("受講を登録", reverse("record_attendance") + query),
        Duty.INSPECTIONS: None,
        Duty.AUDIT: None,
    }
    due = {Duty.HANDLERS: row.cells[Duty.HANDLERS].due_on, Duty.SELF_CHECK: scope.plan.self_check_due_on}
    found = [
        _step(duty, cell, button if may_write and (cell.is_owed or duty == Duty.HANDLERS) else None, due.get(duty))
        for duty, button in buttons.items()
        if getattr(scope.plan, duty) and (cell := row.cells[duty])
    ]
    unmet = evidence.unmet_answers(scope.year).filter(sheet__department__in=scope.departments)
    if statuses := list(unmet.values_list("status", flat=True)):
        done = statuses.count(FindingStatus.DONE)
        link = StepLink("一覧", reverse("remedy_list") + query)
        found.append(Step("自己点検の改善", done == len(statuses), note=f"改善済 {done}/{len(statuses)}", links=[link]))
    return found


def _step(duty: Duty, cell: Cell, button: Button | None, due: date | None) -> Step:
    note = f"期限超過　{cell.words}" if cell.state == OVERDUE and not (due or "超過" in cell.words) else cell.words
    links = [StepLink(f"{duty.label}の一覧", cell.listed.url)]
    is_done, is_unneeded = cell.state == DONE, cell.state == NOT_APPLICABLE
    return Step(str(duty.label), is_done, is_unneeded, note=note, links=links, button=button, due=due)


def _check_button(scope: Scope, user: User) -> Button | None:
    for sheet in (one.sheet for one in evidence.checks(scope)):
        if sheet.status == CheckStatus.DRAFT and rules.may_on(user, "answer_self_check", sheet):
            return Button("自己点検に回答", reverse("answer_self_check", args=[sheet.pk]))
        if sheet.status == CheckStatus.AWAITING_HEAD and rules.may_on(user, "approve_self_check", sheet):
            return Button("自己点検を確認", sheet.get_absolute_url())
    return None


def review_url(period: evidence.Period) -> str:
    """Return the URL of the form for recording a log review, with the period prefilled."""
    return f"{reverse('record_log_review', args=[period.system.pk])}?first={period.first}&last={period.last}"


def register_facts(sheet: SelfCheck, registers: Iterable[str], user: User, today: date) -> dict[str, list[StepLink]]:
    """Return what the registers say about a department, to show beside the questions of its yearly self-check.

    It is a dict from a question's `register` to links, whose URL may be empty. A link's text is the status of a
    security duty, or a result of the automatic check that precedes an audit.
    """
    board, asked = board_of(sheet.plan.fiscal_year, today), set(registers)
    rows = [row for row in board.rows if sheet.department_id in board.scope.lines[row.department]]
    found = {
        duty: [
            StepLink(f"{Duty(duty).label}：{row.cells[duty].words}", row.cells[duty].listed.url)
            for row in rows
            if rules.may_on(user, "safeguard_board", row.department)
        ]
        for duty in asked & set(board.totals)
    }
    items = [AuditItem(register=one, valid_from=today) for one in Register.values if one in asked]
    for checked in precheck(sheet.department, today, user, items) if items else ():
        found[checked.item.register] = list(_faults(checked))
    return found


def _faults(checked: Checked) -> Iterator[StepLink]:
    label = Register(checked.item.register).label
    yield from (StepLink(f"{one.title}：{one.words}", one.url) for one in checked.faults[:_FAULTS_SHOWN])
    if not checked.faults:
        yield StepLink(f"{label}の台帳に、不整合はありません。", "")
    elif more := len(checked.faults[_FAULTS_SHOWN:]):
        yield StepLink(f"ほかに{more:,}件あります。", "")
