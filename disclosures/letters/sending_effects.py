"""Work out which date in a request the sending of a letter sets, and whether it is too late to send the letter."""

from collections.abc import Sequence
from copy import copy
from datetime import date, timedelta

from django.db.models import Model

from disclosures.cases.responsible_organs import Organ, ResponsibleOrgans
from disclosures.deadlines.notice_dates import ACTS, TERMS, date_if_sent, is_of_earlier_term
from disclosures.deadlines.services.deadlines import deadline_of
from disclosures.deadlines.terms import NoticeTooLate
from disclosures.execution.recipients import untold
from disclosures.execution.services.third_parties import is_told
from disclosures.letters import values
from disclosures.letters.date_extraction import days_in
from disclosures.letters.drafting import COUNTED_FROM, Words
from disclosures.letters.named_blanks import NAMED
from disclosures.letters.notified_values import notified_values_in
from disclosures.letters.objection_period import EXECUTION
from disclosures.letters.subjects import ABOUT, PARTY_LETTERS, REPEATED, subjects_of
from disclosures.letters.visit_days import granted_day, postal_lead_time
from disclosures.models import Letter, LetterKind
from nerima_core.common.wareki import format_date
from nerima_core.dispatches import kinds
from nerima_core.dispatches.models import Dispatch
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services.locks import dispatch_for_draft
from nerima_core.history.errors import DomainError

# The stored values that end a period. A letter must be sent before a reply deadline, and by the other dates.
_REPLY_PERIODS = ("correct_by", "answer_by", "order_by", "rebut_by")
_PERIODS = (*_REPLY_PERIODS, "apply_by", "last_day", "execute_on")


def replaced_by(letter: Letter) -> Dispatch | None:
    """Return the Dispatch of the corrected or undelivered letter that this letter replaces, or None."""
    if letter.status == PaperStatus.DRAFT:
        return dispatch_for_draft(kinds.get(Letter.PAPER_KIND), letter).replaces if letter.pk else None
    own = Dispatch.objects.of(Letter.PAPER_KIND, letter.pk).exclude(replaces=None).first()
    return own.replaces if own else None


def shared_writers(letter: Letter) -> Sequence[Organ]:
    """Return the organs (実施機関) that each send a notice of this letter's decision; [] unless there are several."""
    outcome = letter.outcome if letter.kind == LetterKind.DECISION else None
    writers = ResponsibleOrgans(letter.case).of_outcome(outcome) if outcome else []
    return writers if len(writers) > 1 else []


def registered_day(letter: Letter) -> date | None:
    """Return the notification date that the disclosure request has stored for this letter's content.

    Return None if that content has not been notified yet.
    """
    if letter.recipient and letter.case.recipient_notices.filter(untold(), pk=letter.recipient.pk).exists():
        return None  # also if more data was corrected after the recipient's last notice
    is_of_earlier_decision = letter.third_party and letter.outcome and not is_told(letter.third_party, letter.outcome)
    return None if is_of_earlier_decision else date_if_sent(*notified_day_field(letter))


def sets_notified_day(letter: Letter) -> bool:
    """Return whether sending this letter sets a notification date in the request."""
    is_first_notice = letter.kind == LetterKind.DECISION and not letter.follows_ruling
    return (
        is_first_notice
        or letter.recipient_id is not None
        or letter.kind
        in (
            LetterKind.THIRD_PARTY_TOLD,
            LetterKind.CONSULTATION,
            LetterKind.CONSULTATION_DROPPED,
            *PARTY_LETTERS,
            *ACTS,
        )
    )


def notified_days(letter: Letter, *own: date | None) -> list[date | None]:
    """Return, for each hypothetical sending date in `own`, the date on which the letter's content counts as notified.

    That is the day by which every issuing organ has sent its first letter on the subject, or None if one has not. A
    None in `own` means that this letter is unsent.
    """
    same = {"kind": letter.kind, **{name: getattr(letter, name) for name in ABOUT}}
    others = letter.case.letters.sent().with_dispatch().filter(**same).exclude(pk=letter.pk).select_related("organ")
    if (letter.kind in REPEATED or letter.recipient_id) and replaced_by(
        letter
    ) is None:  # earlier letters were about an earlier occurrence
        others = others.filter(paper_day__gte=letter.paper_day)
    sent = [(one.organ, _counted_day(one, one.sent_on)) for one in others if not is_of_earlier_term(letter.case, one)]
    writers, found = [] if letter.follows_ruling else shared_writers(letter), []
    if letter.kind in ACTS:
        writers = [one.organ for one in subjects_of(letter.case) if one.is_one_of_several and one.is_told_by(letter)]
    for day in own:
        days = [*sent, (letter.organ, _counted_day(letter, day))] if day else sent
        each = [[one for organ, one in days if one and organ == writer] for writer in writers]
        each = each or [[one for _, one in days if one]]
        found.append(max(map(min, each)) if all(each) else None)
    return found


