"""What every page's frame shows: navigation, today's date, who is signed in."""

from dataclasses import dataclass
from datetime import date
from functools import cache

from django.db import connection
from django.http import HttpRequest
from django.utils import timezone
from django.utils.functional import SimpleLazyObject

from organization import rules, saved_lists
from organization.permissions import PUBLISHED, RULES
from web.menu import SECTIONS, Entry, entries_of
from web.routes import url_of


@dataclass(frozen=True)
class Item:
    """One line of the navigation."""

    label: str
    short: str
    url: str
    icon: str
    current: bool
    count: int | None = None  # of what waits there, on a page that has counted it (`request.waiting`)


@dataclass(frozen=True)
class Section:
    """A titled group of lines."""

    title: str
    items: tuple[Item, ...]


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
    nav: tuple[Section, ...] = ()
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
    return Shell(timezone.localdate(), who, _sections(request), may_search, connection.is_read_only)


def _sections(request: HttpRequest) -> tuple[Section, ...]:
    current = entries_of(request.resolver_match.url_name or "") if request.resolver_match else set()
    waiting = getattr(request, "waiting", {})

    def item(entry: Entry) -> Item:
        url = url_of(entry.route or entry.action)
        return Item(entry.label, entry.short, url, entry.icon, entry.action in current, waiting.get(url))

    menu = _menu_of(frozenset(request.user.roles_today))
    return tuple(Section(title, tuple(map(item, entries))) for title, entries in menu)


@cache
def _menu_of(roles: frozenset[str]) -> list[tuple[str, list[Entry]]]:
    """The permission table is code, so the entries of these roles never change."""
    shown = [(title, [one for one in every if roles & RULES[one.action].grants.keys()]) for title, every in SECTIONS]
    return [(title, entries) for title, entries in shown if entries]
