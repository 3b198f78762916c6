"""Shares the location and hours of the public service counter (窓口) between apps, including with lower layers.

An app reads its own setting first, and falls back to this module if that is empty.
"""

from collections.abc import Callable
from datetime import date
from typing import Literal

from nerima_core.common.request_cache import request_cached

Fact = Literal["place", "hours"]
_SOURCES: dict[Fact, list[Callable[[date], str]]] = {"place": [], "hours": []}
# each returns all locations that its app has saved, the current one last
PLACE_TRAILS: list[Callable[[], list[str]]] = []


def places() -> list[str]:
    """Return the locations of the service counter that the apps have ever saved, each app's current one last."""
    return [place for trail in PLACE_TRAILS for place in trail()]


def register(fact: Fact, source: Callable[[date], str]) -> None:
    """Register a function that returns the counter's place or hours on a day, or "". Call this in `AppConfig.ready`."""
    _SOURCES[fact].append(source)


@request_cached
def given(fact: Fact, day: date) -> str:
    """Return the service counter's place or hours on `day` from the first app that has a value, or ""."""
    return next(filter(None, (source(day) for source in _SOURCES[fact])), "")
