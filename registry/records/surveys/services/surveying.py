"""状況調査の実施: the office opens the yearly survey, reminds, reads the register anew, and closes it."""

from collections.abc import Iterable
from datetime import date
from uuid import uuid4

from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction

from nerima_core.common import fiscal_year
from nerima_core.common.wareki import format_date
from nerima_core.history.bulk import create_all_as
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import mailable, with_note
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import Department
from nerima_core.organization.models.departments import with_predecessors
from nerima_core.web.tasks import open_rows
from registry.records.models import SheetStatus, Survey, SurveyRow, SurveySheet, SurveyStatus
from registry.records.surveys import surveys
from registry.records.surveys.services.campaigns import Reminded, due_words, move_due, remind, tell_department
from registry.records.surveys.surveys import Due

COUNTED = "調査の開始後に、この課の対象となる記録が追加されました。"


@transaction.atomic
def open_survey(*, year: int, due_on: date, actor: Actor, on: date, source_note: str = "") -> Survey:
    """状況調査の開始: a sheet for each department with a record in force in the year, told to its people.

    Raises DomainError, ValidationError (one survey a year; a due day before the opening).
    """
    rules.require_action(actor, "open_survey")
    if fiscal_year.first_day(year) > on:
        raise DomainError(f"{fiscal_year.label(year)}は、開始前です。開始後に行ってください。")
    survey = Survey(fiscal_year=year, opened_on=on, due_on=due_on, token=uuid4(), source_note=source_note)
    try:
        survey.store_as(actor, action="open_survey")
    except (ValidationError, IntegrityError) as refusal:  # the latter: somebody else at the same moment
        if not Survey.objects.filter(fiscal_year=year).exists():
            raise
        raise ValidationError(f"{survey.year_label}の状況調査は、既にあります。一覧から開いてください。") from refusal
    found = surveys.due_records(year)
    if not found:
        raise DomainError(
            f"{fiscal_year.label(year)}に効力のあった目的外利用・外部提供の記録がありません。年度を確認してください。"
        )
    for department, due in surveys.by_department(found, on).items():
        sheet = SurveySheet(survey=survey, department=department)
        sheet.store_as(actor, action="open_survey")
        _add_rows(sheet, due, actor, "open_survey")
        words = mailable(f"{survey}が始まりました。回答期限は{format_date(due_on)}です。")
        tell_department(sheet, words, on, actor, task="surveys")
    return survey


@transaction.atomic
def refresh_survey(survey: Survey, *, actor: Actor, on: date, due_on: date | None = None) -> int:
    """対象の読み直し: rows for records that came into force since, and the names as they read now; answers how many.

    A submitted sheet that gets a further row goes back to its department. A record that a correction took out of the
    year keeps its row, which is no longer counted. `due_on` is a new deadline for all sheets. Raises DuePassed.
    """
    survey = lock_and_authorize(survey, actor, "refresh_survey")
    if due_on is not None:
        _set_due(survey, due_on, "refresh_survey", "調査の対象を更新したため", actor, on)
    rows = {surveys.key_of_row(row): row for row in SurveyRow.objects.filter(survey=survey)}
    found = surveys.due_records(survey.fiscal_year)
    current = {due.key: due for due in found}
    for key, row in rows.items():
        _renew_row(row, current.get(key), actor)
    new = [due for due in found if due.key not in rows]
    for department, due in surveys.by_department(new, on).items():
        _ask_further(survey, department, due, actor, on)
    return len(new)


def _renew_row(row: SurveyRow, due: Due | None, actor: Actor) -> None:
    values = {"in_scope": due is not None, **(due.texts() if due else {})}
    if row.ended_on and due and row.ended_on < due.starts_on:
        values.pop("starts_on")  # what was answered stays; the sheet's page shows it beside the record
    if all(getattr(row, name) == value for name, value in values.items()):
        return
    row.store_as(actor, action="refresh_survey", **values)


