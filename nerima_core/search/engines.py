"""SQLite と PostgreSQL: the one place where searching differs between them (the index itself: the migrations).

SQLite: an FTS5 table over the document's words, whose pairs must follow each other. PostgreSQL: a GIN index over
vectors of words without positions (a vector keeps only 256 of them for a word); what has more than one pair is looked
for again in the key. Both therefore find exactly what LIKE finds in the key.
"""

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import cache
from typing import Any, NamedTuple

from django.db import connection, models
from django.db.backends.base.base import BaseDatabaseWrapper

from nerima_core.search.words import pairs, tokens

TABLE, INDEX = "search_searchdocument", "search_words"
_VECTOR = "array_to_tsvector(string_to_array(%s, ' '))"
_AUTOMERGE = 4  # FTS5's default
_to_json = json.JSONEncoder(ensure_ascii=False).encode


class Sql(NamedTuple):
    """A piece of SQL and its parameters."""

    text: str
    parameters: tuple[Any, ...] = ()


class WordsField(models.Field):
    """検索の語の欄: the words of the key in the field `of`; written with the row, only ever read by the index."""

    def __init__(self, *args: Any, of: str, **kwargs: Any) -> None:
        self.of = of
        super().__init__(*args, editable=False, **kwargs)

    def deconstruct(self) -> Any:
        """As every field, with `of`."""
        name, path, args, kwargs = super().deconstruct()
        del kwargs["editable"]
        return name, path, args, kwargs | {"of": self.of}

    def db_type(self, connection: BaseDatabaseWrapper) -> str:
        """A vector, or the words with blanks between."""
        return "tsvector" if connection.vendor == "postgresql" else "text"

    def get_placeholder_sql(self, value: Any, compiler: Any, connection: BaseDatabaseWrapper) -> tuple[str, tuple]:
        """PostgreSQL makes the vector from the words with blanks between: the driver quotes a list word by word."""
        return (_VECTOR if connection.vendor == "postgresql" else "%s"), (value,)

    def pre_save(self, model_instance: models.Model, add: bool) -> list[str]:
        """The words of the key."""
        return tokens(getattr(model_instance, self.of))

    def get_db_prep_value(self, value: Any, connection: BaseDatabaseWrapper, prepared: bool = False) -> Any:
        """As the placeholder wants it."""
        return " ".join(set(value) if connection.vendor == "postgresql" else value)


def prepared_words(keys: Iterable[str]) -> dict[str, str]:
    """By key what `WordsField` would store. A run comes again in many keys, so it is cut into words once."""
    if connection.vendor == "sqlite":
        joined = cache(lambda run: " ".join(tokens(run)))
        return {key: " ".join(map(joined, key.split())) for key in keys}
    distinct = cache(lambda run: frozenset(tokens(run)))
    return {key: " ".join(frozenset().union(*map(distinct, set(key.split())))) for key in keys}


def source_of(rows: Sequence[Mapping[str, Any]], plain: Sequence[Any], words: Sequence[WordsField]) -> Sql:
    """What an INSERT takes `rows` from: the values of the fields `plain`, then the prepared `words`.

    PostgreSQL gets one JSON parameter, because its driver parses and quotes thousands of parameters one by one.
    """
    fields = [*plain, *words]
    if connection.vendor == "sqlite":
        marks = f"({', '.join(['%s'] * len(fields))})"
        values = (row[field.name] for row in rows for field in fields)
        parameters = tuple(_to_json(one) if isinstance(one, list) else one for one in values)
        return Sql(f"VALUES {', '.join([marks] * len(rows))}", parameters)
    types = [f'"{one.name}" {one.db_type(connection)}' for one in plain] + [f"{one.name} text" for one in words]
    selected = [f'"{one.name}"' for one in plain] + [_VECTOR % one.name for one in words]
    return Sql(
        f"SELECT {', '.join(selected)} FROM json_to_recordset(%s) AS given({', '.join(types)})",  # noqa: S608  names of columns
        (_to_json(rows),),
    )


def order_is_free() -> bool:
    """Whether the index answers in the order of the primary key, however many it finds."""
    return connection.vendor == "sqlite"


def id_column() -> str:
    """The name of the primary key in what `matching` selects from."""
    return "rowid" if connection.vendor == "sqlite" else "id"


def matching(column: str, phrases: Sequence[str], *, in_order: bool = False) -> Sql:
    """`FROM … WHERE …` of the documents whose `column` (name, purpose, all) holds every one of `phrases`.

    `in_order`: PostgreSQL shall walk along the primary key and test each row, which is quick for a common word.
    """
    if connection.vendor == "sqlite":
        return Sql(f"FROM {INDEX} WHERE {INDEX} MATCH %s", (_fts5(column, phrases),))
    long = [phrase for phrase in phrases if len(phrase) > 2]
    test = f"{column}_words @@ %s::tsquery" + f" AND strpos({column}_key, %s) > 0" * len(long)
    return Sql(f"FROM {TABLE} WHERE {unguessed(test) if in_order else test}", (_tsquery(phrases), *long))


def is_among(key: str, keys: str) -> str:
    """Whether the SELECT `keys` gives `key`, looked up for each document.

    For an IN, PostgreSQL would first collect all keys, and where they exceed its memory read them again for each.
    """
    if connection.vendor == "sqlite":
        return f"{key} IN ({keys})"
    return f"EXISTS (SELECT FROM ({keys}) AS seen(wanted) WHERE wanted = ({key}) OFFSET 0)"


def unguessed(condition: str) -> str:
    """`condition` as PostgreSQL takes for half of the rows and for no index, whatever it says.

    Of a common word it would else expect a handful, and read and sort the whole table instead of walking along the key.
    """
    return f"CASE WHEN id >= 0 THEN {condition} END"


@contextmanager
def merging_later() -> Iterator[None]:
    """Around a large write, inside its transaction: SQLite leaves merging the index's segments to later writes."""
    if connection.vendor != "sqlite":
        yield
        return
    statement = "INSERT INTO search_words (search_words, rank) VALUES ('automerge', %s)"
    with connection.cursor() as cursor:
        cursor.execute(statement, [0])
        yield  # after an error, the rollback restores the setting
        cursor.execute(statement, [_AUTOMERGE])


def tidy() -> None:
    """After everything was written anew: merge the index's parts; let PostgreSQL count its words."""
    statement = "INSERT INTO search_words (search_words) VALUES ('optimize')"
    if connection.vendor == "postgresql":
        statement = "ANALYZE search_searchdocument"
    with connection.cursor() as cursor:
        cursor.execute(statement)


def _fts5(column: str, phrases: Sequence[str]) -> str:
    """保健課 → "保健 健課", 保 → "保"*; runs hold neither quotes nor blanks."""
    wanted = [f'"{" ".join(pairs(phrase))}"' if len(phrase) > 1 else f'"{phrase}"*' for phrase in phrases]
    return f"{column}_words : ({' AND '.join(wanted)})"


def _tsquery(phrases: Sequence[str]) -> str:
    """保健課 → '保健' & '健課', 保 → '保':*; runs hold neither quotes nor backslashes."""
    wanted = {f"'{pair}'" for phrase in phrases for pair in pairs(phrase)}
    wanted |= {f"'{phrase}':*" for phrase in phrases if len(phrase) == 1}
    return " & ".join(sorted(wanted))
