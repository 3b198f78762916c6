"""The rows that one person wrote in one request are one operation, which goes by the sequence of its first row."""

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
    """`signed` are the values of its link."""
    if row.actor is not None:
        row.request_id = signed.get("request_id") or None
        row.is_creation = signed["history_type"] == "+"


def group(rows: Sequence[IndexedChange]) -> None:
    """Set `operation` on rows that come oldest first. A long request also has rows in earlier batches."""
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
    """Group one batch of what an earlier release indexed, and return whether more may be left."""
    rows = list(ungrouped().order_by("sequence").only("actor")[:_AT_ONCE])
    links = Link.objects.only("content").in_bulk([row.sequence for row in rows])
    for row in rows:
        if link := links.get(row.sequence):
            note_request(row, json.loads(link.content)["values"])
    group(rows)
    IndexedChange.objects.bulk_update(rows, _COLUMNS)
    return len(rows) == _AT_ONCE
