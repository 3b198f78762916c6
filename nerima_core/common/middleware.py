"""The base class of the project's middleware."""

from collections.abc import Callable

from django.http import HttpRequest, HttpResponse


class Middleware:
    """A synchronous middleware base class that passes the request on.

    Django's MiddlewareMixin would also claim async.
    """

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        return self.get_response(request)
