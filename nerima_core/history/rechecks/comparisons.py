"""Narrows closed rows to those that can differ from the present facts.

An issued report or a closed incident becomes a task again when a fact changes. The worker compares all of them, and
notes which tables it read. Until its next round only a write to one of those tables can give another answer.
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
from nerima_core.history.query_dependencies import by_trail, named_in
from nerima_core.history.rechecks.results import RecheckResult

# Given the history rows that were written to one table, it selects the rows that they can concern.
Reach = Callable[[QuerySet], Q]
NO_ROW = Q(pk__in=[])
_EVERY_ROW = Q(pk__isnull=False)
_VALID_FOR = timedelta(days=2)  # after which the worker has missed a night


@dataclass(frozen=True)
class Recheck:
    """`find` compares all rows on a day, and gives those that need attention.

    A write to a table that it read concerns every row, unless `reaches` has the table's model. So list the busy ones.
    """

    code: str
    find: Callable[[date], Iterable[Model]]
    reaches: Mapping[type[Model], Reach]

    def run(self, now: datetime) -> None:
        """Compare all rows and store the result."""
        begun_at = timezone.now()
        # Links are numbered as their transactions commit, while a history row is dated when it is written.
        sequence = Link.objects.aggregate(last=Max("sequence", default=0))["last"]
        read: set[tuple[str, str]] = set()

        def note_tables(execute: Callable[..., object], sql: str, *rest: object) -> object:
            read.update(named_in(sql))
            return execute(sql, *rest)

        with connection.execute_wrapper(note_tables):
            findings = [row.pk for row in self.find(timezone.localdate(now))]
        tables = {"names": sorted(by_trail(read)), "sequence": sequence}
        values = {"begun_at": begun_at, "findings": findings, "tables": tables}
        RecheckResult.objects.update_or_create(code=self.code, defaults=values)

    def doubtful(self) -> Q:
        """Select the rows that must be compared now, which are all of them without a recent result."""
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
    """Have the worker run them. An app calls this while it starts."""
    _RECHECKS.extend(rechecks)


def run_all(now: datetime) -> None:
    error_isolation.each(_RECHECKS, lambda recheck: recheck.run(now))


def run_outdated(now: datetime) -> None:
    """After a write that concerns every row, pages would otherwise compare them all until the night."""
    outdated = [recheck for recheck in _RECHECKS if recheck.doubtful() is _EVERY_ROW]
    error_isolation.each(outdated, lambda recheck: recheck.run(now))


def through(column: str) -> Reach:
    """Return the reach of a table whose `column` holds the key of the compared row."""
    return lambda written: Q(id__in=written.values(column))


def with_earlier_states(written: QuerySet) -> QuerySet:
    """Return the whole history of the written rows, since a row also concerns the year that it has left."""
    states: QuerySet = written.model.objects.filter(id__in=written.values("id")).order_by()
    return states


def _first_entries_after(tables: Collection[str], sequence: int) -> dict[str, int]:
    """Return, by table, the first history row that was committed after the link `sequence`.

    The quoted tables tell `history.result_cache` what a narrowed result depends on. The links only repeat those, so
    their table is not quoted.
    """
    # The cast keeps the planner from reading the links of all years through their index by table.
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
