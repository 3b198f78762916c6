"""Narrows closed rows down to those that may differ from the current facts.

An issued report or a closed incident becomes a task again when a fact changes. The worker compares all of them, and
notes which tables it read. Until its next run, only a write to one of those tables can change the answer.
"""

from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from django.db import connection
from django.db.models import Max, Model, Q, QuerySet
from django.utils import timezone

from nerima_core.common import error_isolation
from nerima_core.history import chain
from nerima_core.history.links import Link
from nerima_core.history.query_dependencies import columns_by_history_table, columns_read_by
from nerima_core.history.rechecks.results import RecheckResult

# Takes the new history rows of one table, and returns a Q for the compared rows that they can affect.
Reach = Callable[[QuerySet], Q]
NO_ROW = Q(pk__in=[])
_EVERY_ROW = Q(pk__isnull=False)
_VALID_FOR = timedelta(days=2)  # an older result means that the worker has missed a night


@dataclass(frozen=True)
class Recheck:
    """A nightly search for finished work, such as a closed incident, that needs attention because its data changed.

    `find` returns those rows for a day. A later write to a table that `find` read means that every row must be checked
    again, unless `reaches` maps that model to a function that selects the affected rows. So list the busy tables there.
    """

    code: str
    find: Callable[[date], Iterable[Model]]
    reaches: Mapping[type[Model], Reach]

    def run(self, now: datetime) -> None:
        """Run `find` to see which closed rows need attention again, and store their ids in a RecheckResult.

        The tables that it read are stored too, so that later writes to them can be detected.
        """
        begun_at = timezone.now()
        # Links are numbered as their transactions commit, while a history row is dated when it is written.
        sequence = Link.objects.aggregate(last=Max("sequence", default=0))["last"]
        read: set[tuple[str, str]] = set()

        def note_tables(execute: Callable[..., object], sql: str, *rest: object) -> object:
            read.update(columns_read_by(sql))
            return execute(sql, *rest)

        with connection.execute_wrapper(note_tables):
            findings = [row.pk for row in self.find(timezone.localdate(now))]
        tables = {"names": sorted(columns_by_history_table(read)), "sequence": sequence}
        values = {"begun_at": begun_at, "findings": findings, "tables": tables}
        RecheckResult.objects.update_or_create(code=self.code, defaults=values)

    def doubtful(self) -> Q:
        """Return a Q for the closed rows that may need attention now, so that only those are checked again.

        These are the rows that the last run found, and those that later writes can affect. It selects every row without
        a recent result, or after a write to a table that the run read and that is not in `reaches`.
        """
        now = timezone.now()
        result = RecheckResult.objects.filter(code=self.code, begun_at__range=(now - _VALID_FOR, now)).first()
        histories = chain.tables()
        if result is None or "sequence" not in result.tables:
            return _EVERY_ROW
        tables = result.tables["names"]
        if any(table not in histories for table in tables):
            return _EVERY_ROW
        first_entries = _first_entries_after(tables, result.tables["sequence"])
        unlinked = connection.unlinked  # type: ignore[attr-defined]  # this transaction's writes have no links yet
        for table in tables:
            if entries := unlinked.get(histories[table]):
                first_entries[table] = min(*entries, first_entries.get(table, max(entries)))
        doubtful = Q(pk__in=result.findings)
        for table, first_entry in first_entries.items():
            history = histories[table]
            reach = self.reaches.get(history.instance_type)
            if reach is None:
                return _EVERY_ROW
            doubtful |= reach(history.objects.filter(history_id__gte=first_entry).order_by())
        return doubtful


_RECHECKS: list[Recheck] = []


def register(*rechecks: Recheck) -> None:
    """Register rechecks for the worker to run. An app calls this at startup."""
    _RECHECKS.extend(rechecks)


def run_all(now: datetime) -> None:
    error_isolation.each(_RECHECKS, lambda recheck: recheck.run(now))


def run_outdated(now: datetime) -> None:
    """Rerun each nightly `Recheck` whose result is missing, too old, or invalidated for every row by a write.

    Otherwise, pages would have to check all of its rows until the next nightly run.
    """
    outdated = [recheck for recheck in _RECHECKS if recheck.doubtful() is _EVERY_ROW]
    error_isolation.each(outdated, lambda recheck: recheck.run(now))


def through(column: str) -> Reach:
    """Return a function that maps new history rows to a Q for the rows whose primary key is in their `column`.

    It tells a `Recheck` which of its rows a write can affect.
    """
    return lambda written: Q(id__in=written.values(column))


def with_earlier_states(written: QuerySet) -> QuerySet:
    """Return the whole history of the objects that the history rows `written` belong to.

    An object that was moved to another year also affects its earlier year.
    """
    states: QuerySet = written.model.objects.filter(id__in=written.values("id")).order_by()
    return states


def _first_entries_after(tables: Collection[str], sequence: int) -> dict[str, int]:
    """Return a dict from history table to the id of its first row committed after audit log position `sequence`.

    A table with no such row is omitted. The history tables are quoted in the SQL so that `history.result_cache` sees
    them as dependencies. The `Link` table adds nothing to those, so it is left unquoted.
    """
    # The cast stops the planner from scanning the links of all years through the index on `table`.
    later = f"""
        SELECT CAST("table" AS text) AS name, MIN("row") AS entry FROM {Link._meta.db_table}
        WHERE "sequence" > %s GROUP BY 1"""  # noqa: S608
    entries = [
        f'(SELECT history_id FROM "{table}" WHERE history_id = (SELECT entry FROM later WHERE name = %s))'  # noqa: S608
        for table in tables
    ]
    with connection.cursor() as cursor:
        cursor.execute(f"WITH later AS ({later}) SELECT {', '.join(entries)}", [sequence, *tables])
        return {table: entry for table, entry in zip(tables, cursor.fetchone(), strict=True) if entry is not None}
