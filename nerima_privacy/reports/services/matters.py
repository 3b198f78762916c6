"""個人情報保護委員会対応: received, put right, answered."""

from collections.abc import Mapping
from datetime import date
from typing import Any
from uuid import uuid4

from django.core.exceptions import ValidationError
from django.db import transaction

from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize
from nerima_privacy.reports.models import CommissionMatter


@transaction.atomic
def record_matter(*, values: Mapping[str, Any], on: date, actor: Actor) -> CommissionMatter:
    """対応の登録 on the day `on`. Raises ValidationError."""
    rules.require_action(actor, "record_matter")
    matter = CommissionMatter(token=uuid4(), **values)
    _require_past(on, received_on=matter.received_on)
    return matter.store_as(actor, action="record_matter")


@transaction.atomic
def edit_matter(
    matter: CommissionMatter, *, values: Mapping[str, Any], lock: int, on: date, actor: Actor
) -> CommissionMatter:
    """対応の編集. Raises StaleEdit, ValidationError."""
    row = lock_and_authorize(matter, actor, "edit_matter")
    row.check_lock(lock)
    _require_past(on, received_on=values.get("received_on", row.received_on))
    return row.store_as(actor, action="edit_matter", **values)


@transaction.atomic
def answer_matter(
    matter: CommissionMatter, *, answered_on: date, answer: str, lock: int, on: date, actor: Actor
) -> CommissionMatter:
    """回答・提出の記入; a later one takes its place. Raises StaleEdit, ValidationError."""
    row = lock_and_authorize(matter, actor, "answer_matter")
    row.check_lock(lock)
    _require_past(on, answered_on=answered_on)
    return row.store_as(actor, action="answer_matter", answered_on=answered_on, answer=answer)


def _require_past(on: date, **days: date) -> None:
    if wrong := {name: f"本日（{format_date(on)}）までの日にしてください。" for name, day in days.items() if day > on}:
        raise ValidationError(wrong)
