"""Gives each request an id that its history rows carry, and watches whether its saves change anything."""

import uuid

from django.http import HttpRequest, HttpResponse

from nerima_core.common.middleware import Middleware
from nerima_core.history import no_op_saves
from nerima_core.history.write_context import request_id


class RequestIdMiddleware(Middleware):
    """One random id a request; it also stands in the answer's `X-Request-ID`, for the log and for support calls."""

    def __call__(self, request: HttpRequest) -> HttpResponse:
        value = uuid.uuid4().hex
        request.META["REQUEST_ID"] = value  # for the log, whose line on a refusal is written after all this
        with request_id(value), no_op_saves.watching():
            response = self.get_response(request)
        response.headers["X-Request-ID"] = value
        return response
