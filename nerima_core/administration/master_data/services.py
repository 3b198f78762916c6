"""Services that save master rows and change dated settings."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Max

from nerima_core.administration.master_data.registry import Master
from nerima_core.administration.master_data.timelines import DatedRow, Timeline, rows_of, unsaved_copy
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError, ReasonRequired, StaleEdit
from nerima_core.organization import rules
from nerima_core.organization.edit_effects import effects_of, require_confirmed
from nerima_core.organization.locks import lock_organization
from nerima_core.organization.models import AccessChange, Assignment, User


@dataclass(frozen=True)
class Revision:
    """The current lock number, passed to StaleEdit so that a stale form can be resubmitted with it."""

    lock: int


def lock_of(row: Any) -> int:
    """Return the row's optimistic lock number: the ID of its latest history row, or 0 for a new row.

    Using the history means that a write from any code path is noticed.
    """
    return 0 if row.pk is None else row.history.aggregate(last=Max("history_id"))["last"] or 0


@transaction.atomic
def save_master(
    row: Any, *, master: Master, values: Mapping[str, Any], lock: int, reason: str, actor: User, confirmed: str = ""
) -> AccessChange | None:
    """Save a master row that a valid form has filled in; `values` is that form's cleaned data.

    Return the AccessChange if the save awaits a second administrator's approval, else None. Raises NotPermitted,
    ReasonRequired, StaleEdit, Unconfirmed, ValidationError and DomainError.
    """
    rules.require_action(actor, master.action)
    if isinstance(row, User | Assignment):
        lock_organization()  # before the row, in the same lock order as bulk staff moves
    if row.pk is not None:
        master.model.objects.select_for_update(of=("self",)).get(pk=row.pk)
        if lock != (current := lock_of(row)):
            raise StaleEdit(Revision(current))
        if not reason.strip():
            raise ReasonRequired(f"{master.title}の変更")
    require_confirmed(_checked_effects(row, master), confirmed)
    return _write(row, master, values, actor, reason)


def _checked_effects(row: Any, master: Master) -> list[str]:
    if row.pk is None:
        _refuse_duplicate(row, master)
    # A form skips the constraints of the fields that it does not show.
    row.clean()
    row.validate_unique()
    row.validate_constraints()
    return effects_of(row, master.effects)


def _write(row: Any, master: Master, values: Mapping[str, Any], actor: User, reason: str) -> AccessChange | None:
    if master.save:
        return master.save(row, values, actor, reason)
    row.save_as(actor, action=master.action, reason=reason)
    return None


def _refuse_duplicate(row: Any, master: Master) -> None:
    """Raise DomainError if a row with the same editable values already exists.

    Master rows are never deleted, so a form that is submitted twice must not create two.
    """
    fields = [field for field in row._meta.concrete_fields if field.editable and not field.primary_key]
    if master.model.objects.filter(**{field.attname: getattr(row, field.attname) for field in fields}).exists():
        raise DomainError(f"同じ内容の{master.title}が既に登録されています。一覧で確認してください。")


@transaction.atomic
def change_setting(
    shown: DatedRow,
    *,
    master: Master,
    changes: Mapping[str, object],
    on: date,
    carries_on: bool | None,
    lock: int,
    reason: str,
    actor: User,
    confirmed: str = "",
) -> DatedRow:
    """Apply `changes` to a dated setting from the date `on`, and return the row that begins on that date.

    The period in force is ended on the day before. `carries_on` says whether later periods get the changes too. Raises
    the same exceptions as `save_master`.
    """
    rules.require_action(actor, master.action)
    User.objects.select_for_update().earliest("pk")  # serializes changes even if the setting has no row to lock yet
    list(rows_of(master, shown).select_for_update(of=("self",)))
    timeline = Timeline(master, shown)
    if lock != timeline.lock():
        raise StaleEdit(Revision(timeline.lock()))
    if not reason.strip():
        raise ReasonRequired(f"{master.title}の変更")
    if not changes:
        raise DomainError("変更した項目がありません。変更する項目を書き換えてください。")
    _check_day(timeline, on)
    later_rows = _later_rows(timeline, changes, on, carries_on)
    changed = timeline.rest_from(on)
    current = timeline.row_on(on)
    if current and not _differs(current, changes):
        raise DomainError(f"{format_date(on)}には、既に同じ内容が適用されます。一覧で確認してください。")
    effects = []
    if current and current.valid_from != on:
        _save_period(current, {"valid_to": on}, master, actor, reason)
        changed = unsaved_copy(changed)
    for row in (changed, *later_rows):
        effects += _save_period(row, changes, master, actor, reason)
    require_confirmed(effects, confirmed)
    return changed


def _check_day(timeline: Timeline, day: date) -> None:
    shown = timeline.shown
    if shown.valid_from and day < shown.valid_from:
        message = (
            f"表示している内容の開始日（{format_date(shown.valid_from)}）以後の日にしてください。"
            "それより前の内容は、一覧の「編集」で訂正します。"
        )
        raise ValidationError({"effective_on": message})
    if timeline.master.series is None and timeline.row_on(day) is None:
        raise ValidationError(
            {"effective_on": "この日には終了しています。一覧で、この日に有効な行を選択してください。"}
        )


def _later_rows(
    timeline: Timeline, changes: Mapping[str, object], day: date, carries_on: bool | None
) -> list[DatedRow]:
    """Return a dated setting's periods after `day` that must also get `changes`.

    If `carries_on` is True, these are the ones whose values differ; if False, none. An unchanged later period undoes
    the change, which is right for an acting mayor but wrong for a relocated counter. So ValidationError is raised if
    such periods exist and `carries_on` is None.
    """
    rows = [row for row in timeline.rows_after(day) if _differs(row, changes)]
    if rows and carries_on is None:
        message = "変更日より後に始まる期間には、別の内容が登録されています。その期間も変更するか選択してください。"
        raise ValidationError({"later_periods": message})
    if carries_on:
        return rows
    return []


def _differs(row: DatedRow, values: Mapping[str, object]) -> bool:
    return any(getattr(row, name) != value for name, value in values.items())


def _save_period(row: DatedRow, values: Mapping[str, object], master: Master, actor: User, reason: str) -> list[str]:
    """Set `values` on the row, validate and save it, and return descriptions of its effects on other rows.

    The caller has the effects of all periods confirmed together.
    """
    for name, value in values.items():
        setattr(row, name, value)
    effects = _checked_effects(row, master)
    _write(row, master, values, actor, reason)
    return effects
