"""The titles that are offered as an item's explainer and as 区側の出席者. None counts until somebody chooses it."""

from collections import defaultdict
from collections.abc import Collection, Iterable
from datetime import date

from councils.agenda.presenters import acting_for, presenters_by_item
from councils.models import AgendaItem, Meeting


def heads_of(items: Iterable[AgendaItem], day: date) -> dict[int, dict[str, str]]:
    """Return a dict from each item's key to its presenting departments' names on `day` and their heads' titles."""
    found: dict[int, dict[str, str]] = defaultdict(dict)
    for key, presenters in presenters_by_item(items).items():
        found[key] = {acting.name: _head(acting.name, acting.head_title) for acting in acting_for(presenters, day)}
    return found


def regulars_of(meeting: Meeting) -> list[str]:
    """Return who came to the body's last meeting other than for an item; the secretariat's head comes for both."""
    earlier = Meeting.objects.filter(body=meeting.body, held_on__lte=meeting.held_on, ward_attendees__is_removed=False)
    last = earlier.exclude(pk=meeting.pk).first()
    if last is None:
        return []
    items = list(last.items.filter(is_removed=False))
    heads = {name: head for of_item in heads_of(items, last.held_on).values() for name, head in of_item.items()}
    guests = {*heads.values(), *explainers_of(items)}
    guests -= {head for name, head in heads.items() if name in meeting.body.office}
    return [row.title for row in last.ward_attendees.filter(is_removed=False) if row.title not in guests]


def explainers_of(items: Collection[AgendaItem]) -> list[str]:
    """Return the entered explainers one by one."""
    return [title for item in items for title in titles_in(item.explainer)]


def titles_in(text: str) -> list[str]:
    """Split a list of titles at 「、」 and at the ends of its lines, keeping each once."""
    parts = (part.strip() for part in text.replace("、", "\n").splitlines())
    return list(dict.fromkeys(filter(None, parts)))


def _head(name: str, title: str) -> str:
    return title[title.index(name) :] if name in title else f"{name}長"
