"""A table of the year's evidence, and those that higher apps add to it."""

from collections.abc import Callable, Iterable, Sequence
from typing import Any, NamedTuple

from nerima_core.common.wareki import format_date
from oversight.safeguards.board.scopes import Scope


class Table(NamedTuple):
    """A heading that ends in * makes a narrow column."""

    title: str
    headings: Sequence[str]
    rows: Iterable[Sequence[Any]]


Source = Callable[[Scope], Iterable[Table]]
FURTHER: list[Source] = []


def register(source: Source) -> None:
    """Its tables follow those of the duties; called in `AppConfig.ready`."""
    if source not in FURTHER:
        FURTHER.append(source)


def day_cell(day: Any) -> str:
    """Empty for none."""
    return format_date(day, "short") if day else ""
