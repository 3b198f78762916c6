"""Orders the minutes: speech goes under its agenda item, between the lines generated from the meeting's record."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, field

from django.db.models import Subquery

from councils.agenda import agenda
from councils.agenda.agenda import Line
from councils.agenda.numbering import rule_of
from councils.minutes.drafting import heading_of, lines_after, lines_before
from councils.models import AgendaItem, Meeting, Minutes, Utterance
from councils.models.minutes import LineKind

OPENING = "opening"
CLOSING = "closing"


@dataclass
class Section:
    """A section of the minutes: the opening, an agenda item, speech between items, or the closing.

    `key` identifies where speech can be added: OPENING, CLOSING, an item's id, or "" if it cannot be added here.
    """

    key: str
    title: str
    item: AgendaItem | None = None
    speech: list[Utterance] = field(default_factory=list)
    results: list[Utterance] = field(default_factory=list)


def agenda_lines(meeting: Meeting) -> list[Line]:
    """Return the meeting's agenda items in order, as Line objects."""
    return [line for part in agenda.read(meeting) for line in part.lines]


def in_order_heard(lines: Sequence[Line], heard: Sequence[int]) -> list[Line]:
    """Sort the agenda items by their start times, and otherwise as in `heard`, a list of item ids.

    An item that has no start time and is not in `heard` keeps its place on the agenda.
    """
    by_id = {line.item.pk: line for line in lines}
    lines = _rearranged(lines, [by_id[pk] for pk in dict.fromkeys(heard) if pk in by_id])
    timed = sorted((line.item.begun_at, place) for place, line in enumerate(lines) if line.item.begun_at)
    return _rearranged(lines, [lines[place] for _, place in timed])


def _rearranged(lines: Sequence[Line], moved: Sequence[Line]) -> list[Line]:
    """Return `lines` with those in `moved` in that order, and the others in their places."""
    ids = {line.item.pk for line in moved}
    remaining = iter(moved)
    return [next(remaining) if line.item.pk in ids else line for line in lines]


def _stored_order(minutes: Minutes, rows: Sequence[Utterance], lines: Sequence[Line]) -> list[int]:
    """Return the item ids in the order of the stored headings, which is all that remains of a transcript's order.

    Return `[]` if the agenda's order applies: no speech has been entered, or the agenda was rearranged since.
    """
    order = [row.item_id for row in rows if row.item_id and row.kind == LineKind.HEADING]
    if all(row.kind for row in rows) or order == [line.item.pk for line in lines]:
        return []
    writes = Utterance.history.filter(minutes=minutes.pk, kind=LineKind.HEADING).order_by("-history_id")
    arrangements = Meeting.history.filter(id=minutes.meeting_id, action="arrange_agenda")
    return [] if arrangements.filter(history_date__gt=Subquery(writes.values("history_date")[:1])).exists() else order


def ordered_utterances(
    minutes: Minutes, lines: Sequence[Line] | None = None, *, heard: Sequence[int] = ()
) -> list[Utterance]:
    """Return the minutes' utterances in print order, with the agenda items in the order in which they were heard.

    `heard` has the item ids in the order of a transcript that is being pasted.
    Until the minutes are finalized, the lines generated from the meeting's record are rebuilt as unsaved objects.
    Minutes that were imported, or are still in the format from before release 0.8.0, have only their stored lines.
    """
    stored = list(minutes.utterances.select_related("item"))
    rows = [row for row in stored if not row.is_removed]
    if minutes.settled_on or not minutes.follows_record:
        return rows
    lines = agenda_lines(minutes.meeting) if lines is None else lines
    lines = in_order_heard(lines, _stored_order(minutes, rows, lines))
    if heard:
        lines = in_order_heard(lines, heard)
    speech: dict[int, list[Utterance]] = defaultdict(list)
    for row in rows:
        if row.item_id and not row.kind:
            speech[row.item_id].append(row)
    approval_word = rule_of(minutes.meeting.body, minutes.meeting.held_on).approval_word
    between = _between_items(rows)
    found = between.pop(OPENING, [])
    for line in lines:
        found += lines_before(line, speech[line.item.pk])
        found += speech.pop(line.item.pk, [])
        found += lines_after(line, lines, approval_word)
        found += between.pop(str(line.item.pk), [])
    # What is left was said about items that have since been taken off the agenda, or at the close.
    for rest in (*speech.values(), *between.values()):
        found += rest
    struck = {printed_content(row) for row in stored if row.kind and row.is_removed}
    return [row for row in found if printed_content(row) not in struck]


def printed_content(row: Utterance) -> tuple[int | None, str, str, str]:
    """Return the utterance's printed content: (item id, kind, speaker, text)."""
    return row.item_id, row.kind, row.speaker, row.text


def _between_items(rows: Sequence[Utterance]) -> dict[str, list[Utterance]]:
    """Group the utterances that have no agenda item by the id of the item that they follow.

    Those before the first item go under OPENING, and those after the last under CLOSING.
    """
    starts = [row for row in rows if row.kind == LineKind.HEADING] or [row for row in rows if row.item_id]
    keys = {row.pk: CLOSING if row is starts[-1] else str(row.item_id) for row in starts}
    found: dict[str, list[Utterance]] = defaultdict(list)
    key = OPENING
    for row in rows:
        key = keys.get(row.pk, key)
        if row.item_id is None:
            found[key].append(row)
    return found


def sections_of(rows: Sequence[Utterance], lines: Sequence[Line]) -> list[Section]:
    """Split ordered utterances into sections wherever the agenda item changes.

    The opening, every agenda item and the closing always get a section.
    """
    titles = {line.item.pk: heading_of(line) for line in lines}
    found = [Section(OPENING, "開会")]
    for row in rows:
        if row.kind == LineKind.RESULT:
            found[-1].results.append(row)
            continue
        if row.item != found[-1].item:
            found.append(Section("", titles.get(row.item.pk, row.item.title) if row.item else "議題の間", row.item))
        if not row.kind:
            found[-1].speech.append(row)
    closing = found.pop() if len(found) > 1 and found[-1].item is None else Section("", "")
    closing.key = CLOSING
    closing.title = "閉会"
    last = {section.item.pk: section for section in found if section.item}
    for line in lines:
        if line.item.pk not in last:
            found.append(Section("", titles[line.item.pk], line.item))
        last.get(line.item.pk, found[-1]).key = str(line.item.pk)
    return [*found, closing]
