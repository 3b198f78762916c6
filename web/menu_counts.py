"""The menu's counts, kept in a signed cookie: a page that has them neither counts nor fetches them.

They may be a minute old; the user's own write outdates them, unless it calls `keep`.
A cookie needs no query, and holds on every host.
"""

import secrets
from collections.abc import Callable

from django.conf import settings
from django.core import signing
from django.http import HttpRequest, HttpResponse
from django.utils import timezone

MAX_AGE = 60  # seconds
_ATTRIBUTE, _KEEPS = "menu_counts", "keeps_menu_counts"


def remember(request: HttpRequest, counts: dict[str, int]) -> None:
    """Show `counts` on this page, and on those of the next minute."""
    setattr(request, _ATTRIBUTE, counts)


def keep(request: HttpRequest) -> None:
    """Spare the counts at this write: an interview saves every few seconds, and counting costs more than its page."""
    setattr(request, _KEEPS, True)


def known(request: HttpRequest) -> dict[str, int] | None:
    """The counts that this request or a recent one has remembered; None where the page has to fetch them."""
    if (counts := getattr(request, _ATTRIBUTE, None)) is not None or _may_write(request):
        return counts
    try:
        return signing.loads(request.COOKIES.get(settings.COUNTS_COOKIE_NAME, ""), salt=_salt(request), max_age=MAX_AGE)
    except signing.BadSignature:
        return None


class MenuCountsMiddleware:
    """Stores remembered counts, and outdates them with each request that may write."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        response = self.get_response(request)
        if is_step(request):
            # Deleting the counts would not do: a response that was counted before the write may arrive after it.
            _set(response, settings.WRITE_COOKIE_NAME, secrets.token_urlsafe(6))
        elif (counts := getattr(request, _ATTRIBUTE, None)) is not None:
            _set(response, settings.COUNTS_COOKIE_NAME, signing.dumps(counts, salt=_salt(request)))
        return response


def is_step(request: HttpRequest) -> bool:
    """Whether the request may have changed the user's tasks."""
    return _may_write(request) and getattr(request, "is_visit", False) and not hasattr(request, _KEEPS)


def _may_write(request: HttpRequest) -> bool:
    return request.method not in {"GET", "HEAD"}


def _salt(request: HttpRequest) -> str:
    """Counts hold for one user with the same role assignments, on one day, until that browser's next write."""
    assignments = [one.pk for one in getattr(request.user, "assignments_today", [])]
    last_write = request.COOKIES.get(settings.WRITE_COOKIE_NAME, "")
    return f"web.menu_counts {request.user.pk} {assignments} {timezone.localdate()} {last_write}"


def _set(response: HttpResponse, name: str, value: str) -> None:
    response.set_cookie(name, value, secure=settings.SESSION_COOKIE_SECURE, httponly=True, samesite="Lax")
