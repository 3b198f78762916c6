"""The column for the end of a setting's period."""

from django.db.models import Model

from common.expressions import DayBefore
from common.last_days import STORED, last_day, last_day_label
from web.columns import DATE, Column, Kind


def last_day_column(model: type[Model]) -> Column:
    """The page shows the last day. A file keeps its released heading, and under it the day after."""
    return Column(
        last_day_label(model),
        lambda row: last_day(row.valid_to),
        DATE,
        expression=DayBefore(STORED),
        kind=Kind.DATE,
        export_label=str(model._meta.get_field(STORED).verbose_name),  # type: ignore[union-attr]
        export_value=STORED,
    )
