"""再発防止策: what is done against a repetition, by whom and until when; entered, put right, taken out."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Max

from common.wareki import format_date
from history.writing import Actor
from incidents.cases.services.rows import locked, locked_row
from incidents.cases.stamps import check_stamp
from incidents.models import Incident, Measure

MEASURE_FIELDS = ("text", "by_whom", "due_on", "done_on")


@transaction.atomic
def edit_measures(incident: Incident, *, values: Mapping[str, Any], on: date, actor: Actor) -> Measure:
    """再発防止策の登録: one more, `values` of MEASURE_FIELDS, at the end. `on`: today.

    The same again (two clicks) gives the first back. Raises ValidationError: done before the case, or on a day to come.
    """
    incident = locked(incident, actor, "edit_measures")
    last = incident.measures.aggregate(last=Max("position"))["last"]
    row = Measure(incident=incident, position=0 if last is None else last + 1, **values)
    _check(row, on)
    row.full_clean()
    for there in incident.measures.in_use():
        if all(getattr(there, name) == getattr(row, name) for name in MEASURE_FIELDS):
            return there
    return row.save_as(actor, action="edit_measures")


@transaction.atomic
def edit_measure(row: Measure, *, values: Mapping[str, Any], on: date, lock: int, actor: Actor) -> Measure:
    """再発防止策の編集, also that it is done. Raises StaleEdit, RowGone, ValidationError."""
    row = locked_row(row, actor, "edit_measure")
    check_stamp(row, lock)
    for name, value in values.items():
        setattr(row, name, value)
    _check(row, on)
    return row.store_as(actor, action="edit_measure")


@transaction.atomic
def remove_measure(row: Measure, *, actor: Actor) -> Measure:
    """再発防止策の取消し: it stays in the trail. Raises RowGone."""
    row = locked_row(row, actor, "remove_measure")
    row.is_removed = True
    return row.save_as(actor, action="remove_measure")


def _check(row: Measure, on: date) -> None:
    """What is still to come is no measure that is done (ValidationError)."""
    if row.done_on and row.done_on > on:
        raise ValidationError({"done_on": f"完了日（{format_date(row.done_on)}）は、未来の日付です。"})
