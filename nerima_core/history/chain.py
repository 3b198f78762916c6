"""Appends a signed link to the audit chain for each of a transaction's history rows, just before the commit.

So no committed history row ever lacks a link. The chain is locked last, when the transaction needs no further locks, so
writers wait for one another only briefly and cannot deadlock on it.
"""

import json
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from functools import cache
from itertools import batched
from typing import Any
from uuid import UUID

from django.apps import apps
from django.conf import settings
from django.db import connection, models
from django.db.backends.base.base import BaseDatabaseWrapper

from nerima_core.common.wareki import PartialDate
from nerima_core.history import keys, signing
from nerima_core.history.links import Link
from nerima_core.history.signing import digest_of

_LOCK = 4_207_135_901  # any number that no other advisory lock of the database has
_BATCH = 500


@cache
def tables() -> dict[str, Any]:
    """Return a dict from table name to history model. Callers must not modify it."""
    return {model._meta.db_table: model for model in apps.get_models() if hasattr(model, "tracked_fields")}


def await_link(model: Any, rows: Collection[int]) -> None:
    """Queue the history rows of `model` with these primary keys, to be added to the audit chain before the commit."""
    connection.unlinked.setdefault(model, {}).update(dict.fromkeys(rows))  # type: ignore[attr-defined]


def link(using: BaseDatabaseWrapper, unlinked: Mapping[Any, Collection[int]]) -> None:
    """Append a link to the audit chain for each history row in `unlinked`, a dict from model to primary keys.

    Rows that a savepoint rolled back are skipped.
    """
    append(using, _contents(unlinked))


def append(using: BaseDatabaseWrapper, contents: Iterable[tuple[str, int, str]]) -> None:
    """Append a signed link to the audit chain for each (table, row, content). Call it inside a transaction.

    Raises WrongKeys.
    """
    with using.cursor() as cursor:
        if using.vendor == "postgresql":
            cursor.execute("SELECT pg_advisory_xact_lock(%s)", [_LOCK])
        cursor.execute(_ENDS)
        sequence, previous, last_key, first_key = cursor.fetchone() or (0, "", "", "")
        _require_keys(using, is_usual=keys.is_usual_signer(first_key, last_key))
        for rows in batched(contents, _BATCH):
            links = []
            for table, row, content in rows:
                sequence, digest = sequence + 1, digest_of(previous, content)
                links.append(
                    (sequence, table, row, content, previous, digest, signing.sign(digest), signing.key_name())
                )
                previous = digest
            cursor.executemany(_INSERT, links)


_ENDS = (
    f'SELECT sequence, digest, "key", (SELECT "key" FROM {Link._meta.db_table} ORDER BY sequence LIMIT 1) '  # noqa: S608
    f"FROM {Link._meta.db_table} ORDER BY sequence DESC LIMIT 1"
)
_COLUMNS = ["sequence", "table", "row", "content", "previous", "digest", "signature", "key"]
_INSERT = 'INSERT INTO {} ("{}") VALUES ({})'.format(  # noqa: S608
    Link._meta.db_table, '", "'.join(_COLUMNS), ", ".join(["%s"] * len(_COLUMNS))
)


def _require_keys(using: Any, *, is_usual: bool) -> None:
    """Raise WrongKeys if the configured keys for signing the audit trail or encrypting cases do not match the database.

    `is_usual` skips the check of the signing key. The case keys are checked only once per connection, because that
    takes a query.
    """
    if not is_usual and (problem := keys.history_key_problem()):
        raise keys.WrongKeys(problem)
    if using.checked_case_keys != settings.CASE_KEYS:
        if problem := keys.case_keys_problem():
            raise keys.WrongKeys(problem)
        using.checked_case_keys = list(settings.CASE_KEYS)


def _contents(unlinked: Mapping[Any, Collection[int]]) -> Iterator[tuple[str, int, str]]:
    for model, rows in unlinked.items():
        for some in batched(rows, _BATCH):
            for row, content in contents_of(model, some):
                yield model._meta.db_table, row, content


def contents_of(model: Any, rows: Sequence[int]) -> Iterator[tuple[int, str]]:
    """Yield (primary key, canonical JSON) for each of these history rows, in primary key order."""
    names = _names(model)
    found = _values(model).filter(pk__in=rows)
    # On PostgreSQL an iterator takes a server-side cursor, and most transactions write one row of a table.
    for key, *values in found if len(rows) == 1 else found.iterator(_BATCH):
        yield key, content_of(model._meta.db_table, key, dict(zip(names, values, strict=True)))


@cache
def _values(model: Any) -> Any:
    """Return a cached base queryset of the history model's primary key and all its columns.

    Filter it rather than evaluate it. It is cached because resolving the column names costs more than fetching a row.
    """
    return models.QuerySet(model).order_by("pk").values_list("pk", *_names(model))


def content_of(table: str, row: int, values: Mapping[str, Any]) -> str:
    """Return a history row's canonical form: compact JSON with sorted keys, identical on SQLite and PostgreSQL."""
    content = {"table": table, "row": row, "values": values}
    return json.dumps(content, ensure_ascii=False, sort_keys=True, separators=(",", ":"), default=_plain)


def _plain(value: Any) -> str:
    """Convert a UUID, partial date, date or datetime to a string for JSON."""
    if isinstance(value, UUID):
        return str(value)
    return value.serialise() if isinstance(value, PartialDate) else value.isoformat()


@cache
def _names(model: Any) -> list[str]:
    return [field.attname for field in model._meta.concrete_fields if not field.primary_key]
