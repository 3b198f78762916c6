"""一覧のページ: rows of one page and the words and addresses at its foot (template ui/_pager.html)."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from django.core.paginator import Paginator
from django.db.models import QuerySet
from django.http import HttpRequest

from nerima_core.common.views import query_string_with

PER_PAGE = 50


@dataclass(frozen=True)
class ListPage:
    """One page of a list."""

    rows: list[Any]
    total: int
    words: str
    previous: str
    next: str
    numbers: Sequence[tuple[str, str, bool]] = ()  # label, URL (none for a gap), whether it is this page


def page_of(
    request: HttpRequest,
    rows: QuerySet | list[Any],
    per_page: int = PER_PAGE,
    *,
    total: int | None = None,
    shown: QuerySet | None = None,
) -> ListPage:
    """The page that `?page=` asks for, the nearest one when there is none such.

    Two statements; one where the list has counted its rows already (`total`). The addresses keep every other filter.
    `shown`: the same rows and more, in the same order, without the conditions of `rows`; only what those find is read.
    """
    paginator = Paginator(rows, per_page)
    if total is not None:
        paginator.count = total
    page = paginator.get_page(request.GET.get("page"))
    total = paginator.count
    if not total:
        return ListPage(rows=[], total=0, words="", previous="", next="")
    return ListPage(
        rows=_between(rows, shown, page.start_index() - 1, page.end_index(), total),
        total=total,
        words=f"{page.start_index()}〜{page.end_index()}件目（{total}件）",
        previous=query_string_with(request.GET, page=page.number - 1) if page.has_previous() else "",
        next=query_string_with(request.GET, page=page.number + 1) if page.has_next() else "",
        numbers=[
            (str(one), query_string_with(request.GET, page=one) if isinstance(one, int) else "", one == page.number)
            for one in paginator.get_elided_page_range(page.number, on_each_side=2, on_ends=1)
        ],
    )


def _between(rows: QuerySet | list[Any], shown: QuerySet | None, start: int, end: int, total: int) -> list[Any]:
    """`rows[start:end]`, of a queryset read from its nearer end: the last page costs what the first does.

    What OFFSET skips, the database walks over, with all that the list shows of a row; so it walks over the keys alone,
    and the rows are read by them (of `shown`, which asks no costly condition a second time). The order must leave no
    two rows equal. Of a union, whose rows have no keys of their own, and of a list there is only the plain way.
    """
    if isinstance(rows, list) or rows.query.combinator:
        return list(rows[start:end])
    read = rows if shown is None else shown
    if start + end <= total:
        return list(_of_keys(read, rows, start, end))
    return list(_of_keys(read, rows.reverse(), total - end, total - start))


def _of_keys(rows: QuerySet, keys: QuerySet, start: int, end: int) -> QuerySet:
    return rows.filter(pk__in=keys.values("pk")[start:end])
