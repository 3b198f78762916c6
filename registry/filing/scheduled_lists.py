"""The six registers' lists show what is accepted for a later day, apart from the rows that they count and export."""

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
    """A subclass has a template that extends registry/register_list.html, and takes `?state=coming`."""

    def get_coming(self) -> QuerySet | None:
        """Return the coming versions that the search and the filters leave, or None where they are not asked for."""
        raise NotImplementedError

    def describe_coming(self, version: Version) -> tuple[str, str, str]:
        """Return a version's title, its URL and the name of its department."""
        raise NotImplementedError

    def get_frame(self, page: ListPage) -> dict[str, Any]:
        return super().get_frame(page) | {"coming": self._coming(page)}

    def _coming(self, page: ListPage) -> dict[str, object]:
        # Seen from a past 基準日, everything since would be still to come.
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
