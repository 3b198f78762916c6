"""A request reads the custom fields once, and not at all in a municipality that has none."""

from collections.abc import Callable

from django.http import HttpRequest, HttpResponseBase

from nerima_core.common.contexts import set_to
from registry.activities.models.custom_fields import REQUEST_CACHE, DefinitionCache


class CustomFieldsMiddleware:
    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        with set_to(REQUEST_CACHE, DefinitionCache()):
            return self.get_response(request)

    def process_view(self, request: HttpRequest, *view: object) -> None:
        """Whether there are any is read with the user, which a public page never loads."""
        if hasattr(request, "is_visit") and not getattr(request.user, "has_custom_fields", True):
            REQUEST_CACHE.get().fields = []


def clear_cache(**kwargs: object) -> None:
    """Let the rest of the request see a definition that it has written."""
    REQUEST_CACHE.get(DefinitionCache()).fields = None
