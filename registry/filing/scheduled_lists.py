"""The base list view of the six registers, which shows versions that start in the future apart from the main rows.

Those versions are not counted or exported with the rows.
"""

from typing import Any

from django.db.models import Count, F, Q, QuerySet, Window

from nerima_core.common.paging import ListPage
from nerima_core.common.views import query_string_with
from nerima_core.web.batches import BatchListView
from nerima_core.web.facets.queries import ListQuery
from registry.filing.timeline import Version

COMING = "coming"
_SHOWN = 10


class RegisterListView(BatchListView):
    """Base view for a register's list, with a separate section for the versions that start in the future.

    A subclass needs a template that extends registry/register_list.html, and must accept `?state=coming`.
    """

    def get_coming(self) -> QuerySet | None:
        """Return the future versions that match the search and the filters, or None if they are not to be shown."""
        raise NotImplementedError

    def describe_coming(self, version: Version) -> tuple[str, str, str]:
        """Return a version's title, its URL and the name of its department."""
        raise NotImplementedError

    def get_frame(self, page: ListPage) -> dict[str, Any]:
        return super().get_frame(page) | {"coming": self._coming(page)}

    def _coming(self, page: ListPage) -> dict[str, object]:
        # Skipped for a past as-of date (基準日), from which every later version would look like a future one.
        rows = self.get_coming() if self.day >= self.today else None
        if rows is None:
            return {}
        if self.query.conditions:
            rows = ListQuery(self.request.GET, self.query.columns, self.with_details(rows), self).result()
        # New entries come first: a changed one is in the list already.
        rows = rows.annotate(total=Window(Count("pk")), is_new=Q(replaces=None))
        versions = list(rows.order_by(F("is_new").desc(), "valid_from", "pk")[:_SHOWN])
        if not versions:
            return {}
        return {
            "total": versions[0].total,
            "rows": [(version, *self.describe_coming(version)) for version in versions],
            "url": query_string_with(self.request.GET, state=COMING),
            "is_first": "q" in self.values or not page.rows,
        }
