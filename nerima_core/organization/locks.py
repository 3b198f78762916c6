"""Row locks for services: a step locks its row, then checks the permission against the row's current state."""

from collections.abc import Sequence

from django.db import connection
from django.db.models import Model, QuerySet

from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.models import Department


def lock_rows(rows: QuerySet) -> None:
    """Lock the rows in primary key order. On SQLite the transaction is the lock, so this takes no query."""
    if connection.features.has_select_for_update:
        # Without `no_key`, a transaction that only inserts a row referring to these would block too, at its commit.
        list(rows.select_for_update(no_key=True).order_by("pk").values_list("pk"))


def lock_organization() -> None:
    """Lock all departments, so that only one change to departments or staff runs at a time.

    Each such change is validated against everybody's roles.
    """
    lock_rows(Department.objects.all())


def lock_parents(row: Model) -> None:
    """Lock the rows that `row.parents_to_lock()` returns, if it exists, so that all writers lock in the same order."""
    if connection.features.has_select_for_update and hasattr(row, "parents_to_lock"):
        lock_rows(row.parents_to_lock())


def lock_and_authorize[Row: Model](row: Row, actor: Actor, action: str, related: Sequence[str] = ()) -> Row:
    """Reload and lock the row, check that `actor` may do `action` on it, and return it. Raises NotPermitted.

    The lock lasts until the transaction ends. The `related` rows are loaded with it, but not locked.
    """
    lock_parents(row)
    rows = type(row)._default_manager.select_for_update(of=("self",))
    # Without names, select_related would join every foreign key.
    row = (rows.select_related(*related) if related else rows).get(pk=row.pk)
    rules.require(actor, action, row)
    return row
