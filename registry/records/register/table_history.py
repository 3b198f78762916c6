"""Loads a table's history once, to look up what its rows contained at any moment."""

from collections import defaultdict
from collections.abc import Iterable
from datetime import datetime
from types import SimpleNamespace as Row

from django.db.models import QuerySet


class TableHistory:
    """A table's history rows by primary key, oldest first, loaded in one query with the columns `names`."""

    def __init__(self, history: QuerySet, *names: str) -> None:
        self.rows: dict[int | None, list[Row]] = defaultdict(list)
        for values in history.order_by("history_id").values("id", "history_id", "history_date", "history_type", *names):
            self.rows[values["id"]].append(Row(**values))

    def until(self, pk: int | None, moment: datetime) -> list[Row]:
        """Return all history rows of `pk` written up to `moment`."""
        return [row for row in self.rows.get(pk, ()) if row.history_date <= moment]

    def at(self, pk: int | None, moment: datetime) -> Row | None:
        """Return the state of row `pk` at `moment`, or None if it was not yet entered, or was struck out
        or cancelled.
        """
        rows = self.until(pk, moment)
        is_gone = not rows or rows[-1].history_type == "-" or getattr(rows[-1], "is_cancelled", False)
        return None if is_gone else rows[-1]

    def all_at(self, keys: Iterable[int | None], moment: datetime) -> list[Row]:
        """Return the state at `moment` of each row in `keys` that existed then."""
        return [row for pk in keys if (row := self.at(pk, moment))]

    def known(self, keys: Iterable[int | None], written: datetime, moment: datetime) -> list[Row]:
        """Return every state that the rows had up to `written`, plus their state at `moment`.

        These are the values from which a text written at `written` can have been copied, and the current ones.
        """
        return [row for pk in keys for row in (*self.until(pk, written), *self.all_at([pk], moment))]
