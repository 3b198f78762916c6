"""The meeting's lock, under which its agenda, papers and attendance are written."""

from councils.models import Meeting
from history.writing import Actor
from organization import rules


def lock_meeting(meeting: Meeting) -> Meeting:
    """The meeting as it stands, held until the end of the transaction."""
    return Meeting.objects.select_for_update(of=("self",)).select_related("body", "term").get(pk=meeting.pk)


def locked_meeting(meeting: Meeting, actor: Actor, action: str) -> Meeting:
    """`lock_meeting`, for an `action` that `actor` may take on it. Raises NotPermitted."""
    meeting = lock_meeting(meeting)
    rules.require(actor, action, meeting)
    return meeting
