"""Whether a request has changed a row for good. A refusal may redirect as a success does, and roll its writes back."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar

from django.dispatch import receiver

from nerima_core.common.contexts import set_to
from nerima_core.history import actions
from nerima_core.history.models import TrackedModel
from nerima_core.history.signals import rows_written
from nerima_core.history.writing import current_request_id, current_write


class RequestWrites:
    """The last row that a request wrote, other than to log an access."""

    row: TrackedModel | None = None
    request_id = ""

    def were_kept(self) -> bool:
        if self.row is None:
            return False
        trail = type(self.row).history.filter(**{self.row._meta.pk.attname: self.row.pk})
        return bool(trail.filter(request_id=self.request_id).exists())


_WRITES: ContextVar[RequestWrites | None] = ContextVar("request_writes", default=None)


@contextmanager
def watch_writes() -> Iterator[RequestWrites]:
    writes = RequestWrites()
    with set_to(_WRITES, writes):
        yield writes


@receiver(rows_written)
def _note(rows: Sequence[TrackedModel], **signal: object) -> None:
    writes = _WRITES.get()
    write = current_write()
    if writes is None or (write and actions.effect(write.action) is actions.Effect.LOOK):
        return
    writes.row = rows[-1]
    writes.request_id = current_request_id()
