"""Suggests job titles for an item's explainer and the municipality's attendees (区側の出席者).

A suggestion has no effect until a user selects it.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable
from datetime import date

from councils.agenda.presenters import presenters_by_item, presenting_departments
from councils.models import AgendaItem, Meeting


def heads_of(items: Iterable[AgendaItem], day: date) -> dict[int, dict[str, str]]:
    """Return a dict from agenda item id to {presenting department's name on `day`: its head's title}."""
    found: dict[int, dict[str, str]] = defaultdict(dict)
    for key, presenters in presenters_by_item(items).items():
        found[key] = {
            acting.name: _head(acting.name, acting.head_title) for acting in presenting_departments(presenters, day)
        }
    return found


def regular_attendees(meeting: Meeting) -> list[str]:
    """Return the job titles of the staff at the body's previous meeting, except those who came to present an item.

    Meetings with no staff recorded are skipped. The head of the secretariat is included even after presenting an item.
    """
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
    """Return a flat list of the job titles entered as explainers (説明者) of the agenda items."""
    return [title for item in items for title in titles_in(item.explainer)]


def titles_in(text: str) -> list[str]:
    """Split text into distinct job titles at 「、」 and at line breaks."""
    parts = (part.strip() for part in text.replace("、", "\n").splitlines())
    return list(dict.fromkeys(filter(None, parts)))


def _head(name: str, title: str) -> str:
    return title[title.index(name) :] if name in title else f"{name}長"
