"""この画面の様式: the layouts that a request has read, whichever view did so."""

from contextlib import AbstractContextManager
from contextvars import ContextVar

from nerima_core.printing.catalog import Layout
from nerima_core.printing.errors import BrokenLayout
from nerima_core.printing.layout_validation import WORDING_ERRORS, faults_of, in_words
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.part_names import name_of

_read: ContextVar[list[SheetLayout] | None] = ContextVar("layouts_in_use", default=None)


def note_read(layout: SheetLayout) -> None:
    """The request has read this version."""
    if (read := _read.get()) is not None and layout not in read:
        read.append(layout)


def refusal_of(layout: Layout) -> BrokenLayout | None:
    """Why this layout cannot be printed; None where it can."""
    problems = in_words(layout, faults_of(layout))
    return BrokenLayout(name_of(layout["code"], layout["title"]), problems[0]) if problems else None


def watch_layouts() -> AbstractContextManager[object]:
    """Note the layouts that are read inside."""
    return _read.set([])


def broken_layout_behind(exception: Exception) -> BrokenLayout | None:
    """Return the refusal of the layout whose stored wording explains `exception`, if one was read."""
    if isinstance(exception, WORDING_ERRORS):
        for layout in _read.get() or ():
            if refusal := refusal_of(layout.as_mapping()):
                return refusal
    return None
