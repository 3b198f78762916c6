"""Keeps a save that changes nothing out of the audit trail (変更のない保存).

Within a request, `save_as` defers an edit that equals the stored row. If the request then changes any other row, such
as one of that row's lines, the edit is written after all, because its `lock` must count the change.
`organization.permissions.save_only_actions` declares which actions are such edits; any other action always writes a
history row.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from typing import NamedTuple

from django.db import models

from nerima_core.common.text import looks_same
from nerima_core.history import actions
from nerima_core.history.actions import Effect
from nerima_core.history.write_context import WriteContext


class SkippedSave(NamedTuple):
    """A save that was put off because it changed nothing, and the `lock` counter that it would have stored."""

    row: models.Model
    lock: int
    write: WriteContext


@dataclass
class Saves:
    """The state of one request's saves: whether any changed a row, and the no-op saves that are deferred."""

    has_changed: bool = False
    held: list[SkippedSave] = field(default_factory=list)


_saves: ContextVar[Saves | None] = ContextVar("history_saves", default=None)


@contextmanager
def watching() -> Iterator[None]:
    """Within the block, normally one HTTP request, put off saves that change nothing until a real change is saved.

    Saves still put off at its end are dropped, so they stay out of the audit trail.
    """
    with _saves.set(Saves()):
        yield


def defer_if_unchanged(row: models.Model, write: WriteContext) -> bool:
    """Defer the save and return True if it is a plain edit that changes nothing, in a request that has changed nothing.

    A deferred row's `lock` is reset to the stored value.
    """
    saves = _saves.get()
    if saves is None or saves.has_changed or row._state.adding or actions.effect(write.action) is not Effect.SAVE:
        return False
    stored = type(row)._base_manager.filter(pk=row.pk).first()
    names = [column.attname for column in row._meta.concrete_fields if column.name != "lock"]
    if stored is None or not all(looks_same(getattr(row, name), getattr(stored, name)) for name in names):
        return False
    saves.held.append(SkippedSave(row, getattr(row, "lock", 0), write))
    _set_lock(row, getattr(stored, "lock", 0))
    return True


def unchanged_rows() -> list[models.Model]:
    """Return the rows whose saves this request deferred because they changed nothing; `[]` once it has
    changed any row.
    """
    saves = _saves.get()
    return [one.row for one in saves.held] if saves else []


def release(action: str, changing: models.Model | None = None) -> None:
    """Write the request's deferred no-op saves, with their `lock` incremented, because a real change is being saved.

    `changing` is the row being saved, or None for a bulk write. An action that only logs a read releases nothing.
    """
    if (saves := _saves.get()) is None or actions.effect(action) is Effect.LOOK:
        return
    held, saves.held, saves.has_changed = saves.held, [], True
    for row, lock, write in held:
        _set_lock(row, max(lock, getattr(row, "lock", 0)))
        if row == changing:
            _set_lock(changing, max(lock, getattr(changing, "lock", 0)))
        elif stored := type(row)._base_manager.select_for_update(of=("self",)).filter(pk=row.pk).first():
            _set_lock(stored, max(lock, getattr(stored, "lock", 0)))
            reason = "" if isinstance(write.reason, actions.DefaultReason) else write.reason
            stored.save_as(write.actor, action=write.action, reason=reason)  # type: ignore[attr-defined]


def _set_lock(row: models.Model, lock: int) -> None:
    if any(column.name == "lock" for column in row._meta.concrete_fields):
        row.lock = lock  # type: ignore[attr-defined]
