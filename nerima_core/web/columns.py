"""The columns of a list. One declaration gives the heading, the cell on the page and the text in an exported file."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime
from enum import Enum, auto
from functools import cached_property
from html import escape
from operator import attrgetter
from typing import Any

from django.forms.utils import flatatt
from django.template.loader import render_to_string
from django.utils.safestring import SafeString

from nerima_core.common import list_exports
from nerima_core.common.countdown import Countdown
from nerima_core.common.tables.numeric_cells import FigureText
from nerima_core.common.templatetags.ui import due, icon, moment_text, state_chip
from nerima_core.common.templatetags.wording import grouped, wareki_dense
from nerima_core.common.wareki import PartialDate

Getter = str | Callable[[Any], Any]  # a dotted path of attributes, or a function of the row
DATE, NUMBER = "num nowrap", "num r"
ASCENDING = {"aria-sort": "ascending"}
_SORT_ICONS = {"": "sort", "ascending": "asc", "descending": "desc"}


class ColumnKind(Enum):
    """How a column is filtered and counted."""

    TEXT = auto()  # by words
    LONG_TEXT = auto()  # by words; counted as empty or not
    CHOICE = auto()
    YES_NO = auto()
    DATE = auto()  # by a range or by fiscal years; counted by fiscal year
    YEAR = auto()  # a date of which only the fiscal year is of interest
    NUMBER = auto()  # by a range


@dataclass(frozen=True)
class Column:
    """A column.

    value    days, moments and whole numbers are formatted, and None is empty
    css      the cell's classes; "r" and "c" align the heading too. NUMBER, like Kind.NUMBER, exports a number
    link     True for the row's own URL, or where the cell leads (nowhere when empty)
    html     the cell on the page, where that is more than its text
    below    HTML behind the link
    tooltip  the cell's title
    is_main  the column that says what a row is; the first unless told
    heading  more attributes of the heading
    export_label, export_value  the released heading and cell of an exported file, where the page says otherwise

    It sorts, filters and counts (web.facets) by the model field that `value` names, or else by the values themselves,
    which loads every row. A long list should say more:

    expression  a field's path, an expression, or a function that gives one; False: it neither sorts nor filters
    kind, choices  where the expression's field does not tell; `choices` are the labels by value, in their order
    plain    the computed value, where the cell says more: the number of 「3件」
    order    an expression to sort by instead
    is_extra  shown and exported only on request (`extra_column`)
    is_multiple  the expression is the text of a JSON list of `choices`; a row is found and counted under each
    is_counted_together  a row has one value of the expression, so 条件を追加 counts all such columns in one query
    expression_label  what conditions and counts call it, where they compare another value than the page shows
    has_only_choices  no row has another value, so a condition that names one is not understood
    former_names  returns what URLs called it before it was renamed
    group    its line in 条件を追加
    """

    label: str
    value: Getter
    css: str = ""
    link: bool | Getter = False
    html: Callable[[Any], SafeString] | None = None
    below: Callable[[Any], str] | None = None
    tooltip: Getter | None = None
    is_main: bool = False
    heading: Mapping[str, str] = field(default_factory=dict)
    export_label: str = ""
    export_value: Getter | None = None
    expression: Any = None
    kind: ColumnKind | None = None
    choices: Mapping[Any, Any] = field(default_factory=dict)
    plain: Getter | None = None
    order: Any = None
    is_extra: bool = False
    group: str = "基本"
    is_multiple: bool = False
    is_counted_together: bool = False
    expression_label: str = ""
    has_only_choices: bool = False
    former_names: Callable[[], list[str]] = list

    @property
    def condition_label(self) -> str:
        return self.expression_label or self.label

    @cached_property
    def name(self) -> str:
        """What URLs call it: its released heading."""
        return str(self.export_label or self.label)

    def plain_value(self, row: Any) -> Any:
        """What is compared, where the database cannot."""
        return _read(self.plain or self.value, row)

    def text(self, row: Any) -> str:
        """The cell as text."""
        return _as_text(_read(self.value, row))

    def for_export(self) -> list_exports.Column:
        """The same column in a file."""
        return list_exports.Column(self.label, self._exported, self.is_main, self.export_label)

    def _exported(self, row: object) -> str:
        value = _read(self.export_value or self.value, row)
        if type(value) is int or self.kind is ColumnKind.NUMBER or self.css == NUMBER:
            return FigureText(_as_text(value))
        return _as_text(value)

    def heading_cell(self, sort_url: str = "", direction: str | None = None) -> str:
        """Its <th>. `direction` is its aria-sort, "" for none, where the list is not in its own order."""
        aligned = {"class": names.pop()} if (names := {"r", "c"} & set(self.css.split())) else {}
        attributes = aligned | dict(self.heading) | ({} if direction is None else {"aria-sort": direction})
        content = escape(str(self.label))
        if sort_url:
            symbol = icon(_SORT_ICONS[attributes.get("aria-sort", "")])
            content = f'<a class="sorter" href="{escape(sort_url)}">{content}{symbol}</a>'
        return f'<th scope="col"{flatatt({key: text for key, text in attributes.items() if text})}>{content}</th>'

    def cell(self, row: Any, *, is_main: bool) -> str:
        """Its cell of `row`. Without a template: rendering the rows was the largest part of a list's time."""
        content = self.html(row) if self.html else escape(self.text(row))
        if self.link and (url := _read("get_absolute_url" if self.link is True else self.link, row)):
            content = f'<a href="{escape(url)}">{content}</a>'
        if self.below:
            content = f"{content}{self.below(row)}"
        attributes = self._class
        if self.tooltip and (tooltip := _read(self.tooltip, row)):
            attributes += f' title="{escape(tooltip)}"'
        return f'<th scope="row"{attributes}>{content}</th>' if is_main else f"<td{attributes}>{content}</td>"

    @cached_property
    def _class(self) -> str:
        return f' class="{self.css}"' if self.css else ""


