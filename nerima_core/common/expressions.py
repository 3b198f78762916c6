"""Query expressions that Django lacks."""

from typing import Any

from django.db.models import DateField, Func, IntegerField, QuerySet, Subquery


class FirstDayOfFiscalYear(Func):
    """A database expression for April 1 of the given year.

    Comparing with it is cheaper than `ExtractYear`, which on SQLite calls Python for every row.
    """

    template = "MAKE_DATE(GREATEST(%(expressions)s, 1), 4, 1)"
    output_field = DateField()

    def as_sqlite(self, compiler: Any, connection: Any, **extra: Any) -> Any:
        # SQLite stores a date as ISO text.
        template = "SUBSTR(10000 + MAX(%(expressions)s, 1), 2) || '-04-01'"
        return self.as_sql(compiler, connection, template=f"({template})", **extra)


class YearAfter(Func):
    """A database expression for the same date one year later. February 29 becomes February 28."""

    template = "CAST(%(expressions)s + INTERVAL '1 year' AS date)"
    output_field = DateField()

    def as_sqlite(self, compiler: Any, connection: Any, **extra: Any) -> Any:
        # SQLite would turn February 29 into March 1.
        template = "DATE(REPLACE(%(expressions)s, '-02-29', '-02-28'), '+1 year')"
        return self.as_sql(compiler, connection, template=template, **extra)


class DayBefore(Func):
    """A database expression for the day before a date, such as the last day of a period with an exclusive end."""

    template = "(%(expressions)s - 1)"
    output_field = DateField()

    def as_sqlite(self, compiler: Any, connection: Any, **extra: Any) -> Any:
        # SQLite stores a date as ISO text.
        return self.as_sql(compiler, connection, template="DATE(%(expressions)s, '-1 day')", **extra)


class DayNumber(Func):
    """A database expression for a date as a count of days, so that a difference of dates is an integer."""

    template = "(%(expressions)s - DATE '1970-01-01')"
    output_field = IntegerField()

    def as_sqlite(self, compiler: Any, connection: Any, **extra: Any) -> Any:
        return self.as_sql(compiler, connection, template="CAST(JULIANDAY(%(expressions)s) AS INTEGER)", **extra)


class CountOf(Subquery):
    """The number of rows of a queryset, as a column of another query."""

    template = "(SELECT COUNT(*) FROM (%(subquery)s) AS counted)"
    output_field = IntegerField()

    def __init__(self, rows: QuerySet) -> None:
        super().__init__(rows.order_by().values("pk"))
