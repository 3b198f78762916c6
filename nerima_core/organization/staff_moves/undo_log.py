"""Notes what a step writes to departments and people, so that `cancellations` can put it back."""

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

# The columns that a step changes in rows that were there before it.
COLUMNS: dict[Any, tuple[str, ...]] = {
    Department: ("valid_from", "valid_to"),
    Succession: (),
    Assignment: ("department_id", "valid_to", "is_cancelled"),
    HandOver: (),
}
_written: ContextVar[dict[Any, Counter[int]] | None] = ContextVar("undo_log", default=None)


def note_written(sender: Any, rows: Sequence[Any], **kwargs: Any) -> None:
    """Receiver of `rows_written`."""
    if (written := _written.get()) is not None:
        written[sender] += Counter(row.pk for row in rows)


@contextmanager
def recorded(change: OrganizationChange, write: WriteContext) -> Iterator[None]:
    """Save `change` after the block, with the block's writes as its `undo_log`. Call it inside a transaction."""
    written: dict[Any, Counter[int]] = defaultdict(Counter)
    last = Assignment.objects.aggregate(last=Max("pk"))["last"] or 0
    change.undo_log["entered_at"] = timezone.now().isoformat()
    with _written.set(written):
        yield
    change.undo_log |= _log(written) | {"last_assignment": last}
    change.title, change.reason = Truncator(change.title).chars(200), write.reason.strip()
    change.save_as(write.actor, action=write.action, reason=write.reason)


def entered_at(change: OrganizationChange) -> datetime | None:
    """The moment before its first write; None for one of an earlier release."""
    return parse_datetime(change.undo_log.get("entered_at", ""))


def entries(change: OrganizationChange, model: Any) -> dict[int, dict[str, Any]]:
    """By key, the `before` (None for a new row) and `after` of the rows of `model` that were written."""
    return {entry["pk"]: entry for entry in change.undo_log[model._meta.model_name]}


def values_of(row: Any, model: Any) -> dict[str, Any]:
    """Of a row or a history row, as the log holds them."""
    values = {name: getattr(row, name) for name in COLUMNS[model]}
    return {name: value.isoformat() if isinstance(value, date) else value for name, value in values.items()}


def _log(written: dict[Any, Counter[int]]) -> dict[str, Any]:
    """With the users and departments concerned, by which a later change is known to stand on this one."""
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
