"""過去の評価: taken over from its papers as far as they say something, and records put right with a reason."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction

from nerima_core.history.write_context import Actor
from oversight.assessments.models import AssessedWork, Assessment, AssessmentStatus
from oversight.assessments.services.assessing import HEARING_FIELDS, REVIEW_FIELDS
from oversight.assessments.services.rows import locked, locked_assessment, require_past, set_values

# All that a past assessment may say, and what a correction may change.
PAST_FIELDS = ("planned_on", "judged_on", *HEARING_FIELDS, *REVIEW_FIELDS, "submitted_on", "published_on")


@transaction.atomic
def take_over_assessment(
    work: AssessedWork, *, occasion: str, level: int, values: Mapping[str, Any], on: date, actor: Actor
) -> Assessment:
    """過去の評価の引継ぎ: `values` of PAST_FIELDS, as far as its papers say them.

    Raises ValidationError: no day at all, days to come or in the wrong order.
    """
    work = locked(work, actor, "take_over_assessment")
    row = Assessment(work=work, occasion=occasion, level=level, status=AssessmentStatus.DONE, is_taken_over=True)
    set_values(row, values)
    _require_days(row, on)
    same = {"occasion": occasion, "level": level, **values}
    if (there := work.assessments.standing().filter(**same).first()) is not None:  # two clicks
        return there
    return row.store_as(actor, action="take_over_assessment")


@transaction.atomic
def correct_assessment(
    row: Assessment, *, values: Mapping[str, Any], reason: str, lock: int, on: date, actor: Actor
) -> Assessment:
    """評価の記録の訂正: `values` of PAST_FIELDS, with a reason. Raises ReasonRequired, StaleEdit, ValidationError."""
    row = locked_assessment(row, actor, "correct_assessment", lock, runs=False)
    set_values(row, values)
    _require_days(row, on)
    return row.store_as(actor, action="correct_assessment", reason=reason)


def _require_days(row: Assessment, on: date) -> None:
    """Raise ValidationError where a record of the past knows no day, or one to come."""
    days = {name: getattr(row, name) for name in PAST_FIELDS if name.endswith(("_on", "_from", "_until"))}
    if not any(days.values()):
        raise ValidationError("判明している日付を1つ以上入力してください。")
    require_past(row, days if row.status == AssessmentStatus.DONE else days | {"heard_until": None}, on)
