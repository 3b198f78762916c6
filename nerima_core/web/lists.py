"""The generic list view, with permissions, search, filters, as-of date (基準日), ordering, paging and export."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from functools import partial
from typing import Any
from urllib.parse import urlencode

from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.shortcuts import render
from django.urls import reverse
from django.utils.functional import cached_property
from django.views import generic

from nerima_core.common import column_selection, list_exports
from nerima_core.common.paging import ListPage, page_of
from nerima_core.common.views import AsOf, requested_date
from nerima_core.common.wareki import format_date
from nerima_core.organization import rules
from nerima_core.organization.department_names import division_of, organ_of
from nerima_core.web.base import PageMixin
from nerima_core.web.columns import Column, ColumnKind, extra_column
from nerima_core.web.facets import panels, tallies, unknowns
from nerima_core.web.facets.definitions import department_path_of
from nerima_core.web.facets.former_names import with_current_column_names
from nerima_core.web.facets.queries import ACROSS, TALLY, ListQuery
from nerima_core.web.facets.union_queries import UnionQuery
from nerima_core.web.filters import (
    ChipFilter,
    Choices,
    Filter,
    LinkFilter,
    ParameterFilter,
    SearchFilter,
    SelectFilter,
    select_box,
)
from nerima_core.web.unions import Union

_EXPORT_CHUNK = 500


class ListView(PageMixin, generic.base.ContextMixin, generic.View):
    """The base view for list pages, rendered by ui/list.html or a template that extends it.

    Saved lists need no code in the view: the page frame provides them.

    queryset     the rows, of which the user sees those that `permission` allows (view_<model> by default)
    caption      describes the rows and their order for screen readers; formatted with `view` and `day`
    department   the path to the rows' department, or an expression; adds the division (部) and organ (実施機関)
                 columns. By default it is taken from a column that shows a department's name
    has_as_of    whether the page prompts for an as-of date (基準日), which is then `self.day`
    only         the fields that the page reads, for models with wide rows
    exportable   whether the list can be exported and its columns chosen
    clearable    whether active `filters` show a "clear all" link (条件をすべて解除); column conditions always do
    counts       the number of rows for each chip, by filter name and value; a subclass sets it
    create       the URL name and the label of the button that adds a row
    start        like `create`, but only for the empty list's hint, where the template renders its own button
    """

    template_name = "ui/list.html"
    title = ""
    caption = ""
    unit = "件"
    queryset: QuerySet
    permission = ""
    ordering: Sequence[Any] = ()
    columns: Sequence[Column] = ()
    filters: Sequence[Filter] = ()
    department: Any = None
    has_as_of = False
    only: Sequence[str] = ()
    exportable = True
    clearable = True
    counts: Mapping[tuple[str, str], int] = {}
    create: tuple[str, str] | None = None
    start: tuple[str, str] | None = None
    is_importable = False

    def get(self, request: HttpRequest, **kwargs: Any) -> HttpResponse:
        """Render the list page, or return the rows of all pages as a file (`?export=`) or as JSON (`?format=json`)."""
        rows, errors = self.listed, list(self.query.errors.values())
        if panels.APPLY in request.GET and not errors:  # shorten the URL: the form sends hundreds of empty fields
            return HttpResponseRedirect(request.path + panels.url(self.query))
        if self.exportable and list_exports.wants_json(request):
            errors += [self.as_of.error] if self.as_of.error else []
            return list_exports.json_error_response(errors) if errors else self.export(rows)
        if self.exportable and list_exports.requested_format(request) and not errors:
            return self.export(rows)
        page = self.paginate(rows)
        columns = self.query.shown if self.tally else self.query.with_cells(page.rows)
        context = {"list": self.get_frame(page), "rows": list(self.present(page.rows)), "columns": columns}
        context = self.get_context_data(**context | self.page_context(page))
        return render(request, self.template_name, context, status=self.get_status())

    # The rows

    def get_queryset(self) -> Any:
        """Return all the rows that the user may see."""
        permission = self.permission or f"view_{self.queryset.model._meta.model_name}"
        return rules.permitted(self.queryset.all(), self.user, permission)

    def filter_queryset(self, rows: Any) -> Any:
        """Return the rows narrowed by the view's filters in the query string."""
        return self.apply_filters(rows)

    def apply_filters(self, rows: Any, without: Sequence[str] = ()) -> Any:
        """Apply each active filter to the rows, except those named in `without`."""
        if isinstance(rows, Union):
            return rows.map(partial(self.apply_filters, without=without))
        for one in self.filters:
            if one.name in self.values and one.name not in without:
                rows = getattr(self, f"filter_{one.name}", one.apply)(rows, self.values[one.name])
        return rows

    def filter_own(self, rows: Any, value: str) -> Any:
        """Return the rows that the user's departments own or provide. This implements `web.filters.OWN`."""
        departments = self.user.department_ids_today
        return rows.filter(rows.model.owned_by(departments) | rows.model.provided_by(departments))

    def get_rows(self) -> Any:
        """Return the rows after the view's filters and default ordering, as a queryset, a `Union` or a list."""
        rows = self.filter_queryset(self.get_queryset())
        return rows.order_by(*self.ordering) if self.ordering else rows

    @cached_property
    def query(self) -> ListQuery:
        """The query string's column conditions, sort order and column choice, bound to the rows of `get_rows`."""
        rows, columns = self.get_rows(), self.get_columns()
        every = [*columns, *self._department_columns(rows, columns)]
        # Replace old column names in the request itself, because the page's links and its export read it too.
        self.request.GET = with_current_column_names(self.request.GET, every)  # type: ignore[assignment]
        return (UnionQuery if isinstance(rows, Union) else ListQuery)(self.request.GET, every, rows, self)

    @cached_property
    def listed(self) -> Any:
        """The filtered and sorted rows, before pagination."""
        return self.query.result()

    @cached_property
    def unknown_query(self) -> ListQuery | None:
        """The query of the rows that might meet the conditions once they are answered (ほかに未確認), if any can."""
        return unknowns.query_unknown_rows(self.query)

    @cached_property
    def tally(self) -> tallies.Tally | None:
        """The counts that `?tally=` shows instead of the rows."""
        name = self.query.params.get(TALLY, "")
        return tallies.Tally(self.query, name, self.unknown_query) if name in self.query.offered else None

    def count_unknown(self) -> int | None:
        """Count the rows of `unknown_query`. Return None if no condition rests on an answer that can be unknown."""
        if self.tally:
            return self.tally.unknown_total
        return self.unknown_query.count() if self.unknown_query else None

    def _department_columns(self, rows: Any, columns: Sequence[Column]) -> list[Column]:
        values = [one.value for one in columns if isinstance(one.value, str)] if isinstance(rows, QuerySet) else []
        path = self.department or next(filter(None, (department_path_of(rows.model, value) for value in values)), None)
        levels = {"部": division_of, "実施機関": organ_of} if path else {}
        taken = {column.label for column in columns}
        return [
            extra_column(name, partial(of, path), ColumnKind.CHOICE, has_few_values=True)
            for name, of in levels.items()
            if name not in taken
        ]

    def with_details(self, rows: Any) -> Any:
        """Return the rows with the extra data that the columns read, for an export.

        Override this if `paginate` adds that data to one page's rows only.
        """
        return rows

    def paginate(self, rows: Any) -> ListPage:
        """Return the page of rows that `?page=` selects."""
        return page_of(self.request, rows.only(*self.only) if self.only else rows)

    def present(self, rows: Iterable[Any]) -> Iterable[Any]:
        """Return the objects that the columns read: by default, the rows themselves."""
        return rows

    def get_columns(self) -> Sequence[Column]:
        """Return the columns of the list page and of its exports."""
        return self.columns

    def get_column_sets(self) -> dict[str, list[str]]:
        """Return the preset column choices: a dict from a link's label to the columns shown beside the main one."""
        return {}

    # The query string

    @cached_property
    def as_of(self) -> AsOf:
        """The request's as-of date (基準日), both as entered and as parsed."""
        return requested_date(self.request)

    @property
    def day(self) -> date:
        """The day that the list shows: the as-of date if the list has one, else today."""
        return self.as_of.day if self.has_as_of else self.today

    @cached_property
    def values(self) -> dict[str, Any]:
        """The cleaned values of the active filters, by filter name."""
        given = [(one, text) for one in self.filters if (text := self.request.GET.get(one.name))]
        return {one.name: value for one, text in given if (value := one.clean(text, self)) is not None}

    @cached_property
    def _choices(self) -> dict[str, Choices]:
        return {}

    def choices_of(self, one: Filter) -> Choices:
        """Return the filter's choices, cached so that validation and rendering read them only once."""
        if one.name not in self._choices:
            self._choices[one.name] = one.get_choices(self)
        return self._choices[one.name]

    def url_with(self, **changed: str) -> str:
        """Return this list's query string with the given filters changed. The value "" removes a filter."""
        kept = [*self.values, *(["as_of"] if self.has_as_of else [])]
        query = {one: self.request.GET.get(one, "") for one in kept} | changed
        return f"?{urlencode([*((one, text) for one, text in query.items() if text), *self.query.kept])}"

    # The page

    def get_frame(self, page: ListPage) -> dict[str, Any]:
        """Return the context for what ui/list.html shows around the rows: title, count, filters, pager and export
        links.
        """
        search = next((one for one in self.filters if isinstance(one, SearchFilter)), None)
        empty = {} if page.rows else self._first_row_hint() | self.get_empty()
        frame = {
            "title": self.title,
            "count": self.get_count(page),
            "whole": self._count_whole(),
            "unknown": self.unknown_query
            and {"count": self.count_unknown(), "url": panels.url(self.unknown_query, [TALLY, ACROSS])},
            "unit": self.unit,
            "modes": self.get_modes() if page.rows or self.query.conditions or self.tally else [],
            "tally": self.tally,
            "facets": panels.context_of(self.query),
            "caption": self._caption(),
            "search": search and {"name": "q", "label": search.label, "value": self.values.get("q", "")},
            "as_of": self.as_of if self.has_as_of else None,
            "selects": self.get_selects(),
            "filters": self.get_chips(),
            "keep": [*self.get_hidden_filters(), *self.query.kept],
            "clear_url": "?" if self.query.conditions or (self.clearable and self.is_filtered()) else "",
            "has_rows": bool(page.rows),
            "empty": {"title": f"{self.title}はありません", "why": "", "url": "", "action": ""} | empty,
            "pager": page,
            "create": self.create,
        }
        if not self.exportable:
            return frame
        shown = [one.for_export() for one in self.query.shown]
        offer = list_exports.offer(self.request, shown, is_tally=bool(self.tally))
        extra = self.query.columns
        more = [(one.name, one.label) for one in extra if one.is_extra]
        sets = [
            (label, panels.url(self.query, [column_selection.NAME], [(column_selection.NAME, name) for name in names]))
            for label, names in self.get_column_sets().items()
            if names
        ]
        return frame | offer | {"columns": replace(offer["columns"], extra=more), "column_sets": sets}

    def get_modes(self) -> list[dict[str, Any]]:
        """Return the links of the switch 一覧｜集計, each as a dict with `label`, `url` and `is_current`."""
        query = self.query
        if not query.offered:
            return []
        counted = [] if self.tally else [(TALLY, tallies.choose_first_column(query))]
        return [
            {"label": "一覧", "url": panels.url(query, [TALLY, ACROSS]), "is_current": not self.tally},
            {"label": "集計", "url": panels.url(query, dict(counted), counted), "is_current": bool(self.tally)},
        ]

    def _count_whole(self) -> int | None:
        return self.query.count({}) if self.query.conditions else None

    def _caption(self) -> str:
        """Return the table's caption.

        If the user has sorted the list, it names that order instead of the default one. A tally has its own order, so
        its caption names none.
        """
        caption = self.caption.format(view=self, day=format_date(self.day))
        order = panels.sort_order_label(self.query)
        if not (order or self.tally):
            return caption
        what = [part for part in caption.partition("。")[0].split("、") if not part.endswith("順")]
        return "、".join(what) if self.tally else f"{'、'.join(what)}。{order}。"

    def get_status(self) -> int:
        """Return the response's HTTP status. Override it to return 422 when a list's own form is invalid."""
        return 200

    def get_count(self, page: ListPage) -> str:
        """Return the row count with its unit, as shown beside the heading."""
        return f"{page.total:,}{self.unit}"

    def is_filtered(self) -> bool:
        """Return whether any of the view's own `filters` is active. Column conditions do not count."""
        return bool(self.values)

    def get_selects(self) -> list[dict[str, Any]]:
        """Return the template context of each drop-down filter."""
        boxes = []
        for one in self.filters:
            if isinstance(one, SelectFilter):
                choices, chosen = dict(self.choices_of(one)), self.values.get(one.name, "")
                everything = choices.pop("", "")
                boxes.append(select_box(one.name, one.label, choices.items(), chosen, everything=everything))
        return boxes

    def get_chips(self) -> list[dict[str, Any]]:
        """Return the links that switch a filter on or off, each as a dict with `label`, `url` and `pressed`."""
        chips = []
        for one in self.filters:
            chosen = self.values.get(one.name, "")
            if isinstance(one, LinkFilter | ParameterFilter) and chosen:
                chips.append({"label": one.describe(chosen), "url": self.url_with(**{one.name: ""}), "pressed": True})
            for value, label in self.choices_of(one) if isinstance(one, ChipFilter) else ():
                url = self.url_with(**{one.name: "" if value == chosen else value})
                chips.append(
                    {"label": self.get_chip_label(one.name, value, label), "url": url, "pressed": value == chosen}
                )
        return chips

    def get_chip_label(self, name: str, value: str, label: str) -> str:
        """Return a filter chip's label, with its row count if `counts` has one.

        The count is omitted while column conditions apply, because `counts` ignores them.
        """
        is_counted = (name, value) in self.counts and not self.query.conditions
        return f"{label} {self.counts[name, value]:,}件" if is_counted else label

    def get_hidden_filters(self) -> list[tuple[str, str]]:
        """Return (name, value) for the active filters that the search form must resend as hidden fields."""
        hidden = [one.name for one in self.filters if isinstance(one, ChipFilter | LinkFilter | ParameterFilter)]
        return [(name, self.request.GET[name]) for name in hidden if name in self.values]

    def get_empty(self) -> dict[str, str]:
        """Return overrides for the empty list's message: `title`, `why`, and a link's `url` and `action`."""
        return {}

    def _first_row_hint(self) -> dict[str, str]:
        """Return the hint and link for adding the first row.

        Return `{}` if the request has a query string, the list has no route for adding a row, or the user may not add
        one.
        """
        route, label = self.start or self.create or ("", "")
        if self.request.GET or not route or not rules.may(self.user, route):
            return {}
        why = f"「{label}」から始められます。"
        if self.is_importable and rules.may(self.user, "import_list"):
            why += "Excelの台帳がある場合は、「取込み」で一括して登録できます。"
        return {"why": why, "url": reverse(route), "action": "新規に登録"}

    def empty_message_for_day(self, title: str) -> dict[str, str]:
        """Return an empty-list message that names the as-of date (基準日) and links to the unfiltered list.

        Return `{}` if the request has no query string. Meant for `get_empty`.
        """
        if not self.request.GET:
            return {}
        return {"title": title, "why": f"基準日は{format_date(self.day)}です。", "url": "?", "action": "条件を解除"}

    def page_context(self, page: ListPage) -> dict[str, Any]:
        """Return extra context for the list's own template."""
        return {}

    # The export

    def get_export_title(self) -> str:
        """Return the start of the exported file's name."""
        return self.title

    def export(self, rows: Any) -> HttpResponse:
        """Return the response that exports all the rows, by default in the columns that the page shows."""
        rows = self.with_details(rows)
        each = rows.iterator(_EXPORT_CHUNK) if isinstance(rows, QuerySet) else rows
        columns = [column.for_export() for column in self.query.with_cells()]
        export = list_exports.of(self.get_export_title(), columns, self.present(each), self.day)
        return list_exports.export_response(self.request, self.describe_export(export), rows)

    def describe_export(self, export: list_exports.Export) -> list_exports.Export:
        """Return `export` with what its file states beside the rows: the conditions, the counts and the tally."""
        return replace(
            export,
            conditions=self.get_conditions,
            unknown_count=self.count_unknown,
            tally=self.tally.for_export() if self.tally else None,
            unit=self.unit,
        )

    def get_conditions(self) -> list[tuple[str, str]]:
        """Return the (label, text) lines in which an export records the list's caption, date and active filters."""
        chosen = [
            *(f"{box['label']}：{words}" for box in self.get_selects() for _, words, is_on in box["options"] if is_on),
            *(chip["label"] for chip in self.get_chips() if chip["pressed"]),
            *(condition.describe(in_full=True) for condition in self.query.conditions.values()),
        ]
        if self.query.any_unknown:
            chosen.append(panels.describe_any_unknown(self.query))
        if "q" in self.values:
            chosen.insert(0, f"検索語：{self.values['q']}")
        day = ("基準日" if self.has_as_of else "出力日", format_date(self.day))
        return [("一覧", self._caption() or self.title), day, *(("条件", str(one)) for one in chosen or ["なし"])]
