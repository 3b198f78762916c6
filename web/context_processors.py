"""What every page's frame shows: navigation, today's date, who is signed in."""

from dataclasses import dataclass
from datetime import date
from functools import lru_cache

from django.db import connection
from django.http import HttpRequest
from django.template.loader import render_to_string
from django.utils import timezone
from django.utils.functional import SimpleLazyObject

from organization import modules, rules, saved_lists
from organization.permissions import PUBLISHED
from web import menu_counts
from web.menu import PAGES, current_page, menu_of, query_of
from web.routes import url_of


@dataclass(frozen=True)
class Who:
    """The person signed in, as the top bar shows them."""

    name: str
    department: str
    role: str


@dataclass(frozen=True)
class Shell:
    """The frame of a page."""

    today: date
    who: Who
    nav: str = ""
    may_search: bool = False
    is_read_only: bool = False


def shell(request: HttpRequest) -> dict:
    """`shell`, and `saved` for lists, made only when a template asks; nothing for people who are not signed in.

    Nothing on the published pages either, which must not even ask who looks: they are the same for everybody.
    """
    if request.resolver_match is not None and request.resolver_match.url_name in PUBLISHED:
        return {}
    user = getattr(request, "user", None)
    if user is None or not user.is_authenticated:
        return {}
    return {
        "shell": SimpleLazyObject(lambda: _shell(request)),
        "saved": SimpleLazyObject(lambda: saved_lists.on_page(request)),
    }


def _shell(request: HttpRequest) -> Shell:
    actor = request.user.acting_as()
    who = Who(actor.name, actor.department, actor.role)
    may_search = rules.may(request.user, "search")
    roles = frozenset(request.user.roles_today)
    route = request.resolver_match.url_name or "" if request.resolver_match else ""
    off, count = modules.codes_off(), menu_counts.known(request)
    nav = _navigation(roles, off, current_page(menu_of(roles, off), route), count)
    return Shell(timezone.localdate(), who, nav, may_search, connection.is_read_only)


@lru_cache(maxsize=512)
def _navigation(roles: frozenset[str], off: frozenset[str], current: str, count: int | None) -> str:
    """The menu, rendered once for the same roles, modules, page and count. Without a count, the page fetches it."""

    def links(actions: tuple[str, ...]) -> list[tuple[str, str, bool]]:
        return [
            (page.short or page.label, url_of(page.route or action) + query_of(action, roles), action == current)
            for action in actions
            for page in [PAGES[action]]
        ]

    entries = [(entry, links(entry.pages), links(entry.others)) for entry in menu_of(roles, off)]
    return render_to_string("ui/_nav.html", {"entries": entries, "current": current, "count": count})
