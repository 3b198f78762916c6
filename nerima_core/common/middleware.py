"""The base of the project's middleware, and the one that echoes a date without a year."""

from collections.abc import Callable

from django.contrib import messages
from django.http import HttpRequest, HttpResponse

from nerima_core.common.contexts import set_to
from nerima_core.common.fields import completed_dates


class Middleware:
    """Passes the request on. Django's MiddlewareMixin would also claim to be asynchronous."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        return self.get_response(request)


class DateEchoMiddleware(Middleware):
    """Says which day was taken for a date without a year, after a form was saved: without JavaScript there is no echo.

    One message for all date fields of the request. A refused form shows the same beside each field.
    """

    def __call__(self, request: HttpRequest) -> HttpResponse:
        sentences: list[str] = []
        with set_to(completed_dates, sentences):
            response = self.get_response(request)
        if sentences and request.method == "POST" and {"Location", "HX-Redirect"} & set(response.headers):
            messages.info(request, "".join(dict.fromkeys(sentences)))
        return response
