"""Lets a higher-level app stop a notice from being mailed. A mail may have been queued for days, and be out of date."""

from collections.abc import Callable

_filters: list[Callable[[str], bool]] = []


def register(is_worth_mailing: Callable[[str], bool]) -> None:
    """Register a filter that takes a notice's URL and returns whether to mail the notice.

    It is called before the notice is mailed, alone or in a digest. For a single mail it is also called before queuing.
    """
    _filters.append(is_worth_mailing)


def allow(url: str) -> bool:
    return all(is_worth_mailing(url) for is_worth_mailing in _filters)
