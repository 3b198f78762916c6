"""鎖をつなぐ: the history rows of a transaction get their links as its last act before the commit.

So there is no history row without a link, and no moment in between. Only then is the chain locked, when the transaction
asks for no other lock any more: writers wait for one another a moment, and never in a circle.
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
    """The history models by the name of their table. Callers must not modify the result."""
    return {model._meta.db_table: model for model in apps.get_models() if hasattr(model, "tracked_fields")}


def await_link(model: Any, rows: Collection[int]) -> None:
    """The history rows of `model` with these keys are linked when the transaction ends."""
    connection.unlinked.setdefault(model, {}).update(dict.fromkeys(rows))  # type: ignore[attr-defined]


def link(using: BaseDatabaseWrapper, unlinked: Mapping[Any, Collection[int]]) -> None:
    """Write the links of these history rows, by model, as they stand; what a savepoint took back is passed over."""
    append(using, _contents(unlinked))


def append(using: BaseDatabaseWrapper, contents: Iterable[tuple[str, int, str]]) -> None:
    """Write a link for each (table, row, content), inside a transaction. Raises WrongKeys."""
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
    """The case keys are checked once for each connection: that takes a query of its own."""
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
    """The key and the canonical form of these history rows, in the order of their keys."""
    names = _names(model)
    found = _values(model).filter(pk__in=rows)
    # On PostgreSQL an iterator takes a server-side cursor, and most transactions write one row of a table.
    for key, *values in found if len(rows) == 1 else found.iterator(_BATCH):
        yield key, content_of(model._meta.db_table, key, dict(zip(names, values, strict=True)))


@cache
def _values(model: Any) -> Any:
    """Never evaluated itself: resolving the names of all columns costs more than fetching a row."""
    return models.QuerySet(model).order_by("pk").values_list("pk", *_names(model))


def content_of(table: str, row: int, values: Mapping[str, Any]) -> str:
    """正規形: JSON with sorted names and without blanks, the same for the same row on both databases."""
    content = {"table": table, "row": row, "values": values}
    return json.dumps(content, ensure_ascii=False, sort_keys=True, separators=(",", ":"), default=_plain)


def _plain(value: Any) -> str:
    """What JSON has no form for: a partial date, the token of a page, a day or a moment."""
    if isinstance(value, UUID):
        return str(value)
    return value.serialise() if isinstance(value, PartialDate) else value.isoformat()


@cache
def _names(model: Any) -> list[str]:
    return [field.attname for field in model._meta.concrete_fields if not field.primary_key]
