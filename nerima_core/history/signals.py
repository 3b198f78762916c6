"""Signal receivers that fill in each new history row and queue it for the audit chain, and the signal `rows_written`.

They run inside the transaction of the write. A history row gets its link in the chain (`history.chain`) before the
commit.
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

# Sent with `rows` (all of the model `sender`) after they and their history rows are written, inside the same
# transaction. So derived data, such as search documents, is updated with them or not at all.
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
    """Queue the new history row to be added to the audit chain before its transaction commits."""
    await_link(type(history_instance), [history_instance.pk])


def describe(history_instance: Any, write: WriteContext, row: Model | None = None) -> None:
    """Copy the write's actor, action and reason, and the request id, onto an unsaved history row.

    A reason that the user entered is encrypted if `row` has a `text_key` that has not been erased.
    """
    actor = write.actor.acting_as(write.action)
    history_instance.action = write.action
    history_instance.action_label = actions.label(write.action)
    history_instance.actor_name = actor.name
    history_instance.actor_department = actor.department
    history_instance.actor_role = actor.role
    is_typed = write.reason != history_instance.action_label
    history_instance.history_change_reason = encrypted(write.reason, row) if row and is_typed else write.reason
    history_instance.request_id = current_request_id()
