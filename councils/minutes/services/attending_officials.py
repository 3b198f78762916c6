"""Records which municipal staff attended a meeting, and who explained each item."""

from collections.abc import Mapping, Sequence

from django.db import transaction

from councils.meetings.locks import locked_meeting
from councils.meetings.services.attendance import name_ward_side
from councils.minutes.drafting import headings_of
from councils.minutes.services.minutes import update_headings
from councils.minutes.services.utterances import MemberNamed, SpeakerCheck
from councils.models import Meeting
from nerima_core.history.write_context import Actor

ACTION = "name_ward_side"


@transaction.atomic
def name_ward_speakers(
    meeting: Meeting, *, actor: Actor, titles: Sequence[str] | None = None, explainers: Mapping[int, str] | None = None
) -> None:
    """Save which officials (区側) attended a council meeting and who explained each agenda item.

    Minutes that are not yet finalized get the new attendees, unless that field was edited by hand. `titles=None` leaves
    the attendees unchanged. `explainers` is keyed by item id. Raises MemberNamed, ValidationError.
    """
    meeting = locked_meeting(meeting, actor, ACTION)
    if titles is not None:
        before = headings_of(meeting)
        name_ward_side(meeting, titles, actor=actor)
        update_headings(meeting, before, actor=actor, action=ACTION)
    explainers = explainers or {}
    check = SpeakerCheck(meeting)
    for item in meeting.items.filter(pk__in=explainers):
        explainer = explainers[item.pk]
        if check.names_a_member(explainer):
            raise MemberNamed(explainer)
        if explainer != item.explainer:
            item.store_as(actor, action=ACTION, explainer=explainer, lock=item.lock + 1)
