"""The day of an act follows its notice (disclosures.deadlines.notices)."""

from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import QuerySet

from disclosures.cases.services.entries import write
from disclosures.cases.services.rows import locked_row, require_day
from disclosures.deadlines.notices import TERMS
from disclosures.deadlines.services.deadlines import recount, save_recounted
from disclosures.models import DisclosureRequest, Letter, RequestCorrection, ThirdParty
from dispatches.models import IN_FORCE
from history.errors import DomainError
from history.writing import Actor

Question = RequestCorrection | ThirdParty


def set_left_on(letter: Letter, day: date | None, actor: Actor) -> None:
    """What `letter` tells counts from `day`, or no longer; its request is locked. Raises WrongTerm, ValidationError."""
    case, action = letter.case, "record_sending"
    if row := letter.correction or letter.third_party:
        write(row, actor, action, {"asked_on": day or row.asked_on, "is_notice_unsent": day is None}, {})
        save_recounted(case, actor, action)
        return
    entered = getattr(case, TERMS[letter.kind])
    setattr(case, TERMS[letter.kind], day or entered)
    case.is_notice_unsent, case.term_entered_on = day is None, case.term_entered_on or entered
    case.lock += 1
    recount(case)
    case.save_as(actor, action=action)


@transaction.atomic
def reschedule_notice(
    row: Question, *, action: str, asked_on: date, due_on: date | None, sends_later: bool, on: date, actor: Actor
) -> Question:
    """A new period for an unsent 補正 or 意見照会, or the day on which a letter that was written elsewhere left.

    Raises DomainError, WrongDay, WrongTerm, ValidationError.
    """
    row = locked_row(row, actor, action)
    if not row.is_notice_unsent:
        raise DomainError("送付済みのため、変更できません。誤りのときは、登録を取り消して入力し直してください。")
    require_day(row.case, "通知の日", asked_on, on)
    if due_on is not None and due_on <= asked_on:
        raise ValidationError({"due_on": "期限は、相当の期間を定め、通知の日より後の日にしてください。"})
    if sends_later:
        require_unissued(row.letters.all())
    write(row, actor, action, {"asked_on": asked_on, "due_on": due_on, "is_notice_unsent": sends_later}, {})
    save_recounted(row.case, actor, action)
    return row


def enter_term(case: DisclosureRequest, kind: str, day: date, sends_later: bool | None, *, is_new_end: bool) -> None:
    """Put the day of an extension or a notice of 84条 into the locked request, unsaved. Raises DomainError."""
    setattr(case, TERMS[kind], day)
    case.is_notice_unsent = sends_later
    if sends_later:
        require_unissued(case.letters.filter(kind=kind, paper_day__gte=day))
    elif sends_later is False and is_new_end and case.term_entered_on:
        require_unissued(case.letters.filter(kind=kind, paper_day__gte=case.term_entered_on))
    case.term_entered_on = day if sends_later else case.term_entered_on and min(case.term_entered_on, day)


def require_unissued(letters: QuerySet[Letter]) -> None:
    """Raise DomainError where one of them would pass for the notice of what it does not say."""
    if any(letter.stage in IN_FORCE for letter in letters):
        raise DomainError("発出済みの通知書があります。通知し直すときは、先にその書類の取消しをしてください。")
