"""要求の記録: which page was asked for, how that ended, how long it took; a line of the log, and the counts."""

import logging
from collections.abc import Callable
from time import perf_counter
from typing import Any

from django.db import connection
from django.http import HttpRequest, HttpResponse

from nerima_core.common.middleware import Middleware
from nerima_core.organization.middleware import page_action
from nerima_privacy.operations.health import counting

logger = logging.getLogger("home.health.middleware")  # the released name: log collectors filter by it


class WatchMiddleware(Middleware):
    """Notes each request by the name of its page ("-" where the address leads to none), never by who asked for what."""

    def __call__(self, request: HttpRequest) -> HttpResponse:
        begun, statements = perf_counter(), _Statements()
        with connection.execute_wrapper(statements):
            response = self.get_response(request)
        seconds = perf_counter() - begun
        page = page_action(request) if request.resolver_match else "-"
        counting.count(page, response.status_code, seconds)
        fields = {
            "page": page,
            "method": request.method,
            "status": response.status_code,
            "ms": round(seconds * 1000, 1),
            "statements": statements.number,
        }
        logger.info("answered", extra={"fields": fields})
        return response


class _Statements:
    """Counts what the database is asked."""

    number = 0

    def __call__(self, execute: Callable[..., Any], *arguments: Any) -> Any:
        self.number += 1
        return execute(*arguments)
