"""Tracks the layouts that the current HTTP request has read, so that an exception can be traced to a broken one."""

from contextlib import AbstractContextManager
from contextvars import ContextVar

from nerima_core.printing.catalog import Layout
from nerima_core.printing.errors import BrokenLayout
from nerima_core.printing.layout_validation import WORDING_ERRORS, in_words, layout_errors
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.part_names import name_of

_read: ContextVar[list[SheetLayout] | None] = ContextVar("layouts_in_use", default=None)


def note_read(layout: SheetLayout) -> None:
    """Record that the current request has read this layout version."""
    if (read := _read.get()) is not None and layout not in read:
        read.append(layout)


def broken_layout_error(layout: Layout) -> BrokenLayout | None:
    """Return a BrokenLayout exception for the layout's first error, or None if the layout can be printed."""
    problems = in_words(layout, layout_errors(layout))
    return BrokenLayout(name_of(layout["code"], layout["title"]), problems[0]) if problems else None


def watch_layouts() -> AbstractContextManager[object]:
    """Return a context manager that records which layouts are read inside it."""
    return _read.set([])


def broken_layout_behind(exception: Exception) -> BrokenLayout | None:
    """Return a BrokenLayout if an invalid layout that this request read can explain `exception`, otherwise None."""
    if isinstance(exception, WORDING_ERRORS):
        for layout in _read.get() or ():
            if refusal := broken_layout_error(layout.as_mapping()):
                return refusal
    return None
