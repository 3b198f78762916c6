"""見つかったことの中身: where two sides of a fault say different things, field by field as a person reads them."""

import json
from typing import Any

from django.db import models

from nerima_core.history.chain import content_of, contents_of, tables
from nerima_core.history.changes import Change, words_between
from nerima_core.history.links import Link
from nerima_core.history.verification import CHANGED, DIFFERS, Fault


def differences(fault: Fault) -> list[Change]:
    """`before`: what the application wrote; `after`: what stands there now. Empty for a fault that has no two sides."""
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
        return []  # put right, or gone, since it was found
    before, after = (json.loads(content)["values"] for content in found)
    return words_between(model, before, after)


def _last_and_live(history: Any, row: int) -> list[str]:
    """The canonical forms of the last history row and of the row of the register."""
    live = history.instance_type
    names = [field.attname for field in history.tracked_fields]
    last: models.QuerySet = models.QuerySet(history).filter(**{live._meta.pk.attname: row}).order_by("-pk")[:1]
    now: models.QuerySet = models.QuerySet(live).filter(pk=row)
    return [content_of("", 0, values) for rows in (last, now) for values in rows.values(*names)]
