"""再発防止策: what is done against a repetition, by whom and until when; entered, put right, taken out."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Max

from incidents.cases.alerts import alert_owner
from incidents.cases.services.rows import RowGone, locked_row
from incidents.models import Incident, Measure, Statement
from incidents.public_explanation.facts import MEASURES
from incidents.public_explanation.rewording import accept_rewording
from incidents.statements.joint_releases import statements_about
from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize

MEASURE_FIELDS = ("text", "department", "by_whom", "due_on", "done_on")


@transaction.atomic
def edit_measures(incident: Incident, *, values: Mapping[str, Any], on: date, actor: Actor) -> Measure:
    """再発防止策の登録: one more, `values` of MEASURE_FIELDS, at the end. `on`: today.

    Raises ValidationError: done before the case, or on a day to come.
    """
    incident = lock_and_authorize(incident, actor, "edit_measures")
    last = incident.measures.aggregate(last=Max("position"))["last"]
    row = Measure(incident=incident, position=0 if last is None else last + 1, **values)
    row.department = row.owner
    _check(row, on)
    row.full_clean()
    row.save_as(actor, action="edit_measures")
    if row.owner != incident.department:
        alert_owner(row, on, actor)
    return row


@transaction.atomic
def edit_measure(
    row: Measure, *, values: Mapping[str, Any], on: date, actor: Actor, reason: str = "", is_rewording: bool = False
) -> Measure:
    """再発防止策の編集, also that it is done. Raises RowGone, ValidationError."""
    row = locked_row(row, actor, "edit_measure")
    text, owner, due_on = row.text, row.owner, row.due_on
    for name, value in values.items():
        setattr(row, name, value)
    if is_rewording:
        accept_rewording(row.incident, MEASURES, text, row.text, actor=actor, action="edit_measure")
    if (text.split(), owner) != (row.text.split(), row.owner) or due_on not in (None, row.due_on):
        _require_reason(row, reason)
    _check(row, on)
    row.store_as(actor, action="edit_measure", reason=reason)
    if row.owner != owner:
        alert_owner(row, on, actor)
    return row


@transaction.atomic
def report_measure(row: Measure, *, done_on: date, on: date, actor: Actor) -> Measure:
    """再発防止策の完了の報告 by its owner, also after the closing. Raises RowGone, ValidationError."""
    Incident.objects.select_for_update().get(pk=row.incident_id)
    row = Measure.objects.get(pk=row.pk)
    rules.require(actor, "report_measure", row)
    if row.is_removed:
        raise RowGone
    row.done_on = done_on
    _check(row, on)
    return row.store_as(actor, action="report_measure")


@transaction.atomic
def remove_measure(row: Measure, *, actor: Actor, reason: str = "") -> Measure:
    """再発防止策の取消し: it stays in the trail. Raises RowGone, ValidationError."""
    row = locked_row(row, actor, "remove_measure")
    _require_reason(row, reason)
    row.is_removed = True
    return row.save_as(actor, action="remove_measure", reason=reason)


def is_reported_outside(row: Measure) -> bool:
    """Whether a paper that lists the measures was issued since it was entered; the paper may have reworded it."""
    papers = statements_about(row.incident).filter(sections__key__in=("measures", "after"), sections__is_removed=False)
    entered = row.history.earliest("history_id").history_date
    issues = Statement.history.filter(id__in=papers.values("pk"), action="issue_statement")
    return bool(issues.filter(history_date__gte=entered).exists())


def _require_reason(row: Measure, reason: str) -> None:
    if not reason.strip() and is_reported_outside(row):
        raise ValidationError({"reason": "外部に報告した再発防止策です。変更または取消しの理由を入力してください。"})


def _check(row: Measure, on: date) -> None:
    """What is still to come is no measure that is done (ValidationError)."""
    if row.done_on and row.done_on > on:
        raise ValidationError({"done_on": f"完了日（{format_date(row.done_on)}）は、未来の日付です。"})
