"""What an undo does to the rows of other apps, or why they forbid it. Its page lists it, its service applies it."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from django.db.models import Model

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import WriteContext


class UndoBlocked(DomainError):
    """取消し不可: something stands on the step. The message says what, and what to do first."""


@dataclass(frozen=True)
class Effect:
    """One sentence for the user, and the write that it announces; without `apply` it is an obstacle."""

    text: str
    apply: Callable[[WriteContext], object] | None = None
    rows: Sequence[Model] = ()  # those that it takes back, so that the page does not list them as remaining

    @property
    def is_obstacle(self) -> bool:
        """Whether it forbids the undo."""
        return self.apply is None


Source = Callable[[Any], Iterable[Effect]]
_SOURCES: dict[str, list[Source]] = defaultdict(list)


def register(action: str, source: Source) -> None:
    """Let `source(version)` add to the undo `action`; called in `AppConfig.ready`."""
    if source not in _SOURCES[action]:
        _SOURCES[action].append(source)


def of(action: str, version: Any) -> list[Effect]:
    """Those of all apps."""
    return [effect for source in _SOURCES[action] for effect in source(version)]


def apply(effects: Sequence[Effect], write: WriteContext) -> None:
    """All of them in their order. Raises BuiltUpon, before any write, where there is an obstacle."""
    if obstacles := [effect.text for effect in effects if effect.is_obstacle]:
        raise UndoBlocked("".join(obstacles))
    for effect in effects:
        if effect.apply is not None:
            effect.apply(write)


def named(rows: Iterable[object], shown: int = 3) -> str:
    """「A」「B」「C」ほか2件."""
    names = [f"「{row}」" for row in dict.fromkeys(rows)]
    return "".join(names[:shown]) + (f"ほか{len(names) - shown:,}件" if len(names) > shown else "")
