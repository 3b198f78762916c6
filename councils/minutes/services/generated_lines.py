"""Stores the headings and lines that minutes print from the meeting's record."""

from councils.minutes.changes import following_headings
from councils.minutes.legacy_lines import invented_lines
from councils.minutes.ordering import arranged, words_of
from councils.models import Minutes
from nerima_core.history.bulk import save_all_as
from nerima_core.history.write_context import Actor

_ACTION = "refresh_minutes"


def redraft_headings(minutes: Minutes, actor: Actor) -> None:
    """Store the headings that the draft shows. The caller has locked the minutes."""
    if headings := following_headings(minutes):
        minutes.store_as(actor, action=_ACTION, lock=minutes.lock + 1, **headings)


def redraft_lines(minutes: Minutes, actor: Actor) -> None:
    """Make the rows say what the draft shows, in its order. The caller has locked the minutes."""
    if minutes.settled_on or not minutes.follows_record:
        return
    stored = {(row.item_id, row.kind): row for row in minutes.utterances.filter(is_removed=False).exclude(kind="")}
    moved = []
    for position, line in enumerate(arranged(minutes)):
        row = stored.pop((line.item_id, line.kind), line)
        if row.pk is None or words_of(row) != words_of(line):
            row.store_as(
                actor, action=_ACTION, minutes=minutes, position=position, speaker=line.speaker, text=line.text
            )
        elif row.position != position:
            row.position = position
            moved.append(row)
    save_all_as(moved, actor, action=_ACTION)
    for row in stored.values():
        # A removed row that keeps its kind was struck out by a person, and would not be drafted again.
        row.kind = ""
        row.is_removed = True
        row.save_as(actor, action=_ACTION)


def replace_invented_lines(minutes: Minutes, actor: Actor) -> None:
    """Give a draft of an earlier release the record's lines for its invented ones. The caller has locked it."""
    if not (invented := list(invented_lines(minutes))):
        return
    minutes.store_as(actor, action=_ACTION, follows_record=True)
    redraft_lines(minutes, actor)  # While they stand, they tell the opening from the close.
    for row in minutes.utterances.filter(pk__in=[line.pk for line in invented]):
        row.store_as(actor, action=_ACTION, is_removed=True, lock=row.lock + 1)
