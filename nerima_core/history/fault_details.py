"""Shows, field by field, how a row that failed the audit trail's verification differs from what was written."""

import json
from typing import Any

from django.db import models

from nerima_core.history.chain import content_of, contents_of, tables
from nerima_core.history.changes import Change, changes_between_values
from nerima_core.history.links import Link
from nerima_core.history.verification import CHANGED, DIFFERS, Fault


def differences(fault: Fault) -> list[Change]:
    """Return the fields in which a tampered row differs from what the application wrote.

    `before` is the written value, and `after` the stored one. Returns `[]` for a fault that is not about a changed row.
    """
    if fault.row is None or fault.what not in (CHANGED, DIFFERS):
        return []
    if fault.what == CHANGED:
        model = tables()[fault.table]
        linked = Link.objects.filter(table=fault.table, row=fault.row).values_list("content", flat=True)
        found = [*linked, *(content for _, content in contents_of(model, [fault.row]))]
    else:
        model = next(one for one in tables().values() if one.instance_type._meta.db_table == fault.table)
        found = _last_and_live(model, fault.row)
    if len(found) != 2:
        return []  # one side is missing since the fault was found
    before, after = (json.loads(content)["values"] for content in found)
    return changes_between_values(model, before, after)


def _last_and_live(history: Any, row: int) -> list[str]:
    """Return the canonical JSON of a row's last history row, followed by that of the live row."""
    live = history.instance_type
    names = [field.attname for field in history.tracked_fields]
    last: models.QuerySet = models.QuerySet(history).filter(**{live._meta.pk.attname: row}).order_by("-pk")[:1]
    now: models.QuerySet = models.QuerySet(live).filter(pk=row)
    return [content_of("", 0, values) for rows in (last, now) for values in rows.values(*names)]
