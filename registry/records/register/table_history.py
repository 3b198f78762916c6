"""What a table said at any moment, read once from its history."""

from collections import defaultdict
from collections.abc import Iterable
from datetime import datetime
from types import SimpleNamespace as Row

from django.db.models import QuerySet


class Trail:
    """The history rows of each key, oldest first, with the columns `names`; one query."""

    def __init__(self, history: QuerySet, *names: str) -> None:
        self.rows: dict[int | None, list[Row]] = defaultdict(list)
        for values in history.order_by("history_id").values("id", "history_id", "history_date", "history_type", *names):
            self.rows[values["id"]].append(Row(**values))

    def until(self, pk: int | None, moment: datetime) -> list[Row]:
        """All that a row has said by `moment`."""
        return [row for row in self.rows.get(pk, ()) if row.history_date <= moment]

    def at(self, pk: int | None, moment: datetime) -> Row | None:
        """None for a row that was not entered yet, or was struck out or cancelled."""
        rows = self.until(pk, moment)
        is_gone = not rows or rows[-1].history_type == "-" or getattr(rows[-1], "is_cancelled", False)
        return None if is_gone else rows[-1]

    def all_at(self, keys: Iterable[int | None], moment: datetime) -> list[Row]:
        """The same of several rows, without those that are None."""
        return [row for pk in keys if (row := self.at(pk, moment))]

    def known(self, keys: Iterable[int | None], written: datetime, moment: datetime) -> list[Row]:
        """What a text of the moment `written` can have been copied from, and what the rows say at `moment`."""
        return [row for pk in keys for row in (*self.until(pk, written), *self.all_at([pk], moment))]
