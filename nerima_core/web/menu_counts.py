"""The menu's count of tasks, kept in a signed cookie: a page that has it neither counts nor fetches it.

It is what the user's last home found, less the tasks on whose pages they have taken a step since. It may be half an
hour old. A cookie needs no query, and holds on every host.
"""

import time
from collections.abc import Iterable
from typing import NamedTuple
from urllib.parse import urlsplit
from zlib import crc32

from django.conf import settings
from django.core import signing
from django.http import HttpRequest, HttpResponse
from django.utils import timezone

from nerima_core.history.request_writes import RequestWrites
from nerima_core.organization.permissions import RULES
from nerima_core.organization.permissions.grants import EDITS

MAX_AGE = 30 * 60  # seconds
_MOST_TASKS = 50  # a cookie has little room
_ATTRIBUTE, _KEEPS = "menu_counts", "keeps_menu_counts"
_SETTLES = "settles_a_task"


class _Count(NamedTuple):
    total: int
    counted_at: int
    pages: list[list[int]]  # of each task, the checksums of its case's path and its form's


def remember(request: HttpRequest, total: int, urls: Iterable[Iterable[str]]) -> None:
    """Show `total` on this page and the following ones. `urls`: of each task, where it is settled."""
    pages = [[_checksum(url) for url in its if url] for its in urls]
    setattr(request, _ATTRIBUTE, _Count(total, int(time.time()), pages[:_MOST_TASKS]))


def keep(request: HttpRequest) -> None:
    """This write settles no task, as when an interview saves an answer."""
    setattr(request, _KEEPS, True)


def settle(request: HttpRequest) -> None:
    """This write is a step although its route otherwise only edits, as when a review's page returns a filing."""
    setattr(request, _SETTLES, True)


def known(request: HttpRequest) -> int | None:
    """The count that this request or a recent one has remembered; None where the page has to fetch it."""
    count = getattr(request, _ATTRIBUTE, None) or _stored(request)
    return count.total if count else None


def store(request: HttpRequest, response: HttpResponse, writes: RequestWrites) -> None:
    """Store a remembered count, or take a task off the stored one for a step that the audit trail confirms."""
    count = getattr(request, _ATTRIBUTE, None)
    if is_step(request, response) and (lowered := _after_step(request, response)) and writes.were_kept():
        count = lowered
    if count:
        value = signing.dumps(count, salt=_salt(request))
        is_secure = settings.SESSION_COOKIE_SECURE
        response.set_cookie(settings.COUNTS_COOKIE_NAME, value, secure=is_secure, httponly=True, samesite="Lax")


def is_step(request: HttpRequest, response: HttpResponse) -> bool:
    """Whether the request may have settled a task: it redirects, as a refusal may too, and is no mere edit."""
    if request.method in {"GET", "HEAD"} or not response.has_header("Location") or hasattr(request, _KEEPS):
        return False
    rule = RULES.get(request.resolver_match.url_name or "") if request.resolver_match else None
    is_visit = getattr(request, "is_visit", False) and request.user.is_authenticated
    return is_visit and rule is not None and (rule.only is not EDITS or hasattr(request, _SETTLES))


def _after_step(request: HttpRequest, response: HttpResponse) -> _Count | None:
    """Without the task of the step's form, or else of the page to which it returns; None where there is none."""
    count = _stored(request)
    for url in (request.path, response["Location"]):
        if count and (done := next((its for its in count.pages if _checksum(url) in its), None)):
            count.pages.remove(done)
            return count._replace(total=count.total - 1)
    return None


def _stored(request: HttpRequest) -> _Count | None:
    try:
        count = _Count(*signing.loads(request.COOKIES.get(settings.COUNTS_COOKIE_NAME, ""), salt=_salt(request)))
    except signing.BadSignature:
        return None
    return count if time.time() - count.counted_at < MAX_AGE else None


def _checksum(url: str) -> int:
    return crc32(urlsplit(url).path.encode())


def _salt(request: HttpRequest) -> str:
    """A count holds for one user with the same role assignments, on one day."""
    assignments = [one.pk for one in getattr(request.user, "assignments_today", [])]
    return f"nerima_core.web.menu_counts {request.user.pk} {assignments} {timezone.localdate()}"
