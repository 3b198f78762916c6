"""Finds speakers in the minutes who were not present, according to the current attendance record."""

from collections.abc import Iterable

from councils.meetings.roster import listed_attendances
from councils.meetings.services.attendance import office_holders
from councils.minutes.attendee_suggestions import titles_in
from councils.minutes.drafting import ward_side_of
from councils.minutes.importing.datatypes import SUMMARY_LABEL, Name
from councils.minutes.importing.speakers import Speakers
from councils.models import Meeting, Member, Minutes, Office, Utterance
from nerima_core.common.text import name_key


def speakers_of(meeting: Meeting, titles: Iterable[str] = ()) -> Speakers:
    """Return the meeting's possible speakers: standard roles, members, the municipality's staff (区側) and `titles`."""
    names = [_name_of(row.member) for row in listed_attendances(meeting)]
    return Speakers(names, [*ward_side_of(meeting), *titles])


def is_absent_member(label: str, meeting: Meeting) -> bool:
    """Return whether a speaker label names a member who is recorded as absent, and no namesake who may have come."""
    named = [row for row in listed_attendances(meeting) if Speakers([_name_of(row.member)]).names_a_member(label)]
    # 「中村（三）委員」 and 「中村三郎委員」 tell one namesake from the others.
    marked = [row for row in named if _has_mark(label, row.member)]
    return bool(named) and all(row.came is False for row in marked or named)


def _has_mark(label: str, member: Member) -> bool:
    endings = filter(None, [member.bracketed, member.given_name])
    return any(name_key(member.surname + ending) in name_key(label) for ending in endings)


def _name_of(member: Member) -> Name:
    return Name(member.surname, member.distinction, member.given_name)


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
