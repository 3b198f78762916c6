"""The list page: permission, search, filters, 基準日, ordering, paging, columns, export and batch printing."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import Any
from urllib.parse import urlencode

from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.functional import cached_property
from django.views import generic

from common import exporting
from common.paging import ListPage, page_of
from common.views import AsOf, as_of
from common.wareki import format_date
from organization import rules
from web.base import PageMixin
from web.columns import Column
from web.filters import ChipFilter, Choices, Filter, LinkFilter, SearchFilter, SelectFilter, select_box

_EXPORT_CHUNK = 500


class ListView(PageMixin, generic.base.ContextMixin, generic.View):
    """A list, drawn by ui/list.html or a template that extends it. Saved lists need nothing: the frame offers them.

    queryset     its rows, of which the user sees those that `permission` allows (view_<model> unless told)
    caption      what the rows are and their order, for screen readers; formatted with `view` and `day` (the 基準日)
    has_as_of    whether it asks for a 基準日, which is `self.day`
    keyset       for lists that grow long (common.paging)
    only         the fields that the page reads, where the rows are wide
    exportable   whether it offers files and a choice of columns
    clearable    whether it offers 「条件をすべて解除」
    counts       the rows behind a chip, by its filter's name and its value; set while paginating
    create       the route and the label of the button that adds a row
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
    has_as_of = False
    keyset = False
    only: Sequence[str] = ()
    exportable = True
    clearable = True
    counts: Mapping[tuple[str, str], int] = {}
    create: tuple[str, str] | None = None

    def get(self, request: HttpRequest, **kwargs: Any) -> HttpResponse:
        """The page, or with `?export=` all its pages as a file."""
        rows = self.get_rows()
        if self.exportable and exporting.asked(request):
            return self.export(rows)
        page = self.paginate(rows)
        context = {"list": self.get_frame(page), "rows": list(self.present(page.rows)), "columns": self.get_columns()}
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

    def get_rows(self) -> Any:
        """A queryset or a list, filtered and in order."""
        rows = self.filter_queryset(self.get_queryset())
        return rows.order_by(*self.ordering) if self.ordering else rows

    def paginate(self, rows: Any) -> ListPage:
        """The page that `?page=` asks for."""
        return page_of(self.request, rows.only(*self.only) if self.only else rows, keyset=self.keyset)

    def present(self, rows: Iterable[Any]) -> Iterable[Any]:
        """What the columns read, where that is not the row itself."""
        return rows

    def get_columns(self) -> Sequence[Column]:
        """Of the page and of its files."""
        return self.columns

    # The query string

    @cached_property
    def as_of(self) -> AsOf:
        """基準日, as typed and as understood."""
        return as_of(self.request)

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
        return f"?{urlencode({one: text for one, text in query.items() if text})}"

    # The page

    def get_frame(self, page: ListPage) -> dict[str, Any]:
        """What ui/list.html shows around the rows."""
        search = next((one for one in self.filters if isinstance(one, SearchFilter)), None)
        frame = {
            "title": self.title,
            "count": self.get_count(page),
            "caption": self.caption.format(view=self, day=format_date(self.day)),
            "search": search and {"name": "q", "label": search.label, "value": self.values.get("q", "")},
            "as_of": self.as_of if self.has_as_of else None,
            "selects": self.get_selects(),
            "filters": self.get_chips(),
            "keep": self.get_hidden_filters(),
            "clear_url": "?" if self.clearable and self.is_filtered() else "",
            "has_rows": bool(page.rows),
            "empty": {"title": f"{self.title}はありません", "why": "", "url": "", "action": ""} | self.get_empty(),
            "pager": page,
            "create": self.create,
        }
        return frame | (exporting.offer(self.request, self._exported_columns()) if self.exportable else {})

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
            if isinstance(one, LinkFilter) and chosen:
                chips.append({"label": one.describe(chosen), "url": self.url_with(**{one.name: ""}), "pressed": True})
            for value, label in self.choices_of(one) if isinstance(one, ChipFilter) else ():
                url = self.url_with(**{one.name: "" if value == chosen else value})
                chips.append(
                    {"label": self.get_chip_label(one.name, value, label), "url": url, "pressed": value == chosen}
                )
        return chips

    def get_chip_label(self, name: str, value: str, label: str) -> str:
        """With the number of its rows, where `counts` has it."""
        return label if (name, value) not in self.counts else f"{label} {self.counts[name, value]:,}件"

    def get_hidden_filters(self) -> list[tuple[str, str]]:
        """The filters that the search form sends along, because it has no field for them."""
        hidden = [one.name for one in self.filters if isinstance(one, ChipFilter | LinkFilter)]
        return [(name, self.request.GET[name]) for name in hidden if name in self.values]

    def get_empty(self) -> dict[str, str]:
        """Other words for a list without rows: `title`, `why`, and `url` and `action` of a link."""
        return {}

    def nothing_on_the_day(self, title: str) -> dict[str, str]:
        """For `get_empty`, where the 基準日 may be the reason."""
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
        each = rows.iterator(_EXPORT_CHUNK) if isinstance(rows, QuerySet) else rows
        export = exporting.of(self.get_export_title(), self._exported_columns(), self.present(each), self.day)
        return exporting.answer(self.request, export, rows)

    def _exported_columns(self) -> list[exporting.Column]:
        return [column.for_export() for column in self.get_columns()]
