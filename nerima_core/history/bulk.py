"""Writes many rows of one tracked table, with their history rows, in a few statements. No other bulk write is allowed.

Imports use it, since `save_as` costs two statements and a transaction per row. The guarantees are the same: an actor, a
reason, one history row for each row, all or nothing.
"""

from collections.abc import Sequence
from itertools import batched, groupby
from typing import Any

from django.db import connection, models, transaction
from django.utils import timezone

from nerima_core.history import actions, no_op_saves
from nerima_core.history.chain import await_link
from nerima_core.history.signals import describe, rows_written
from nerima_core.history.write_context import Actor, WriteContext, writing

BATCH = 500  # rows per statement; SQLite allows 32,766 parameters


@transaction.atomic
def create_all_as(rows: Sequence[Any], actor: Actor, *, action: str, reason: str = "") -> None:
    """Bulk-insert new, already validated rows of one model, with their history rows, and set their primary keys.

    Raises ReasonRequired or IntegrityError, in which case nothing is saved.
    """
    if rows:
        write = WriteContext(actor, action, actions.reason_or_label(action, reason))
        with writing(write):
            models.QuerySet(type(rows[0])).bulk_create(rows, batch_size=BATCH)
        _write_history(rows, write, "+")


@transaction.atomic
def save_all_as(rows: Sequence[Any], actor: Actor, *, action: str, reason: str = "") -> None:
    """Bulk-update every field of existing, already validated rows of one model, and write their history rows.

    Raises ReasonRequired or IntegrityError, in which case nothing is saved.
    """
    if rows:
        write = WriteContext(actor, action, actions.reason_or_label(action, reason))
        key = rows[0]._meta.pk.name
        fields = [field.name for field in rows[0]._meta.concrete_fields if not field.primary_key]
        # INSERT … ON CONFLICT, because bulk_update builds a CASE for every field of every row: some fifty times slower.
        with writing(write):
            models.QuerySet(type(rows[0])).bulk_create(
                rows, batch_size=BATCH, update_conflicts=True, unique_fields=[key], update_fields=fields
            )
        _write_history(rows, write, "~")


@transaction.atomic
def delete_all_as(rows: Sequence[models.Model], actor: Actor, *, action: str, reason: str = "") -> None:
    """Delete rows of one model, keeping their last values in the audit trail.

    Use it only for a strike-out (取消し) of rows that were registered by mistake.
    """
    if rows:
        _write_history(rows, WriteContext(actor, action, actions.reason_or_label(action, reason)), "-")
        doomed: models.QuerySet = models.QuerySet(type(rows[0])).filter(pk__in=[row.pk for row in rows])
        doomed._raw_delete(doomed.db)  # `delete` would add history rows of its own


def _write_history(rows: Sequence[Any], write: WriteContext, kind: str) -> None:
    """Write a history row of type `kind` ("+", "~" or "-") for each row, and send `rows_written`.

    A deletion's reason is never encrypted: a strike-out destroys the case key, and nothing else says why the rows are
    gone.
    """
    no_op_saves.release(write.action)
    is_keyed = kind != "-" and write.reason != actions.label(write.action)
    for key, group in groupby(rows, lambda row: row.text_key if is_keyed else None):
        _insert_history_rows(list(group), write, kind, is_keyed=key is not None)
    with writing(write):
        rows_written.send(type(rows[0]), rows=rows)


def _insert_history_rows(rows: Sequence[Any], write: WriteContext, kind: str, *, is_keyed: bool) -> None:
    """Insert a history row for each row with INSERT … SELECT, since the database already has the values."""
    model: Any = rows[0].history.model
    entry = model(history_date=timezone.now(), history_type=kind, history_user_id=write.actor.pk)
    describe(entry, write, rows[0] if is_keyed else None)
    copied = [field.column for field in model.tracked_fields]
    own = [one for one in model._meta.concrete_fields if not one.primary_key and one.column not in copied]
    said = [one.get_db_prep_save(getattr(entry, one.attname), connection) for one in own]
    quoted = ", ".join(f'"{column}"' for column in copied)
    for batch in batched([row.pk for row in rows], BATCH):
        statement = f"""
            INSERT INTO "{model._meta.db_table}" ({quoted}, {", ".join(f'"{one.column}"' for one in own)})
            SELECT {quoted}, {", ".join(["%s"] * len(own))} FROM "{rows[0]._meta.db_table}"
            WHERE "{rows[0]._meta.pk.column}" IN ({", ".join(["%s"] * len(batch))})
            ORDER BY "{rows[0]._meta.pk.column}" RETURNING "{model._meta.pk.column}"
        """  # noqa: S608  names of columns
        with connection.cursor() as cursor:
            cursor.execute(statement, [*said, *batch])
            await_link(model, [key for (key,) in cursor.fetchall()])
