"""The desk's only write of its own."""

from collections.abc import Mapping

from disclosures.models import ExecutionPolicy
from history.writing import Actor
from organization import rules


def remember_settings(values: Mapping[str, object], *, actor: Actor) -> None:
    """Store what a letter was the first to need, by the fields of ExecutionPolicy. Raises ValidationError."""
    rules.require_action(actor, "edit_reference")
    policy = ExecutionPolicy.objects.first() or ExecutionPolicy()
    policy.store_as(actor, action="edit_reference", reason="決定通知書への入力による", **values)
