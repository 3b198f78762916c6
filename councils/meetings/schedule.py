"""The coming meetings, as a department that plans a proposal needs them."""

from datetime import date

from councils.agenda.lawful import consults_on_files
from councils.models import BodyKind, Meeting, MeetingStatus
from registry.records.planning.deadlines import PlannedMeeting


def planned_meetings(since: date, before: date) -> list[PlannedMeeting]:
    """Those of the council and of an internal meeting; the other bodies take no proposals."""
    rows = Meeting.objects.filter(
        body__kind__in=[BodyKind.COUNCIL, BodyKind.MANAGEMENT],
        status__in=[MeetingStatus.PREPARING, MeetingStatus.CONVENED],
        held_on__gte=since,
        held_on__lt=before,
    )
    return [
        PlannedMeeting(str(row), row.held_on, row.papers_due_on, consults_on_files(row.body, row.held_on))
        for row in rows.select_related("body").order_by("held_on", "pk")
    ]
