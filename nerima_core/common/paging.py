"""一覧のページ: rows of one page and the words and addresses at its foot (template ui/_pager.html)."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from django.core.paginator import Paginator
from django.db.models import Model, QuerySet
from django.http import HttpRequest

from nerima_core.common.keyset import behind
from nerima_core.common.views import url_with

PER_PAGE = 50
COUNTED_PAGES = 100  # up to here a page is always found by counting rows
# In one value, so that whoever drops the page from an address drops the row with it.
_BESIDE_A_ROW = re.compile(r"(?P<number>[0-9]{1,9})-(?P<side>after|before)-(?P<pk>[0-9]{1,18})")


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
    keyset: bool = False,
) -> ListPage:
    """The page that `?page=` asks for, the nearest one when there is none such.

    Two statements; one where the list has counted its rows already (`total`). The addresses keep every other filter.
    `shown`: the same rows and more, in the same order, without the conditions of `rows`; only what those find is read.
    `keyset`, for lists that grow long and whose order `keyset.behind` takes: beyond page 100 an address names the row
    beside its page (`?page=101-after-7`), for one statement more. Where that row has left the list, the number holds.
    """
    paginator = Paginator(rows, per_page)
    if total is not None:
        paginator.count = total
    asked = request.GET.get("page", "")
    beside = _BESIDE_A_ROW.fullmatch(asked) if keyset else None
    page, total = paginator.get_page(beside["number"] if beside else asked), paginator.count
    if not total:
        return ListPage(rows=[], total=0, words="", previous="", next="")
    found, has_next = _beside(rows, shown, beside["side"], int(beside["pk"]), per_page) if beside else ([], False)
    if not found:
        found, has_next = _between(rows, shown, page.start_index() - 1, page.end_index(), total), page.has_next()
    first, last = (found[0], found[-1]) if keyset and found else (None, None)
    return ListPage(
        rows=found,
        total=total,
        words=f"{page.start_index()}〜{page.end_index()}件目（{total}件）",
        previous=_address(request, page.number - 1, "before", first) if page.has_previous() else "",
        next=_address(request, page.number + 1, "after", last) if has_next else "",
        numbers=[
            (str(one), url_with(request.GET, page=one) if isinstance(one, int) else "", one == page.number)
            for one in paginator.get_elided_page_range(page.number, on_each_side=2, on_ends=1)
        ],
    )


def _beside(rows: Any, shown: QuerySet | None, side: str, pk: int, count: int) -> tuple[list[Any], bool]:
    """The page, and whether another follows: its number cannot say, once rows have come or gone in front."""
    read = rows if shown is None else shown
    if side == "before":
        return list(_of_keys(read, behind(rows.reverse(), pk), 0, count)), True
    found = list(_of_keys(read, behind(rows, pk), 0, count + 1))
    return found[:count], len(found) > count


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


def _address(request: HttpRequest, number: int, side: str, row: Model | None) -> str:
    page = f"{number}-{side}-{row.pk}" if row is not None and number > COUNTED_PAGES else number
    return url_with(request.GET, page=page)
