"""Tells a consultation letter (諮問書) from the meeting papers that the council is asked to examine."""

from django.db.models import Exists, OuterRef

from councils.models import CouncilLetter, LetterKind


def is_consultation_letter() -> Exists:
    """Return a MeetingPaper expression for whether the paper is a copy of its item's consultation letter."""
    letters = CouncilLetter.objects.filter(consultation=OuterRef("item__consultation"), kind=LetterKind.CONSULTATION)
    return Exists(letters.filter(file__digest=OuterRef("file__digest")))
