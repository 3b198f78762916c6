"""途中の処理: a domain error without an answer becomes a page with its message; what is typed comes in clean."""

import logging
from typing import Any

from django.core.exceptions import BadRequest
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import render

from nerima_core.common.middleware import Middleware
from nerima_core.common.text import as_seen, without_marks, without_radicals
from nerima_core.history.errors import DomainError
from nerima_core.organization.rules import NotPermitted
from nerima_core.web.late_steps import answer_late
from nerima_privacy.home.errors import unavailable

logger = logging.getLogger("home.middleware")


class DomainErrorMiddleware(Middleware):
    """409 with the error's own Japanese message, 503 while nothing can be written; a lack of permission stays 403."""

    def process_exception(self, request: HttpRequest, exception: Exception) -> HttpResponse | None:
        """The page for a domain error, or for a database that takes no writes now; None leaves the rest to Django."""
        if answer := unavailable(request, exception):
            logger.warning("could not write to the database")
            return answer
        if isinstance(exception, NotPermitted):
            return answer_late(request, exception)
        if not isinstance(exception, DomainError):
            return None
        return render(request, "409.html", {"message": str(exception)}, status=409)


class TypedTextMiddleware(Middleware):
    """入力の文字: what was typed reaches every view as it looks (`common.text.as_seen`).

    400 for a NUL, in names as in values: PostgreSQL's texts cannot hold one. Once, before any view: lists and the admin
    read the query themselves, and an autosave keeps what no form has checked.
    """

    def process_view(self, request: HttpRequest, view: Any, args: Any, kwargs: Any) -> None:
        """Raise BadRequest; the page is home.errors.bad_request."""
        request.GET, request.POST = _readable(request.GET), _readable(request.POST)


def _readable(sent: Any) -> Any:
    """The fields as they look, with ideographs for radicals. Raises BadRequest."""
    fields = QueryDict(mutable=True)
    for name, values in sent.lists():
        if any("\0" in text for text in (name, *values)):
            raise BadRequest("NUL")
        is_password = "password" in name  # it must match the hash of what was typed before
        fields.setlist(name, [without_marks(one) if is_password else without_radicals(as_seen(one)) for one in values])
    return fields
