"""Groups the indexed changes that one user wrote in one request into an operation, keyed by its first
row's sequence.
"""

import json
from collections.abc import Mapping, Sequence
from typing import Any

from django.db.models import Min, QuerySet

from nerima_core.history.links import Link
from oversight.audits.models import IndexedChange
from oversight.audits.models.changes import BY_PERSON

_AT_ONCE = 500
_COLUMNS = ["request_id", "operation", "is_creation"]


def note_request(row: IndexedChange, signed: Mapping[str, Any]) -> None:
    """Set `request_id` and `is_creation` on a row of the audit trail's search index, if a user made the change.

    `signed` has the values from the change's signed audit trail entry. Does not save.
    """
    if row.actor is not None:
        row.request_id = signed.get("request_id") or None
        row.is_creation = signed["history_type"] == "+"


def group(rows: Sequence[IndexedChange]) -> None:
    """Set `operation` on rows of the audit trail's search index, to group one user's changes in one HTTP request.

    `rows` must be oldest first. A long request may have rows in earlier batches, whose operation is reused. Does not
    save.
    """
    stored = IndexedChange.objects.filter(request_id__in={row.request_id for row in rows if row.request_id})
    begun = stored.order_by().values_list("request_id", "actor").annotate(Min("operation"))
    operations = {(request, actor): operation for request, actor, operation in begun}
    for row in rows:
        if row.request_id:
            row.operation = operations.setdefault((row.request_id, row.actor), row.sequence)
        elif row.actor is not None:
            row.operation = row.sequence


def ungrouped() -> QuerySet[IndexedChange]:
    return IndexedChange.objects.filter(BY_PERSON, operation=None)


def catch_up() -> bool:
    """Apply `group` to one batch of the audit trail's index rows that an earlier release left ungrouped, and save.

    Return whether more may be left.
    """
    rows = list(ungrouped().order_by("sequence").only("actor")[:_AT_ONCE])
    links = Link.objects.only("content").in_bulk([row.sequence for row in rows])
    for row in rows:
        if link := links.get(row.sequence):
            note_request(row, json.loads(link.content)["values"])
    group(rows)
    IndexedChange.objects.bulk_update(rows, _COLUMNS)
    return len(rows) == _AT_ONCE
