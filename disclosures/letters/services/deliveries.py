"""Update a request when one of its letters is sent or comes back undelivered."""

from contextlib import suppress
from datetime import date
from typing import cast

from django.core.exceptions import ValidationError
from django.db import transaction

from disclosures.appeals.services.course import (
    consult_appeal,
    require_consultable,
    require_needless,
    withdraw_consultation,
)
from disclosures.appeals.services.parties import notify_party, require_party_days
from disclosures.cases import prefetches
from disclosures.cases.services.closing import reopen_request
from disclosures.cases.services.entries import write
from disclosures.cases.services.rows import require
from disclosures.deadlines.notice_dates import ACTS, TERMS, is_of_earlier_term
from disclosures.deadlines.services.notice_dates import apply_sending_date
from disclosures.deadlines.terms import WrongTerm
from disclosures.decisions.services.deciding import follow_notice, notify_outcome, require_notifiable
from disclosures.execution.services.recipients import require_remedied, tell_recipient
from disclosures.execution.services.third_parties import require_shown, tell_third_party
from disclosures.letters import sending_effects
from disclosures.letters.notified_values import notified_values_of
from disclosures.letters.services.bundled_drafts import companions_dated
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.letters.services.errors import NothingToNotify, refuse_barred
from disclosures.letters.subjects import ABOUT
from disclosures.models import (
    Appeal,
    AppealParty,
    Letter,
    LetterKind,
    Outcome,
    RecipientNotice,
    RequestStatus,
    ThirdParty,
)
from disclosures.redaction.page_references import why_unsendable
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor

_STEPS = {
    ThirdParty: "tell_third_party", Outcome: "notify_outcome", Appeal: "consult_appeal", AppealParty: "notify_party",
    RecipientNotice: "tell_recipient",
}  # fmt: skip


def follow_sending(letter: Letter, before: date | None, now: date | None, on: date, actor: Actor) -> None:
    """Update the request's notification date after a letter's sending date changed from `before` to `now`.

    None means unsent. A notification date that a user entered separately is left alone. Raises NothingToNotify,
    ValidationError, or the errors of the service that records the notification.
    """
    if is_of_earlier_term(letter.case, letter) or any(
        row.is_removed for name in ABOUT if (row := getattr(letter, name))
    ):
        if before is None:
            raise NothingToNotify
        return
    _require_sendable(letter, before, now)
    if not (sending_effects.sets_notified_day(letter) or letter.follows_ruling):
        return
    was, day = sending_effects.notified_days(letter, before, now)
    registered = was if letter.follows_ruling else sending_effects.registered_day(letter)
    if day == registered or registered not in (None, was):
        return
    if registered is not None:
        _require_no_dependent_step(letter, registered, day)
    if letter.follows_ruling:  # disclosures.appeals.current_decision reads the letters themselves
        return
    row, name = sending_effects.notified_day_field(letter)
    if letter.kind in ACTS:
        apply_sending_date(letter, day, actor)
    elif registered is None and day is not None:
        record_letter_notification(letter, day, on, actor)
    else:
        write(row, actor, "record_sending", {name: day}, {})
        follow_notice(letter.case, actor, "record_sending")


def follow_return(letter: Letter, sent_on: date, on: date, actor: Actor) -> None:
    """Handle an undelivered letter: reopen a closed request and undo the notification date.

    The date is kept if a later step depends on it.
    """
    if letter.case.status == RequestStatus.CLOSED:
        letter.case = reopen_request(letter.case, reason="通知書等の返戻のため", actor=actor)
    if letter.kind in TERMS and letter.case.status == RequestStatus.DECIDED:
        return  # the decision was made within the extended term
    with suppress(ValidationError, WrongTerm), transaction.atomic():
        follow_sending(letter, sent_on, None, on, actor)


