"""The dates on which a letter invites the requester to the office, and how they move when the letter is redated."""

from collections.abc import Sequence
from datetime import date, timedelta

from disclosures.deadlines.office_days import OfficeDays
from disclosures.letters import execution_terms, objection_period, values
from disclosures.letters.drafting import COUNTED_FROM, Words
from disclosures.letters.notified_values import notified_values_in
from disclosures.models import ExecutionPolicy, Letter, LetterKind

_RULE = (
    "書類の日付は、発出する日になります。実施できる日までの日数が足りなくなるときは、"
    "期間の長さを変えずに繰り下げます。申出の期限も、書類の日付から数え直します。"
)


def granted_day(letter: Letter) -> date | None:
    """Return the requester's preferred visit date if this letter grants it, otherwise None."""
    is_first_notice = letter.kind == LetterKind.DECISION and not letter.follows_ruling
    if is_first_notice and letter.outcome and letter.outcome.is_as_wished:
        return letter.case.wished_on
    return None


def postponement_note(letter: Letter, words: Words) -> str:
    """Return the note for the approver that the offered dates may be postponed at issue; "" if they cannot move."""
    if notified_values_in(words, letter.paper_day).offered_days and not _are_fixed(letter, words):
        return _RULE
    return ""


def postal_lead_time(first_day: date, paper_day: date) -> timedelta:
    """Return the time to allow for the post: from the letter's date to the first visit date, at most the office's
    default.
    """
    days = max((first_day - paper_day).days, 0)
    usual = ExecutionPolicy.objects.values_list("first_day", flat=True).first()
    return timedelta(days=days if usual is None else min(days, usual))


def postpone_offered_days(letter: Letter, words: Words, since: date, offered: Sequence[date]) -> None:
    """Postpone the visit dates that a draft letter offers, if its new date leaves the requester too little notice.

    `since` is the letter's former date. The period keeps its length, as `_RULE` explains to users; one that is wholly
    past is left alone. If the dates are fixed (`_are_fixed`), only a first day that has become impossible is moved.
    """
    earliest = max(letter.paper_day, objection_period.first_day(letter) or date.min)
    if not offered or _are_fixed(letter, words):
        first_day = offered[0] if offered else values.day_in(words, "first_day")
        if first_day and first_day < earliest:
            _replace(words, "first_day", first_day, earliest)
        return
    first_day = offered[0]
    last_day = offered[-1]
    earliest = max(earliest, letter.paper_day + postal_lead_time(first_day, since))
    if first_day >= earliest or last_day < letter.paper_day:  # past dates need an edit and a new approval
        return
    office = OfficeDays()
    new_first = office.open_day(earliest)
    new_last = office.open_day(last_day + (new_first - first_day))
    # The last day may already have been extended to the application (申出) deadline.
    _replace(words, "last_day", last_day, max(new_last, values.day_in(words, "last_day") or date.min))
    _replace(words, "first_day", first_day, new_first)


def _are_fixed(letter: Letter, words: Words) -> bool:
    """Return whether the visit dates that a letter offers must not move, because the requester relies on them.

    That is so if it grants a preferred date, or if its periods count from a pinned date, as in a correction.
    """
    return granted_day(letter) is not None or COUNTED_FROM in words


def _replace(words: Words, name: str, old: date, new: date) -> None:
    if values.is_stored_in(words):
        values.enter(words, name, new.isoformat())
        return
    for section in words["sections"]:
        if section["key"] == objection_period.EXECUTION:
            section["text"] = execution_terms.with_day(section["text"], name, old, new)
