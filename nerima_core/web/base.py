"""The mixin that gives list and form views the current user, today's date and a permission-checked row lookup."""

from datetime import date
from typing import Any, cast

from django.db.models import Model, QuerySet
from django.http import HttpRequest
from django.utils import timezone
from django.utils.functional import cached_property

from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from nerima_core.organization.models import User
from nerima_core.web.routes import Route


class PageMixin:
    """A mixin for staff pages. A page's permission is its URL name, which the middleware has already checked."""

    request: HttpRequest
    kwargs: dict[str, Any]
    route: Route | None = None  # the view's own route, when it is embedded in a case page (dispatches.case_page)

    @property
    def user(self) -> User:
        """The signed-in user. Staff pages are never reached anonymously."""
        return cast(SignedInRequest, self.request).user

    @cached_property
    def today(self) -> date:
        """Today's local date, read once per view instance."""
        return timezone.localdate()

    @property
    def url_name(self) -> str:
        """The URL name of this view's own route, even when the view is embedded in a case page."""
        match = self.route.match if self.route else self.request.resolver_match
        return match.url_name or "" if match else ""

    def find[Row: Model](self, rows: QuerySet[Row], permission: str = "") -> Row:
        """Return the row with the URL's `pk`, after checking `permission` (by default the URL name) on it.

        Raises Http404 if the user may not see the row, and NotPermitted (403) if the user may see it but not act on it.
        """
        return rules.find(rows, self.user, permission or self.url_name, pk=self.kwargs["pk"])
