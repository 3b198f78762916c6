"""What is typed comes in clean."""

from typing import Any

from django.core.exceptions import BadRequest
from django.http import HttpRequest, QueryDict

from nerima_core.common.middleware import Middleware
from nerima_core.common.text import strip_invisible, without_bidi_controls, without_radicals


class TypedTextMiddleware(Middleware):
    """入力の文字: what was typed reaches every view as it looks (`common.text.strip_invisible`).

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
        fields.setlist(
            name,
            [without_bidi_controls(one) if is_password else without_radicals(strip_invisible(one)) for one in values],
        )
    return fields
