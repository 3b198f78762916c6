"""Services that keep the date of a correction request, hearing or longer deadline in step with its notice.

See disclosures.deadlines.notice_dates.
"""

from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import QuerySet

from disclosures.cases import prefetches
from disclosures.cases.services.entries import enter, write
from disclosures.cases.services.rows import locked_row, require_day
from disclosures.deadlines.notice_dates import TERMS, date_if_sent
from disclosures.deadlines.renewals import RENEWAL, is_renewable, renewals_of
from disclosures.deadlines.services.deadlines import recount, save_recounted
from disclosures.models import CaseNote, DisclosureRequest, Letter, LetterKind, RequestCorrection, ThirdParty
from disclosures.models.notes import NoteKind
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.models import IN_FORCE
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor

Question = RequestCorrection | ThirdParty
# Errors for changing a deadline that was already notified. Cancelling such a letter is final, and revokes the longer
# deadline too.
_ALREADY_TOLD: dict[str, str] = {
    LetterKind.EXTENSION: "延長は通知済みのため、日数は変更できません。さらに日数が必要なときは、請求のページの"
    "「事情が変わったとき」から「期限の再延長」をします。通知書の誤記は、その書類の訂正で改めます。",
    LetterKind.MASS: "期限の特例は通知済みのため、期限は変更できません。通知した期限までに決定してください。"
    "通知書の誤記は、その書類の訂正で改めます。書類を取り消すと、特例の効力もなくなります。",
}


def apply_sending_date(letter: Letter, day: date | None, actor: Actor) -> None:
    """Date a correction request, third-party hearing or deadline extension by `day`, when its letter was sent.

    The disclosure request's deadline is recalculated. None marks the letter unsent. The request must be locked. Raises
    WrongTerm or ValidationError.
    """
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
    """Set a new period for an unsent correction request (補正) or hearing (意見照会), or record that it was sent by
    other means.

    A correction request that was sent but not answered is renewed.
    Raises DomainError, WrongDay, WrongTerm or ValidationError.
    """
    row = locked_row(row, actor, action)
    if not (row.is_notice_unsent or is_renewable(row)):
        raise DomainError(
            "送付済みのため、変更できません。期限の後に届いた回答も登録できます。登録の取消しは、手続そのものが誤りのときに限ります。"
        )
    require_day(row.case, "通知の日", asked_on, on)
    if due_on is not None and due_on <= asked_on:
        raise ValidationError({"due_on": "期限は、相当の期間を定め、通知の日より後の日にしてください。"})
    if isinstance(row, RequestCorrection) and is_renewable(row):
        _renew(row, asked_on, due_on, actor, action, sends_later=sends_later)
        return row
    if sends_later:
        require_unissued(row.letters.all())
    write(row, actor, action, {"asked_on": asked_on, "due_on": due_on, "is_notice_unsent": sends_later}, {})
    save_recounted(row.case, actor, action)
    return row


def _renew(
    row: RequestCorrection, day: date, due_on: date | None, actor: Actor, action: str, *, sends_later: bool
) -> None:
    """Renew an unanswered correction request with a new deadline.

    The row keeps its original date, so a case note records the renewal's date and the previous deadline.
    """
    if day < row.asked_on:
        raise ValidationError({"asked_on": f"補正を求めた日（{format_date(row.asked_on)}）以後の日にしてください。"})
    if due_on is None or not _may_replace_period(row, due_on):
        raise ValidationError({"due_on": "新しい期限は、通知済みの期限より後の日にしてください。"})
    sentences = []
    if due_on != row.due_on:
        require_unissued(row.letters.exclude(pk__in=row.letters.sent()))
        earlier = format_date(row.due_on) if row.due_on else "定めなし"
        sentences.append(f"補正の期限（{earlier}）を、{format_date(due_on)}に改めた。")
        write(row, actor, RENEWAL, {"due_on": due_on, "is_notice_unsent": None}, {})
    if not sends_later and row.is_notice_unsent is None:
        sentences.append("再度の補正の求めを通知した。")
        write(row, actor, action, {"is_notice_unsent": False}, {})
    if sentences:
        values = {"kind": NoteKind.OTHER, "happened_on": day}
        enter(CaseNote(case=row.case), actor, action, values, {"text": "".join(sentences)})
        save_recounted(row.case, actor, action)


def _may_replace_period(row: RequestCorrection, due_on: date) -> bool:
    """Return whether the deadline for the requester to correct their request (補正) may be set to `due_on`.

    A deadline that the requester was told can only be extended. A renewed one that is not notified yet can be changed
    freely.
    """
    if row.due_on is None or due_on > row.due_on:
        return True
    renewals = sum(renewals_of(stored) for stored in prefetches.active_rows(row.case, "corrections") if stored == row)
    if not renewals:
        return False
    is_told = row.is_notice_unsent is False or row.letters.sent().filter(extension_round=renewals).exists()
    return due_on == row.due_on or not is_told


def enter_term(case: DisclosureRequest, kind: str, day: date, sends_later: bool, *, is_new_end: bool) -> None:
    """Set the date on which a locked disclosure request's deadline was extended, without saving.

    `kind` selects an ordinary extension or the special one for very large requests (84条). `sends_later` means that its
    letter is not sent yet. Raises DomainError if a letter that was already issued would contradict the change.
    """
    has_left = date_if_sent(case, TERMS[kind]) is not None
    since = case.term_entered_on or day
    setattr(case, TERMS[kind], day)
    case.is_notice_unsent = sends_later
    if sends_later or (is_new_end and case.term_entered_on):
        since = min(since, day) if sends_later else since
        if has_left and case.letters.sent().filter(kind=kind, paper_day__gte=since).exists():
            raise DomainError(_ALREADY_TOLD[kind])
        require_unissued(case.letters.filter(kind=kind, paper_day__gte=day if sends_later else since))
    case.term_entered_on = day if sends_later else case.term_entered_on and min(case.term_entered_on, day)


def require_unissued(letters: QuerySet[Letter]) -> None:
    """Raise DomainError if any of a request's `letters` is issued and in force.

    It is called before a date that they announce is changed: such a letter would be taken for the notice of a change
    that it does not mention.
    """
    if any(letter.stage in IN_FORCE for letter in letters):
        raise DomainError(
            "発出済みの通知書があります。その内容で送付できないときに限り、先に書類の取消しをしてください。"
        )
