"""Whether an ordinance defines sensitive information of its own (条例要配慮個人情報, 法第60条第5項).

A higher app stores that setting.
"""

from collections.abc import Callable
from datetime import date

_SOURCES: list[Callable[[date], bool]] = []


def register_source(says_none: Callable[[date], bool]) -> None:
    _SOURCES.append(says_none)


def defines_none(day: date) -> bool:
    """Return whether the municipality has stated that, on `day`, no ordinance defines its own sensitive information.

    Unless it has, the question must be answered for each new file.
    """
    return any(says_none(day) for says_none in _SOURCES)
