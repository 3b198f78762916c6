"""Decides when a notified action takes effect: on the day its notice was sent, and not while it is back undelivered.

This covers a correction request (補正), an extension, a mass notice (84条) and a third-party hearing (意見照会). Each
has a date from the moment it is recorded. While `is_notice_unsent` is true, that date is only planned. The flag is null
if the date was entered without saying whether the notice was sent, and the date then counts.
"""

from datetime import date

from django.db.models import Case, DateField, Exists, F, Model, OuterRef, Q, When

from disclosures.cases import prefetches
from disclosures.deadlines.terms import Deadline
from disclosures.decisions.outcomes import is_decided_in_full
from disclosures.models import DisclosureRequest, Letter, LetterKind, Outcome, OutcomeKind, RequestStatus
from nerima_core.dispatches.models import Dispatch, Status

# Maps a kind of letter to the field that stores its date.
TERMS: dict[str, str] = {LetterKind.EXTENSION: "extended_on", LetterKind.MASS: "mass_notified_on"}
ACTS: dict[str, str] = TERMS | {LetterKind.CORRECTION: "asked_on", LetterKind.THIRD_PARTY: "asked_on"}


def date_if_sent(row: Model | None, name: str) -> date | None:
    """Return the date in the row's field `name`, or None while the row's notice is unsent."""
    return None if getattr(row, "is_notice_unsent", None) else getattr(row, name)


def date_if_sent_expression(name: str, **only: object) -> Case:
    """Return a database expression for the date field `name` that is NULL while the row's notice is unsent.

    `only` has filters that limit this to certain rows.
    """
    return Case(When(is_notice_unsent=True, **only, then=None), default=F(name), output_field=DateField())


def is_of_earlier_term(case: DisclosureRequest, letter: Letter) -> bool:
    """Return whether the letter announces a deadline extension that is not the request's current one.

    That is one that has since been revoked, recorded again or extended further. The special extension for a very large
    request (84条) counts as one.
    """
    if letter.kind not in TERMS:
        return False
    day = getattr(case, TERMS[letter.kind])
    is_other = letter.extension_round != len(case.earlier_extensions)
    return day is None or is_other or letter.paper_day < (case.term_entered_on or day)


def is_of_revoked_term(case: DisclosureRequest, letter: Letter) -> bool:
    """Return whether the letter announces a deadline extension that was since revoked or recorded again.

    The special extension for a very large request (84条) counts as one. An extension that was merely followed by
    another one stays valid.
    """
    if letter.kind == LetterKind.EXTENSION and letter.extension_round < len(case.earlier_extensions):
        return letter.paper_day < date.fromisoformat(case.earlier_extensions[letter.extension_round]["entered_on"])
    return is_of_earlier_term(case, letter)


def unsent_notice_blockers(case: DisclosureRequest, *, with_hearings: bool = True) -> list[str]:
    """Return a message for each kind of unsent letter that blocks the decision on a disclosure request.

    One kind asks the requester to correct the request. The other, checked only `with_hearings`, asks a third party for
    an opinion.
    """
    found = []
    if any(row.is_notice_unsent and not row.corrected_on for row in prefetches.active_rows(case, "corrections")):
        found.append("補正を求める通知が未送付です。送付するか、補正を取り消してください。")
    if with_hearings and any(row.is_notice_unsent for row in prefetches.active_rows(case, "third_parties")):
        found.append("第三者への意見照会書が未送付です。送付するか、意見照会を取り消してください。")
    return found


def _was_posted() -> Exists:
    """Return a condition for whether a decision or transfer letter of the outer query's Outcome has been posted.

    A letter that came back undelivered counts, even if it was then cancelled.
    """
    posted = Dispatch.objects.filter(kind=Letter.PAPER_KIND, row=OuterRef("pk"))
    letters = Letter.objects.filter(outcome=OuterRef("pk"), kind__in=(LetterKind.DECISION, LetterKind.TRANSFER))
    return Exists(letters.filter(Exists(posted.exclude(Q(sent_on=None) | Q(status=Status.CANCELLED), returns=[]))))


def open_part_by(case: DisclosureRequest, deadline: Deadline) -> date | None:
    """Return the deadline for deciding the first part of a very large disclosure request (84条).

    Return None if there is no such deadline, or once a decision has been sent. If the 84条 extension was recorded
    without saying whether its notice was sent, any recorded result meets this deadline.
    """
    if deadline.part_by is None or not case.pk:
        return deadline.part_by
    outcomes = case.outcomes.standing()
    if case.is_notice_unsent is not None:
        outcomes = outcomes.filter(Q(notified_on__isnull=False) | Q(_was_posted()))
    return None if outcomes.exists() else deadline.part_by


def deadline_runs() -> Q:
    """Return a filter for the requests whose decision deadline is running: open ones, and those with an unsent
    decision.

    A notice that came back undelivered was still sent in time, and a revised decision has no deadline. An unsent
    decision does not count after the data subject's death or the representative's loss of authority.
    """
    unsent = Outcome.objects.standing().filter(~_was_posted(), case=OuterRef("pk"), notified_on=None, earlier=None)
    is_unsent = Q(Exists(unsent.exclude(kind=OutcomeKind.WITHDRAWN)), authority_lost_on=None, death_known_on=None)
    revised = Outcome.objects.standing().filter(case=OuterRef("pk"), leaves_rest=False).exclude(awaits="")
    is_open = Q(~Exists(revised), status=RequestStatus.OPEN)
    return Q(status__in=(RequestStatus.OPEN, RequestStatus.DECIDED)) & (is_open | is_unsent)


def is_running(case: DisclosureRequest) -> bool:
    """Return whether the request's decision deadline is running, as `deadline_runs` does for a QuerySet.

    It runs that query only while a decision has not been notified.
    """
    if case.status != RequestStatus.DECIDED:
        return case.status == RequestStatus.OPEN and not is_decided_in_full(case)
    is_untold = any(row.notified_on is None for row in prefetches.active_rows(case, "outcomes"))
    return is_untold and DisclosureRequest.objects.filter(deadline_runs(), pk=case.pk).exists()
