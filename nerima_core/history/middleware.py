"""Middleware that gives each request an id for its history rows, and tracks whether its saves change anything."""

import uuid

from django.http import HttpRequest, HttpResponse

from nerima_core.common.middleware import Middleware
from nerima_core.history import no_op_saves
from nerima_core.history.write_context import request_id


class RequestIdMiddleware(Middleware):
    """Middleware that gives each request a random id for its history rows, and enables skipping no-op saves.

    The id is also sent in the response's `X-Request-ID`, for the log and for support calls.
    """

    def __call__(self, request: HttpRequest) -> HttpResponse:
        value = uuid.uuid4().hex
        # for the log line about an error response, which is written after this middleware
        request.META["REQUEST_ID"] = value
        with request_id(value), no_op_saves.watching():
            response = self.get_response(request)
        response.headers["X-Request-ID"] = value
        return response
