"""Defines a table of the safeguards evidence PDF, and lets other apps register more tables for it."""

from collections.abc import Callable, Iterable, Sequence
from typing import Any, NamedTuple

from nerima_core.common.wareki import format_date
from oversight.safeguards.board.scopes import Scope


class Table(NamedTuple):
    """One table in the PDF that documents the departments' security duties (安全管理措置), such as training.

    A heading that ends in * makes a narrow column.
    """

    title: str
    headings: Sequence[str]
    rows: Iterable[Sequence[Any]]


Source = Callable[[Scope], Iterable[Table]]
EXTRA_SOURCES: list[Source] = []


def register(source: Source) -> None:
    """Register a function that adds tables to the PDF that documents the departments' security duties.

    They follow the built-in tables for each duty. Call it in `AppConfig.ready`.
    """
    if source not in EXTRA_SOURCES:
        EXTRA_SOURCES.append(source)


def day_cell(day: Any) -> str:
    """Format a date in the short style for a table cell, or return "" for None."""
    return format_date(day, "short") if day else ""