def _ask_further(survey: Survey, department: Department, due: list[Due], actor: Actor, on: date) -> None:
    # A department renamed since the opening answers on the sheet that still bears its old name.
    same = with_predecessors([department.pk], day=on)
    sheet = SurveySheet.objects.filter(survey=survey, department__in=same).order_by("-department").first()
    if sheet is None:
        sheet = SurveySheet(survey=survey, department=department)
    elif sheet.status == SheetStatus.SUBMITTED:
        sheet.status, sheet.submitted_on, sheet.return_reason = SheetStatus.DRAFT, None, COUNTED
    sheet.store_as(actor, action="refresh_survey")
    _add_rows(sheet, due, actor, "refresh_survey")
    tell_department(sheet, f"{survey}：{COUNTED}{due_words(survey.due_on, on)}", on, actor)


def _add_rows(sheet: SurveySheet, found: Iterable[Due], actor: Actor, action: str) -> None:
    last = sheet.rows.order_by("-position").values_list("position", flat=True).first() or 0
    rows = []
    for position, due in enumerate(found, start=last + 1):
        name, pk = due.key
        row = SurveyRow(survey=sheet.survey, sheet=sheet, position=position, **{f"{name}_id": pk}, **due.texts())
        row.clean_fields(exclude=[name])
        rows.append(row)
    create_all_as(rows, actor, action=action)


@transaction.atomic
def remind_survey(survey: Survey, *, actor: Actor, on: date) -> Reminded:
    """督促: a notice to the departments that have not submitted, once a day.

    Raises DomainError.
    """
    survey = lock_and_authorize(survey, actor, "remind_survey")
    (waiting,) = open_rows("surveys", on)
    words = f"{survey}の調査票が未提出です。{due_words(survey.due_on, on)}"
    return remind(waiting.filter(survey=survey), words, action="remind_survey", actor=actor, on=on, task="surveys")


@transaction.atomic
def close_survey(survey: Survey, *, actor: Actor, on: date) -> Survey:
    """状況調査の締切り: no further answer; sheets that were not submitted say so and are not counted."""
    survey = lock_and_authorize(survey, actor, "close_survey")
    survey.store_as(actor, action="close_survey", status=SurveyStatus.CLOSED, closed_on=on)
    for sheet in survey.sheets.filter(status=SheetStatus.DRAFT):
        sheet.store_as(actor, action="close_survey", status=SheetStatus.UNANSWERED)
    return survey


@transaction.atomic
def move_survey_due(survey: Survey, *, due_on: date, reason: str, actor: Actor, on: date) -> Survey:
    """回答期限の変更, told to the departments that have not submitted. Raises DuePassed, ReasonRequired."""
    survey = lock_and_authorize(survey, actor, "move_survey_due")
    return _set_due(survey, due_on, "move_survey_due", reason, actor, on)


@transaction.atomic
def reopen_survey(survey: Survey, *, due_on: date, reason: str, actor: Actor, on: date) -> Survey:
    """締切りの取消し: sheets that were not submitted can be answered again, until a new day.

    Raises DuePassed, ReasonRequired.
    """
    survey = lock_and_authorize(survey, actor, "reopen_survey")
    survey.status, survey.closed_on = SurveyStatus.OPEN, None
    for sheet in survey.sheets.filter(status=SheetStatus.UNANSWERED):
        sheet.store_as(actor, action="reopen_survey", reason=reason, status=SheetStatus.DRAFT)
    return _set_due(survey, due_on, "reopen_survey", reason, actor, on)


def _set_due(survey: Survey, due_on: date, action: str, reason: str, actor: Actor, on: date) -> Survey:
    move_due(survey, due_on, action=action, reason=reason, actor=actor, on=on)
    for sheet in survey.sheets.filter(status=SheetStatus.DRAFT).select_related("department__parent"):
        words = with_note(f"{survey}の回答期限は、{format_date(due_on)}になりました。", f"理由：{reason}")
        tell_department(sheet, words, on, actor, task="surveys")
    return survey
