"""Finds speakers in the minutes who were not present, according to the current attendance record."""

from collections.abc import Iterable

from councils.meetings.roster import listed_attendances
from councils.meetings.services.attendance import office_holders
from councils.minutes.attendee_suggestions import titles_in
from councils.minutes.drafting import ward_side_of
from councils.minutes.importing.datatypes import SUMMARY_LABEL, Name
from councils.minutes.importing.speakers import Speakers
from councils.models import Meeting, Minutes, Office, Utterance


def speakers_of(meeting: Meeting, titles: Iterable[str] = ()) -> Speakers:
    """Return the meeting's possible speakers: standard roles, members, the municipality's staff (区側) and `titles`."""
    members = [row.member for row in listed_attendances(meeting)]
    names = [Name(member.surname, member.distinction, member.given_name) for member in members]
    return Speakers(names, [*ward_side_of(meeting), *titles])


def absentees(minutes: Minutes, rows: Iterable[Utterance]) -> list[str]:
    """Return the speakers in `rows` who were not recorded as present, in order of appearance.

    Returns `[]` for a meeting held in writing, which nobody attends.
    """
    meeting = minutes.meeting
    labels = dict.fromkeys(label for row in rows for label in titles_in(row.speaker))
    if meeting.is_written or not labels:
        return []
    present = speakers_of(meeting, [SUMMARY_LABEL, *titles_in(minutes.ward_side)])
    away = [Office(office).label for office, row in office_holders(meeting).items() if row.came is False]
    return [label for label in labels if label in away or not present.knows(label)]
