"""Snapshots of the municipality's open tasks, from which a reminder run finds the sources that have changed."""

from collections.abc import Callable, Hashable
from datetime import date
from typing import NamedTuple

from django.db.models import OuterRef, QuerySet, Subquery

from nerima_core.organization.models import Assignment, User
from nerima_core.organization.models.users import in_service
from nerima_core.web.tasks import queries
from nerima_core.web.tasks.registry import sources_for
from nerima_core.web.tasks.sources import TaskSource

_Rows = set[tuple[int, int]]  # each row's primary key, and the id of its last history row


class Snapshot(NamedTuple):
    """The rows behind the home page's open tasks at one moment, for detecting later which have changed.

    `rows` is keyed by `TaskSource`. `roles` contains the role assignments, which decide whose tasks they are.
    """

    day: date
    rows: dict[Hashable, _Rows]
    roles: _Rows

    @classmethod
    def of(cls, day: date, is_wanted: Callable[[TaskSource], bool]) -> Snapshot:
        """Take a snapshot of the sources that `is_wanted` accepts, with one query for each that may have open rows.

        Sources that are switched off, or that read the clock or files (`is_live`), are left out.
        """
        wanted = [one for one in sources_for(User(), day) if is_wanted(one) and one.is_on() and not one.is_live]
        found = [source for its in queries.open_by_module(wanted).values() for source in its]
        roles = _written(Assignment.objects.as_of(day).filter(in_service("user__")))
        return cls(day, {source.key: _written(source.rows()) for source in found}, roles)

    def changed_since(self, before: Snapshot) -> set[Hashable]:
        """Return the keys of the sources with a new or changed row, or of all sources if role
        assignments have changed.
        """
        if self.roles != before.roles:
            return set(self.rows)
        return {key for key, rows in self.rows.items() if rows - before.rows.get(key, set())}


def _written(rows: QuerySet) -> _Rows:
    trail = rows.model.history.filter(id=OuterRef("pk")).order_by("-history_id")
    return set(rows.order_by().values_list("pk", Subquery(trail.values("history_id")[:1])))
