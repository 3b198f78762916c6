"""Finds likely names of residents, staff and schools in minutes and opinions (答申書).

Members' names are checked in `member_names.py`.
"""

from collections.abc import Collection, Iterable

from councils.minutes.member_names import names_in, open_speech
from councils.models import AgendaItem, Minutes
from nerima_core.common.text import name_key
from nerima_core.files.likely_names import find_names


def names_in_speech(minutes: Minutes) -> tuple[list[str], list[str]]:
    """Return the members' names and the other likely names in the speech that residents will read.

    Speakers' labels are not searched. Both lists are empty for minutes that were imported or are still in an earlier
    release's format.
    """
    texts = open_speech(minutes)
    if not texts:
        return [], []
    members = names_in(texts, [minutes.meeting_id])
    return members, other_names(texts, [minutes.meeting_id], members)


def other_names(texts: Iterable[str], meetings: Iterable[int], member_names: Collection[str]) -> list[str]:
    """Return likely personal and school names in `texts`, except `member_names` and names in public item titles."""
    members = [name_key(name) for name in member_names]
    names = [
        name
        for name in find_names("\n".join(texts))
        if not any(member in name_key(name) or name_key(name) in member for member in members)
    ]
    if not names:
        return []
    items = AgendaItem.objects.filter(meeting__in=meetings, is_public=True, is_removed=False)
    titles = name_key("。".join(items.values_list("title", flat=True)))
    return [name for name in names if name_key(name) not in titles]
