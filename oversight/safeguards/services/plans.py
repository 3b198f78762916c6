"""Services that save, close and reopen a fiscal year's safeguards plan, and send out its self-checks."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction

from nerima_core.common import fiscal_year
from nerima_core.common.wareki import format_date
from nerima_core.history import bulk
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import mailable
from nerima_core.organization import rules
from nerima_core.organization.models import User
from oversight.safeguards.board.scopes import Scope
from oversight.safeguards.models import Duty, SafeguardPlan, SelfCheck, SelfCheckItem
from oversight.safeguards.services.rows import locked, require_open
from oversight.safeguards.standard_items import standard_items
from registry.records.surveys.services.campaigns import tell_department

TITLES = ("chief_title", "manager_title", "auditor_title")
FIELD_GROUPS = (
    ("handlers", "handlers_due_on"),
    ("self_check", "self_check_due_on"),
    ("log_review", "logs_from", "log_due_day"),
    ("training", "inspections", "audit"),
    TITLES,
)
FIELDS = [name for group in FIELD_GROUPS for name in group]
_ACTION = "plan_safeguards"


@transaction.atomic
def plan_safeguards(
    plan: SafeguardPlan, *, values: Mapping[str, Any], lock: int, actor: Actor, on: date
) -> SafeguardPlan:
    """Create or update the year's safeguards plan, and send out the self-checks if that duty is enabled.

    `plan` may be unsaved. Disabling a duty keeps everything that was recorded for it.
    """
    rules.require_action(actor, _ACTION)
    # serializes duplicate submissions, as a new year has no row to lock
    User.objects.select_for_update().earliest("pk")
    year = plan.fiscal_year
    plan = SafeguardPlan.objects.select_for_update().filter(fiscal_year=year).first() or SafeguardPlan(fiscal_year=year)
    require_open(plan)
    plan.check_lock(lock)
    if plan.pk is None and not any(values.get(duty) for duty in Duty):
        raise DomainError("開始する措置を、1つ以上選択してください。")
    was_due = plan.self_check_due_on if plan.self_check else None
    plan.store_as(actor, action=_ACTION, **values)
    due_on = plan.self_check_due_on if plan.self_check else None
    if not SelfCheckItem.objects.exists():
        bulk.create_all_as([SelfCheckItem(**item) for item in standard_items()], actor, action=_ACTION)
    if due_on and due_on != was_due:
        if due_on < on and plan.fiscal_year == fiscal_year.of(on):
            raise ValidationError({"self_check_due_on": "回答期限は、本日以後の日にしてください。"})
        for sheet in plan.sheets.filter(submitted_on=None).select_related("department"):
            _request_answers(sheet, due_on, on, actor)
    send_self_checks(plan, actor=actor, on=on)
    return plan


def send_self_checks(plan: SafeguardPlan, *, actor: Actor, on: date) -> None:
    """Create a self-check for each section that has none, counting its predecessors', and notify the section.

    Does nothing unless the plan has self-checks enabled.
    """
    if not (plan.self_check and plan.self_check_due_on):
        return
    have = set(plan.sheets.values_list("department", flat=True))
    lines = Scope(plan.fiscal_year, on).lines
    sheets = [SelfCheck(plan=plan, department=one) for one, line in lines.items() if have.isdisjoint(line)]
    bulk.create_all_as(sheets, actor, action=_ACTION)
    for sheet in sheets:
        _request_answers(sheet, plan.self_check_due_on, on, actor)


def _request_answers(sheet: SelfCheck, due_on: date, on: date, actor: Actor) -> None:
    words = f"{sheet.plan.year_label}の自己点検に、{format_date(due_on)}までに回答してください。"
    tell_department(sheet, mailable(words), on, actor, task="self_checks")


@transaction.atomic
def close_safeguards(plan: SafeguardPlan, *, actor: Actor, on: date) -> SafeguardPlan:
    """Close the year's plan (年度の締切り), which removes its open duties from the to-do lists.

    The remedies of unmet (否) self-check items are still followed up.
    """
    plan = locked(plan, actor, "close_safeguards")
    require_open(plan)
    return plan.store_as(actor, action="close_safeguards", closed_on=on, lock=plan.lock + 1)


@transaction.atomic
def reopen_safeguards(plan: SafeguardPlan, *, reason: str, actor: Actor) -> SafeguardPlan:
    """Reopen a closed year's safeguards plan."""
    plan = locked(plan, actor, "reopen_safeguards")
    if plan.closed_on is None:
        raise DomainError(f"{plan}は、締め切られていません。")
    return plan.store_as(actor, action="reopen_safeguards", reason=reason, closed_on=None)
