"""頻度の制限: how often a minute one person, or one address where nobody is signed in, may ask for what costs much.

The settings say the numbers. Each process of the server counts by itself, so two of them let up to twice as much pass.
What must not be guessed (passwords, codes) has a count that they share (django-axes, django-allauth).
"""

from time import time
from typing import Any

from django.conf import settings
from django.core.cache import caches
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render

from nerima_core.common.middleware import Middleware
from nerima_core.organization.middleware import page_action
from nerima_core.organization.permissions import PUBLIC_PAGES, PUBLISHED
from nerima_core.signin import visits

MINUTE = 60
SEARCHES = frozenset({"search", "public_search"})


class LimitMiddleware(Middleware):
    """429 with the time after which to try again."""

    def process_view(self, request: HttpRequest, view: Any, args: Any, kwargs: Any) -> HttpResponse | None:
        """Count the request; None lets it pass."""
        action = page_action(request)
        # All of the admin is one page; what it is asked to do stands in its form.
        is_admin_print = action == "admin" and request.POST.get("action", "").startswith("print_")
        sort = "print" if is_admin_print else sort_of(action)
        allowed = settings.REQUESTS_A_MINUTE.get(sort)
        if allowed is None or (sort == "login" and request.method != "POST"):
            return None
        who = visits.address(request) if action in PUBLIC_PAGES else request.user.pk
        now = time()
        key = f"{sort}:{who}:{now // MINUTE:.0f}"
        counts = caches["counts"]
        counts.add(key, 0, MINUTE)
        if counts.incr(key) <= allowed:
            return None
        answer = render(request, "429.html", status=429)
        answer.headers["Retry-After"] = str(int(MINUTE - now % MINUTE) + 1)
        return answer


def sort_of(action: str) -> str:
    """Which number of the settings counts for a page: "login", "search", "print", "public", or none."""
    if action in SEARCHES:
        return "search"
    if action.startswith("print_") or action.endswith("_pdf"):
        return "print"
    if action in PUBLISHED:
        return "public"
    return "login" if action in PUBLIC_PAGES else ""
