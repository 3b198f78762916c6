"""A list's own filters, beside those that its columns give it (web.facets).

Each reads one parameter of the query string, and ignores a value that it does not offer.

A filter narrows by its `field` (its name unless told), or by the view's `filter_<name>(rows, value)` where there is
one. Its choices are those declared, or the view's `<name>_choices()`.
"""

import re
from collections.abc import Callable, Iterable, Mapping
from dataclasses import KW_ONLY, dataclass
from datetime import MAXYEAR, date
from functools import reduce
from operator import or_
from typing import Any

from django.db.models import Count, Q, QuerySet

from nerima_core.common import fiscal_year
from nerima_core.common.text import parse_pk
from nerima_core.common.wareki import FIRST_DAY, format_date

KEY = "[0-9]{1,18}"
Choices = list[tuple[str, str]]


@dataclass(frozen=True)
class Filter:
    """The base of all filters."""

    name: str
    label: str = ""
    choices: Iterable[tuple[Any, Any]] = ()
    _: KW_ONLY
    field: str = ""
    pattern: str = ""  # values that it takes without offering them, so that they find nothing instead of everything

    def get_choices(self, view: Any) -> Choices:
        """Values and labels."""
        own = getattr(view, f"{self.name}_choices", None)
        return [(str(value), str(label)) for value, label in (own() if own else self.choices)]

    def clean(self, text: str, view: Any) -> Any:
        """The value that `text` asks for; None for none."""
        is_known = re.fullmatch(self.pattern, text, re.DOTALL) if self.pattern else text in dict(view.choices_of(self))
        return text if is_known else None

    def apply(self, rows: Any, value: Any) -> Any:
        """The rows that have `value`."""
        return rows.filter(**{self.field or self.name: value})


class SelectFilter(Filter):
    """A drop-down. Its first line is 「すべての…」, or the label of the choice "" where there is one."""


class ChipFilter(Filter):
    """A link for each choice, which switches it on or off; the choice "" stands for none."""


class ParameterFilter(Filter):
    """A released parameter whose place on the page a column has taken; shown as a chip only while it holds."""

    def describe(self, value: str) -> str:
        """The chip."""
        return f"{self.label}：{dict(self.choices).get(value, value)}"


OWN = ParameterFilter("own", "所管課", [("1", "自課のみ")])  # a department's menu asks for it (web.menu)


@dataclass(frozen=True)
class YearParameter(ParameterFilter):
    """`?year=`: the fiscal year in which the date `field` lies."""

    name: str = "year"
    label: str = "年度"

    def clean(self, text: str, view: Any) -> str | None:
        """From the first era on."""
        return text if re.fullmatch("[0-9]{4}", text) and FIRST_DAY.year <= int(text) < MAXYEAR else None

    def apply(self, rows: Any, value: Any) -> Any:
        """From April to March."""
        days = fiscal_year.first_day(int(value)), fiscal_year.last_day(int(value))
        return rows.filter(**{f"{self.field}__range": days})

    def describe(self, value: str) -> str:
        """The chip."""
        return fiscal_year.label(int(value))


class DayParameter(ParameterFilter):
    """A day that a link gives as 2026-12-27; the rows whose date `field` is not later."""

    def clean(self, text: str, view: Any) -> date | None:
        """From the first era on."""
        try:
            day = date.fromisoformat(text)
        except ValueError:
            return None
        return day if FIRST_DAY.year < day.year < MAXYEAR - 1 else None

    def apply(self, rows: Any, value: Any) -> Any:
        """That day included."""
        return rows.filter(**{f"{self.field}__lte": value})

    def describe(self, value: Any) -> str:
        """The chip."""
        return f"{self.label}：{format_date(value)}まで"


@dataclass(frozen=True)
class SearchFilter(Filter):
    """The search box; it finds its text in any of `fields`."""

    name: str = "q"
    fields: tuple[str, ...] = ()

    def clean(self, text: str, view: Any) -> str | None:
        """Without the spaces around it."""
        return text.strip() or None

    def apply(self, rows: Any, value: Any) -> Any:
        """A substring, in any case."""
        return rows.filter(reduce(or_, (Q((f"{name}__icontains", value)) for name in self.fields)))


@dataclass(frozen=True)
class LinkFilter(Filter):
    """A row of `queryset` that a link from another page names; shown as a chip only while it holds."""

    queryset: QuerySet | None = None
    describe: Callable[[Any], str] = str
    key: str = "pk"

    def clean(self, text: str, view: Any) -> Any:
        """The row."""
        key = parse_pk(text) if self.key == "pk" else text
        return None if key is None or self.queryset is None else self.queryset.filter(**{self.key: key}).first()


def count_each(rows: QuerySet, conditions: Mapping[Any, Q]) -> dict[Any, int]:
    """How many of `rows` meet each condition, in one query."""
    counted = rows.aggregate(**{f"n{at}": Count("pk", filter=one) for at, one in enumerate(conditions.values())})
    return {key: counted[f"n{at}"] for at, key in enumerate(conditions)}


def select_box(
    name: str, label: str, options: Iterable[tuple[str, str]], chosen: str, *, everything: str = ""
) -> dict[str, Any]:
    """The context of ui/_select.html; `everything` is its first line."""
    shown = [(value, words, value == chosen) for value, words in options]
    return {"name": name, "label": label, "all": everything or f"すべての{label}", "options": shown}
