"""The meeting's lock, under which its agenda, papers and attendance are written."""

from councils.models import Meeting, Minutes
from nerima_core.history.write_context import Actor
from nerima_core.organization.locks import lock_and_authorize


def lock_meeting(meeting: Meeting) -> Meeting:
    """The meeting as it stands, held until the end of the transaction."""
    return Meeting.objects.select_for_update(of=("self",)).select_related("body", "term").get(pk=meeting.pk)


def locked_meeting(meeting: Meeting, actor: Actor, action: str) -> Meeting:
    """`lock_meeting`, for an `action` that `actor` may take on it. Raises NotPermitted."""
    return lock_and_authorize(meeting, actor, action, ["body", "term"])


def locked_minutes(minutes: Minutes, actor: Actor, action: str) -> Minutes:
    """The same for a meeting's minutes."""
    return lock_and_authorize(minutes, actor, action, ["meeting__body", "meeting__term"])
