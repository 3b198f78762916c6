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
    name, session = f"tasks-seen:{request.user.pk}", row_key(request.session.session_key or "")[:8]
    tasks = {one.name: sorted([key.pk, key.revision] for key in one.keys) for one in found}
    last: dict[str, Any] | None = cache.get(name)
    new = {source: _new(keys, source, last, session) for source, keys in tasks.items()} if last else {}
    visit = {"session": session, "tasks": tasks, "new": {source: sorted(pks) for source, pks in new.items() if pks}}
    if visit != last:
        # The dashboard opens also while nothing can be written; the same tasks are then new once more.
        with suppress(DatabaseError), without_waiting():
            cache.set(name, visit, KEPT_SECONDS)
    return new


def _new(keys: list[list[int]], source: str, last: dict[str, Any], session: str) -> set[int]:
    seen = dict(last["tasks"].get(source, ()))
    still_new = set(last["new"].get(source, ())) if last["session"] == session else set()
    return {pk for pk, revision in keys if seen.get(pk) != revision or pk in still_new}
