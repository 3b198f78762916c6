"""この画面の様式: the layouts that a request has read and shown, whichever view did so."""

from collections.abc import Callable
from contextvars import ContextVar
from dataclasses import dataclass, field
from datetime import date

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render

from printing.catalog import Layout
from printing.errors import BrokenLayout
from printing.faults import WORDING_ERRORS, faults_of, in_words
from printing.models import SheetLayout
from printing.part_names import name_of


@dataclass
class _Use:
    read: list[SheetLayout] = field(default_factory=list)
    shown: set[str] = field(default_factory=set)


_use: ContextVar[_Use | None] = ContextVar("layouts_in_use", default=None)


def note_read(layout: SheetLayout) -> None:
    """The request has read this version."""
    if (use := _use.get()) is not None and layout not in use.read:
        use.read.append(layout)


def note_shown(code: str) -> None:
    """The request has drawn a sheet in this layout."""
    if (use := _use.get()) is not None:
        use.shown.add(code)


def shown_defaults(today: date) -> list[SheetLayout]:
    """The layouts on this page that are still in use and that the office has not adopted."""
    use = _use.get() or _Use()
    shown = (one for one in use.read if one.code in use.shown and one.adopted_on is None)
    return list({one.code: one for one in shown if one.valid_to is None or today < one.valid_to}.values())


def refusal_of(layout: Layout) -> BrokenLayout | None:
    """Why this layout cannot be printed; None where it can."""
    problems = in_words(layout, faults_of(layout))
    return BrokenLayout(name_of(layout["code"], layout["title"]), problems[0]) if problems else None


class LayoutsInUseMiddleware:
    """Keeps the notes of a request, and answers 409 where a view fails on a stored wording that is wrong."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        token = _use.set(_Use())
        try:
            return self.get_response(request)
        finally:
            _use.reset(token)

    def process_exception(self, request: HttpRequest, exception: Exception) -> HttpResponse | None:
        """The page that names the part; None leaves any other fault to Django."""
        if isinstance(exception, WORDING_ERRORS):
            for layout in (_use.get() or _Use()).read:
                if refusal := refusal_of(layout.as_mapping()):
                    return render(request, "409.html", {"message": str(refusal)}, status=409)
        return None
