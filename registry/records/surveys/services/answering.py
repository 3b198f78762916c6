"""状況調査への回答: a department fills in its sheet, partly or whole, submits it, and the office may give it back."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.db import transaction

from nerima_core.common import fiscal_year
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import with_note
from nerima_core.organization import rules
from registry.records.models import SheetStatus, Survey, SurveyPolicy, SurveyRow, SurveySheet
from registry.records.surveys import surveys
from registry.records.surveys.services.campaigns import tell_department

ANSWERED = ("persons", "times", "ended_on", "note", "jump_reason")
_NAMED = 5


@dataclass(frozen=True)
class Answer:
    """行の回答, as typed; `lock` is the row's as the person saw it."""

    persons: int | None
    times: int | None
    ended_on: date | None
    note: str
    jump_reason: str
    lock: int


class StaleAnswers(DomainError):
    """回答の競合: somebody answered the same rows differently meanwhile. `rows` are these as they stand now."""

    def __init__(self, rows: list[SurveyRow]) -> None:
        self.rows = rows
        names = "、".join(str(row) for row in rows[:_NAMED])
        super().__init__(
            f"入力中に、別の画面で同じ行が保存されました（{names}）。両方の内容を比較して、もう一度保存してください。"
        )


@dataclass(frozen=True)
class Limits:
    """What an answer is held against: last year's figures, and from which difference a reason is asked."""

    first: date
    last: date
    before: Mapping[surveys.Key, int]
    jump_percent: int | None

    @classmethod
    def of(cls, sheet: SurveySheet, rows: list[SurveyRow]) -> Limits:
        """Of the sheet's year; the policy is that of the day on which the survey was opened. Two statements."""
        survey = sheet.survey
        policy = SurveyPolicy.objects.as_of(survey.opened_on).first()
        return cls(
            fiscal_year.first_day(survey.fiscal_year),
            fiscal_year.last_day(survey.fiscal_year),
            surveys.last_year(survey, rows),
            policy.jump_percent if policy else None,
        )

    def before_of(self, row: SurveyRow) -> int | None:
        """Last year's 延べ人数 of the row's record."""
        return self.before.get(surveys.key_of_row(row))


def faults(row: SurveyRow, values: Mapping[str, object], limits: Limits) -> Iterator[tuple[str, str]]:
    """(field, sentence) for what does not fit in the answer to one row; the form and the service ask the same."""
    ended_on = values.get("ended_on")
    if isinstance(ended_on, date) and ended_on < row.starts_on:
        yield "ended_on", f"終了日は、効力発生日（{format_date(row.starts_on)}）より前にはできません。"
    elif isinstance(ended_on, date) and not limits.first <= ended_on <= limits.last:
        span = f"{format_date(limits.first)}から{format_date(limits.last)}まで"
        yield "ended_on", f"終了日は、調査の年度（{span}）内の日にしてください。"
    persons, before = values.get("persons"), limits.before_of(row)
    jumped = isinstance(persons, int) and surveys.is_jump(persons, before, limits.jump_percent)
    if jumped and not str(values.get("jump_reason") or "").strip():
        yield (
            "jump_reason",
            f"前年度（{before:,}人）から{limits.jump_percent}％を超えて増減しています。理由を入力してください。",
        )


@transaction.atomic
def answer_survey(sheet: SurveySheet, *, answers: Mapping[int, Answer], actor: Actor) -> int:
    """状況調査の回答: save the rows that the person changed; answers how many.

    A row that somebody else changed meanwhile and this person did not touch keeps what the other wrote. Raises
    DomainError, StaleAnswers; then nothing is written.
    """
    sheet = lock_sheet(sheet)
    rules.require(actor, "answer_survey", sheet)
    rows = {row.pk: row for row in sheet.rows.filter(pk__in=answers, in_scope=True)}
    if set(answers) - set(rows):
        raise DomainError("この調査票にない行への回答です。画面を開き直して、もう一度入力してください。")
    changed = [row for pk, row in rows.items() if _values(row) != _values(answers[pk])]
    changed = [row for row in changed if not _was_left_alone(row, answers[row.pk])]
    limits = Limits.of(sheet, changed)
    wrong = [f"{row}：{words}" for row in changed for _, words in faults(row, _values(answers[row.pk]), limits)]
    if wrong:
        raise DomainError("／".join(wrong))
    if stale := [row for row in changed if answers[row.pk].lock != row.lock]:
        raise StaleAnswers(stale)
    for row in changed:
        row.store_as(actor, action="answer_survey", lock=row.lock + 1, **_values(answers[row.pk]))
    return len(changed)


def _was_left_alone(row: SurveyRow, answer: Answer) -> bool:
    """Whether the answer is what the person was shown: the trail has the row as it stood under their lock."""
    if answer.lock == row.lock:
        return False
    seen = SurveyRow.history.filter(id=row.pk, lock=answer.lock).order_by("-history_id").first()
    return seen is not None and _values(seen) == _values(answer)


def _values(row: SurveyRow | Answer) -> dict[str, Any]:
    return {name: getattr(row, name) for name in ANSWERED}


@transaction.atomic
def submit_survey(sheet: SurveySheet, *, actor: Actor, on: date) -> SurveySheet:
    """状況調査票の提出: by the department itself, as 業務登録 is; no source asks for the head's approval.

    Raises DomainError. Rows by 本人の同意 alone may stay empty.
    """
    sheet = lock_sheet(sheet)
    rules.require(actor, "submit_survey", sheet)
    missing = list(sheet.rows.filter(in_scope=True, by_consent=False, persons__isnull=True))
    if missing:
        names = "、".join(f"{row.kind_label}「{row}」" for row in missing[:_NAMED])
        more = f"、ほか{len(missing) - _NAMED}行" if len(missing) > _NAMED else ""
        raise DomainError(f"延べ人数が未入力の行があります（該当がない場合は0）：{names}{more}")
    sheet.status, sheet.submitted_on, sheet.return_reason = SheetStatus.SUBMITTED, on, ""
    return sheet.store_as(actor, action="submit_survey")


@transaction.atomic
def return_survey(sheet: SurveySheet, *, reason: str, actor: Actor, on: date) -> SurveySheet:
    """状況調査票の返却: the office gives a submitted sheet back with the reason; the department is told.

    Raises DomainError.
    """
    sheet = lock_sheet(sheet)
    rules.require(actor, "return_survey", sheet)
    if sheet.survey.closed_on is not None:
        raise DomainError("この状況調査は締め切られています。回答するには、調査の担当に再開を依頼してください。")
    sheet.status, sheet.submitted_on, sheet.return_reason = SheetStatus.DRAFT, None, reason
    sheet.store_as(actor, action="return_survey", reason=reason)
    tell_department(
        sheet, with_note(f"{sheet.survey}の調査票が返却されました。", f"理由：{reason}"), on, actor, task="surveys"
    )
    return sheet


def lock_sheet(sheet: SurveySheet) -> SurveySheet:
    """The sheet as it stands now, its survey locked with it, so that no answer crosses the closing."""
    Survey.objects.select_for_update().get(pk=sheet.survey_id)
    rows = SurveySheet.objects.select_for_update(of=("self",)).select_related("survey", "department__parent")
    return rows.get(pk=sheet.pk)
