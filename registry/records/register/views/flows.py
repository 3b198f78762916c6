"""The list of the flows of personal information (情報の流れ), and its base class, which a partner's page shares."""

from collections.abc import Collection, Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from django.db.models import Func, Q, QuerySet
from django.db.models.lookups import Exact, In
from django.http import QueryDict
from django.utils.functional import cached_property

from nerima_core.common import column_selection, list_exports
from nerima_core.common.paging import ListPage, page_of
from nerima_core.common.views import query_string_with
from nerima_core.history.result_cache import ResultCache
from nerima_core.organization import features, rules
from nerima_core.organization.models import Department
from nerima_core.web.columns import Column
from nerima_core.web.facets import panels
from nerima_core.web.facets.conditions import PREFIX
from nerima_core.web.facets.queries import ACROSS, TALLY, UNKNOWN
from nerima_core.web.filters import OWN, Filter, LinkFilter, ParameterFilter, SearchFilter
from nerima_core.web.lists import ListView
from nerima_core.web.unions import Union
from registry.records.register import flows
from registry.records.register.flow_picture import picture
from registry.records.register.responsible_departments import holder_on, provider_on
from registry.records.register.views import flow_columns
from registry.records.search import VERSIONS
from registry.records.sheets.kinds import OUT_OF_PURPOSE, RecordKind

_SENSITIVE = ("f.要配慮個人情報", "1")
# The lists that come with the product, as ordinary conditions.
PRESETS = {
    "すべて": [],
    "要配慮": [_SENSITIVE],
    "要配慮・クラウド": [_SENSITIVE, ("f.クラウドへの保存", "yes")],
    "マイナンバー": [("f.特定個人情報", "1")],
    "国外に保存": [("f.保存先", "abroad")],
    "再委託あり": [("f.再委託", "1")],
}
_PICTURE = ("view", "picture")
_GROUPED: ResultCache[list[flows.Flow]] = ResultCache(room=8)


class MixedRecordListView(ListView):
    """The base of a list of several kinds of records. A subclass returns a `Union` from `get_queryset`.

    kinds      the kind of each part of the union
    on_screen  the columns that the page shows at first; a file has all of `get_file_columns`
    """

    kinds: Mapping[str, RecordKind]
    on_screen: Collection[str]
    has_as_of = True

    @cached_property
    def department(self) -> Func:  # type: ignore[override]
        return holder_on(self.day)

    @property
    def shows_rows(self) -> bool:
        return not self.tally

    def filter_q(self, rows: QuerySet, value: str) -> QuerySet:
        return rows.filter(VERSIONS[flows.KIND_OF_MODEL[rows.model].code].matches(value))

    def get_file_columns(self) -> list[Column]:
        return flow_columns.flow_columns(self.kinds, self.day)

    def get_first_columns(self) -> Collection[str] | None:
        """Return the names of the columns that are shown until the user chooses others, or None for all."""
        wanted = list_exports.requested_format(self.request)
        is_file = wanted not in ("", "pdf") or list_exports.wants_json(self.request)
        return None if is_file and column_selection.NAME not in self.request.GET else self.on_screen

    def get_columns(self) -> list[Column]:
        first = self.get_first_columns()
        columns = [
            replace(column, is_extra=first is not None and column.name not in first)
            for column in self.get_file_columns()
        ]
        if list_exports.requested_format(self.request) == "pdf" and not list_exports.wants_json(self.request):
            columns = [flow_columns.with_second_lines(column) for column in columns]
        return [*columns, *flow_columns.further_columns(self.kinds)]

    def with_details(self, rows: Union) -> Union:
        shown = {column.name for column in self.query.shown}
        return replace(rows, details=partial(flow_columns.with_cells, day=self.day, shown=shown))

    def paginate(self, rows: Union) -> ListPage:
        return page_of(
            self.request, self.with_details(rows) if self.shows_rows else rows.map(lambda part: part.only("pk"))
        )


def _department_filter(name: str, label: str) -> LinkFilter:
    units = Department.objects.select_related("parent")
    return LinkFilter(name, queryset=units, describe=lambda unit: f"{label}：{unit.full_name}")


