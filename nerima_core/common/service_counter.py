"""The counter (窓口) for requests: a fact that was typed in one app serves the others, also those below it.

An app reads its own setting first, and asks here where that is empty.
"""

from collections.abc import Callable
from datetime import date
from typing import Literal

from nerima_core.common.request_cache import request_cached

Fact = Literal["place", "hours"]
_SOURCES: dict[Fact, list[Callable[[date], str]]] = {"place": [], "hours": []}
PLACE_TRAILS: list[Callable[[], list[str]]] = []  # each gives all places that its app has saved, the present one last


def places() -> list[str]:
    """Every place that the counter has had, the present one last."""
    return [place for trail in PLACE_TRAILS for place in trail()]


def register(fact: Fact, source: Callable[[date], str]) -> None:
    """Called in `AppConfig.ready`. `source` gives the text for a day, or an empty one."""
    _SOURCES[fact].append(source)


@request_cached
def given(fact: Fact, day: date) -> str:
    """Empty where nobody has typed it."""
    return next(filter(None, (source(day) for source in _SOURCES[fact])), "")
