"""研修の記録: written by whoever held it, put right, taken back with a reason."""

from collections.abc import Mapping
from datetime import date
from typing import Any
from uuid import uuid4

from django.db import transaction

from nerima_core.files import services as files
from nerima_core.files.forms import Upload
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import locks, rules
from oversight.audits.keeping import MATERIAL
from oversight.audits.models import Training
from oversight.audits.services.rows import require_past

FIELDS = ("title", "kind", "held_on", "department", "partner", "attended", "invited", "content", "measure")


@transaction.atomic
def record_training(*, values: Mapping[str, Any], material: Upload | None, actor: Actor, on: date) -> Training:
    """研修の記録, `values` of FIELDS.

    Raises NotPermitted (for another department), FileRefused, ValidationError (a day to come, more came than were
    asked).
    """
    rules.require_action(actor, "record_training")
    row = Training(**values, token=uuid4())
    return _write(row, material, actor, "record_training", on)


@transaction.atomic
def edit_training(
    training: Training, *, values: Mapping[str, Any], material: Upload | None, lock: int, actor: Actor, on: date
) -> Training:
    """研修の記録の編集; without a new `material` the old one stays. Raises as `record_training`, and StaleEdit."""
    row = _locked(training, actor, "edit_training")
    row.check_lock(lock)
    for name, value in values.items():
        setattr(row, name, value)
    return _write(row, material, actor, "edit_training", on)


@transaction.atomic
def cancel_training(training: Training, *, reason: str, actor: Actor) -> Training:
    """研修の記録の取消し: it stays, and counts no more. Raises ReasonRequired."""
    row = _locked(training, actor, "cancel_training")
    return row.store_as(actor, action="cancel_training", reason=reason, cancel_reason=reason)


def _write(row: Training, material: Upload | None, actor: Actor, action: str, on: date) -> Training:
    require_past("held_on", "実施日", row.held_on, on)
    if material is not None:
        row.material = files.store(material.name, material.content, actor=actor, purpose=MATERIAL)
    row.store_as(actor, action=action)
    rules.require(actor, action, row)  # as it stands now: a clerk records for the own departments
    return row


def _locked(training: Training, actor: Actor, action: str) -> Training:
    row = locks.lock_and_authorize(training, actor, action)
    if row.cancel_reason:
        raise DomainError("この研修の記録は、取り消されています。")
    return row
