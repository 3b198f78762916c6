"""Which tasks have arrived since a user's last visit of the dashboard.

The keys of the tasks are compared, not times: a task also arrives when a day passes or a role is given.
"""

from contextlib import suppress
from typing import Any

from django.core.cache import cache
from django.db import DatabaseError
from django.http import HttpRequest

from history.databases.locks import without_waiting
from signin.sessions import row_key
from web.tasks.queries import Found

KEPT_SECONDS = 366 * 24 * 60 * 60


def note_visit(request: HttpRequest, found: list[Found]) -> dict[str, set[int]]:
    """By a source's name, the primary keys of what is new. It stays new until a visit in another session.

    On the very first visit nothing is.
    """
    name, session = f"seen-tasks:{request.user.pk}", row_key(request.session.session_key or "")[:8]
    tasks = {one.name: _columns(one.revisions) for one in found}
    last: dict[str, Any] | None = cache.get(name)
    new = {source: _new(keys, source, last, session) for source, keys in tasks.items()} if last else {}
    visit = {"session": session, "tasks": tasks, "new": {source: sorted(pks) for source, pks in new.items() if pks}}
    if visit != last:
        # The dashboard opens also while nothing can be written; the same tasks are then new once more.
        with suppress(DatabaseError), without_waiting():
            cache.set(name, visit, KEPT_SECONDS)
    return new


def _columns(revisions: dict[int, int]) -> list[list[int]]:
    """Two flat lists: thousands of pairs would take longer to read than the page to render."""
    pks = sorted(revisions)
    return [pks, [revisions[pk] for pk in pks]]


def _new(keys: list[list[int]], source: str, last: dict[str, Any], session: str) -> set[int]:
    seen = last["tasks"].get(source, [[], []])
    changed = {*zip(*keys, strict=True)} - {*zip(*seen, strict=True)} if keys != seen else set()
    still_new = {*last["new"].get(source, ())} if last["session"] == session else set()
    return {pk for pk, _ in changed} | still_new.intersection(keys[0])
