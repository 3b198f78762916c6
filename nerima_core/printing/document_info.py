"""The author, date and page numbering of the PDFs that are rendered inside a `using` block.

Some sheets call `pdf.render` themselves, so the caller that knows the author and date sets them around the call.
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
class DocumentInfo:
    """The author and date of a PDF, and whether its pages are numbered if it has several."""

    author: str
    day: date
    numbers_pages: bool = True

    @property
    def created(self) -> str:
        """The PDF's creation time in ISO 8601.

        It is always midnight JST, so that the same input gives the same bytes.
        """
        return f"{self.day.isoformat()}T00:00:00+09:00"


_current: ContextVar[DocumentInfo | None] = ContextVar("imprint", default=None)


def current() -> DocumentInfo:
    """Return the PDF properties set by the innermost `using` block; by default the municipality as
    author, dated today.
    """
    if found := _current.get():
        return found
    ours = municipality.last_read()
    return DocumentInfo(ours.name or ours.office, timezone.localdate())


@contextmanager
def using(**changes: Any) -> Iterator[None]:
    """Override the given `DocumentInfo` fields (author, date, page numbering) for the PDFs rendered
    inside the block.
    """
    with _current.set(replace(current(), **changes)):
        yield
