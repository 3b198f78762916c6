"""Records what staff moves and reorganisations write, so that `cancellations` can undo it."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from datetime import date, datetime
from typing import Any

from django.db.models import Max
from django.utils import timezone
from django.utils.dateparse import parse_datetime
from django.utils.text import Truncator

from nerima_core.history.write_context import WriteContext
from nerima_core.organization.models import Assignment, Department, HandOver, OrganizationChange, Succession

# The columns that a change may alter in existing rows.
COLUMNS: dict[Any, tuple[str, ...]] = {
    Department: ("valid_from", "valid_to"),
    Succession: (),
    Assignment: ("department_id", "valid_to", "is_cancelled"),
    HandOver: (),
}
_written: ContextVar[dict[Any, Counter[int]] | None] = ContextVar("undo_log", default=None)


def note_written(sender: Any, rows: Sequence[Any], **kwargs: Any) -> None:
    """Count the saves of each row while an undo log is being recorded. This receives the `rows_written` signal."""
    if (written := _written.get()) is not None:
        written[sender] += Counter(row.pk for row in rows)


@contextmanager
def recorded(change: OrganizationChange, write: WriteContext) -> Iterator[None]:
    """Log the block's writes to departments and staff assignments in `change.undo_log`, then save `change`.

    Only `Department`, `Succession`, `Assignment` and `HandOver` rows are logged, with the columns in `COLUMNS`. Call it
    inside a transaction.
    """
    written: dict[Any, Counter[int]] = defaultdict(Counter)
    last = Assignment.objects.aggregate(last=Max("pk"))["last"] or 0
    change.undo_log["entered_at"] = timezone.now().isoformat()
    with _written.set(written):
        yield
    change.undo_log |= _log(written) | {"last_assignment": last}
    change.title, change.reason = Truncator(change.title).chars(200), write.reason.strip()
    change.save_as(write.actor, action=write.action, reason=write.reason)


def entered_at(change: OrganizationChange) -> datetime | None:
    """Return the time just before the change's first write, or None if an earlier release entered the change."""
    return parse_datetime(change.undo_log.get("entered_at", ""))


def entries(change: OrganizationChange, model: Any) -> dict[int, dict[str, Any]]:
    """Return the undo log entries of `model` by primary key, each with `before` (None for a new row) and `after`."""
    return {entry["pk"]: entry for entry in change.undo_log[model._meta.model_name]}


def values_of(row: Any, model: Any) -> dict[str, Any]:
    """Return the logged columns of a row or history row in the undo log's format, with dates as ISO strings."""
    values = {name: getattr(row, name) for name in COLUMNS[model]}
    return {name: value.isoformat() if isinstance(value, date) else value for name, value in values.items()}


def _log(written: dict[Any, Counter[int]]) -> dict[str, Any]:
    """Build the undo log from the history of the written rows.

    It also lists the users and departments affected, which shows whether a later change depends on this one.
    """
    log: dict[str, Any] = {model._meta.model_name: [] for model in COLUMNS}
    users: set[int] = set()
    leavers: set[int] = set()
    departments = set(written[Department])
    for model, counts in written.items():
        trails = defaultdict(list)
        for entry in model.history.filter(id__in=list(counts)).order_by("history_id"):
            trails[entry.id].append(entry)
        for pk, trail in trails.items():
            before, after = [None, *trail][-counts[pk] - 1], trail[-1]
            values = {"before": before and values_of(before, model), "after": values_of(after, model)}
            log[model._meta.model_name].append({"pk": pk} | values)
            if model is Assignment:
                (leavers if before else users).add(after.user_id)
                departments |= {after.department_id, (before or after).department_id}
            elif model is HandOver:
                users |= {after.before_id, after.after_id}
            elif model is not Department:
                departments |= {after.before_id, after.after_id}
    return log | {"users": sorted(users | leavers), "leavers": sorted(leavers), "departments": sorted(departments)}
