"""What the list and form views share: who asks, on which day, about which row."""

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
    """A page for staff. Its permission is the name of its route, which the middleware has asked the table about."""

    request: HttpRequest
    kwargs: dict[str, Any]
    route: Route | None = None  # its own, where a desk shows it (dispatches.desk)

    @property
    def user(self) -> User:
        """Nobody reaches a staff page without signing in."""
        return cast(SignedInRequest, self.request).user

    @cached_property
    def today(self) -> date:
        """One day for the whole request."""
        return timezone.localdate()

    @property
    def url_name(self) -> str:
        """The route's name."""
        match = self.route.match if self.route else self.request.resolver_match
        return match.url_name or "" if match else ""

    def find[Row: Model](self, rows: QuerySet[Row], permission: str = "") -> Row:
        """The row of the URL's `pk`: 404 out of sight, 403 where the permission does not hold for it."""
        return rules.find(rows, self.user, permission or self.url_name, pk=self.kwargs["pk"])
