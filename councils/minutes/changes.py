"""What has changed in the record of a meeting since its minutes were made from it."""

from itertools import pairwise

from councils.meetings.discrepancies import changed_since_minutes
from councils.minutes.drafting import headings_of
from councils.models import Minutes, MinutesStatus
from history.facts import ChangedFact

_TYPING = ("edit_minutes", "abandon_minutes_correction")


def outdated_headings(minutes: Minutes) -> dict[str, str]:
    """Their present values, where known. The trail tells which a person typed or imported; those stay."""
    trail = list(Minutes.history.filter(id=minutes.pk).order_by("history_id"))
    if not trail or trail[0].action != "begin_minutes":
        return {}
    found = {}
    for name, now in headings_of(minutes.meeting).items():
        writes = [row.action for last, row in pairwise(trail) if getattr(last, name) != getattr(row, name)]
        if now and now != getattr(minutes, name) and not (writes and writes[-1] in _TYPING):
            found[name] = now
    return found


def minutes_changes(minutes: Minutes) -> list[ChangedFact]:
    """Those headings, and the outcomes that changed after the minutes were settled; none once they are published."""
    if minutes.status == MinutesStatus.PUBLISHED:
        return []
    items = changed_since_minutes(minutes.meeting) if minutes.settled_on else []
    return [
        ChangedFact(str(getattr(Minutes, name).field.verbose_name), getattr(minutes, name), now)
        for name, now in outdated_headings(minutes).items()
    ] + [ChangedFact(f"「{item}」の結果") for item in items]
