"""The admin's list filters: by a typed text, by named conditions, and by section (課)."""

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


class _FormFilter(admin.SimpleListFilter):
    """The base class of filters whose template may be a form."""

    kept: list[tuple[str, str]]

    def choices(self, changelist: ChangeList) -> Iterator[dict[str, object]]:  # type: ignore[override]
        """Return the links of the choices, and note the list's other parameters, which a form sends along."""
        self.kept = [(name, value) for name, value in changelist.params.items() if name != self.parameter_name]
        # A form shows no links, whose counts would cost a subquery for each of hundreds of choices.
        is_form = self.template != admin.SimpleListFilter.template
        return iter([{}]) if is_form else super().choices(changelist)  # type: ignore[return-value]


class TextFilter(_FormFilter):
    """An admin filter with a text box. A subclass applies the text in `queryset`."""

    template = "admin/text_filter.html"
    example = ""

    def lookups(self, request: HttpRequest, model_admin: admin.ModelAdmin) -> list[tuple[str, str]]:
        return []

    def has_output(self) -> bool:
        return True


class ConditionFilter(_FormFilter):
    """An admin filter whose choices are named conditions. The choice "" replaces "all", and applies at first."""

    def conditions(self, request: HttpRequest, model_admin: admin.ModelAdmin) -> dict[str, tuple[str, Q]]:
        """Return each choice's label and condition, by its value in the URL."""
        raise NotImplementedError

    def lookups(self, request: HttpRequest, model_admin: admin.ModelAdmin) -> list[tuple[str, str]]:
        self._conditions = self.conditions(request, model_admin)
        return [(value, label) for value, (label, _) in self._conditions.items() if value]

    def queryset(self, request: HttpRequest, queryset: QuerySet) -> QuerySet:
        chosen = self.value() or ""
        if chosen in self._conditions:
            return queryset.filter(self._conditions[chosen][1])
        if chosen:
            messages.error(request, f"「{self.title}」の選択肢にない値です。選択し直してください。")
            raise IncorrectLookupParameters
        return queryset

    def choices(self, changelist: ChangeList) -> Iterator[dict[str, object]]:  # type: ignore[override]
        first, *others = super().choices(changelist)
        return iter([first | {"display": self._conditions.get("", ("すべて",))[0]}, *others])


class SectionFilter(_FormFilter):
    """An admin filter for the rows of a section (課) and its predecessors.

    It is a drop-down, as a ward has hundreds.
    """

    title = "課"
    parameter_name = "section"
    template = "admin/select_filter.html"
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


def _label(section: Department) -> str:
    if section.valid_to:
        return f"{section.full_name}（{short_last_day(section.valid_to)}まで）"
    return section.full_name
