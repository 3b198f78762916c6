"""Filters that a list view declares, in addition to those derived from its columns (web.facets).

Each reads one parameter of the query string, and ignores an invalid value.

A filter narrows the rows by its `field` (by default its name), or by the view's `filter_<name>(rows, value)` if there
is one. Its choices come from the view's `<name>_choices()` if there is one, and otherwise from its declaration.
"""

import re
from collections.abc import Callable, Iterable, Mapping
from dataclasses import KW_ONLY, dataclass
from datetime import MAXYEAR, date
from typing import Any

from django.db.models import Count, Q, QuerySet

from nerima_core.common import fiscal_year
from nerima_core.common.text import parse_pk
from nerima_core.common.wareki import FIRST_DAY, format_date
from nerima_core.common.word_search import contains_words
from nerima_core.organization.models import Role
from nerima_core.web.base import PageMixin

KEY = "[0-9]{1,18}"
Choices = list[tuple[str, str]]


@dataclass(frozen=True)
class Filter:
    """The base class of list filters, each of which narrows the rows by one query parameter."""

    name: str
    label: str = ""
    choices: Iterable[tuple[Any, Any]] = ()
    _: KW_ONLY
    field: str = ""
    pattern: str = ""  # regex of the accepted values, so that an unlisted one finds nothing instead of everything

    def get_choices(self, view: Any) -> Choices:
        """Return the (value, label) pairs, from the view's `<name>_choices()` if it has one."""
        own = getattr(view, f"{self.name}_choices", None)
        return [(str(value), str(label)) for value, label in (own() if own else self.choices)]

    def clean(self, text: str, view: Any) -> Any:
        """Return the filter value for the query parameter `text`, or None if it is invalid."""
        is_known = re.fullmatch(self.pattern, text, re.DOTALL) if self.pattern else text in dict(view.choices_of(self))
        return text if is_known else None

    def apply(self, rows: Any, value: Any) -> Any:
        """Return the rows whose filter field equals `value`."""
        return rows.filter(**{self.field or self.name: value})


class SelectFilter(Filter):
    """A list filter shown as a drop-down. Its first option is "all" (すべての…), or the label of the choice ""."""


class ChipFilter(Filter):
    """A list filter shown as one toggle link per choice. The choice "" means no filtering."""


class ParameterFilter(Filter):
    """A list filter without a control of its own, set by a URL parameter, such as one from an earlier release.

    It is shown, as a small label (chip), only while it is active.
    """

    def describe(self, value: str) -> str:
        """Return the label of the active filter's chip."""
        return f"{self.label}：{dict(self.choices).get(value, value)}"


class _OwnFilter(ChipFilter):
    """The switch between the user's own departments and the whole ward. It is offered to a department's staff."""

    def get_choices(self, view: PageMixin) -> Choices:
        if view.request.GET.get(self.name) == "1":
            return [("1", "所管課：自課のみ")]
        return [("1", "自課に絞り込む")] if view.user.roles_today & {Role.CLERK, Role.HEAD} else []


# Declare it before a list's other chips, so that it is never folded away. The menu sets it too (web.menu).
OWN = _OwnFilter("own")


@dataclass(frozen=True)
class YearParameter(ParameterFilter):
    """The `?year=` filter, which keeps the rows whose date `field` lies in that fiscal year."""

    name: str = "year"
    label: str = "年度"

    def clean(self, text: str, view: Any) -> str | None:
        """Return `text` if it is a four-digit year from 1873 (`FIRST_DAY`) to 9998, else None."""
        return text if re.fullmatch("[0-9]{4}", text) and FIRST_DAY.year <= int(text) < MAXYEAR else None

    def apply(self, rows: Any, value: Any) -> Any:
        """Return the rows dated in the fiscal year `value`, from April to March."""
        days = fiscal_year.first_day(int(value)), fiscal_year.last_day(int(value))
        return rows.filter(**{f"{self.field}__range": days})

    def describe(self, value: str) -> str:
        return fiscal_year.label(int(value))


class DayParameter(ParameterFilter):
    """A filter that keeps the rows whose date `field` is on or before a day given in the URL, such as 2026-12-27."""

    def clean(self, text: str, view: Any) -> date | None:
        """Parse an ISO date. Return None if it is invalid or outside the supported years."""
        try:
            day = date.fromisoformat(text)
        except ValueError:
            return None
        return day if FIRST_DAY.year < day.year < MAXYEAR - 1 else None

    def apply(self, rows: Any, value: Any) -> Any:
        return rows.filter(**{f"{self.field}__lte": value})

    def describe(self, value: Any) -> str:
        return f"{self.label}：{format_date(value)}まで"


@dataclass(frozen=True)
class SearchFilter(Filter):
    """A list's search box, which keeps the rows that contain each of its words in one of `fields`."""

    name: str = "q"
    fields: tuple[str, ...] = ()

    def clean(self, text: str, view: Any) -> str | None:
        """Strip the search text, and return None if it is blank."""
        return text.strip() or None

    def apply(self, rows: Any, value: Any) -> Any:
        """Return the rows that contain the words of `value`, in any spelling."""
        return rows.filter(contains_words(value, *self.fields))


@dataclass(frozen=True)
class LinkFilter(Filter):
    """A filter by one object of `queryset`, set by a link from another page.

    It is shown as a chip only while active.
    """

    queryset: QuerySet | None = None
    describe: Callable[[Any], str] = str
    key: str = "pk"

    def clean(self, text: str, view: Any) -> Any:
        """Return the object of `queryset` whose key is `text`, or None."""
        key = parse_pk(text) if self.key == "pk" else text
        return None if key is None or self.queryset is None else self.queryset.filter(**{self.key: key}).first()


def count_each(rows: QuerySet, conditions: Mapping[Any, Q]) -> dict[Any, int]:
    """Return a dict from each condition's key to the number of rows that meet it, using one query."""
    counted = rows.aggregate(**{f"n{at}": Count("pk", filter=one) for at, one in enumerate(conditions.values())})
    return {key: counted[f"n{at}"] for at, key in enumerate(conditions)}


def select_box(
    name: str, label: str, options: Iterable[tuple[str, str]], chosen: str, *, everything: str = ""
) -> dict[str, Any]:
    """Return the context for the drop-down template ui/_select.html. `everything` labels its "all" option."""
    shown = [(value, words, value == chosen) for value, words in options]
    return {"name": name, "label": label, "all": everything or f"すべての{label}", "options": shown}
