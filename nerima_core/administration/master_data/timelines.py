"""The rows of one dated setting, in the order of their periods."""

from copy import copy
from datetime import date
from typing import TYPE_CHECKING

from django.db.models import F, Max, QuerySet

from nerima_core.administration.master_data.registry import Master
from nerima_core.history.models import TrackedModel
from nerima_core.history.periods import in_force

if TYPE_CHECKING:

    class DatedRow(TrackedModel):
        valid_from: date | None
        valid_to: date | None

        class Meta:
            abstract = True

else:
    DatedRow = TrackedModel


def rows_of(master: Master, row: DatedRow) -> QuerySet:
    """Return all periods of the dated setting that `row` belongs to, in chronological order.

    `master.series` names the fields that these rows share. If it is None, the result contains only `row`.
    """
    rows: QuerySet = master.model.objects.order_by(F("valid_from").asc(nulls_first=True), "pk")
    if master.series is None:
        return rows.filter(pk=row.pk)
    return rows.filter(**{name: row.serializable_value(name) for name in master.series})


def current_row(master: Master, today: date) -> DatedRow | None:
    """Return the row that a change of the setting starts from, or None if the user must choose one.

    For a table that is a single setting with no row in force, return an unsaved row with the initial values.
    """
    rows: list[DatedRow] = list(master.model.objects.as_of(today))
    if master.is_one_setting and not rows:
        rows = [master.model(**master.initial())]
    if master.is_one_setting or len(rows) == 1:
        return rows[-1]
    return None


class Timeline:
    """All periods of the dated setting that the row `shown` belongs to, in chronological order."""

    def __init__(self, master: Master, shown: DatedRow) -> None:
        self.master = master
        self.shown = shown
        self.rows: list[DatedRow] = list(rows_of(master, shown))

    def lock(self) -> int:
        """Return an optimistic lock number that increases with each write to any of the setting's periods."""
        trail = self.master.model.history.filter(id__in=[row.pk for row in self.rows])
        return int(trail.aggregate(last=Max("history_id", default=0))["last"])

    def row_on(self, day: date) -> DatedRow | None:
        """Return the row in force on `day`, or None. If periods overlap, the one that began last wins."""
        return next((row for row in reversed(self.rows) if in_force(row, day)), None)

    def rows_after(self, day: date) -> list[DatedRow]:
        return [row for row in self.rows if row.valid_from and row.valid_from > day]

    def rest_from(self, day: date) -> DatedRow:
        """Return a copy of the row in force on `day`, with its period starting on `day`.

        If no row is in force then, return a new row that lasts until the next period.
        """
        if current := self.row_on(day):
            rest = copy(current)
        else:
            rest = unsaved_copy(self.shown)
            rest.valid_to = next((row.valid_from for row in self.rows_after(day)), None)
        rest.valid_from = day
        return rest


def unsaved_copy(row: DatedRow) -> DatedRow:
    """Return an unsaved copy of the row, without its primary key."""
    fields = [field for field in row._meta.concrete_fields if not field.primary_key]
    return type(row)(**{field.attname: getattr(row, field.attname) for field in fields})