def require_recordable_notification(letter: Letter, day: date, on: date, actor: Actor) -> None:
    """Raise the error that recording the letter's notification on `day` would raise, without writing anything."""
    told, name = sending_effects.notified_day_field(letter)
    row = prefetches.copied(cast(Outcome | ThirdParty | Appeal | AppealParty | RecipientNotice, told), letter.case)
    require(actor, _STEPS[type(row)], letter.case, letter.case)
    if isinstance(row, ThirdParty):
        require_shown(row, letter.outcome, day, on)
    elif isinstance(row, Outcome):
        require_notifiable(row, day, on)
    elif isinstance(row, Appeal):
        (require_consultable if letter.kind == LetterKind.CONSULTATION else require_needless)(row, day, on)
    elif isinstance(row, RecipientNotice):
        require_remedied(row, day, on)
    else:
        require_party_days(row, {name: day}, on)
    setattr(row, name, day)
    row.full_clean()


def record_letter_notification(letter: Letter, day: date, on: date, actor: Actor) -> None:
    """Record in the request that the letter's content was notified on `day`."""
    row, name = sending_effects.notified_day_field(letter)
    if isinstance(row, ThirdParty):
        tell_third_party(row, told_on=day, on=on, actor=actor, outcome=letter.outcome)
    elif isinstance(row, Outcome):
        notify_outcome(row, notified_on=day, on=on, actor=actor)
    elif isinstance(row, RecipientNotice):
        tell_recipient(row, notified_on=day, needless_reason="", on=on, actor=actor)
    elif letter.kind == LetterKind.CONSULTATION_DROPPED:
        withdraw_consultation(cast(Appeal, row), told_on=day, on=on, actor=actor)
    elif isinstance(row, Appeal):
        with companions_dated(letter, actor, "consult_appeal"):
            consult_appeal(row, consulted_on=day, number=row.consultation_number, on=on, actor=actor)
    elif isinstance(row, AppealParty):
        row = notify_party(row, days={name: day}, on=on, actor=actor)
        if letter.kind == LetterKind.DEFENCE:
            write(row, actor, "notify_party", {"reply_by": notified_values_of(letter).rebut_by}, {})


def _require_sendable(letter: Letter, before: date | None, now: date | None) -> None:
    if before is None:
        refuse_barred(letter.case, letter.kind)
        if why := why_unsendable(letter):
            raise DomainError(why)
    if now is not None and now > (before or date.min) and not letter.case.key.erased_at:
        sending_effects.require_timely(letter, decrypt_letter(letter), now)


def _require_no_dependent_step(letter: Letter, was: date, day: date | None) -> None:
    """Raise ValidationError if a letter's notification date cannot move from `was` to `day` (None clears it).

    It cannot move past an event that followed the notification, such as an appeal, and cannot be cleared on a closed
    request.
    """
    later: list[tuple[str, date | None]] = []
    if letter.kind == LetterKind.DECISION and letter.outcome:
        later += [("開示の実施", one.executed_on) for one in letter.outcome.executions.standing()]
        appeals = letter.outcome.appeals.standing().filter(is_by_third_party=False).exclude(pk=letter.appeal_id or 0)
        later += [("審査請求", one.filed_on) for one in appeals]
        later += [("見直しによる決定", one.decided_on) for one in letter.outcome.further.standing()]
    elif letter.kind == LetterKind.CONSULTATION and letter.appeal:
        later.append(("答申", letter.appeal.reported_on))
    elif letter.kind == LetterKind.THIRD_PARTY and letter.third_party:
        later.append(("意見書", letter.third_party.answered_on))
    for label, when in later:
        if when and was <= when < (day or date.max):
            raise ValidationError(
                f"この通知の後の{label}（{format_date(when)}）が登録されています。"
                f"送付日をその日までの日にしてください。{label}の登録が誤りのときは、先にそれを取り消します。"
            )
    if day is None and letter.case.status == RequestStatus.CLOSED:
        raise ValidationError("終了した請求の通知です。先に請求の終了を取り消してください。")
