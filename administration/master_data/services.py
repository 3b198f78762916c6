"""The one write of the master pages."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from django.db import transaction
from django.db.models import Max

from administration.master_data.registry import Master
from history.errors import DomainError, ReasonRequired, StaleEdit
from organization import rules
from organization.models import AccessChange, User


@dataclass(frozen=True)
class Revision:
    """What a form that came too late continues from."""

    lock: int


def lock_of(row: Any) -> int:
    """The number of the row's last history row, so that a write from anywhere is noticed; 0 for a new row."""
    return 0 if row.pk is None else row.history.aggregate(last=Max("history_id"))["last"] or 0


@transaction.atomic
def save_master(
    row: Any, *, master: Master, values: Mapping[str, Any], lock: int, reason: str, actor: User
) -> AccessChange | None:
    """Write `row`, which a valid form with the cleaned `values` has filled; returns a request that awaits approval.

    Raises NotPermitted, ReasonRequired, StaleEdit, ValidationError and DomainError.
    """
    rules.require_action(actor, master.action)
    if row.pk is None:
        _refuse_duplicate(row, master)
    else:
        master.model.objects.select_for_update(of=("self",)).get(pk=row.pk)
        if lock != (current := lock_of(row)):
            raise StaleEdit(Revision(current))
        if not reason.strip():
            raise ReasonRequired(f"{master.title}の変更")
    # A form skips the constraints of the fields that it does not show.
    row.clean()
    row.validate_unique()
    row.validate_constraints()
    if master.save:
        return master.save(row, values, actor, reason)
    row.save_as(actor, action=master.action, reason=reason)
    return None


def _refuse_duplicate(row: Any, master: Master) -> None:
    """Rows are never deleted, so a form that is sent twice must not leave two."""
    fields = [field for field in row._meta.concrete_fields if field.editable and not field.primary_key]
    if master.model.objects.filter(**{field.attname: getattr(row, field.attname) for field in fields}).exists():
        raise DomainError(f"同じ内容の{master.title}が既に登録されています。一覧で確認してください。")