def extra_column(label: str, expression: Any, kind: ColumnKind | None = None, **options: Any) -> Column:
    """A fact that the list is asked about, but shows only on request. Its cell is read by its expression."""
    css = {ColumnKind.DATE: DATE, ColumnKind.YEAR: "nowrap", ColumnKind.NUMBER: NUMBER}.get(kind or ColumnKind.TEXT, "")
    return Column(label, "", css, expression=expression, kind=kind, is_extra=True, **options)


def field_columns(model: Any, *names: str, group: str = "基本") -> list[Column]:
    """Extra columns for these fields of `model`. A boolean that may be NULL is 未確認 then."""
    fields = [model._meta.get_field(name) for name in names]
    unknown = {one: {None: "未確認"} for one in fields if one.null and one.get_internal_type() == "BooleanField"}
    return [extra_column(one.verbose_name, one.name, choices=unknown.get(one, {}), group=group) for one in fields]


def state_column(label: str = "状態", css: str = "", **options: Any) -> Column:
    """The row's `shown_state`, as a chip."""
    return Column(label, "shown_state.label", css, html=_state, kind=ColumnKind.CHOICE, **options)


def words_column(label: str, words: Callable[[Any], list[str]], **options: Any) -> Column:
    """Several short texts, none of which is broken at a line's end."""

    def html(row: Any) -> SafeString:
        return SafeString(" ".join(f'<span class="nowrap">{escape(one)}</span>' for one in words(row)))

    return Column(label, lambda row: " ".join(words(row)), html=html, **options)


def days_left_column(
    label: str,
    deadline: Callable[[Any], date | None],
    today: date,
    count: Callable[[date, date], Countdown] = Countdown.to,
    **options: Any,
) -> Column:
    """「あと5日」 or 「3日超過」; empty where nothing is due."""

    def text(row: Any) -> str:
        return str(count(day, today)) if (day := deadline(row)) else ""

    def html(row: Any) -> SafeString:
        return render_to_string("ui/_due.html", due(count(day, today))) if (day := deadline(row)) else SafeString()

    def days(row: Any) -> int | None:
        return (day - today).days if (day := deadline(row)) else None

    return Column(label, text, "nowrap", html=html, kind=ColumnKind.NUMBER, plain=days, **options)


def _state(row: Any) -> SafeString:
    state = row.shown_state
    return state_chip(state.code, state.label)


def _read(getter: Getter, row: Any) -> Any:
    found = attrgetter(getter)(row) if isinstance(getter, str) else getter(row)
    return found() if callable(found) else found


def _as_text(value: Any) -> str:
    if isinstance(value, str):
        return value
    if isinstance(value, datetime):
        return moment_text(value)
    if isinstance(value, date | PartialDate):
        return wareki_dense(value)
    return grouped(value) if value is None or isinstance(value, int) else str(value)
