"""Middleware that turns a domain error that a view did not handle into an HTTP response."""

import logging

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render

from nerima_core.common.middleware import Middleware
from nerima_core.history.errors import DomainError
from nerima_core.organization.paper_approvals import PaperApprovalMissing
from nerima_core.organization.rules import NotPermitted
from nerima_core.printing import request_layouts
from nerima_core.web.paper_approvals import ask_for_approval
from nerima_core.web.state_conflicts import state_conflict_response
from nerima_privacy.home.errors import unavailable

logger = logging.getLogger("home.middleware")  # the released name: log collectors filter by it


class DomainErrorMiddleware(Middleware):
    """Middleware that responds to an unhandled DomainError with a 409 page showing its Japanese message.

    A missing approval (決裁) on paper gives 422, and a database that cannot be written gives 503. A view that fails on
    a stored layout's text gives a 409 that names the part. A permission error stays 403, or gives 409 if only the state
    of a row that the user may see forbids the action.
    """

    def __call__(self, request: HttpRequest) -> HttpResponse:
        with request_layouts.watch_layouts():
            return self.get_response(request)

    def process_exception(self, request: HttpRequest, exception: Exception) -> HttpResponse | None:
        """Return the response for a known exception, or None to let Django handle any other."""
        if response := unavailable(request, exception):
            logger.warning("could not write to the database")
            return response
        if isinstance(exception, PaperApprovalMissing):
            return ask_for_approval(request, exception)
        if isinstance(exception, NotPermitted):
            return state_conflict_response(request, exception)
        refusal = request_layouts.broken_layout_behind(exception) or exception
        if isinstance(refusal, DomainError):
            return render(request, "409.html", {"message": str(refusal)}, status=409)
        return None
