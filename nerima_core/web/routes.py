"""Routes and their URLs."""

from collections.abc import Callable
from operator import attrgetter
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from django.urls import ResolverMatch, get_script_prefix, resolve, reverse

from nerima_core.organization import rules
from nerima_core.organization.models import User


class Route(NamedTuple):
    """A page's path and what it resolves to."""

    path: str
    match: ResolverMatch
    query: str = ""

    @classmethod
    def of(cls, url: str) -> Route:
        """Raises Resolver404."""
        parts = urlsplit(url)
        return cls(parts.path, resolve("/" + parts.path.removeprefix(get_script_prefix())), parts.query)

    @property
    def name(self) -> str:
        """Which is also that of its rule."""
        return self.match.url_name or ""


def may_follow(user: User, url: str) -> bool:
    """For a link into another subject: whether the user has its page at all, and its module is on; no query."""
    name = Route.of(url).name
    return name not in rules.RULES or rules.may(user, name)


def link_to(route: str, key: str = "pk") -> Callable[[Any], str]:
    """For a column's `link`: the route whose one argument is the row's attribute `key`."""
    read = attrgetter(key)
    return lambda row: reverse(route, args=[read(row)])
