"""離席: when a session ends by itself, and who it was who sat there.

The last request of a person is noted in a signed cookie of their browser, not in the database: so reading a page writes
nothing, which matters while SQLite's one writer is busy. A browser that hides the cookie is measured by when it signed
in.
"""

from time import time

from allauth.account.adapter import get_adapter
from django.conf import settings
from django.core import signing
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse

SALT = "signin.visits"
KEPT_DAYS = 7  # after a long weekend the browser still knows whose typing it holds
NOTED_EVERY = 60  # seconds: a minute more or less does not matter
BEGUN = "signed_in"  # in the session: when, from which address, with which program


def address(request: HttpRequest) -> str:
    """Where a request comes from, behind as many proxies as the setting PROXIES says; empty when nothing tells."""
    try:
        return get_adapter().get_client_ip(request)
    except PermissionDenied:
        return ""


def begin(request: HttpRequest) -> None:
    """Note in the session that somebody has signed in now."""
    request.session[BEGUN] = [int(time()), address(request), request.META.get("HTTP_USER_AGENT", "")[:200]]


def seconds_since_sign_in(request: HttpRequest) -> float:
    """How long the session is old."""
    return time() - request.session.get(BEGUN, [0])[0]


def interval_number(seconds: int) -> int:
    """Give a number that changes every `seconds`, on the clock by which sessions age."""
    return int(time() // seconds)


def is_over(request: HttpRequest) -> bool:
    """Whether the person who is signed in was away too long, or signed in too long ago."""
    since_sign_in = seconds_since_sign_in(request)
    person, at = _read(request)
    since_visit = time() - at if person == request.user.pk else since_sign_in
    return (
        min(since_sign_in, since_visit) > settings.SESSION_IDLE_SECONDS or since_sign_in > settings.SESSION_COOKIE_AGE
    )


def last_person(request: HttpRequest) -> int | None:
    """The number of who worked in this browser last, signed in still or not; None for a browser that is new here."""
    return _read(request)[0]


def note(request: HttpRequest, response: HttpResponse) -> None:
    """Have the browser remember that the person was here now."""
    person, at = _read(request)
    if person == request.user.pk and time() - at < NOTED_EVERY:
        return
    response.set_cookie(
        settings.VISIT_COOKIE_NAME,
        signing.dumps([request.user.pk, int(time())], salt=SALT),
        max_age=KEPT_DAYS * 24 * 60 * 60,
        secure=settings.SESSION_COOKIE_SECURE,
        httponly=True,
        samesite="Lax",
    )


def _read(request: HttpRequest) -> tuple[int | None, int]:
    try:
        person, at = signing.loads(
            request.COOKIES.get(settings.VISIT_COOKIE_NAME, ""), salt=SALT, max_age=KEPT_DAYS * 24 * 60 * 60
        )
    except signing.BadSignature:
        return None, 0
    return person, at
