"""Finds which columns a query reads and which a write has changed, for `history.result_cache`."""

import re
from collections import defaultdict
from functools import cache, lru_cache
from typing import NamedTuple

from django.db import connection

from nerima_core.history import chain

_TOKEN = re.compile(
    r"""'[^']*'                                           # a literal, which may hold a bracket
    | ([()])
    | (?:FROM|JOIN)\ "(\w+)"(?!\.)(?=(?:\ "?(\w+))?)      # a table, and its alias; not EXTRACT(… FROM a column)
      (?=(?:(?:\ "?\w+"?)?\ ON\ \("?\w+"?\."\w+_id"\ =\ "?(\w+)"?\."id")?)  # what a foreign key leads to
    | \b(\w+)"?\."?(\w+)                                  # a column, after its table or alias
    """,
    re.VERBOSE,
)
# A pseudo-column for inserts. A new row in a table joined only by a foreign key has no effect until that key is
# written.
_NEW_ROWS = "*"


class Position(NamedTuple):
    """The identifying columns of one link of the audit chain, used as a position in the trail."""

    sequence: int
    digest: str
    table: str
    row: int


@lru_cache(maxsize=500)  # the SQL has no parameter values, so it is the same for all users
def columns_read_by(sql: str) -> frozenset[tuple[str, str]]:
    """Return the (table, column) pairs that the SQL reads, plus the markers (table, "") and (table, "*").

    Every table gets "". It also gets "*", which means that inserts matter, unless it is only joined as the target of a
    foreign key. Raw SQL must quote its tables and qualify its columns.
    """
    found: set[tuple[str, str]] = set()
    # Subqueries reuse aliases, so each open bracket has a scope: its tables by alias, and its unresolved columns.
    scopes: list[tuple[list[tuple[str, str]], set[tuple[str, str]]]] = [([], set())]
    for bracket, table, alias, target, owner, column in _TOKEN.findall(f"({sql})"):
        tables, columns = scopes[-1]
        if bracket == "(":
            scopes.append(([], set()))
        elif bracket:
            scopes.pop()
            found |= {(its, one) for name, its in tables for of, one in columns if of == name}
            scopes[-1][1].update(one for one in columns if one[0] not in dict(tables))
        elif table:
            found.add((table, ""))
            if not target or target not in (table, alias):
                found.add((table, _NEW_ROWS))
            tables += [(table, table), (alias, table)]
        else:
            columns.add((owner, column))
    return frozenset(found)


def columns_by_history_table(read: set[tuple[str, str]]) -> dict[str, set[str] | None]:
    """Convert (table, column) reads into a dict from history table name to the columns that were read.

    The columns include "*" if inserts matter. A value of None means that every write to the table matters.
    """
    columns: dict[str, set[str]] = defaultdict(set)
    for table, column in read:
        columns[table].add(column)
    found: dict[str, set[str] | None] = {}
    for table in columns.keys() & _tracking().keys():
        trail, tracked = _tracking()[table]
        named = columns[table] - {""}
        # Reads of whole rows are not worth comparing, and the trail cannot show changes to an untracked column.
        found[trail] = named if named - {_NEW_ROWS} and named < tracked else None
    # A history table that was itself read grows with each write.
    return found | dict.fromkeys(columns.keys() & chain.tables().keys())


@cache
def _tracking() -> dict[str, tuple[str, set[str]]]:
    """Return a dict from each tracked table to its history table, and the columns whose changes that shows."""
    return {
        history.instance_type._meta.db_table: (trail, {_NEW_ROWS, *(field.column for field in history.tracked_fields)})
        for trail, history in chain.tables().items()
    }


@lru_cache(maxsize=1000)
def changed_by(link: Position) -> frozenset[str] | None:
    """Return the columns that the write recorded by this audit link changed, or `{"*"}` for an insert.

    Returns None if the row was deleted or restored.
    """
    history = chain.tables()[link.table]
    table = history._meta.db_table
    key = history.instance_type._meta.pk.column
    # Compiling the names of a wide table's columns takes ten times as long as this query.
    sql = f"""
        SELECT * FROM "{table}" WHERE "{key}" = (SELECT "{key}" FROM "{table}" WHERE history_id = %s)
        AND history_id <= %s ORDER BY history_id DESC LIMIT 2"""  # noqa: S608  the names are the model's
    with connection.cursor() as cursor:
        cursor.execute(sql, [link.row, link.row])
        names = [column[0] for column in cursor.description]
        found = [dict(zip(names, values, strict=True)) for values in cursor.fetchall()]
    types = [entry["history_type"] for entry in found]
    if types == ["+"]:
        return frozenset({_NEW_ROWS})
    if types not in (["~", "~"], ["~", "+"]):
        return None
    after, before = found
    return frozenset(field.column for field in history.tracked_fields if after[field.column] != before[field.column])
