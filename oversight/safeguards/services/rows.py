"""What the services share: locking a row, and cancelling it."""

from datetime import date
from typing import Any, NamedTuple
from uuid import UUID

from django.core.exceptions import ValidationError

from nerima_core.common.wareki import format_date
from nerima_core.history import bulk
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import locks, rules
from oversight.safeguards.models import SafeguardPlan


class Entered(NamedTuple):
    """How many rows of a table were saved, and sentences about the others."""

    saved: int
    notes: list[str]
    token: UUID  # which the saved rows share


def locked(row: Any, actor: Actor, action: str) -> Any:
    """As it is stored now. Raises NotPermitted, and DomainError for a cancelled one."""
    row = locks.lock_and_authorize(row, actor, action)
    if getattr(row, "is_removed", False):
        raise DomainError(f"「{row}」は、取り消されています。")
    return row


def cancel(row: Any, with_others: bool, actor: Actor, action: str, reason: str) -> int:
    """Cancel `row`, or all that were entered with it as far as `actor` may; gives their number."""
    rows = [locked(row, actor, action)]
    if with_others:
        others = type(row).objects.standing().filter(token=row.token).select_for_update()
        rows = list(rules.permitted(others, actor, action))
    for one in rows:
        one.is_removed = True
    bulk.save_all_as(rows, actor, action=action, reason=reason)
    return len(rows)


def require_open(plan: SafeguardPlan, duty: str = "") -> None:
    """Raise DomainError for a closed year, or a duty that is switched off."""
    if plan.closed_on:
        raise DomainError(f"{plan}は、締め切られています。続けるには、締切りの取消しが必要です。")
    if duty and not getattr(plan, duty):
        raise DomainError(f"{plan.year_label}の計画では、この措置を開始していません。「計画と期限」で開始できます。")


def require_past(field: str, day: date, today: date) -> None:
    """Raise ValidationError for a day to come."""
    if day > today:
        raise ValidationError({field: f"{format_date(day)}は、本日より後です。本日以前の日を入力してください。"})
