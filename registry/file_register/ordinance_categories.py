"""Whether an ordinance defines 条例要配慮個人情報 (法第60条第5項). A higher app keeps that setting."""

from collections.abc import Callable
from datetime import date

_SOURCES: list[Callable[[date], bool]] = []


def register_source(says_none: Callable[[date], bool]) -> None:
    _SOURCES.append(says_none)


def defines_none(day: date) -> bool:
    """Return whether the municipality has said so. Without its word, each new file is asked."""
    return any(says_none(day) for says_none in _SOURCES)
