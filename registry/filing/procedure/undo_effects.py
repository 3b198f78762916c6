"""Lets other apps add side effects and obstacles to an undo.

The undo's page lists them, and its service applies them.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from django.db.models import Model

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import WriteContext


class UndoBlocked(DomainError):
    """Raised when a step cannot be undone (取消し不可). The message says what prevents it, and what to do first."""


@dataclass(frozen=True)
class Effect:
    """One effect of an undo: a sentence for the user, and the write that it describes.

    An effect without `apply` is an obstacle that forbids the undo.
    """

    text: str
    apply: Callable[[WriteContext], object] | None = None
    rows: Sequence[Model] = ()  # the rows that it restores, so that the page does not list them as remaining

    @property
    def is_obstacle(self) -> bool:
        """Whether this effect forbids the undo."""
        return self.apply is None


Source = Callable[[Any], Iterable[Effect]]
_SOURCES: dict[str, list[Source]] = defaultdict(list)


def register(action: str, source: Source) -> None:
    """Register `source`, a function that returns the side effects and obstacles of the undo `action` for a version.

    Call it in `AppConfig.ready`.
    """
    if source not in _SOURCES[action]:
        _SOURCES[action].append(source)


def of(action: str, version: Any) -> list[Effect]:
    """Return the side effects and obstacles that the apps have registered for running the undo `action`
    on `version`.
    """
    return [effect for source in _SOURCES[action] for effect in source(version)]


def apply(effects: Sequence[Effect], write: WriteContext) -> None:
    """Apply the effects in order. Raises UndoBlocked, before any write, if one of them is an obstacle."""
    if obstacles := [effect.text for effect in effects if effect.is_obstacle]:
        raise UndoBlocked("".join(obstacles))
    for effect in effects:
        if effect.apply is not None:
            effect.apply(write)


def named(rows: Iterable[object], shown: int = 3) -> str:
    """Return the first `shown` distinct rows in quotation marks and a count of the rest, as in
    「A」「B」「C」ほか2件.
    """
    names = [f"「{row}」" for row in dict.fromkeys(rows)]
    return "".join(names[:shown]) + (f"ほか{len(names) - shown:,}件" if len(names) > shown else "")
