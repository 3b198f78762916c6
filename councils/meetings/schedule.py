"""Lists upcoming meetings for a department that is planning a proposal."""

from datetime import date

from councils.agenda.lawful import consults_on_files
from councils.models import BodyKind, Meeting, MeetingStatus
from registry.records.planning.deadlines import PlannedMeeting


def planned_meetings(since: date, before: date) -> list[PlannedMeeting]:
    """Return the upcoming meetings that can hear proposals, on or after `since` and before `before`.

    Only the council and internal management bodies hear proposals.
    """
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
