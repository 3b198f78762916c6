"""Finds which municipal attendees (区側) may be shown to a reader from whom some items are hidden."""

from collections.abc import Collection, Sequence

from councils.minutes.attendee_suggestions import explainers_of, titles_in
from councils.models import AgendaItem, Minutes, Utterance


def ward_side_without(
    minutes: Minutes,
    ward_side: str,
    items: Sequence[AgendaItem],
    hidden: Collection[AgendaItem],
    utterances: Sequence[Utterance],
) -> str:
    """Return the list of municipal attendees `ward_side` without those who came only for the `hidden` items.

    A job title would reveal the department concerned. The secretariat attends the whole meeting, whatever it presents.
    "And others" (ほか) is appended to a shortened list, but "" is returned if nobody is left.
    """
    shown = [item for item in items if item not in hidden and not item.is_removed]
    hidden_keys = {item.pk for item in hidden}
    in_closed = set(explainers_of(hidden))
    in_open = set(explainers_of(shown))
    for row in utterances:
        (in_closed if row.item_id in hidden_keys else in_open).update(titles_in(row.speaker))
    closed_names = [name for item in hidden for name in item.printed_presenters]
    open_names = [name for item in shown if not item.explainer for name in item.printed_presenters]
    open_names += [name for name in closed_names if name in minutes.meeting.body.office]

    def is_hidden(title: str) -> bool:
        came_for_closed = title in in_closed or any(name in title for name in closed_names)
        return came_for_closed and title not in in_open and not title.startswith(tuple(open_names))

    titles = titles_in(ward_side)
    kept = [title for title in titles if not is_hidden(title)]
    if kept == titles:
        return ward_side
    return f"{'、'.join(kept)}ほか" if kept else ""
