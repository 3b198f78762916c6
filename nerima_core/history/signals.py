"""What listens to writes: the trail's own columns, filled just before a history row is written, and `rows_written`.

Every history row of the application passes through here, inside the transaction of the write it belongs to, and awaits
its link in the chain (history.chain), which it gets before the commit.
"""

from typing import Any

from django.db.models import Model
from django.dispatch import Signal, receiver
from simple_history.signals import post_create_historical_record, pre_create_historical_record

from nerima_core.history import actions
from nerima_core.history.chain import await_link
from nerima_core.history.encrypted_texts import encrypted
from nerima_core.history.errors import WriteWithoutActor
from nerima_core.history.write_context import WriteContext, current_request_id, current_write

# Sent with `rows` (of one table, `sender`) once they and their history rows are written, inside the transaction of the
# write: what is derived from rows (search documents) is renewed with them or not at all.
rows_written = Signal()


@receiver(pre_create_historical_record)
def fill_trail(sender: Any, history_instance: Any, instance: Model, **kwargs: Any) -> None:
    """Copy actor, action, reason and request id as text onto the history row."""
    write = current_write()
    if write is None:
        raise WriteWithoutActor(f"{sender.__name__}: a history row needs an actor; use save_as")
    describe(history_instance, write, instance)


@receiver(post_create_historical_record)
def link_later(sender: Any, history_instance: Any, **kwargs: Any) -> None:
    """The row is linked with the others of its transaction."""
    await_link(type(history_instance), [history_instance.pk])


def describe(history_instance: Any, write: WriteContext, row: Model | None = None) -> None:
    """Actor, action, reason (under the key of `row`) and request id of `write` onto an unsaved history row."""
    actor = write.actor.acting_as(write.action)
    history_instance.action = write.action
    history_instance.action_label = actions.label(write.action)
    history_instance.actor_name = actor.name
    history_instance.actor_department = actor.department
    history_instance.actor_role = actor.role
    is_typed = write.reason != history_instance.action_label
    history_instance.history_change_reason = encrypted(write.reason, row) if row and is_typed else write.reason
    history_instance.request_id = current_request_id()
