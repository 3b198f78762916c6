"""The records that came into force last, for people for whom nothing ever waits; one query for all kinds."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from django.db.models import CharField, QuerySet, Value
from django.urls import reverse

from organization import rules
from organization.models import User
from records.sheets.kinds import KINDS, RecordKind
from records.states import Status
from web.tasks import Task

SHOWN = 10


def records(user: User, today: date) -> list[Task]:
    """新たに効力が生じた記録票, the newest first."""
    first, *others = (_in_force(kind, user, today) for kind in KINDS.values())
    return [_line(row) for row in first.union(*others, all=True).order_by("-valid_from", "-pk")[:SHOWN]]


def _in_force(kind: RecordKind, user: User, today: date) -> QuerySet:
    seen = rules.permitted(kind.model.objects.filter(valid_from__lte=today), user, kind.view_page)
    rows = kind.model.objects.filter(pk__in=seen.order_by("-valid_from", "-pk").values("pk")[:SHOWN]).order_by()
    code = Value(kind.code, output_field=CharField())
    return rows.values("pk", "activity_name", "department_name", "status", "valid_from", kind_code=code)


def _line(row: Mapping[str, Any]) -> Task:
    kind = KINDS[row["kind_code"]]
    return Task(
        title=row["activity_name"],
        url=reverse(kind.view_page, args=[row["pk"]]),
        detail=f"{kind.label}　{row['department_name']}",
        state=(row["status"], str(Status(row["status"]).label)),
        day=row["valid_from"],
    )
