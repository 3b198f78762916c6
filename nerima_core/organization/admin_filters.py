"""The admin's list filter by section (課)."""

from collections.abc import Callable, Iterator

from django.contrib import admin, messages
from django.contrib.admin.options import IncorrectLookupParameters
from django.contrib.admin.views.main import ChangeList
from django.db.models import Q, QuerySet
from django.http import HttpRequest
from django.utils import timezone

from nerima_core.common.inclusive_end_dates import short_last_day
from nerima_core.organization.models import Department
from nerima_core.organization.models.departments import with_predecessors


class SectionFilter(admin.SimpleListFilter):
    """An admin filter for the rows of a section (課) and its predecessors.

    It is a drop-down, as a ward has hundreds.
    """

    title = "課"
    parameter_name = "section"
    template = "admin/section_filter.html"
    rows_of: Callable[[set[int]], Q]

    def lookups(self, request: HttpRequest, model_admin: admin.ModelAdmin) -> list[tuple[str, str]]:
        self.rows_of = model_admin.rows_of  # type: ignore[attr-defined]
        sections = Department.objects.sections().select_related("parent").order_by("parent__name", "name", "pk")
        return [(str(section.pk), _label(section)) for section in sections]

    def queryset(self, request: HttpRequest, queryset: QuerySet) -> QuerySet:
        chosen = self.value()
        if not chosen:
            return queryset
        if chosen not in dict(self.lookup_choices):
            messages.error(request, "指定された課が見つかりません。課を選択し直してください。")
            raise IncorrectLookupParameters
        departments = with_predecessors([int(chosen)], day=timezone.localdate())
        # A subquery, because a join would list a row once for each of its parts.
        return queryset.filter(pk__in=queryset.model.objects.filter(self.rows_of(departments)).values("pk"))

    def choices(self, changelist: ChangeList) -> Iterator[dict[str, str]]:  # type: ignore[override]
        """Yield the list's other parameters, which the filter's form sends along."""
        for name, value in changelist.params.items():
            if name != self.parameter_name:
                yield {"name": name, "value": value}


def _label(section: Department) -> str:
    if section.valid_to:
        return f"{section.full_name}（{short_last_day(section.valid_to)}まで）"
    return section.full_name