class FlowListView(MixedRecordListView):
    """Lists the records of all four kinds that are in force on a day, or draws them as a picture."""

    template_name = "records/flows.html"
    title = "情報の流れ"
    caption = "{day}に効力のある記録票。業務登録番号の順。"
    kinds = flows.FLOW_KINDS
    on_screen = {
        "種類", "件名・システム", "所管課名", "相手方", "個人情報の項目", "要配慮個人情報", "特定個人情報",
        "件数・人数", "保存先",
    }  # fmt: skip
    ordering = ["activity__number"]
    filters = [
        SearchFilter(label="取り扱う情報、相手方、目的などで検索"),
        OWN,
        # The names and lines of the picture link to these.
        ParameterFilter("kind", "種類", [(code, kind.short) for code, kind in kinds.items()]),
        _department_filter("department", "組織"),
        _department_filter("holder", "所管課"),
        _department_filter("provider", "提供する課"),
        ParameterFilter("partner", "相手方", pattern=r"[^\x00]+"),
        Filter(_PICTURE[0], choices=[(_PICTURE[1], "図")]),
    ]

    @property
    def shows_picture(self) -> bool:
        return _PICTURE[0] in self.values and not self.tally

    @property
    def shows_rows(self) -> bool:
        return super().shows_rows and not self.shows_picture

    def get_queryset(self) -> Union:
        return flows.flows_on(self.user, self.day)

    def filter_view(self, rows: QuerySet, value: str) -> QuerySet:
        return rows

    def filter_kind(self, rows: QuerySet, value: str) -> QuerySet:
        return rows if rows.model is self.kinds[value].model else rows.none()

    def filter_own(self, rows: QuerySet, value: str) -> QuerySet:
        return self._on_a_side(rows, self.user.department_ids_today, "holder", "provider")

    def filter_department(self, rows: QuerySet, value: Department) -> QuerySet:
        return self._on_a_side(rows, _with_sections(value), "holder", "provider")

    def filter_holder(self, rows: QuerySet, value: Department) -> QuerySet:
        return self._on_a_side(rows, _with_sections(value), "holder")

    def filter_provider(self, rows: QuerySet, value: Department) -> QuerySet:
        return self._on_a_side(rows, _with_sections(value), "provider")

    def _on_a_side(self, rows: QuerySet, departments: Collection[int] | QuerySet, *sides: str) -> QuerySet:
        found = Q(pk__in=[])
        if "holder" in sides:
            found |= Q(In(holder_on(self.day), departments))
        if "provider" in sides and rows.model is OUT_OF_PURPOSE.model:
            found |= Q(In(provider_on(self.day), departments))
        return rows.filter(found)

    def filter_partner(self, rows: QuerySet, value: str) -> QuerySet:
        name = flows.other_side(flows.KIND_OF_MODEL[rows.model], self.day)
        return rows.filter(Exact(name, "" if value == flows.NO_NAME else value))

    def is_filtered(self) -> bool:
        return bool(self.values.keys() - {_PICTURE[0]})

    def get_hidden_filters(self) -> list[tuple[str, str]]:
        return [*super().get_hidden_filters(), *([_PICTURE] if self.shows_picture else [])]

    def get_modes(self) -> list[dict[str, Any]]:
        others = super().get_modes()
        for mode in others:
            mode["url"] = query_string_with(QueryDict(mode["url"].removeprefix("?")), view="")
            mode["is_current"] &= not self.shows_picture
        url = panels.url(self.query, [TALLY, ACROSS, _PICTURE[0]], [_PICTURE])
        return [*others, {"label": "図", "url": url, "is_current": self.shows_picture}]

    def get_empty(self) -> dict[str, str]:
        return self.empty_message_for_day("該当する記録票はありません") or {"title": "効力のある記録票はありません"}

    def page_context(self, page: ListPage) -> dict[str, Any]:
        keys = [key for key in self.request.GET if key.startswith(PREFIX) or key == UNKNOWN]
        current = {(key, text) for key in keys for text in self.request.GET.getlist(key)}
        presets = [
            (label, panels.url(self.query, keys, conditions), set(conditions) == current)
            for label, conditions in PRESETS.items()
        ]
        if not (self.shows_picture and page.rows):
            return {"presets": presets}
        # Grouping reads every record, so the result is kept for all who may see the same and ask the same.
        asked = rules.reach(self.user), features.codes_off(), self.day, self.request.GET.urlencode()
        drawn = picture(
            _GROUPED.get(asked, partial(flows.grouped, self.listed, self.day)),
            side_url=lambda filters: panels.url(self.query, filters, filters.items()),
            line_url=lambda filters: panels.url(self.query, [*filters, _PICTURE[0]], filters.items()),
        )
        return {"presets": presets, "picture": drawn}


def _with_sections(unit: Department) -> QuerySet:
    return Department.objects.filter(Q(pk=unit.pk) | Q(parent=unit)).values("pk")
