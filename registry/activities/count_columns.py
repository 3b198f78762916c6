"""How many records, files, incidents and assessments an activity has, as columns of its list."""

from datetime import date
from functools import partial
from typing import Any

from django.db.models import OuterRef

from nerima_core.common.expressions import CountOf
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.web.columns import Column, ColumnKind, extra_column
from registry.activities import links

GROUP = "関連する件数"
_RESTRICTED: dict[str, tuple[links.Rows, str]] = {}


def register_count(label: str, rows: links.Rows, permission: str) -> None:
    """Add a count column to the activity list, for related rows that only users with `permission` may see.

    The rows need an `activity` field. Call this at app startup.
    """
    _RESTRICTED[label] = rows, permission


def count_columns(user: User, day: date) -> list[Column]:
    """Return on-request columns that count each activity's related rows as of `day`.

    The columns added with `register_count` need their permission, and count only the rows that the user may see.
    """

    def count(rows: links.Rows, path: str, permission: str = "") -> Any:
        found = rows(day).filter(**{path: OuterRef("activity")})
        return CountOf(rules.permitted(found, user, permission) if permission else found)

    counts = {kind.label: partial(count, kind.rows, kind.path) for kind in links.kinds_in_use(day)}
    for label, (rows, permission) in sorted(_RESTRICTED.items()):
        if rules.may(user, permission):
            counts[label] = partial(count, rows, "activity", permission)
    return [extra_column(label, one, ColumnKind.NUMBER, group=GROUP) for label, one in counts.items()]
