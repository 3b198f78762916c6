"""How a step begins: its row is locked and the permission is checked against the row's present state."""

from collections.abc import Sequence

from history.writing import Actor
from organization import rules


def locked(row: rules.Row, actor: Actor, action: str, related: Sequence[str] = ()) -> rules.Row:
    """`row` as it is stored now, locked until the transaction ends. Raises NotPermitted.

    The `related` rows are read with it, and not locked.
    """
    rows = type(row)._default_manager.select_for_update(of=("self",))
    # Without names, select_related would join every foreign key.
    row = (rows.select_related(*related) if related else rows).get(pk=row.pk)
    rules.require(actor, action, row)
    return row
