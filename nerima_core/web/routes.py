"""Helpers that resolve a URL to its route, check access to it, and build links for list columns."""

from collections.abc import Callable
from operator import attrgetter
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from django.urls import ResolverMatch, get_script_prefix, resolve, reverse

from nerima_core.organization import rules
from nerima_core.organization.models import User


class Route(NamedTuple):
    """A URL's path and query string, with the ResolverMatch of the path."""

    path: str
    match: ResolverMatch
    query: str = ""

    @classmethod
    def of(cls, url: str) -> Route:
        """Resolve a URL to a Route. Raises Resolver404."""
        parts = urlsplit(url)
        return cls(parts.path, resolve("/" + parts.path.removeprefix(get_script_prefix())), parts.query)

    @property
    def name(self) -> str:
        """The URL name, which also names the route's permission rule."""
        return self.match.url_name or ""


def may_follow(user: User, url: str) -> bool:
    """Return whether the user's roles allow the page at `url` and its feature is on, for deciding to show a link.

    Row-level permissions are not checked, so no query is needed.
    """
    name = Route.of(url).name
    return name not in rules.RULES or rules.may(user, name)


def link_to(route: str, key: str = "pk") -> Callable[[Any], str]:
    """Return a function for a column's `link`, which reverses `route` with the row's attribute `key` as
    its argument.
    """
    read = attrgetter(key)
    return lambda row: reverse(route, args=[read(row)])
