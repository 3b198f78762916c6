"""Determines who presides (議長) at a meeting: the person entered, or else the chair or vice-chair present."""

from datetime import time

from django.db.models import prefetch_related_objects

from councils.meetings.quorum import was_there
from councils.meetings.services.attendance import office_holders
from councils.models import Attendance, Meeting, Office

UNTITLED = "議長"


def chairs_of(meeting: Meeting) -> dict[int | None, str]:
    """Return a dict from agenda item id to the title of the person presiding over that item.

    The key None gives the title at the opening.
    """
    rows = meeting.chairings.filter(is_removed=False).select_related("attendance")
    entries, holders = {row.from_item_id: row for row in rows}, office_holders(meeting)
    prefetch_related_objects([*holders.values(), *(row.attendance for row in rows if row.attendance)], "presences")
    items = meeting.items.filter(is_removed=False).values_list("pk", "outcome__taken_at", "begun_at")
    found, entry = {}, None
    for key, taken_at, begun_at in [(None, None, None), *items]:
        entry, at = entries.get(key, entry), taken_at or begun_at or meeting.starts_at
        if entry and _is_there(entry.attendance or holders.get(entry.office), at):
            found[key] = entry.get_office_display() or UNTITLED
        else:
            found[key] = next((str(one.label) for one in Office if _is_there(holders.get(one), at)), UNTITLED)
    return found


def chair_context(meeting: Meeting) -> dict[str, object]:
    """Return template context with the meeting's entries of who presided, and the title presiding at the opening."""
    rows = meeting.chairings.filter(is_removed=False).select_related("attendance__appointment__member", "from_item")
    return {"chairings": rows, "presiding": chairs_of(meeting)[None]}


def _is_there(member: Attendance | None, at: time | None) -> bool:
    """Return whether the member was present at the time `at`.

    Assumes presence if `member` is None (the roster names no holder of the office) or attendance is not recorded.
    """
    return member is None or member.came is None or (member.came and was_there(member, at))
