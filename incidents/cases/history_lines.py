"""Cleans up an incident's history entries for display, so that each line describes what a person did."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby

from nerima_core.history.changes import HistoryEntry

_POSITION = "順"


def tidy_history(entries: Sequence[HistoryEntry]) -> Iterator[HistoryEntry]:
    """Yield the history entries for display, newest first, relabelled and with empty edits tidied away.

    One HTTP request often writes under several actions, so entries are cleaned up per request. An empty edit stays if
    its request wrote nothing else, or if it had no request.
    """
    for request, group in groupby(entries, key=lambda entry: entry.after.request_id):
        lines = [_for_display(entry) for entry in group]
        if request:
            lines = [line for line in lines if not _is_empty_edit(line)] or lines
            # A new draft is saved again at the end of its request, when the facts are copied in. List it as the oldest.
            lines.sort(key=lambda line: line.action == "draft_statement")
        yield from lines


def without_repeats(entries: Sequence[HistoryEntry]) -> Iterator[HistoryEntry]:
    """Yield the history entries, skipping one that has no changes and repeats the same row, action and request.

    A step that both creates and fills in a document's dispatch writes it twice.
    """
    seen = set()
    for entry in entries:
        step = (entry.after.request_id, entry.action, entry.subject, entry.row.pk)
        if entry.changes or not entry.after.request_id or step not in seen:
            yield entry
        seen.add(step)


def _is_empty_edit(entry: HistoryEntry) -> bool:
    """Return whether the history entry is an edit with no changed field, reason or subject.

    An added department or count also has no changed field, but it has a subject.
    """
    is_bare = entry.action in ("word_incident", "confirm_account", "edit_incident") and not entry.subject
    return is_bare and not (entry.changes or entry.typed_reason)


def _for_display(entry: HistoryEntry) -> HistoryEntry:
    """Return the history entry adjusted for display, without duplicate subjects or incidental changes of position.

    Earlier releases stored a correction under the action that decides a publication, so it gets its own label here.
    """
    if entry.action == "decide_publication" and entry.typed_reason and getattr(entry.before, "published_on", None):
        entry = replace(entry, action_label="事故の公表内容の訂正")
    if not entry.action.startswith("move_"):
        entry = replace(entry, changes=[change for change in entry.changes if change.label.split()[-1] != _POSITION])
    subjects = dict.fromkeys(filter(None, entry.subject.split("、")))
    return replace(entry, subject="、".join(subjects))
