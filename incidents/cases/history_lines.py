"""Tidies the lines of an incident's history, so that each tells what a person did."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby

from nerima_core.history.changes import HistoryEntry

_POSITION = "順"


def tidied(entries: Sequence[HistoryEntry]) -> Iterator[HistoryEntry]:
    """Yield the lines, the newest first as they come. One click often writes under several actions."""
    for request, group in groupby(entries, key=lambda entry: entry.after.request_id):
        lines = [_worded(entry) for entry in group]
        if request:
            lines = [line for line in lines if not _is_empty_edit(line)] or lines
            # A new draft is written once more at the end of its click, when it takes the facts.
            lines.sort(key=lambda line: line.action == "draft_statement")
        yield from lines


def without_repeats(entries: Sequence[HistoryEntry]) -> Iterator[HistoryEntry]:
    """A step that both makes and fills a paper's dispatch has written it twice."""
    seen = set()
    for entry in entries:
        step = (entry.after.request_id, entry.action, entry.subject, entry.row.pk)
        if entry.changes or not entry.after.request_id or step not in seen:
            yield entry
        seen.add(step)


def _is_empty_edit(entry: HistoryEntry) -> bool:
    """A new share or count has no changed field, and only its subject tells of it."""
    is_bare = entry.action in ("word_incident", "confirm_account", "edit_incident") and not entry.subject
    return is_bare and not (entry.changes or entry.typed_reason)


def _worded(entry: HistoryEntry) -> HistoryEntry:
    """One action decides the publication and later corrects it. Lines that only make room are not told."""
    if entry.action == "decide_publication" and entry.typed_reason and getattr(entry.before, "published_on", None):
        entry = replace(entry, action_label="事故の公表内容の訂正")
    if not entry.action.startswith("move_"):
        entry = replace(entry, changes=[change for change in entry.changes if change.label.split()[-1] != _POSITION])
    subjects = dict.fromkeys(filter(None, entry.subject.split("、")))
    return replace(entry, subject="、".join(subjects))
