"""Saves the header fields and lines that minutes generate from the meeting's record."""

from collections.abc import Sequence

from councils.minutes.changes import live_headings
from councils.minutes.legacy_lines import invented_lines
from councils.minutes.ordering import ordered_utterances, printed_content
from councils.models import Minutes
from nerima_core.history.bulk import save_all_as
from nerima_core.history.write_context import Actor

_ACTION = "refresh_minutes"


def redraft_headings(minutes: Minutes, actor: Actor) -> None:
    """Save the draft minutes' header fields as currently derived from the meeting.

    Fields that were entered by hand or imported are kept. The caller must lock the minutes.
    """
    if headings := live_headings(minutes):
        minutes.store_as(actor, action=_ACTION, lock=minutes.lock + 1, **headings)


def redraft_lines(minutes: Minutes, actor: Actor, *, heard: Sequence[int] = ()) -> None:
    """Update the draft minutes' generated utterance rows, and the order of all rows, from the meeting's record.

    `heard` is as for `ordered_utterances`.
    Does nothing unless the minutes have `follows_record` set. The caller must lock the minutes.
    """
    if minutes.settled_on or not minutes.follows_record:
        return
    stored = {(row.item_id, row.kind): row for row in minutes.utterances.filter(is_removed=False).exclude(kind="")}
    moved = []
    for position, line in enumerate(ordered_utterances(minutes, heard=heard)):
        row = stored.pop((line.item_id, line.kind), line)
        if row.pk is None or printed_content(row) != printed_content(line):
            row.store_as(
                actor, action=_ACTION, minutes=minutes, position=position, speaker=line.speaker, text=line.text
            )
        elif row.position != position:
            row.position = position
            moved.append(row)
    save_all_as(moved, actor, action=_ACTION)
    for row in stored.values():
        # Clear the kind: a removed row that keeps its kind counts as deleted by a user, and is never generated again.
        row.kind = ""
        row.is_removed = True
        row.save_as(actor, action=_ACTION)


def replace_invented_lines(minutes: Minutes, actor: Actor) -> None:
    """Replace the placeholder lines in draft minutes from an earlier release with lines from the meeting's record.

    The caller must lock the minutes.
    """
    if not (invented := list(invented_lines(minutes))):
        return
    minutes.store_as(actor, action=_ACTION, follows_record=True)
    redraft_lines(minutes, actor)  # Do this first: the old lines separate the opening speech from the closing speech.
    for row in minutes.utterances.filter(pk__in=[line.pk for line in invented]):
        row.store_as(actor, action=_ACTION, is_removed=True, lock=row.lock + 1)
