"""Checks that a PostgreSQL database uses UTF8. Other encodings reject Japanese text or miscount its length."""

from collections.abc import Iterable
from typing import Any

from django.core.checks import Error
from django.db import connections

CREATE = "createdb --template template0 --encoding UTF8 --locale C.UTF-8"


def check(databases: Iterable[str] | None = None, **kwargs: Any) -> list[Error]:
    """Return an error for each of the PostgreSQL `databases` whose encoding is not UTF8.

    This runs before start-up, `migrate`, a backup and a restore.
    """
    errors = []
    for alias in databases or []:
        if connections[alias].vendor != "postgresql":
            continue
        with connections[alias].cursor() as cursor:
            cursor.execute("SHOW server_encoding")
            (encoding,) = cursor.fetchone()
        if encoding != "UTF8":
            errors.append(
                Error(
                    f"データベースの文字コードが {encoding} です。使えるのは UTF8 だけです。",
                    hint=f"{CREATE} で新しいデータベースを作成し、DATABASE_URL に指定してください。"
                    "データがある場合は、pg_dump --encoding UTF8 の出力を psql で新しいデータベースに移します。",
                    id="common.E002",
                )
            )
    return errors
