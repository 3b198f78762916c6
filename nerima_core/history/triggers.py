"""消せない履歴: triggers in the database that refuse to change or delete a row of the trail or of its chain.

A migration that builds a table anew takes its triggers along, and one that renames a column of the trail must write to
it: so they are put away before every `migrate` and stand again after it.
"""

from collections import defaultdict
from collections.abc import Iterable

from django.db.backends.base.base import BaseDatabaseWrapper

WORDS = "履歴は変更・削除できません。"
_FUNCTION = f"""
CREATE OR REPLACE FUNCTION history_append_only() RETURNS trigger LANGUAGE plpgsql AS
$$ BEGIN RAISE EXCEPTION '{WORDS}'; END $$
"""
_EVENTS = ("UPDATE", "DELETE")


def install(connection: BaseDatabaseWrapper, tables: Iterable[str]) -> None:
    """The triggers of these tables, where they do not stand yet."""
    there = _triggers(connection)
    with connection.cursor() as cursor:
        if connection.vendor == "postgresql":
            cursor.execute(_FUNCTION)
        for table in tables:
            for event in _EVENTS:
                if (name := f"{table}_no_{event.lower()}") not in there[table]:
                    cursor.execute(_created(connection.vendor, table, event, name))


def drop(connection: BaseDatabaseWrapper) -> set[str]:
    """Put all of them away; gives back the tables that had them."""
    found = _triggers(connection)
    with connection.cursor() as cursor:
        for table, names in found.items():
            for name in names:
                on = f' ON "{table}"' if connection.vendor == "postgresql" else ""
                cursor.execute(f'DROP TRIGGER "{name}"{on}')
    return set(found)


def standing(connection: BaseDatabaseWrapper) -> set[str]:
    """The tables that refuse both."""
    return {table for table, names in _triggers(connection).items() if len(names) == len(_EVENTS)}


def _triggers(connection: BaseDatabaseWrapper) -> dict[str, set[str]]:
    """The names by table, of those that are switched on."""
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
                "SELECT tbl_name, name FROM sqlite_master WHERE type = 'trigger' AND sql LIKE %s", [f"%{WORDS}%"]
            )
        for table, name in cursor.fetchall():
            found[table].add(name)
    return found


def _created(vendor: str, table: str, event: str, name: str) -> str:
    created = f'CREATE TRIGGER "{name}" BEFORE {event} ON "{table}"'
    if vendor == "postgresql":
        return f"{created} FOR EACH ROW EXECUTE FUNCTION history_append_only()"
    return f"{created} BEGIN SELECT RAISE(ABORT, '{WORDS}'); END"
