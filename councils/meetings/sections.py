"""Names the three views of a meeting's page, and gives each page of a meeting its switch between them."""

from typing import Any

from django.urls import reverse

from councils.models import Meeting, MeetingStatus
from nerima_core.organization import rules
from nerima_core.organization.models import User
from registry.records.models import Proposal

PREPARATION = "view_agenda"
DAY = "run_meeting"
RESULTS = "meeting_results"
SECTIONS = [("準備", PREPARATION), ("当日", DAY), ("事後", RESULTS)]


def present_view(meeting: Meeting, user: User) -> str:
    """Return the route of the view that the meeting's own address shows."""
    if meeting.status == MeetingStatus.CLOSED:
        return RESULTS
    if meeting.status == MeetingStatus.OPEN and rules.may(user, DAY):
        return DAY
    return PREPARATION


def view_of(route: str, meeting: Meeting, user: User) -> str:
    """Return the route of the view to which the page at `route` belongs."""
    if route in (PREPARATION, DAY, RESULTS):
        return route
    if route == "meeting_minutes":
        return RESULTS
    return present_view(meeting, user)


def meeting_frame(meeting: Meeting, user: User, current: str) -> dict[str, Any]:
    """Return the context of councils/_sections.html: the meeting, and the views that `user` may open."""
    on_agenda = Proposal.objects.filter(agenda_items__meeting=meeting)
    current = view_of(current, meeting, user)
    return {
        "meeting": meeting,
        # Lazy, so only a page that links to the proposals pays for it.
        "readable_proposals": rules.permitted(on_agenda, user, "view_proposal").values_list("pk", flat=True),
        "sections": [
            {"label": label, "url": reverse(action, args=[meeting.pk]), "is_current": action == current}
            for label, action in SECTIONS
            if rules.may(user, action)
        ],
    }
