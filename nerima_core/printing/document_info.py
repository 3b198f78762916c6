"""奥付: what a PDF says of itself beside its title, for all that is printed inside a `using` block.

Sheets that lay themselves out call `pdf.render` on their own; so whoever knows author and day sets them around it.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from django.utils import timezone

from nerima_core.common import municipality

PROGRAM = "nerima-privacy"  # a PDF's Creator


@dataclass(frozen=True)
class Imprint:
    """Author and day of a PDF, and whether its pages are numbered when it has several."""

    author: str
    day: date
    numbers_pages: bool = True

    @property
    def created(self) -> str:
        """The day's beginning in ISO 8601. No time of day, so that equal input gives equal bytes."""
        return f"{self.day.isoformat()}T00:00:00+09:00"


_current: ContextVar[Imprint | None] = ContextVar("imprint", default=None)


def current() -> Imprint:
    """That of the innermost `using`; outside, the municipality and today."""
    if found := _current.get():
        return found
    ours = municipality.last_read()
    return Imprint(ours.name or ours.office, timezone.localdate())


@contextmanager
def using(**changes: Any) -> Iterator[None]:
    """Inside the block, PDFs have these fields of Imprint."""
    with _current.set(replace(current(), **changes)):
        yield
