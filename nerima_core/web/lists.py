"""The list page: permission, search, filters, 基準日, ordering, paging, columns, export and batch printing."""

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
from nerima_core.web.facets import panels
from nerima_core.web.facets.definitions import department_in
from nerima_core.web.facets.former_names import with_present_names
from nerima_core.web.facets.queries import ListQuery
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

_EXPORT_CHUNK = 500


class ListView(PageMixin, generic.base.ContextMixin, generic.View):
    """A list, drawn by ui/list.html or a template that extends it. Saved lists need nothing: the frame offers them.

    queryset     its rows, of which the user sees those that `permission` allows (view_<model> unless told)
    caption      what the rows are and their order, for screen readers; formatted with `view` and `day` (the 基準日)
    department   the path to the rows' department, or an expression; gives the columns 部 and 実施機関. Found in a
                 column that shows a department's name, unless told
    has_as_of    whether it asks for a 基準日, which is `self.day`
    only         the fields that the page reads, where the rows are wide
    exportable   whether it offers files and a choice of columns
    clearable    whether it offers 「条件をすべて解除」
    counts       the rows behind a chip, by its filter's name and its value; set while paginating
    create       the route and the label of the button that adds a row
    start        the same for an empty list to begin with, where the template draws its own button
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
        """The page; with `?export=` all its pages as a file, and with `?format=json` for a program."""
        rows, errors = self.listed, list(self.query.errors.values())
        if panels.APPLY in request.GET and not errors:  # the form sends hundreds of empty fields
            return HttpResponseRedirect(request.path + panels.url(self.query))
        if self.exportable and list_exports.asks_json(request):
            errors += [self.as_of.error] if self.as_of.error else []
            return list_exports.json_refusal(errors) if errors else self.export(rows)
        if self.exportable and list_exports.asked(request) and not errors:
            return self.export(rows)
        page = self.paginate(rows)
        columns = self.query.with_cells(page.rows)
        context = {"list": self.get_frame(page), "rows": list(self.present(page.rows)), "columns": columns}
        context = self.get_context_data(**context | self.page_context(page))
        return render(request, self.template_name, context, status=self.get_status())

    # The rows

    def get_queryset(self) -> Any:
        """All that the user may see."""
        permission = self.permission or f"view_{self.queryset.model._meta.model_name}"
        return rules.permitted(self.queryset.all(), self.user, permission)

    def filter_queryset(self, rows: Any) -> Any:
        """Those that the query string asks for."""
        return self.apply_filters(rows)

    def apply_filters(self, rows: Any, without: Sequence[str] = ()) -> Any:
        """Each filter that holds, but those named."""
        for one in self.filters:
            if one.name in self.values and one.name not in without:
                rows = getattr(self, f"filter_{one.name}", one.apply)(rows, self.values[one.name])
        return rows

    def filter_own(self, rows: Any, value: str) -> Any:
        """For `web.filters.OWN`: what the user's departments own or provide."""
        departments = self.user.department_ids_today
        return rows.filter(rows.model.owned_by(departments) | rows.model.provided_by(departments))

    def get_rows(self) -> Any:
        """A queryset or a list, filtered and in order."""
        rows = self.filter_queryset(self.get_queryset())
        return rows.order_by(*self.ordering) if self.ordering else rows

    @cached_property
    def query(self) -> ListQuery:
        """What the query string asks of the columns of `get_rows`."""
        rows, columns = self.get_rows(), self.get_columns()
        every = [*columns, *self._department_columns(rows, columns)]
        # In the request itself, because the page's links and its export read it too.
        self.request.GET = with_present_names(self.request.GET, every)  # type: ignore[assignment]
        return ListQuery(self.request.GET, every, rows, self)

    @cached_property
    def listed(self) -> Any:
        """The rows of all pages."""
        return self.query.result()

    def _department_columns(self, rows: Any, columns: Sequence[Column]) -> list[Column]:
        values = [one.value for one in columns if isinstance(one.value, str)] if isinstance(rows, QuerySet) else []
        path = self.department or next(filter(None, (department_in(rows.model, value) for value in values)), None)
        levels = {"部": division_of, "実施機関": organ_of} if path else {}
        taken = {column.label for column in columns}
        return [
            extra_column(name, partial(of, path), ColumnKind.CHOICE) for name, of in levels.items() if name not in taken
        ]

    def with_details(self, rows: Any) -> Any:
        """With what the columns read, where `paginate` adds that to the rows of a page alone."""
        return rows

    def paginate(self, rows: Any) -> ListPage:
        """The page that `?page=` asks for."""
        return page_of(self.request, rows.only(*self.only) if self.only else rows)

    def present(self, rows: Iterable[Any]) -> Iterable[Any]:
        """What the columns read, where that is not the row itself."""
        return rows

    def get_columns(self) -> Sequence[Column]:
        """Of the page and of its files."""
        return self.columns

    def get_column_sets(self) -> dict[str, list[str]]:
        """By the label of a link, the columns that it shows beside the main one."""
        return {}

    # The query string

    @cached_property
    def as_of(self) -> AsOf:
        """基準日, as typed and as understood."""
        return requested_date(self.request)

    @property
    def day(self) -> date:
        """The day that the list shows."""
        return self.as_of.day if self.has_as_of else self.today

    @cached_property
    def values(self) -> dict[str, Any]:
        """The filters that hold, by name."""
        given = [(one, text) for one in self.filters if (text := self.request.GET.get(one.name))]
        return {one.name: value for one, text in given if (value := one.clean(text, self)) is not None}

    @cached_property
    def _choices(self) -> dict[str, Choices]:
        return {}

    def choices_of(self, one: Filter) -> Choices:
        """Read once, to validate and to show."""
        if one.name not in self._choices:
            self._choices[one.name] = one.get_choices(self)
        return self._choices[one.name]

    def url_with(self, **changed: str) -> str:
        """This list with filters changed, or without them for ""."""
        kept = [*self.values, *(["as_of"] if self.has_as_of else [])]
        query = {one: self.request.GET.get(one, "") for one in kept} | changed
        return f"?{urlencode([*((one, text) for one, text in query.items() if text), *self.query.kept])}"

    # The page

    def get_frame(self, page: ListPage) -> dict[str, Any]:
        """What ui/list.html shows around the rows."""
        search = next((one for one in self.filters if isinstance(one, SearchFilter)), None)
        empty = {} if page.rows else self._how_to_begin() | self.get_empty()
        frame = {
            "title": self.title,
            "count": self.get_count(page),
            "whole": self._count_whole(),
            "unit": self.unit,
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
        offer, extra = (
            list_exports.offer(self.request, [one.for_export() for one in self.query.shown]),
            self.query.columns,
        )
        more = [(one.name, one.label) for one in extra if one.is_extra]
        sets = [
            (label, panels.url(self.query, [column_selection.NAME], [(column_selection.NAME, name) for name in names]))
            for label, names in self.get_column_sets().items()
            if names
        ]
        return frame | offer | {"columns": replace(offer["columns"], extra=more), "column_sets": sets}

    def _count_whole(self) -> int | None:
        if not self.query.conditions:
            return None
        return self.query.rows.count() if isinstance(self.query.rows, QuerySet) else len(self.query.rows)

    def _caption(self) -> str:
        """Where the list is sorted, with that order in place of its own."""
        caption = self.caption.format(view=self, day=format_date(self.day))
        if not (order := panels.order_words(self.query)):
            return caption
        what = [part for part in caption.partition("。")[0].split("、") if not part.endswith("順")]
        return f"{'、'.join(what)}。{order}。"

    def get_status(self) -> int:
        """422 where a list has a form of its own that is refused."""
        return 200

    def get_count(self, page: ListPage) -> str:
        """Beside the heading."""
        return f"{page.total:,}{self.unit}"

    def is_filtered(self) -> bool:
        """Whether there is a filter to clear."""
        return bool(self.values)

    def get_selects(self) -> list[dict[str, Any]]:
        """The drop-downs."""
        boxes = []
        for one in self.filters:
            if isinstance(one, SelectFilter):
                choices, chosen = dict(self.choices_of(one)), self.values.get(one.name, "")
                everything = choices.pop("", "")
                boxes.append(select_box(one.name, one.label, choices.items(), chosen, everything=everything))
        return boxes

    def get_chips(self) -> list[dict[str, Any]]:
        """The links that switch a filter on or off: `label`, `url`, `pressed`."""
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
        """With the number of its rows, where `counts` has it; that knows nothing of the columns' conditions."""
        is_counted = (name, value) in self.counts and not self.query.conditions
        return f"{label} {self.counts[name, value]:,}件" if is_counted else label

    def get_hidden_filters(self) -> list[tuple[str, str]]:
        """The filters that the search form sends along, because it has no field for them."""
        hidden = [one.name for one in self.filters if isinstance(one, ChipFilter | LinkFilter | ParameterFilter)]
        return [(name, self.request.GET[name]) for name in hidden if name in self.values]

    def get_empty(self) -> dict[str, str]:
        """Other words for a list without rows: `title`, `why`, and `url` and `action` of a link."""
        return {}

    def _how_to_begin(self) -> dict[str, str]:
        """For a list that is empty without any filter, to a user who may add to it."""
        route, label = self.start or self.create or ("", "")
        if self.request.GET or not route or not rules.may(self.user, route):
            return {}
        why = f"「{label}」から始められます。"
        if self.is_importable and rules.may(self.user, "import_list"):
            why += "Excelの台帳がある場合は、「取込み」で一括して登録できます。"
        return {"why": why, "url": reverse(route), "action": "新規に登録"}

    def nothing_on_the_day(self, title: str) -> dict[str, str]:
        """For `get_empty`, where the 基準日 may be the reason."""
        if not self.request.GET:
            return {}
        return {"title": title, "why": f"基準日は{format_date(self.day)}です。", "url": "?", "action": "条件を解除"}

    def page_context(self, page: ListPage) -> dict[str, Any]:
        """What the list's own template shows besides."""
        return {}

    # The file

    def get_export_title(self) -> str:
        """The beginning of the file's name."""
        return self.title

    def export(self, rows: Any) -> HttpResponse:
        """All rows, in the columns that the page shows."""
        rows = self.with_details(rows)
        each = rows.iterator(_EXPORT_CHUNK) if isinstance(rows, QuerySet) else rows
        columns = [column.for_export() for column in self.query.with_cells()]
        export = list_exports.of(self.get_export_title(), columns, self.present(each), self.day)
        return list_exports.answer(self.request, replace(export, conditions=self.get_conditions), rows)

    def get_conditions(self) -> list[tuple[str, str]]:
        """What a file says of how its rows were chosen."""
        chosen = [
            *(f"{box['label']}：{words}" for box in self.get_selects() for _, words, is_on in box["options"] if is_on),
            *(chip["label"] for chip in self.get_chips() if chip["pressed"]),
            *(condition.describe(in_full=True) for condition in self.query.conditions.values()),
        ]
        if "q" in self.values:
            chosen.insert(0, f"検索語：{self.values['q']}")
        day = ("基準日" if self.has_as_of else "出力日", format_date(self.day))
        return [("一覧", self._caption() or self.title), day, *(("条件", str(one)) for one in chosen or ["なし"])]
