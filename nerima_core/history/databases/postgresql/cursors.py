"""The cursor that lets PostgreSQL prepare the statements that a connection repeats."""

import re
from typing import Any, Self

from psycopg import ClientCursor, Cursor
from psycopg.abc import Params, Query

_MOST_PARAMETERS = 65_535  # the limit of PostgreSQL's protocol
# PostgreSQL must see that an expression in these clauses is also selected, and takes `$1` and `$2` for different
# values (Django's ticket 34255).
_COMPARES_EXPRESSIONS = re.compile("GROUP BY|SELECT DISTINCT")


class PreparingCursor(Cursor[Any]):
    """A cursor that sends parameters apart from the statement, except where PostgreSQL could reject that."""

    def execute(self, query: Query, params: Params | None = None, **options: Any) -> Self:
        if params and (len(params) > _MOST_PARAMETERS or _COMPARES_EXPRESSIONS.search(str(query))):
            with ClientCursor(self.connection) as cursor:
                statement = cursor.mogrify(query, params)
            return super().execute(statement, **options)
        return super().execute(query, params, **options)  # type: ignore[arg-type]  # Django sends no t-string
