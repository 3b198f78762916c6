"""Logs the writes of a transfer with their previous values, so that they can be reversed exactly."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import Any

from django.apps import apps

from nerima_core.history.write_context import WriteContext
from nerima_core.organization.models import Department
from registry.filing.procedure.undo_effects import UndoBlocked
from registry.filing.procedure.version_writes import Status, rewrite

AGAIN = "元の課に戻すときは、改めて移管を登録してください。"


@dataclass
class UndoLog:
    """Writes rows and logs their previous values as JSON in `entries`, for an undo.

    Implements `organization.reassignment.Transferring`.
    """

    target: Department
    on: date
    write: WriteContext
    entries: list[dict[str, Any]] = field(default_factory=list)

    def change(self, row: Any, **values: Any) -> None:
        """Lock and reload the row, write `values` (by column name) to it, and log the previous values."""
        row = _locked(type(row), row.pk)
        before = {name: getattr(row, name) for name in values}
        _save(row, values, self.write)
        self.created(row, **before)

    def created(self, row: Any, **undone: Any) -> None:
        """Log that an undo must set the values `undone` on the saved `row`."""
        self.entries.append(
            {
                "model": row._meta.label,
                "pk": row.pk,
                "status": getattr(row, "status", None),
                "before": {name: _plain(value) for name, value in undone.items()},
                "after": {name: _plain(getattr(row, name)) for name in undone},
            }
        )


def reverse(entries: Sequence[Mapping[str, Any]], write: WriteContext) -> None:
    """Restore the logged rows' previous values, last write first.

    A text (`CharField`) that was edited since is kept. Raises UndoBlocked if another logged value has changed, or if a
    row with logged text has moved on to another status, except withdrawn.
    """
    for entry in reversed(entries):
        row = _locked(apps.get_model(entry["model"]), entry["pk"])
        after = entry["after"]
        differing = [name for name, value in after.items() if _plain(getattr(row, name)) != value]
        texts = [name for name in after if row._meta.get_field(name).get_internal_type() == "CharField"]
        # A text that somebody has edited is kept. One whose row has moved on to another status must not be rewritten.
        has_gone_on = bool(texts) and getattr(row, "status", None) not in (entry["status"], Status.WITHDRAWN)
        if has_gone_on or set(differing) - set(texts):
            raise UndoBlocked(f"移管の後に、{row._meta.verbose_name}「{row}」が変更されています。{AGAIN}")
        _save(row, {name: value for name, value in entry["before"].items() if name not in differing}, write)


def _locked(model: Any, pk: int) -> Any:
    return model.objects.select_for_update(of=("self",)).get(pk=pk)


def _save(row: Any, values: Mapping[str, Any], write: WriteContext) -> None:
    for name, value in values.items():
        setattr(row, name, row._meta.get_field(name).to_python(value))
    if hasattr(row, "lock"):
        row.lock += 1  # an open edit form must not write the old department's text back
    rewrite(row, write)


def _plain(value: Any) -> Any:
    return value.isoformat() if isinstance(value, date) else value
