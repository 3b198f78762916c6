"""When an act towards somebody counts: from the day on which its notice left, and not while that is back undelivered.

A 補正, an extension, a notice of 84条 and a 意見照会 have a day from their registration. While `is_notice_unsent` it is
only the planned one; it is null where the day was given without a word about the sending, and then counts.
"""

from datetime import date

from django.db.models import Case, DateField, Exists, F, Model, OuterRef, Q, When

from disclosures.cases import prefetches
from disclosures.deadlines.terms import Deadline
from disclosures.decisions.outcomes import is_decided_in_full
from disclosures.models import DisclosureRequest, Letter, LetterKind, Outcome, OutcomeKind, RequestStatus
from nerima_core.dispatches.models import Dispatch, Status

# By the kind of their letter, the field of the day.
TERMS: dict[str, str] = {LetterKind.EXTENSION: "extended_on", LetterKind.MASS: "mass_notified_on"}
ACTS: dict[str, str] = TERMS | {LetterKind.CORRECTION: "asked_on", LetterKind.THIRD_PARTY: "asked_on"}


def left_on(row: Model | None, name: str) -> date | None:
    """The day in the field `name`, once it counts."""
    return None if getattr(row, "is_notice_unsent", None) else getattr(row, name)


def day_once_left(name: str, **only: object) -> Case:
    """`left_on` as a database expression; an unsent notice hides the day `only` of such rows."""
    return Case(When(is_notice_unsent=True, **only, then=None), default=F(name), output_field=DateField())


def is_of_earlier_term(case: DisclosureRequest, letter: Letter) -> bool:
    """Whether it tells of an extension or a notice of 84条 that was revoked, registered again or extended since."""
    if letter.kind not in TERMS:
        return False
    day = getattr(case, TERMS[letter.kind])
    is_other = letter.extension_round != len(case.earlier_extensions)
    return day is None or is_other or letter.paper_day < (case.term_entered_on or day)


def is_of_revoked_term(case: DisclosureRequest, letter: Letter) -> bool:
    """The same, but an extension that another has followed stands."""
    if letter.kind == LetterKind.EXTENSION and letter.extension_round < len(case.earlier_extensions):
        return letter.paper_day < date.fromisoformat(case.earlier_extensions[letter.extension_round]["entered_on"])
    return is_of_earlier_term(case, letter)


def unsent_requests(case: DisclosureRequest, *, with_hearings: bool = True) -> list[str]:
    """What was to be asked before the decision and has not been, a sentence each."""
    found = []
    if any(row.is_notice_unsent and not row.corrected_on for row in prefetches.standing(case, "corrections")):
        found.append("補正を求める通知が未送付です。送付するか、補正を取り消してください。")
    if with_hearings and any(row.is_notice_unsent for row in prefetches.standing(case, "third_parties")):
        found.append("第三者への意見照会書が未送付です。送付するか、意見照会を取り消してください。")
    return found


def _was_posted() -> Exists:
    """Whether a letter of the outer query's outcome has left, even if it came back and was cancelled."""
    posted = Dispatch.objects.filter(kind=Letter.PAPER_KIND, row=OuterRef("pk"))
    letters = Letter.objects.filter(outcome=OuterRef("pk"), kind__in=(LetterKind.DECISION, LetterKind.TRANSFER))
    return Exists(letters.filter(Exists(posted.exclude(Q(sent_on=None) | Q(status=Status.CANCELLED), returns=[]))))


def open_part_by(case: DisclosureRequest, deadline: Deadline) -> date | None:
    """Under 84条, the day for the first part until a decision has left.

    Where the notice was given a day without a word about its sending, any result counts from its registration.
    """
    if deadline.part_by is None or not case.pk:
        return deadline.part_by
    outcomes = case.outcomes.standing()
    if case.is_notice_unsent is not None:
        outcomes = outcomes.filter(Q(notified_on__isnull=False) | Q(_was_posted()))
    return None if outcomes.exists() else deadline.part_by


def deadline_runs() -> Q:
    """The requests that are open, or have a decision that never left.

    One that came back had left in time, and a further decision has no deadline.
    """
    unsent = Outcome.objects.standing().filter(~_was_posted(), case=OuterRef("pk"), notified_on=None, earlier=None)
    is_unsent = Q(Exists(unsent.exclude(kind=OutcomeKind.WITHDRAWN)), authority_lost_on=None, death_known_on=None)
    revised = Outcome.objects.standing().filter(case=OuterRef("pk"), leaves_rest=False).exclude(awaits="")
    is_open = Q(~Exists(revised), status=RequestStatus.OPEN)
    return Q(status__in=(RequestStatus.OPEN, RequestStatus.DECIDED)) & (is_open | is_unsent)


def is_running(case: DisclosureRequest) -> bool:
    """`deadline_runs` of one request; a query only while a decision is not notified."""
    if case.status != RequestStatus.DECIDED:
        return case.status == RequestStatus.OPEN and not is_decided_in_full(case)
    is_untold = any(row.notified_on is None for row in prefetches.standing(case, "outcomes"))
    return is_untold and DisclosureRequest.objects.filter(deadline_runs(), pk=case.pk).exists()
