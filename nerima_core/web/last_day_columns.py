"""The list column that shows the last day on which a setting is in force."""

from django.db.models import Model

from nerima_core.common.inclusive_end_dates import STORED, last_day, last_day_label
from nerima_core.web.columns import DATE, Column, ColumnKind


def last_day_column(model: type[Model]) -> Column:
    """Return a list column that shows a row's last day in force, which is the day before `valid_to`.

    Exports and filters use the stored `valid_to` instead, and exports keep that field's heading.
    """
    return Column(
        last_day_label(model),
        lambda row: last_day(row.valid_to),
        DATE,
        expression=STORED,
        expression_label=f"{last_day_label(model)}の翌日",
        kind=ColumnKind.DATE,
        export_label=str(model._meta.get_field(STORED).verbose_name),  # type: ignore[union-attr]
        export_value=STORED,
    )
