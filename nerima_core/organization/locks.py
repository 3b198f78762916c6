"""How a step begins: its row is locked and the permission is checked against the row's present state."""

from collections.abc import Sequence

from django.db import connection
from django.db.models import Model, QuerySet

from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.models import Department


def lock_rows(rows: QuerySet) -> None:
    """Lock them in the order of their keys. On SQLite the transaction is the lock, so this takes no query."""
    if connection.features.has_select_for_update:
        # Without `no_key`, a transaction that only adds a row that points here would wait too, at its commit.
        list(rows.select_for_update(no_key=True).order_by("pk").values_list("pk"))


def lock_organization() -> None:
    """Let one change of departments or people run at a time, because each is judged by everybody's roles."""
    lock_rows(Department.objects.all())


def lock_parents(row: Model) -> None:
    """Lock what the row's model names in `parents_to_lock`, so that all writers take their locks in one order."""
    if connection.features.has_select_for_update and hasattr(row, "parents_to_lock"):
        lock_rows(row.parents_to_lock())


def lock_and_authorize[Row: Model](row: Row, actor: Actor, action: str, related: Sequence[str] = ()) -> Row:
    """`row` as it is stored now, locked until the transaction ends. Raises NotPermitted.

    The `related` rows are read with it, and not locked.
    """
    lock_parents(row)
    rows = type(row)._default_manager.select_for_update(of=("self",))
    # Without names, select_related would join every foreign key.
    row = (rows.select_related(*related) if related else rows).get(pk=row.pk)
    rules.require(actor, action, row)
    return row
