"""評価の手順: judged, heard, reviewed, submitted, published; each step with its day, in this order."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction

from nerima_core.common.assessment_rules import AssessmentLevel
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from oversight.assessments.models import (
    AssessedWork,
    Assessment,
    AssessmentPolicy,
    AssessmentStatus,
    Occasion,
)
from oversight.assessments.procedure import least_hearing_days, missing_before, missing_sheets, sheet_name
from oversight.assessments.services.notifications import notifying_office
from oversight.assessments.services.rows import locked, locked_assessment, require_past, set_values
from oversight.assessments.standing import standings

HEARING_FIELDS = ("heard_from", "heard_until", "short_hearing_reason", "heard_opinions")
REVIEW_FIELDS = ("reviewed_on", "review_body", "review_opinions", "printed_name", "printed_departments")


@transaction.atomic
def start_assessment(
    work: AssessedWork,
    *,
    occasion: str,
    judged_on: date,
    on: date,
    actor: Actor,
    level: int | None = None,
    planned_on: date | None = None,
    occasion_note: str = "",
    change_on: date | None = None,
    is_emergency: bool = False,
) -> Assessment:
    """評価の開始 with the しきい値判断 of `judged_on`: what follows from the figures of that day is kept in words.

    `level`: more than that (None: just that). Raises DomainError, ValidationError: less than the duty,
    an occasion that does not fit, days to come or in the wrong order, another assessment that runs.
    """
    work = locked(work, actor, "start_assessment")
    if work.ended_on is not None and work.ended_on <= on:
        raise DomainError("この事務は終了しているため、評価を開始できません。")
    rows = AssessedWork.objects.filter(pk=work.pk)
    ((then,), (now,)) = standings(rows, judged_on), standings(rows, on)
    newest, threshold = now.newest, then.threshold
    _require_fitting(occasion, newest, change_on)
    if occasion == Occasion.CORRECTION and newest is not None:
        chosen, judgement = newest.level, ""
    elif threshold.level is None:
        raise DomainError(f"しきい値判断の日の{'と'.join(threshold.missing)}がありません。先に人数を入力してください。")
    else:
        chosen, judgement = _chosen(level, threshold.level), threshold.words
    row = Assessment(
        work=work,
        occasion=occasion,
        occasion_note=occasion_note,
        level=chosen,
        change_on=change_on,
        is_emergency=is_emergency,
        planned_on=planned_on,
        judged_on=judged_on,
        judgement=judgement,
    )
    require_past(row, {"planned_on": planned_on, "judged_on": judged_on}, on)
    return row.store_as(actor, action="start_assessment")


@transaction.atomic
def hear_assessment(row: Assessment, *, values: Mapping[str, Any], lock: int, on: date, actor: Actor) -> Assessment:
    """公示と意見聴取: `values` of HEARING_FIELDS; it may still run.

    Raises ValidationError: too short without a reason.
    """
    row = locked_assessment(row, actor, "hear_assessment", lock)
    set_values(row, values)
    policy = AssessmentPolicy.objects.as_of(on).first()
    _require_long_hearing(row, least_hearing_days(policy))
    with notifying_office(row, on, actor):
        return row.store_as(actor, action="hear_assessment")


@transaction.atomic
def review_assessment(row: Assessment, *, values: Mapping[str, Any], lock: int, on: date, actor: Actor) -> Assessment:
    """第三者点検: `values` of REVIEW_FIELDS. Raises DomainError before the hearing is over."""
    row = locked_assessment(row, actor, "review_assessment", lock)
    _require_steps(row, "reviewed_on", on)
    set_values(row, values)
    require_past(row, {"reviewed_on": row.reviewed_on}, on)
    with notifying_office(row, on, actor):
        return row.store_as(actor, action="review_assessment")


def take_review(row: Assessment, *, on: date, body: str, said: str, actor: Actor) -> None:
    """A meeting's result, as part of the step that records it. A review during the hearing does not count."""
    row = Assessment.objects.select_for_update().get(pk=row.pk)
    is_early = any(day and day > on for day in (row.judged_on, row.heard_until))
    if row.status == AssessmentStatus.RUNNING and not (row.reviewed_on or is_early):
        values = {"reviewed_on": on, "review_body": body[:100], "review_opinions": said, "lock": row.lock + 1}
        with notifying_office(row, on, actor):
            row.store_as(actor, action="review_assessment", **values, **printed_names(row.work))


