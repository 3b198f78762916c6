"""Database triggers that reject any UPDATE or DELETE on the audit trail and its chain.

A migration that rebuilds a table loses its triggers, and one that renames a column of the trail must write to it. So
they are dropped before every `migrate` and reinstalled after it.
"""

from collections import defaultdict
from collections.abc import Iterable

from django.db.backends.base.base import BaseDatabaseWrapper

ERROR_MESSAGE = "履歴は変更・削除できません。"
_FUNCTION = f"""
CREATE OR REPLACE FUNCTION history_append_only() RETURNS trigger LANGUAGE plpgsql AS
$$ BEGIN RAISE EXCEPTION '{ERROR_MESSAGE}'; END $$
"""
_EVENTS = ("UPDATE", "DELETE")


def install(connection: BaseDatabaseWrapper, tables: Iterable[str]) -> None:
    """Create the append-only triggers that are missing on these tables."""
    there = _triggers(connection)
    with connection.cursor() as cursor:
        if connection.vendor == "postgresql":
            cursor.execute(_FUNCTION)
        for table in tables:
            for event in _EVENTS:
                if (name := f"{table}_no_{event.lower()}") not in there[table]:
                    cursor.execute(_create_trigger_sql(connection.vendor, table, event, name))


def drop(connection: BaseDatabaseWrapper) -> set[str]:
    """Drop all append-only triggers, and return the names of the tables that had them."""
    found = _triggers(connection)
    with connection.cursor() as cursor:
        for table, names in found.items():
            for name in names:
                on = f' ON "{table}"' if connection.vendor == "postgresql" else ""
                cursor.execute(f'DROP TRIGGER "{name}"{on}')
    return set(found)


def protected_tables(connection: BaseDatabaseWrapper) -> set[str]:
    """Return the names of the tables whose triggers reject both UPDATE and DELETE."""
    return {table for table, names in _triggers(connection).items() if len(names) == len(_EVENTS)}


def _triggers(connection: BaseDatabaseWrapper) -> dict[str, set[str]]:
    """Return a dict from table name to the names of its enabled append-only triggers."""
    found = defaultdict(set)
    with connection.cursor() as cursor:
        if connection.vendor == "postgresql":
            cursor.execute(
                "SELECT relname, tgname FROM pg_trigger JOIN pg_class ON pg_class.oid = tgrelid "
                "WHERE relnamespace = current_schema()::regnamespace AND tgenabled <> 'D'"
                "AND tgfoid = to_regproc('history_append_only')"
            )
        else:
            cursor.execute(
                "SELECT tbl_name, name FROM sqlite_master WHERE type = 'trigger' AND sql LIKE %s",
                [f"%{ERROR_MESSAGE}%"],
            )
        for table, name in cursor.fetchall():
            found[table].add(name)
    return found


def _create_trigger_sql(vendor: str, table: str, event: str, name: str) -> str:
    created = f'CREATE TRIGGER "{name}" BEFORE {event} ON "{table}"'
    if vendor == "postgresql":
        return f"{created} FOR EACH ROW EXECUTE FUNCTION history_append_only()"
    return f"{created} BEGIN SELECT RAISE(ABORT, '{ERROR_MESSAGE}'); END"
