"""The admin of a register's versions: it opens on those in force, numbers them, and links them to each other."""

from contextlib import suppress
from datetime import date

from django.contrib import admin, messages
from django.contrib.admin.options import IncorrectLookupParameters
from django.contrib.admin.utils import unquote
from django.contrib.admin.views.main import SEARCH_VAR
from django.db.models import F, Max, Min, Model, OuterRef, Q, QuerySet
from django.http import HttpRequest, HttpResponse
from django.utils import timezone

from nerima_core.common import fiscal_year, wareki
from nerima_core.common.expressions import CountOf
from nerima_core.common.views import requested_date
from nerima_core.history.versions import VersionModel, in_force_on
from nerima_core.organization.admin_base import text_cell
from nerima_core.organization.admin_filters import ConditionFilter, TextFilter
from nerima_core.web.list_admin import ListAdmin

_HAS_PERIOD = Q(valid_from__isnull=False) & (Q(valid_to=None) | Q(valid_to__gt=F("valid_from")))


class _DayFilter(TextFilter):
    """The box for the as-of date (基準日). `_ValidityFilter` applies it."""

    title = "基準日"
    parameter_name = "as_of"
    example = "例：R8.4.1"

    def queryset(self, request: HttpRequest, queryset: QuerySet) -> QuerySet:
        if error := requested_date(request).error:
            messages.error(request, error)
            raise IncorrectLookupParameters
        return queryset


class _ValidityFilter(ConditionFilter):
    """The filter by a version's validity on the as-of date. Unless another is chosen, it keeps those in force."""

    title = "効力"
    parameter_name = "state"

    def conditions(self, request: HttpRequest, model_admin: admin.ModelAdmin) -> dict[str, tuple[str, Q]]:
        day = _day_in(request.GET.get(SEARCH_VAR, "")) or requested_date(request).day
        return {
            "": ("有効", in_force_on(day)),
            "coming": ("効力発生前", _HAS_PERIOD & Q(valid_from__gt=day)),
            "past": ("過去の版", _HAS_PERIOD & Q(valid_to__lte=day)),
            "all": ("すべて（下書きなどを含む）", Q(pk__isnull=False)),
        }


class _StartYearFilter(ConditionFilter):
    """The filter by the fiscal year in which a version took effect."""

    title = "効力発生の年度"
    parameter_name = "year"
    template = "admin/select_filter.html"

    def conditions(self, request: HttpRequest, model_admin: admin.ModelAdmin) -> dict[str, tuple[str, Q]]:
        rows = model_admin.model.objects  # every reader of the register sees the versions that have a start
        days = rows.aggregate(first=Min("valid_from"), last=Max("valid_from")).values()
        first, last = (fiscal_year.of(day or timezone.localdate()) for day in days)
        return {
            str(year): (
                fiscal_year.label(year),
                Q(valid_from__range=(fiscal_year.first_day(year), fiscal_year.last_day(year))),
            )
            for year in range(last, max(first, wareki.FIRST_DAY.year) - 1, -1)
        }


class RegisterVersionAdmin(ListAdmin):
    """A read-only admin for the versions (版) of a register's entries.

    identity  the foreign key to the entry that a row is a version of
    """

    identity: str

    def get_queryset(self, request: HttpRequest) -> QuerySet:
        """Number the versions as the staff page's history does (`RecordHistory.numbered`)."""
        same_entry = self.model.objects.filter(_HAS_PERIOD, Q((self.identity, OuterRef(self.identity))))
        so_far = CountOf(same_entry.filter(valid_from__lte=OuterRef("valid_from")))
        return super().get_queryset(request).annotate(version_number=so_far)

    def get_cells(self) -> list[object]:
        name, *others = super().get_cells()
        return [name, text_cell("版", _number_text, "version_number"), *others]

    def get_list_filter(self, request: HttpRequest) -> list[type[admin.ListFilter] | str]:  # type: ignore[override]
        return [_ValidityFilter, _DayFilter, _StartYearFilter, *super().get_list_filter(request)]

    def get_search_results(self, request: HttpRequest, queryset: QuerySet, search_term: str) -> tuple[QuerySet, bool]:
        """Search as usual and, if the term is a single date, also return the versions in force on that day."""
        found, has_duplicates = super().get_search_results(request, queryset, search_term)
        if day := _day_in(search_term):
            found |= queryset.filter(in_force_on(day))
        return found, has_duplicates

    def history_view(
        self, request: HttpRequest, object_id: str, extra_context: dict[str, object] | None = None
    ) -> HttpResponse:
        """Show the version's history below links to the entry's other versions that the user may see."""
        row: Model | None = self.get_object(request, unquote(object_id))
        entry = row and row.serializable_value(self.identity)
        versions = self.get_queryset(request).filter(Q((self.identity, entry))) if entry else self.model.objects.none()
        newest_first = versions.order_by(F("valid_from").desc(nulls_first=True), "-pk")
        context = {"versions": [(version, _number_text(version)) for version in newest_first]}
        return super().history_view(request, object_id, context | (extra_context or {}))


def _number_text(version: VersionModel) -> str:
    """Return 第2版, or "" for a version that is in force on no day."""
    return "" if version.valid_from in (None, version.valid_to) else f"第{vars(version)['version_number']}版"


def _day_in(text: str) -> date | None:
    with suppress(wareki.DateTextError):
        typed = wareki.parse(text)
        return typed.start if typed.start == typed.end else None
    return None
