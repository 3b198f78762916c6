"""What every page's frame shows: navigation, today's date, who is signed in."""

from dataclasses import dataclass
from datetime import date

from django.db import connection
from django.http import HttpRequest
from django.utils import timezone
from django.utils.functional import SimpleLazyObject

from organization import rules, saved_lists
from organization.permissions import PUBLISHED
from web import menu_counts
from web.menu import PAGES, Entry, current_page, menu_of, query_of
from web.routes import url_of


@dataclass(frozen=True)
class Item:
    """One line of the navigation, or one tab under it."""

    label: str
    short: str
    url: str
    icon: str
    current: bool
    count: int | None = None  # of what waits there, where that is known (`web.menu_counts`)
    pages: str = ""  # the lists whose counts it shows, separated by spaces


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
    tabs: tuple[Item, ...] = ()
    counts_url: str = ""  # where a page that has not counted gets the counts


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
    counts = menu_counts.known(request)
    nav, tabs = _navigation(request, counts or {})
    counts_url = url_of("menu_counts") if counts is None else ""
    return Shell(timezone.localdate(), who, nav, may_search, connection.is_read_only, tabs, counts_url)


def _navigation(request: HttpRequest, waiting: dict[str, int]) -> tuple[tuple[Section, ...], tuple[Item, ...]]:
    """The menu, and the tabs of its current entry. Only the lists themselves have tabs: a case has its own."""
    roles = frozenset(request.user.roles_today)
    menu = menu_of(roles)
    route = request.resolver_match.url_name or "" if request.resolver_match else ""
    current = current_page(menu, route)

    def item(entry: Entry) -> Item:
        pages = entry.pages
        url, count = url_of(PAGES[pages[0]].route or pages[0]), sum(waiting.get(page, 0) for page in pages)
        url += query_of(pages[0], roles)
        return Item(entry.label, entry.short, url, entry.icon, current in pages, count, " ".join(pages))

    beside = next((entry.pages for _, entries in menu for entry in entries if route in entry.pages), ())
    tabs = tuple(item(Entry("", (page,), PAGES[page].label)) for page in beside) if len(beside) > 1 else ()
    return tuple(Section(title, tuple(map(item, entries))) for title, entries in menu), tabs
