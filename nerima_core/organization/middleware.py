"""No page without a line in the permission table."""

from typing import Any

from django.core.exceptions import ImproperlyConfigured, PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render

from nerima_core.common import municipality
from nerima_core.common.middleware import Middleware
from nerima_core.organization import features, rules
from nerima_core.organization.permissions import PUBLIC_PAGES


class PermissionTableMiddleware(Middleware):
    """Asks the table about every page before its view runs; domain refusals become 403 with their message."""

    def __call__(self, request: HttpRequest) -> HttpResponse:
        with municipality.cache_scope():
            return self.get_response(request)

    def process_view(self, request: HttpRequest, view: Any, args: Any, kwargs: Any) -> HttpResponse | None:
        """Raise PermissionDenied when no charge of the person has the page's action; say so where its module is off."""
        action = page_action(request)
        if action in PUBLIC_PAGES:
            return None
        if action not in rules.RULES:
            raise ImproperlyConfigured(f"the page {action!r} has no line in organization.permissions")
        if not request.user.is_authenticated:
            return None
        if not rules.is_granted(request.user, action):
            raise PermissionDenied(str(rules.NotPermitted(action)))
        # A route that serves several modules has the code of a master or a record kind in its URL.
        names = [action, *(str(getattr(value, "code", value)) for value in kwargs.values())]
        names += getattr(getattr(view, "model_admin", None), "module_names", ())
        if features.is_on(*names):
            return None
        return render(request, "organization/module_off.html", {"modules": features.owners(names)}, status=403)

    def process_exception(self, request: HttpRequest, exception: Exception) -> None:
        """A refusal that a view let through is 403 with the message of the table."""
        if isinstance(exception, rules.NotPermitted):
            raise PermissionDenied(str(exception)) from exception


def page_action(request: HttpRequest) -> str:
    """The action that stands for a page: its URL name, or "admin" for all of the admin."""
    match = request.resolver_match
    return "admin" if "admin" in match.app_names else (match.url_name or "")
