"""事務の行: the 事務 under its lock, as every step begins, and the days that a step may have."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError

from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import locks
from oversight.assessments.models import AssessedWork, Assessment, AssessmentStatus


class RowGone(DomainError):
    """取り消された行: somebody took it back meanwhile."""

    default_message = "この記録は、別の画面で取り消されています。"


class NotRunning(DomainError):
    """実施中でない評価: it was published or dropped."""

    default_message = "この評価は、既に終了しているか、取りやめられています。"


def locked(work: AssessedWork, actor: Actor, action: str) -> AssessedWork:
    """The 事務 as it stands, kept from others until the transaction ends. Raises NotPermitted, RowGone."""
    work = locks.lock_and_authorize(work, actor, action)
    if work.is_removed:
        raise RowGone
    return work


def remove_part(row: Any, work: AssessedWork, actor: Actor, action: str, reason: str) -> Any:
    """取消し of a row of `work`, with the 事務 under lock. Raises NotPermitted, ReasonRequired, RowGone."""
    locked(work, actor, action)
    found = type(row).objects.standing().filter(pk=row.pk).first()
    if found is None:
        raise RowGone
    return take_back(found, actor, action, reason)


def locked_assessment(
    row: Assessment, actor: Actor, action: str, lock: int | None = None, *, runs: bool = True
) -> Assessment:
    """The assessment as it stands, its 事務 under lock. Raises NotPermitted, NotRunning, StaleEdit."""
    work = locked(row.work, actor, action)
    row = Assessment.objects.get(pk=row.pk)
    row.work = work
    if row.status == AssessmentStatus.DROPPED or (runs and row.status != AssessmentStatus.RUNNING):
        raise NotRunning
    if lock is not None:
        row.check_lock(lock)
    return row


def set_values(row: Any, values: Mapping[str, Any]) -> None:
    """Put `values` into their columns."""
    for name, value in values.items():
        setattr(row, name, value)


def take_back(row: Any, actor: Actor, action: str, reason: str) -> Any:
    """取消し of a row that the caller has locked; it stays in the trail. Raises ReasonRequired."""
    row.is_removed = True
    return row.save_as(actor, action=action, reason=reason)


def require_past(row: Any, days: Mapping[str, date | None], today: date) -> None:
    """Raise ValidationError for each of `days` (by column of `row`) that is still to come."""
    coming = {
        name: f"{row._meta.get_field(name).verbose_name}（{format_date(day)}）は、"
        f"本日（{format_date(today)}）より後です。"
        for name, day in days.items()
        if day is not None and day > today
    }
    if coming:
        raise ValidationError(coming)
