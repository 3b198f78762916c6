"""What every page's frame shows: navigation, today's date, who is signed in."""

from dataclasses import dataclass
from datetime import date

from django.db import connection
from django.http import HttpRequest
from django.utils import timezone
from django.utils.functional import SimpleLazyObject

from nerima_core.organization import features, rules, saved_lists
from nerima_core.organization.permissions import PUBLISHED
from nerima_core.web import menu_counts
from nerima_core.web.navigation import MenuPosition, menu_position_of, rendered_menu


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
    place: MenuPosition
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
    off, count = features.codes_off(), menu_counts.known(request)
    place = menu_position_of(route, roles, off)
    nav = rendered_menu(roles, off, place.current, count)
    return Shell(timezone.localdate(), who, place, nav, may_search, connection.is_read_only)