def take_back_review(row: Assessment, *, reason: str, actor: Actor) -> None:
    """As part of the undo of that result. Raises DomainError once the 評価書 is submitted."""
    row = Assessment.objects.select_for_update().get(pk=row.pk)
    if row.submitted_on:
        raise DomainError(
            "この結果に基づく評価書は、提出済みです。先に評価の「記録を訂正」で、点検の記録を直してください。"
        )
    values = {"reviewed_on": None, "review_body": "", "review_opinions": "", "lock": row.lock + 1}
    row.store_as(actor, action="correct_assessment", reason=reason, **values)


def printed_names(work: AssessedWork) -> dict[str, str]:
    """How the table of the 運用状況 would name a 事務 today."""
    departments = work.departments.standing().values_list("name", flat=True)
    return {"printed_name": work.name, "printed_departments": "／".join(departments)}


@transaction.atomic
def submit_assessment(
    row: Assessment, *, submitted_on: date, lock: int, on: date, actor: Actor, heard_opinions: str = ""
) -> Assessment:
    """個人情報保護委員会への提出. Raises DomainError without the steps before it and each 評価書."""
    row = locked_assessment(row, actor, "submit_assessment", lock)
    _require_steps(row, "submitted_on", on)
    row.submitted_on, row.heard_opinions = submitted_on, heard_opinions or row.heard_opinions
    require_past(row, {"submitted_on": submitted_on}, on)
    with notifying_office(row, on, actor):
        return row.store_as(actor, action="submit_assessment")


@transaction.atomic
def publish_assessment(row: Assessment, *, published_on: date, lock: int, on: date, actor: Actor) -> Assessment:
    """評価書の公表: the round is over. Raises DomainError before the submission."""
    row = locked_assessment(row, actor, "publish_assessment", lock)
    _require_steps(row, "published_on", on)
    row.published_on, row.status, row.shown = published_on, AssessmentStatus.DONE, None  # its 意見募集 is over
    require_past(row, {"published_on": published_on}, on)
    return row.store_as(actor, action="publish_assessment")


@transaction.atomic
def drop_assessment(row: Assessment, *, reason: str, actor: Actor) -> Assessment:
    """評価の取りやめ, or the taking back of a past one. Raises NotRunning (it was published), ReasonRequired."""
    row = locked_assessment(row, actor, "drop_assessment", runs=not row.is_taken_over)
    row.status, row.drop_reason = AssessmentStatus.DROPPED, reason
    return row.store_as(actor, action="drop_assessment", reason=reason)


def _require_fitting(occasion: str, newest: Assessment | None, change_on: date | None) -> None:
    """Raise ValidationError for an occasion that what was done before contradicts."""
    if occasion == Occasion.FIRST and newest is not None:
        raise ValidationError({"occasion": "この事務は、既に評価されています。再評価の理由を選択してください。"})
    if occasion != Occasion.FIRST and newest is None:
        raise ValidationError(
            {"occasion": "これまでの評価が記録されていません。先に「過去の評価を登録」で記録してください。"}
        )
    if (occasion == Occasion.CHANGE) != (change_on is not None):
        words = "変更の開始日は、重要な変更の場合に入力してください。"
        raise ValidationError({"change_on": words})


def _chosen(level: int | None, least: AssessmentLevel) -> int:
    """What is done: the duty or more."""
    if level is None and least == AssessmentLevel.NONE:
        raise ValidationError({"level": "評価は義務づけられていません。任意で実施する場合は、種類を選択してください。"})
    if level is not None and level < least:
        raise ValidationError({"level": f"しきい値判断の結果は、{least.label}です。"})
    return int(least if level is None else level)


def _require_long_hearing(row: Assessment, least: int) -> None:
    if row.heard_from is None or row.heard_until is None:
        raise ValidationError({"heard_until": "意見聴取の初日と末日を入力してください。"})
    days = (row.heard_until - row.heard_from).days + 1
    if 0 < days < least and not row.short_hearing_reason:
        words = f"意見聴取は{least}日以上です（入力は{days}日）。短縮する場合は、その理由を入力してください。"
        raise ValidationError({"short_hearing_reason": words})


def _require_steps(row: Assessment, field: str, on: date) -> None:
    """Raise DomainError unless every step before that of `field` is over by `on`."""
    policy = AssessmentPolicy.objects.as_of(on).first()
    sheets = [f"{sheet_name(level)}の添付" for level in missing_sheets(row)] if field == "submitted_on" else []
    if missing := [*missing_before(row, field, policy, on), *sheets]:
        raise DomainError(f"先につぎの手順が必要です：{'、'.join(missing)}")
