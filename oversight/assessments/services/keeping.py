"""事務の見守り: persons and handlers as they are counted, and the yearly look at the 評価書."""

from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from nerima_core.history.write_context import Actor
from oversight.assessments.models import AssessedWork, Counted, WorkFigure, YearlyLook
from oversight.assessments.services.rows import locked, remove_part, require_past


@transaction.atomic
def count_assessed_work(
    work: AssessedWork,
    *,
    counted_on: date,
    persons: int | None,
    handlers: int | None,
    on: date,
    actor: Actor,
    note: str = "",
) -> AssessedWork:
    """人数の記入: one or both of the figures of a day, not after `on` (today); the same again changes nothing.

    Raises ValidationError: neither figure, a day to come, or another figure of that day.
    """
    work = locked(work, actor, "count_assessed_work")
    given = {Counted.PERSONS: persons, Counted.HANDLERS: handlers}
    if persons is None and handlers is None:
        raise ValidationError({"persons": "対象人数または取扱者数を入力してください。"})
    for counted, number in given.items():
        if number is None:
            continue
        row = WorkFigure(work=work, counted=counted, counted_on=counted_on, number=number, note=note)
        require_past(row, {"counted_on": counted_on}, on)
        if work.figures.standing().filter(counted=counted, counted_on=counted_on, number=number).exists():
            continue
        row.store_as(actor, action="count_assessed_work")
    return work


@transaction.atomic
def remove_work_figure(row: WorkFigure, *, reason: str, actor: Actor) -> WorkFigure:
    """人数の取消し: it was wrong. Raises ReasonRequired, RowGone."""
    return remove_part(row, row.work, actor, "remove_work_figure", reason)


@transaction.atomic
def look_at_assessment(
    work: AssessedWork, *, looked_on: date, needs_correction: bool, note: str, on: date, actor: Actor
) -> YearlyLook:
    """年1回の見直し. Raises ValidationError: a day to come, a correction that does not say what has changed."""
    work = locked(work, actor, "look_at_assessment")
    row = YearlyLook(work=work, looked_on=looked_on, needs_correction=needs_correction, note=note)
    require_past(row, {"looked_on": looked_on}, on)
    same = {"looked_on": looked_on, "needs_correction": needs_correction, "note": note}
    if (there := work.looks.standing().filter(**same).first()) is not None:  # two clicks
        return there
    return row.store_as(actor, action="look_at_assessment")


@transaction.atomic
def remove_look(row: YearlyLook, *, reason: str, actor: Actor) -> YearlyLook:
    """見直しの取消し. Raises ReasonRequired, RowGone."""
    return remove_part(row, row.work, actor, "remove_look", reason)
