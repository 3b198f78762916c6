"""Row locks for a meeting and its minutes. The agenda, papers and attendance are written under the meeting's lock."""

from councils.models import Meeting, Minutes
from nerima_core.history.write_context import Actor
from nerima_core.organization.locks import lock_and_authorize


def lock_meeting(meeting: Meeting) -> Meeting:
    """Reload the meeting and lock its row until the end of the transaction."""
    return Meeting.objects.select_for_update(of=("self",)).select_related("body", "term").get(pk=meeting.pk)


def locked_meeting(meeting: Meeting, actor: Actor, action: str) -> Meeting:
    """Lock and reload the meeting, and check that `actor` may perform `action` on it. Raises NotPermitted."""
    return lock_and_authorize(meeting, actor, action, ["body", "term"])


def locked_minutes(minutes: Minutes, actor: Actor, action: str) -> Minutes:
    """Lock and reload the minutes, and check that `actor` may perform `action` on them. Raises NotPermitted."""
    return lock_and_authorize(minutes, actor, action, ["meeting__body", "meeting__term"])
