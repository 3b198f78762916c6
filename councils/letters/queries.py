"""Queries for council letters that are outstanding, outdated or public, based on the meetings' current data."""

from datetime import timedelta

from django.db.models import Case, Exists, F, OuterRef, Q, QuerySet, Subquery, TextField, Value, When
from django.db.models.functions import Coalesce, Concat

from councils.agenda.lawful import APPEAL_GROUND
from councils.models import AgendaItem, Consultation, CouncilLetter, LetterKind, MeetingStatus, Outcome, Result
from councils.models.votes import APPROVALS
from nerima_core.dispatches.models import Dispatch, Status
from nerima_core.files.gate.queries import HELD, clearance_of

# A result entered more than this long after its meeting counts as a historical record and creates no task.
RECENT = timedelta(days=90)
DECISIONS = [*APPROVALS, Result.REJECTED]


def has_letters(item: AgendaItem) -> bool:
    """Return whether the agenda item gets a consultation letter (諮問書) and an opinion (答申書) as council letters.

    An appeal's letters name a person, so they are stored with its disclosure request instead.
    """
    if item.consultation is None:
        return False
    return item.consultation.ground != APPEAL_GROUND and not item.meeting.body.omits_letters


def items_of(consultation: Consultation) -> QuerySet[AgendaItem]:
    items = AgendaItem.objects.filter(consultation=consultation, is_removed=False)
    return items.select_related("meeting__body", "outcome").order_by("meeting__held_on", "pk")


def decisions() -> QuerySet:
    """Return the meeting outcomes that an opinion (答申書) can state, with their full text annotated as
    `resolution`.
    """
    label = Case(*(When(result=result, then=Value(result.label)) for result in DECISIONS))
    gap = Value("\n")
    # Append nothing for an empty supplementary opinion (付帯意見), so the text matches what earlier letters stored.
    opinion = Case(
        When(opinion="", then=Value("")),
        default=Concat(gap, "opinion", output_field=TextField()),
        output_field=TextField(),
    )
    words = Concat(label, gap, "phrase", gap, "conditions", gap, "dissent", opinion, output_field=TextField())
    return Outcome.objects.filter(is_undone=False, result__in=DECISIONS).annotate(resolution=words)


def outcomes_needing_opinion() -> QuerySet[Outcome]:
    """Return the meeting outcomes that require an opinion (答申書) but have neither a draft nor one in force."""
    begun = CouncilLetter.objects.current().filter(kind=LetterKind.OPINION)
    outcomes = Outcome.objects.filter(expects_opinion=True, is_undone=False, result__in=DECISIONS)
    return outcomes.filter(item__meeting__body__omits_letters=False, item__consultation__isnull=False).exclude(
        item__consultation__in=begun.values("consultation")
    )


def _is_up_to_date() -> Q:
    same_result = Exists(decisions().filter(item=OuterRef("item"), resolution=OuterRef("resolution")))
    return Q(Q(kind=LetterKind.CONSULTATION) | same_result, consultation_number=F("consultation__number"))


def is_off_the_agenda() -> Q:
    """Return a filter for letters whose consultation (諮問) has been removed from every agenda it was on.

    Cancelled meetings are ignored, because their consultations are carried over.
    """
    items = AgendaItem.objects.filter(consultation=OuterRef("consultation")).order_by()
    items = items.exclude(meeting__status=MeetingStatus.CANCELLED)
    return Q(Exists(items), ~Exists(items.filter(is_removed=False)))


def outdated() -> QuerySet[CouncilLetter]:
    """Return the letters in force that no longer match the meeting record.

    Either the result or the consultation number (諮問番号) was undone or corrected, or the agenda item was removed.
    """
    return CouncilLetter.objects.in_force().filter(~_is_up_to_date() | is_off_the_agenda())


def replaced() -> QuerySet[CouncilLetter]:
    """Return the council letters that a correction has replaced, oldest first."""
    dispatches = Dispatch.objects.filter(kind=CouncilLetter.PAPER_KIND, status=Status.REPLACED)
    return CouncilLetter.objects.filter(pk__in=dispatches.values("row")).order_by("paper_day")


def with_conditions() -> QuerySet[CouncilLetter]:
    """Return the up-to-date opinions (答申書) in force that have conditions or a supplementary opinion (付帯意見).

    Either can become a follow-up (要対応事項).
    """
    return (
        CouncilLetter.objects.in_force()
        .filter(_is_up_to_date(), kind=LetterKind.OPINION)
        .exclude(conditions="", opinion="")
    )


def closed_items() -> QuerySet[AgendaItem]:
    return AgendaItem.objects.filter(Q(is_public=False) | Q(meeting__is_public=False), is_removed=False)


def _eligible_for_publication() -> QuerySet[CouncilLetter]:
    """Return the up-to-date opinions (答申書) in force whose consultation was never heard in closed session.

    An opinion describes all its meetings, so a single closed session prevents publication.
    """
    was_closed = Exists(closed_items().filter(consultation=OuterRef("consultation")))
    return CouncilLetter.objects.in_force().filter(_is_up_to_date(), ~was_closed, kind=LetterKind.OPINION)


def publishable() -> QuerySet[CouncilLetter]:
    sent = Dispatch.objects.filter(kind=CouncilLetter.PAPER_KIND, status=Status.SENT)
    return _eligible_for_publication().filter(pk__in=sent.values("row"), item__meeting__status=MeetingStatus.CLOSED)


def to_publish() -> QuerySet[CouncilLetter]:
    """Return the council's publishable opinions (答申書) for which someone must decide whether to publish them.

    These are the undecided ones, and published ones whose attached file has since been blocked by the check of uploads.
    """
    letters = publishable().alias(clearance=clearance_of("upload__"))
    return letters.filter(Q(publication=None) | Q(publication__withheld_reason="", clearance=HELD))


def published() -> QuerySet:
    """Return the opinions (答申書) that the public can currently read, newest first.

    Each is annotated with `clearance`, the upload check's verdict on its attached PDF, and `answered_on`, the date of
    the original opinion, which a later correction does not change.
    """
    earlier = replaced().filter(item=OuterRef("item"), kind=LetterKind.OPINION, paper_day__lt=OuterRef("paper_day"))
    answered_on = Coalesce(Subquery(earlier.values("paper_day")[:1]), "paper_day")
    letters = _eligible_for_publication().filter(publication__withheld_reason="")
    cleared = letters.annotate(clearance=clearance_of("upload__")).filter(Q(clearance=None) | ~Q(clearance=HELD))
    dated = cleared.annotate(answered_on=answered_on)
    return dated.select_related("publication", "upload").order_by("-answered_on", "-pk")
