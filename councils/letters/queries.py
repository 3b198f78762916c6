"""Finds the letters that are owed, outdated or public, always from the meetings' present rows."""

from datetime import timedelta

from django.db.models import Case, Exists, F, OuterRef, Q, QuerySet, Subquery, TextField, Value, When
from django.db.models.functions import Coalesce, Concat

from councils.agenda.lawful import APPEAL_GROUND
from councils.models import AgendaItem, Consultation, CouncilLetter, LetterKind, MeetingStatus, Outcome, Result
from councils.models.votes import APPROVALS
from nerima_core.dispatches.models import Dispatch, Status
from nerima_core.files.gate.queries import HELD, clearance_of

# A result that is entered later than this after its meeting records the past, and raises no task.
RECENT = timedelta(days=90)
DECISIONS = [*APPROVALS, Result.REJECTED]


def has_letters(item: AgendaItem) -> bool:
    """An appeal's 諮問書 and 答申書 name a person, so they stay with its request."""
    if item.consultation is None:
        return False
    return item.consultation.ground != APPEAL_GROUND and not item.meeting.body.omits_letters


def items_of(consultation: Consultation) -> QuerySet[AgendaItem]:
    items = AgendaItem.objects.filter(consultation=consultation, is_removed=False)
    return items.select_related("meeting__body", "outcome").order_by("meeting__held_on", "pk")


def decisions() -> QuerySet:
    """Return the results that an opinion can state, each with all its words as `resolution`."""
    label = Case(*(When(result=result, then=Value(result.label)) for result in DECISIONS))
    gap = Value("\n")
    # Without an opinion the words are those that earlier letters have stored.
    opinion = Case(
        When(opinion="", then=Value("")),
        default=Concat(gap, "opinion", output_field=TextField()),
        output_field=TextField(),
    )
    words = Concat(label, gap, "phrase", gap, "conditions", gap, "dissent", opinion, output_field=TextField())
    return Outcome.objects.filter(is_undone=False, result__in=DECISIONS).annotate(resolution=words)


def owed_opinions() -> QuerySet[Outcome]:
    """Return the results whose opinion nobody has begun."""
    begun = CouncilLetter.objects.current().filter(kind=LetterKind.OPINION)
    outcomes = Outcome.objects.filter(expects_opinion=True, is_undone=False, result__in=DECISIONS)
    return outcomes.filter(item__meeting__body__omits_letters=False, item__consultation__isnull=False).exclude(
        item__consultation__in=begun.values("consultation")
    )


def _is_up_to_date() -> Q:
    same_result = Exists(decisions().filter(item=OuterRef("item"), resolution=OuterRef("resolution")))
    return Q(Q(kind=LetterKind.CONSULTATION) | same_result, consultation_number=F("consultation__number"))


def is_off_the_agenda() -> Q:
    """Match a letter whose 諮問 was removed from its only agenda. That of a cancelled meeting is carried over."""
    items = AgendaItem.objects.filter(consultation=OuterRef("consultation")).order_by()
    items = items.exclude(meeting__status=MeetingStatus.CANCELLED)
    return Q(Exists(items), ~Exists(items.filter(is_removed=False)))


def outdated() -> QuerySet[CouncilLetter]:
    """Return the letters in force whose result or 諮問番号 has been undone or corrected, or whose item is gone."""
    return CouncilLetter.objects.in_force().filter(~_is_up_to_date() | is_off_the_agenda())


def replaced() -> QuerySet[CouncilLetter]:
    """Return those that a correction has replaced, the oldest first."""
    dispatches = Dispatch.objects.filter(kind=CouncilLetter.PAPER_KIND, status=Status.REPLACED)
    return CouncilLetter.objects.filter(pk__in=dispatches.values("row")).order_by("paper_day")


def with_conditions() -> QuerySet[CouncilLetter]:
    """Return the opinions in force whose conditions or 付帯意見 can become a 要対応事項."""
    return (
        CouncilLetter.objects.in_force()
        .filter(_is_up_to_date(), kind=LetterKind.OPINION)
        .exclude(conditions="", opinion="")
    )


def closed_items() -> QuerySet[AgendaItem]:
    return AgendaItem.objects.filter(Q(is_public=False) | Q(meeting__is_public=False), is_removed=False)


def _fit_for_the_public() -> QuerySet[CouncilLetter]:
    """An opinion tells of all its meetings, so one closed session keeps it back."""
    was_closed = Exists(closed_items().filter(consultation=OuterRef("consultation")))
    return CouncilLetter.objects.in_force().filter(_is_up_to_date(), ~was_closed, kind=LetterKind.OPINION)


def publishable() -> QuerySet[CouncilLetter]:
    sent = Dispatch.objects.filter(kind=CouncilLetter.PAPER_KIND, status=Status.SENT)
    return _fit_for_the_public().filter(pk__in=sent.values("row"), item__meeting__status=MeetingStatus.CLOSED)


def to_publish() -> QuerySet[CouncilLetter]:
    """Return those on which nobody has decided, and published ones whose upload the gate holds back again."""
    letters = publishable().alias(clearance=clearance_of("upload__"))
    return letters.filter(Q(publication=None) | Q(publication__withheld_reason="", clearance=HELD))


def published() -> QuerySet:
    """Return what residents can read now, the newest first, each with the gate's `clearance` of its upload.

    `answered_on` is the day of the 答申, which a later correction does not move.
    """
    earlier = replaced().filter(item=OuterRef("item"), kind=LetterKind.OPINION, paper_day__lt=OuterRef("paper_day"))
    answered_on = Coalesce(Subquery(earlier.values("paper_day")[:1]), "paper_day")
    letters = _fit_for_the_public().filter(publication__withheld_reason="")
    cleared = letters.annotate(clearance=clearance_of("upload__")).filter(Q(clearance=None) | ~Q(clearance=HELD))
    dated = cleared.annotate(answered_on=answered_on)
    return dated.select_related("publication", "upload").order_by("-answered_on", "-pk")
