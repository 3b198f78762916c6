"""行の版: whether a row is still as somebody opened it, for rows that count no saves of their own."""

from typing import Any

from nerima_core.history.errors import StaleEdit
from nerima_core.history.models import TrackedModel

# What gives a line another place when its neighbours come, go or move.
MOVES = ("edit_timeline", "move_event", "remove_event")


def stamp(row: TrackedModel) -> int:
    """The number of the row's last history row that changed what it says, not only its place."""
    history: Any = row.history  # type: ignore[attr-defined]
    written = history.exclude(history_type="~", action__in=MOVES).order_by("-history_id")
    return int(written.values_list("history_id", flat=True)[0])


def check_stamp(row: Any, lock: int) -> None:
    """Raise StaleEdit unless `lock` is the stamp of the row as it stands, which it then carries as its `lock`."""
    row.lock = stamp(row)
    if row.lock != lock:
        raise StaleEdit(row)
