"""Records which rows a request has written. A failed request may redirect like a successful one, yet be rolled back."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field

from django.dispatch import receiver

from nerima_core.history import actions
from nerima_core.history.models import TrackedModel
from nerima_core.history.signals import rows_written
from nerima_core.history.write_context import current_request_id, current_write


@dataclass
class RequestWrites:
    """The rows that a request has written, in order, and the actions that wrote them. Logged reads do not count."""

    rows: list[TrackedModel] = field(default_factory=list)
    actions: set[str] = field(default_factory=set)
    request_id: str = ""

    def were_kept(self) -> bool:
        """Return whether the request wrote rows and its last write is in the audit trail, so was not rolled back."""
        if not self.rows:
            return False
        row = self.rows[-1]
        trail = type(row).history.filter(**{row._meta.pk.attname: row.pk})
        return bool(trail.filter(request_id=self.request_id).exists())


_WRITES: ContextVar[RequestWrites | None] = ContextVar("request_writes", default=None)


@contextmanager
def watch_writes() -> Iterator[RequestWrites]:
    writes = RequestWrites()
    with _WRITES.set(writes):
        yield writes


@receiver(rows_written)
def _note(rows: Sequence[TrackedModel], **signal: object) -> None:
    writes = _WRITES.get()
    write = current_write()
    # scheduled changes that fall due are written without a request id, as by the worker
    if writes is None or not current_request_id():
        return
    if write and actions.effect(write.action) is actions.Effect.LOOK:
        return
    writes.rows += rows
    writes.request_id = current_request_id()
    if write:
        writes.actions.add(write.action)