def notified_day_field(letter: Letter) -> tuple[Model | None, str]:
    """Return the model instance and the name of its date field that record when this letter's content was notified."""
    return {
        LetterKind.DECISION: (letter.outcome, "notified_on"),
        LetterKind.EXTENSION: (letter.case, "extended_on"),
        LetterKind.MASS: (letter.case, "mass_notified_on"),
        LetterKind.CORRECTION: (letter.correction, "asked_on"),
        LetterKind.THIRD_PARTY: (letter.third_party, "asked_on"),
        LetterKind.THIRD_PARTY_TOLD: (letter.third_party, "told_on"),
        LetterKind.CONSULTATION: (letter.appeal, "consulted_on"),
        LetterKind.CONSULTATION_DROPPED: (letter.appeal, "board_told_on"),
        LetterKind.OWN: (letter.recipient, "notified_on"),
        **{kind: (letter.party, name) for kind, name in PARTY_LETTERS.items()},
    }[LetterKind(letter.kind)]


def require_timely(letter: Letter, words: Words, day: date) -> None:
    """Raise DomainError if sending the letter on `day` would be too late for a deadline or date that it states.

    A letter that only repeats or corrects a notice is exempt. A late extension notice always raises NoticeTooLate.
    """
    if letter.kind in TERMS:
        case = copy(letter.case)
        setattr(case, TERMS[letter.kind], _counted_day(letter, day))
        try:
            deadline_of(case, as_planned=True)
        except NoticeTooLate as late:
            raise NoticeTooLate(f"{late}。この通知書は送付できません。速やかに決定してください。") from None
    replaced = replaced_by(letter)
    if (replaced and replaced.effective_sent_on) or (letter.kind == LetterKind.DECISION and COUNTED_FROM in words):
        return
    _require_time_to_visit(letter, words, day)
    headings = {section["key"]: section["heading"] for section in words["sections"]}
    for name in _PERIODS:
        last = values.day_in(words, name) or _last_written_day(words, NAMED[name].section, letter.paper_day)
        # A date before the letter's own is only a quoted preference of the requester.
        if last <= day if name in _REPLY_PERIODS else letter.paper_day <= last < day:
            heading = headings.get(NAMED[name].section, NAMED[name].label)
            where = "請求のページの「期限・送付日を登録」で" if letter.kind in ACTS else ""
            raise DomainError(
                f"「{heading}」が{format_date(last)}のため、{format_date(day)}には送付できません。"
                f"{where}期限を定め直し、通知書を作り直してください。発出済みのときは、先に書類を取り消します。"
            )


def _require_time_to_visit(letter: Letter, words: Words, day: date) -> None:
    """Raise DomainError if a letter sent on `day`, after its own date, would arrive too late for the offered visit."""
    offered = notified_values_in(words, letter.paper_day).offered_days
    if not offered or day <= letter.paper_day:
        return
    wished_on = granted_day(letter)
    if wished_on and wished_on >= letter.paper_day:
        last_day = last_to_send = wished_on
    else:
        last_day = offered[-1]
        last_to_send = last_day - max(postal_lead_time(offered[0], letter.paper_day), timedelta(days=1))
    if day > last_to_send:
        raise DomainError(
            f"案内した来庁の日（{format_date(last_day)}）に間に合わないため、{format_date(day)}には送付できません。"
            "「書類の取消し」をして、通知書を作り直してください。"
        )


def _last_written_day(words: Words, key: str, paper_day: date) -> date:
    """Return the latest date written in the section `key`, or `date.max` if there is none.

    This is the fallback for a deadline that is not stored, as in a letter of an earlier release. It is only used to
    reject a sending.
    """
    text = "".join(section["text"] for section in words["sections"] if section["key"] == key)
    lines = [line for line in text.splitlines() if key != EXECUTION or "実施できる日" in line]
    return max(days_in("\n".join(lines), paper_day), default=date.max)


def _counted_day(letter: Letter, day: date | None) -> date | None:
    """Return the sending date that counts for the deadlines of a disclosure request: normally `day` itself.

    A deadline extension notice that replaces another counts from the first posting, so resending it after it came back
    undelivered does not make it late.
    """
    replaced = replaced_by(letter) if day and letter.kind in TERMS else None
    while day and replaced:
        day = min(day, replaced.effective_sent_on or day, *(sent_on for sent_on, _ in replaced.returned_days))
        replaced = replaced.replaces
    return day
