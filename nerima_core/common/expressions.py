"""Query expressions that Django lacks."""

from typing import Any

from django.db.models import DateField, Func, IntegerField, QuerySet, Subquery


class FirstDayOfFiscalYear(Func):
    """1 April of a year. Comparing with it is cheap: on SQLite, `ExtractYear` calls Python for every row."""

    template = "MAKE_DATE(GREATEST(%(expressions)s, 1), 4, 1)"
    output_field = DateField()

    def as_sqlite(self, compiler: Any, connection: Any, **extra: Any) -> Any:
        """SQLite keeps a date as ISO text."""
        template = "SUBSTR(10000 + MAX(%(expressions)s, 1), 2) || '-04-01'"
        return self.as_sql(compiler, connection, template=f"({template})", **extra)


class YearAfter(Func):
    """The same day a year later; 28 February for a leap day."""

    template = "CAST(%(expressions)s + INTERVAL '1 year' AS date)"
    output_field = DateField()

    def as_sqlite(self, compiler: Any, connection: Any, **extra: Any) -> Any:
        """SQLite would go on to 1 March."""
        template = "DATE(REPLACE(%(expressions)s, '-02-29', '-02-28'), '+1 year')"
        return self.as_sql(compiler, connection, template=template, **extra)


class DayBefore(Func):
    """The last day of a half-open period."""

    template = "(%(expressions)s - 1)"
    output_field = DateField()

    def as_sqlite(self, compiler: Any, connection: Any, **extra: Any) -> Any:
        """SQLite keeps a date as ISO text."""
        return self.as_sql(compiler, connection, template="DATE(%(expressions)s, '-1 day')", **extra)


class CountOf(Subquery):
    """The number of rows of a queryset, as a column of another query."""

    template = "(SELECT COUNT(*) FROM (%(subquery)s) AS counted)"
    output_field = IntegerField()

    def __init__(self, rows: QuerySet) -> None:
        super().__init__(rows.order_by().values("pk"))
