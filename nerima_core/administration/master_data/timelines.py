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
    """Return the rows that precede and follow `row`, with `row` itself."""
    rows: QuerySet = master.model.objects.order_by(F("valid_from").asc(nulls_first=True), "pk")
    if master.series is None:
        return rows.filter(pk=row.pk)
    return rows.filter(**{name: row.serializable_value(name) for name in master.series})


def present_row(master: Master, today: date) -> DatedRow | None:
    """Return the row that a change starts from, unsaved if none is in force. None means that the user must choose."""
    rows: list[DatedRow] = list(master.model.objects.as_of(today))
    if master.is_one_setting and not rows:
        rows = [master.model(**master.initial())]
    if master.is_one_setting or len(rows) == 1:
        return rows[-1]
    return None


class Timeline:
    """Holds the periods of the setting that `shown` belongs to."""

    def __init__(self, master: Master, shown: DatedRow) -> None:
        self.master = master
        self.shown = shown
        self.rows: list[DatedRow] = list(rows_of(master, shown))

    def lock(self) -> int:
        """Return a number that rises with each write to any of the periods."""
        trail = self.master.model.history.filter(id__in=[row.pk for row in self.rows])
        return int(trail.aggregate(last=Max("history_id", default=0))["last"])

    def row_on(self, day: date) -> DatedRow | None:
        """Where a table allows periods to overlap, the last to begin holds."""
        return next((row for row in reversed(self.rows) if in_force(row, day)), None)

    def rows_after(self, day: date) -> list[DatedRow]:
        return [row for row in self.rows if row.valid_from and row.valid_from > day]

    def rest_from(self, day: date) -> DatedRow:
        """Return a copy of the row in force that begins on `day`, or a new row that fills the gap there."""
        if current := self.row_on(day):
            rest = copy(current)
        else:
            rest = as_new(self.shown)
            rest.valid_to = next((row.valid_from for row in self.rows_after(day)), None)
        rest.valid_from = day
        return rest


def as_new(row: DatedRow) -> DatedRow:
    """Return an unsaved row with the same values."""
    fields = [field for field in row._meta.concrete_fields if not field.primary_key]
    return type(row)(**{field.attname: getattr(row, field.attname) for field in fields})
