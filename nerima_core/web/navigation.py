"""Renders the main menu, and finds a page's position in it: highlighted item, breadcrumbs and related pages."""

from dataclasses import dataclass
from functools import lru_cache

from django.template.loader import render_to_string
from django.urls import reverse

from nerima_core.web.menu import PAGES, lists_of, query_of
from nerima_core.web.role_menus import allowed_pages, menu_of, parents_of

_WITH_OWN_BUTTON = {"finding_list"}  # its parent page already has a button for it


@dataclass(frozen=True)
class MenuPosition:
    """A page's position in the menu.

    `current` is the action that the menu highlights. `crumb` and `related` are HTML, set only for a top-level page.
    """

    current: str = ""
    crumb: str = ""
    related: str = ""


@lru_cache(maxsize=2048)
def menu_position_of(route: str, roles: frozenset[str], off: frozenset[str] = frozenset()) -> MenuPosition:
    """Return the route's position in the menu of these roles, with the features in `off` switched off.

    A page outside the menu highlights the item from which it is reached.
    """
    parents = parents_of(roles, off)
    lists = [page for page in lists_of(route) if page in allowed_pages(roles, off)]
    if not lists:
        return MenuPosition()
    way = [lists[0]]
    while way[0] in parents:
        way.insert(0, parents[way[0]])
    if route not in PAGES:
        return MenuPosition(way[0])
    children = [page for page, parent in parents.items() if parent == route and page not in _WITH_OWN_BUTTON]

    def rendered(template: str, pages: list[str]) -> str:
        links = [(PAGES[page].label, _url(page, roles)) for page in pages]
        return render_to_string(template, {"links": links, "here": PAGES[route].label}) if links else ""

    return MenuPosition(way[0], rendered("ui/_crumbs.html", way[:-1]), rendered("ui/_related_pages.html", children))


@lru_cache(maxsize=512)
def rendered_menu(roles: frozenset[str], off: frozenset[str], current: str, count: int | None) -> str:
    """Return the main menu's HTML, cached per combination of arguments.

    `count` is the number of the user's to-dos for the badge. If it is None, the page fetches it later.
    """

    def links(pages: tuple[str, ...]) -> list[tuple[str, str, bool]]:
        return [(PAGES[page].short or PAGES[page].label, _url(page, roles), page == current) for page in pages]

    entries = [(entry, links(entry.pages), links(entry.others)) for entry in menu_of(roles, off)]
    return render_to_string("ui/_nav.html", {"entries": entries, "current": current, "count": count})


def _url(page: str, roles: frozenset[str]) -> str:
    return reverse(PAGES[page].route or page) + query_of(page, roles)
