"""Finds, in the audit trail, the layout as it was when a document was issued, so that reprints keep that wording.

A date is not enough, because a layout may be edited on the day of issue or with retroactive effect.
"""

from collections.abc import Iterable
from datetime import date, datetime
from typing import Any

from django.db.models import Exists, Max, Min, OuterRef, Q
from django.db.models.functions import Coalesce

from nerima_core.printing.catalog import Issued
from nerima_core.printing.layout_validation import try_sample
from nerima_core.printing.models import SheetLayout


def issue_times(issued: Issued, keys: Iterable[int] | None = None) -> dict[int, datetime]:
    """Return {primary key: time of the latest issue} for the rows of `issued.model`, optionally limited to `keys`.

    Rows that are not currently issued are left out.
    """
    trail = issued.model.history.order_by()
    out = trail.filter(issued.state) if keys is None else trail.filter(issued.state, id__in=keys)
    if issued.state:
        taken_back = trail.filter(id=OuterRef("id"), history_id__gt=OuterRef("history_id")).exclude(issued.state)
        out = out.exclude(Exists(taken_back))
    moment = Min("history_date")
    last = Coalesce(Max("history_date", filter=Q(action=issued.again)), moment) if issued.again else moment
    return dict(out.values("id").annotate(moment=last).values_list("id", "moment"))


class LayoutHistory:
    """The audit trail of one layout's versions, used to look up the layout as it was at an earlier time."""

    def __init__(self, code: str) -> None:
        self._entries: list[Any] = list(SheetLayout.history.filter(code=code).order_by("history_id"))
        self._layouts: dict[int, SheetLayout | None] = {}

    def layout(self, day: date, moment: datetime) -> SheetLayout | None:
        """Return the layout version in force on `day` as it was stored at `moment`, or else as it was first stored.

        Return None if there is no such version or it cannot be rendered.
        """
        then = {entry.id: entry for entry in self._entries if entry.history_date <= moment}
        entry = next((one for one in (*then.values(), *self._entries) if SheetLayout.holds_on(one, day)), None)
        if entry is None:
            return None
        if entry.history_id not in self._layouts:
            layout: SheetLayout = entry.instance
            self._layouts[entry.history_id] = layout if try_sample(layout.as_mapping()) is not None else None
        return self._layouts[entry.history_id]
