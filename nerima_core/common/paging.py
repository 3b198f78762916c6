"""Pagination of lists: one page's rows, with the text and links for ui/_pager.html."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, Protocol

from django.core.paginator import Paginator
from django.db.models import QuerySet
from django.http import HttpRequest

from nerima_core.common.views import query_string_with

PER_PAGE = 50


class Sliceable(Protocol):
    """Rows that count and slice themselves, as a `web.unions.Union` does."""

    def count(self) -> int: ...

    def __getitem__(self, span: slice, /) -> list[Any]: ...


type Rows = QuerySet | list[Any] | Sliceable


@dataclass(frozen=True)
class ListPage:
    rows: list[Any]
    total: int
    words: str
    previous: str
    next: str
    numbers: Sequence[tuple[str, str, bool]] = ()  # label, URL ("" for an ellipsis), whether it is the current page


def page_of(
    request: HttpRequest,
    rows: Rows,
    per_page: int = PER_PAGE,
    *,
    total: int | None = None,
    shown: QuerySet | None = None,
) -> ListPage:
    """Return the page of `rows` that `?page=` requests, or the first or last page if that number is invalid.

    A QuerySet takes up to two queries, or one if `total` is given. The page's links keep all other query parameters.
    `shown` is a QuerySet in the same order as `rows` but without its filters; the page's rows are fetched from it by
    key.
    """
    if total is None:
        total = Paginator(rows, per_page).count  # type: ignore[arg-type]  # it calls count() if there is one
    paginator = Paginator(range(total), per_page)  # of numbers, because a Paginator slices what it is given
    page = paginator.get_page(request.GET.get("page"))
    if not total:
        return ListPage(rows=[], total=0, words="", previous="", next="")
    return ListPage(
        rows=_slice_rows(rows, shown, page.start_index() - 1, page.end_index(), total),
        total=total,
        words=f"{page.start_index()}〜{page.end_index()}件目（{total}件）",
        previous=query_string_with(request.GET, page=page.number - 1) if page.has_previous() else "",
        next=query_string_with(request.GET, page=page.number + 1) if page.has_next() else "",
        numbers=[
            (str(one), query_string_with(request.GET, page=one) if isinstance(one, int) else "", one == page.number)
            for one in paginator.get_elided_page_range(page.number, on_each_side=2, on_ends=1)
        ],
    )


def _slice_rows(rows: Rows, shown: QuerySet | None, start: int, end: int, total: int) -> list[Any]:
    """Return `rows[start:end]`, scanning a QuerySet from its nearer end so that the last page is as cheap as the first.

    OFFSET makes the database compute every skipped row, so only the keys are sliced. The rows are then fetched by key,
    from `shown` if given, which avoids repeating expensive filters. The ordering must have no ties. Unions and lists
    are sliced directly.
    """
    if not isinstance(rows, QuerySet) or rows.query.combinator:
        return list(rows[start:end])
    read = rows if shown is None else shown
    if start + end <= total:
        return list(_of_keys(read, rows, start, end))
    return list(_of_keys(read, rows.reverse(), total - end, total - start))


def _of_keys(rows: QuerySet, keys: QuerySet, start: int, end: int) -> QuerySet:
    return rows.filter(pk__in=keys.values("pk")[start:end])
