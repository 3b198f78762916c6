"""The titles that are offered as an item's explainer and as 区側の出席者. None counts until somebody chooses it."""

from collections.abc import Collection, Iterable

from councils.models import AgendaItem, Meeting
from nerima_core.organization.models import Department


def heads_of(items: Iterable[AgendaItem]) -> dict[str, str]:
    """Return the 課長 of each presenting department, by the title that the organisation knows."""
    names = [name for item in items for name in item.presenter_names]
    known = Department.objects.filter(name__in=names).exclude(head_title="").order_by("pk")
    titles = dict(known.values_list("name", "head_title"))  # Of several of one name, the newest counts.
    return {name: _head(name, titles.get(name, "")) for name in names}


def regulars_of(meeting: Meeting) -> list[str]:
    """Return who came to the body's last meeting other than for an item; the secretariat's head comes for both."""
    earlier = Meeting.objects.filter(body=meeting.body, held_on__lte=meeting.held_on, ward_attendees__is_removed=False)
    last = earlier.exclude(pk=meeting.pk).first()
    if last is None:
        return []
    items = list(last.items.filter(is_removed=False))
    heads = heads_of(items)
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
