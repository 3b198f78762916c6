"""Stores who presents an agenda item."""

from collections.abc import Sequence

from councils.agenda.presenters import presenters_of
from councils.models import AgendaItem, Presenter
from nerima_core.history.write_context import Actor


def store_presenters(item: AgendaItem, presenters: Sequence[Presenter], *, actor: Actor, action: str) -> None:
    """Update the agenda item's stored Presenter rows to match `presenters`, which are not modified.

    The caller has checked the permission.
    """
    stored = presenters_of(item)
    for row in stored[len(presenters) :]:
        row.store_as(actor, action=action, is_removed=True)
    for position, wanted in enumerate(presenters):
        row = stored[position] if position < len(stored) else Presenter(item=item)
        if (row.position, row.department_id, row.name) != (position, wanted.department_id, wanted.name):
            row.store_as(actor, action=action, position=position, department=wanted.department, name=wanted.name)
