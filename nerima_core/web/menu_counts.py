"""The menu's count of tasks, cached in a signed cookie so that pages need not compute or fetch it.

The count is what the home page last found, less the tasks on whose pages the user has since taken a step. It may be
half an hour old. A cookie needs no query, and works on every host.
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
    pages: list[list[int]]  # for each task, the checksums of the paths of its case and its form


def remember(request: HttpRequest, total: int, urls: Iterable[Iterable[str]]) -> None:
    """Record `total` as the menu's task count for this page and the following ones.

    `urls` lists, for each task, the pages on which it can be completed.
    """
    pages = [[_checksum(url) for url in its if url] for its in urls]
    setattr(request, _ATTRIBUTE, _Count(total, int(time.time()), pages[:_MOST_TASKS]))


def mark_no_task_completed(request: HttpRequest) -> None:
    """Mark the HTTP request as completing no task, so that the menu's task count stays, as when it only saves an
    answer.
    """
    setattr(request, _KEEPS, True)


def mark_as_step(request: HttpRequest) -> None:
    """Mark the request as a step that may complete a task, although its route normally only edits.

    An example is a review page that returns a filing to its department.
    """
    setattr(request, _SETTLES, True)


def known(request: HttpRequest) -> int | None:
    """Return the task count from this request or from a recent cookie; None if the page has to fetch it."""
    count = getattr(request, _ATTRIBUTE, None) or _stored(request)
    return count.total if count else None


def store(request: HttpRequest, response: HttpResponse, writes: RequestWrites) -> None:
    """Write the menu's task count to the response's cookie, if it was just counted or this request completed a task.

    The count is lowered only if the audit trail confirms the request's writes.
    """
    count = getattr(request, _ATTRIBUTE, None)
    if is_step(request, response) and (lowered := _after_step(request, response)) and writes.were_kept():
        count = lowered
    if count:
        value = signing.dumps(count, salt=_salt(request))
        is_secure = settings.SESSION_COOKIE_SECURE
        response.set_cookie(settings.COUNTS_COOKIE_NAME, value, secure=is_secure, httponly=True, samesite="Lax")


def is_step(request: HttpRequest, response: HttpResponse) -> bool:
    """Return whether the request may have completed a task: it is a write that redirects, and not a mere edit.

    `mark_no_task_completed` makes it False, and `mark_as_step` lets an edit count. A rejected request may redirect too,
    so this does not prove success.
    """
    if request.method in {"GET", "HEAD"} or not response.has_header("Location") or hasattr(request, _KEEPS):
        return False
    rule = RULES.get(request.resolver_match.url_name or "") if request.resolver_match else None
    is_visit = getattr(request, "is_visit", False) and request.user.is_authenticated
    return is_visit and rule is not None and (rule.only is not EDITS or hasattr(request, _SETTLES))


def _after_step(request: HttpRequest, response: HttpResponse) -> _Count | None:
    """Return the menu's task count less the task that this HTTP request completed, or None if no task matches.

    The task is matched by the request's path, or else by the redirect's target.
    """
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
    """Return a signing salt that ties the cookie to the user, the user's role assignments and today's date."""
    assignments = [one.pk for one in getattr(request.user, "assignments_today", [])]
    return f"nerima_core.web.menu_counts {request.user.pk} {assignments} {timezone.localdate()}"
