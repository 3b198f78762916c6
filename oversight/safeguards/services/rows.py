"""Helpers that the safeguards services share for locking, cancelling and validating rows."""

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
    """The result of entering a table: the number of rows saved, and notes and warnings for the user."""

    saved: int
    notes: list[str]
    token: UUID  # shared by the saved rows


def locked(row: Any, actor: Actor, action: str) -> Any:
    """Lock and reload the row, and check that `actor` may perform `action` on it.

    Raises NotPermitted, and DomainError if the row is cancelled.
    """
    row = locks.lock_and_authorize(row, actor, action)
    if getattr(row, "is_removed", False):
        raise DomainError(f"「{row}」は、取り消されています。")
    return row


def cancel(row: Any, with_others: bool, actor: Actor, action: str, reason: str) -> int:
    """Soft-delete `row`, and return the number of rows cancelled.

    `with_others` also cancels the rows entered together with it, as far as `actor` is permitted.
    """
    rows = [locked(row, actor, action)]
    if with_others:
        others = type(row).objects.standing().filter(token=row.token).select_for_update()
        rows = list(rules.permitted(others, actor, action))
    for one in rows:
        one.is_removed = True
    bulk.save_all_as(rows, actor, action=action, reason=reason)
    return len(rows)


def require_open(plan: SafeguardPlan, duty: str = "") -> None:
    """Raise DomainError if the plan's year is closed, or if `duty` is given and disabled."""
    if plan.closed_on:
        raise DomainError(f"{plan}は、締め切られています。続けるには、締切りの取消しが必要です。")
    if duty and not getattr(plan, duty):
        raise DomainError(f"{plan.year_label}の計画では、この措置を開始していません。「計画と期限」で開始できます。")


def require_past(field: str, day: date, today: date) -> None:
    """Raise ValidationError for `field` if `day` is after `today`."""
    if day > today:
        raise ValidationError({field: f"{format_date(day)}は、本日より後です。本日以前の日を入力してください。"})
