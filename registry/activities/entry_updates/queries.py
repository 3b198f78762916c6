"""Finds the register entries whose copied text is outdated, grouped by the change that caused it."""

from collections.abc import Iterable
from datetime import date
from functools import partial
from typing import Any

from django.db.models import Q

from nerima_core.history.result_cache import ResultCache
from nerima_core.organization import features
from registry.activities.entry_updates.sources import SOURCES, Cause, CopiedFactSource, OutdatedEntry
from registry.activities.models import EntryUpdate

Found = dict[Cause, list[OutdatedEntry]]
Trail = dict[int, Any]  # the `trail` argument of `ResultCache.get`
# Two caches, so that a write to a register reloads only that register's entries, and not the source facts.
_FACTS: ResultCache[CopiedFactSource] = ResultCache()
_ENTRIES: ResultCache[Found] = ResultCache()


def outdated(today: date, sources: Iterable[type[CopiedFactSource]] = SOURCES, trail: Trail | None = None) -> Found:
    """Return the register entries whose text is or will be outdated, grouped by cause, such as a renaming.

    Those that the privacy office has already scheduled for an update or dismissed are included; registers that are
    switched off are not. The result is cached and shared by all users.
    """
    found: Found = {}
    trail = {} if trail is None else trail
    for source in (one for one in sources if features.is_on(one.page())):
        read = partial(_read, source, today, trail)
        for cause, entries in _ENTRIES.get((source.__name__, today), read, trail).items():
            found[cause] = [*found.get(cause, ()), *entries]
    return dict(sorted(found.items(), key=lambda item: (item[0].since or date.min, item[0].key)))


def _read(source: type[CopiedFactSource], today: date, trail: Trail) -> Found:
    return _FACTS.get(source.__name__, source, trail).entries(today)


def waiting(today: date, trail: Trail | None = None) -> Found:
    """Return the register entries with outdated text that still await the privacy office's decision.

    Entries that it has scheduled for an update or dismissed are left out. The rest are grouped by the change that
    outdated them, such as a department's renaming.
    """
    return _exclude_decided(outdated(today, trail=trail), scheduled=True)


def ids_covered_by_updates(today: date, sources: Iterable[type[CopiedFactSource]]) -> set[int]:
    """Return the IDs of the register entries that `sources` find outdated by today, except dismissed ones.

    The privacy office's task to update entries in bulk, or a scheduled bulk update, covers them, so they need no task
    of their own.
    """
    found = _exclude_decided(outdated(today, sources), scheduled=False)
    current = [entries for cause, entries in found.items() if (cause.since or today) <= today]
    return {entry.identity for entries in current for entry in entries}


def _exclude_decided(found: Found, *, scheduled: bool) -> Found:
    if not found:
        return found
    updates = EntryUpdate.objects.filter(Q(completed_on=None) | ~Q(kept=[]), is_undone=False)
    settled = {
        (cause, key)
        for cause, completed_on, chosen, kept in updates.values_list("cause", "completed_on", "chosen", "kept")
        for key in (*kept, *(chosen if scheduled and completed_on is None else ()))
    }
    left = {cause: [one for one in copies if (cause.key, one.key) not in settled] for cause, copies in found.items()}
    return {cause: entries for cause, entries in left.items() if entries}


def find_cause(found: Found, key: str) -> tuple[Cause | None, list[OutdatedEntry]]:
    """Return the cause with this key and its entries, or `(None, [])` if `found` has no such cause."""
    return next(((cause, entries) for cause, entries in found.items() if cause.key == key), (None, []))


def count_summary(entries: Iterable[OutdatedEntry]) -> str:
    """Return the number of entries in each register as text, such as 「業務3件、個人情報ファイル20件」."""
    nouns = [entry.source.register.noun for entry in entries]
    return "、".join(f"{noun}{nouns.count(noun):,}件" for noun in dict.fromkeys(nouns))
