"""Lets a higher app keep a notice out of the mail. A mail may have waited for days, and be untrue by then."""

from collections.abc import Callable

_filters: list[Callable[[str], bool]] = []


def register(is_worth_mailing: Callable[[str], bool]) -> None:
    """Have the function asked with each notice's URL, before its mail is queued and again before it is sent."""
    _filters.append(is_worth_mailing)


def allow(url: str) -> bool:
    return all(is_worth_mailing(url) for is_worth_mailing in _filters)
