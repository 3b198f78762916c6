"""Reads tables as they were at an earlier moment, so that a document of that day needs no stored copy.

with tables_at(moment, [Proposal, Paper], subject=proposal):
    accepted = Proposal.objects.get(pk=proposal.pk)

Each SELECT gets a WITH clause that puts the audit trail's rows under the table's own name. Joins and related managers
therefore see the same moment, which simple-history's `as_of` does not give.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from datetime import datetime

from django.db import connection
from django.db.models import Max, Model

from nerima_core.history.links import Link
from nerima_core.history.models import TrackedModel

IS_READING_PAST: ContextVar[bool] = ContextVar("is_reading_past", default=False)


@contextmanager
def tables_at(moment: datetime, models: Iterable[type[Model]], *, subject: TrackedModel) -> Iterator[None]:
    """Within the block, make queries see these models as they were at a `moment` in the history of `subject`.

    Models without a history, and rows loaded before the block, keep their current values. Never save a row that was
    loaded inside it.
    """
    clauses = {f'"{model._meta.db_table}"': _clause(model) for model in models if hasattr(model, "history")}
    limits = [connection.ops.adapt_datetimefield_value(moment), _last_link(subject, moment)]

    def read(execute: Callable[..., object], sql: str, params: Sequence[object], many: bool, context: object) -> object:
        needed = [clause for table, clause in clauses.items() if table in sql]
        if needed and sql.lstrip("(").startswith("SELECT"):
            sql = f"WITH {', '.join(needed)} {sql}"
            params = [*limits * len(needed), *params]
        return execute(sql, params, many, context)

    with connection.execute_wrapper(read), IS_READING_PAST.set(True):
        yield


def _last_link(subject: TrackedModel, moment: datetime) -> int:
    """Return the sequence number, in the signed audit trail, of the last write to `subject` up to `moment`, or 0.

    Every history row with a lower number also existed at that moment, even if a clock was set back in between.
    """
    entries = type(subject).history.filter(id=subject.pk, history_date__lte=moment)
    links = Link.objects.filter(table=entries.model._meta.db_table, row__in=entries.values("history_id"))
    sequence: int = links.aggregate(last=Max("sequence", default=0))["last"]
    return sequence


def _clause(model: type[Model]) -> str:
    trail = model.history.model._meta  # type: ignore[attr-defined]
    tracked = {field.column for field in trail.concrete_fields}
    columns = ", ".join(
        f'"{field.column}"' if field.column in tracked else f'NULL AS "{field.column}"'
        for field in model._meta.concrete_fields
    )
    # Without the hint, a table that is joined twice is first read whole.
    return f"""
        "{model._meta.db_table}" AS NOT MATERIALIZED (
            SELECT {columns} FROM "{trail.db_table}" entry
            WHERE history_type <> '-' AND history_id = (
                SELECT MAX(earlier.history_id) FROM "{trail.db_table}" earlier
                LEFT JOIN "{Link._meta.db_table}" link
                    ON link."table" = '{trail.db_table}' AND link."row" = earlier.history_id
                WHERE earlier.id = entry.id AND (earlier.history_date <= %s OR link."sequence" <= %s)
            )
        )"""  # noqa: S608  (the names come from the models)
