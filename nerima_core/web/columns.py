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
from nerima_core.common.tables.date_cells import DateText
from nerima_core.common.tables.numeric_cells import FigureText
from nerima_core.common.templatetags.ui import due, icon, moment_text, state_chip
from nerima_core.common.templatetags.wording import grouped, wareki_dense
from nerima_core.common.wareki import PartialDate

Getter = str | Callable[[Any], Any]  # a dotted path of attributes, or a function of the row
DATE, NUMBER = "num nowrap", "num r"
UNKNOWN_LABEL = "未確認"
ASCENDING = {"aria-sort": "ascending"}
_SORT_ICONS = {"": "sort", "ascending": "asc", "descending": "desc"}


class ColumnKind(Enum):
    """A column's data type, which decides how the column is filtered and counted."""

    TEXT = auto()  # filtered by search terms
    LONG_TEXT = auto()  # filtered by search terms; counted as empty or not
    CHOICE = auto()
    YES_NO = auto()
    DATE = auto()  # filtered by a range or by fiscal years; counted by fiscal year
    YEAR = auto()  # a date of which only the fiscal year is of interest
    NUMBER = auto()  # filtered by a range


@dataclass(frozen=True)
class Column:
    """A column of a list page: its heading, its cells, its export, and how it is sorted and filtered.

    value    reads the cell's value; dates, datetimes and integers are formatted, and None is empty
    css      the cell's classes; "r" and "c" also align the heading. NUMBER, like ColumnKind.NUMBER, exports a number
    link     True to link to the row's own URL, or a getter for the URL (no link when it is empty)
    html     renders the cell on the page, if that is more than its text
    below    renders HTML after the link
    tooltip  the cell's title attribute
    is_main  whether this column identifies the row; by default the first one does
    heading  further HTML attributes of the heading
    export_label, export_value  the released heading and value in exported files, if they differ from the page's

    The column is sorted, filtered and counted (web.facets) by the model field that `value` names, or else in Python,
    which loads every row. A long list should use these options:

    expression  a field path, an expression, or a function that returns one; False disables sorting and filtering
    kind, choices  needed if the expression's field does not imply them; `choices` maps values to labels, in order
    plain    the raw value to compare, if the cell shows more: the number in 「3件」
    order    an expression to sort by instead
    is_extra  shown and exported only on request (`extra_column`)
    is_multiple  the expression is the text of a JSON list of `choices`; a row is found and counted under each
    expression_label  the label in conditions and counts, if they compare another value than the page shows
    has_only_choices  no row has a value outside `choices`, so a condition on another value is invalid
    unknown  the values that mean "nobody has answered yet"; None stands for an empty cell. A choice labelled 未確認 is
             one of them without being named. Rows with such a value are counted beside a condition on the column
    has_few_values  offers a column without `choices` as the second one of a cross table, whatever it costs to count
    former_names  returns the column's earlier names in URLs
    group    the group under which the filter panel lists the column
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
    expression_label: str = ""
    has_only_choices: bool = False
    has_few_values: bool = False
    unknown: tuple[object, ...] = ()
    former_names: Callable[[], list[str]] = list

    @property
    def condition_label(self) -> str:
        return self.expression_label or self.label

    @cached_property
    def name(self) -> str:
        """The column's name in URLs: its export heading if it has one, else its label."""
        return str(self.export_label or self.label)

    def plain_value(self, row: Any) -> Any:
        """Return the row's raw value, for sorting and filtering in Python when the database cannot do it."""
        return _read(self.plain or self.value, row)

    def text(self, row: Any) -> str:
        """Return the row's cell as plain text."""
        return _as_text(_read(self.value, row))

    def for_export(self) -> list_exports.Column:
        """Return this column as a column of an exported file."""
        return list_exports.Column(self.label, self._exported, self.is_main, self.export_label, not self.export_value)

    def _exported(self, row: object) -> str:
        value = _read(self.export_value or self.value, row)
        if type(value) is int or self.kind is ColumnKind.NUMBER or self.css == NUMBER:
            return FigureText(_as_text(value))
        if isinstance(value, date | PartialDate) or self.kind is ColumnKind.DATE or self.css == DATE:
            return DateText(_as_text(value))
        return _as_text(value)

    def heading_cell(self, sort_url: str = "", direction: str | None = None) -> str:
        """Render the column's <th>, with a sort link if `sort_url` is given.

        `direction` overrides aria-sort, and "" removes it. Leave it None while the list is in its default order.
        """
        aligned = {"class": names.pop()} if (names := {"r", "c"} & set(self.css.split())) else {}
        attributes = aligned | dict(self.heading) | ({} if direction is None else {"aria-sort": direction})
        content = escape(str(self.label))
        if sort_url:
            symbol = icon(_SORT_ICONS[attributes.get("aria-sort", "")])
            content = f'<a class="sorter" href="{escape(sort_url)}">{content}{symbol}</a>'
        return f'<th scope="col"{flatatt({key: text for key, text in attributes.items() if text})}>{content}</th>'

    def cell(self, row: Any, *, is_main: bool) -> str:
        """Render this column's cell for `row`, as a <th> if `is_main` and otherwise as a <td>.

        No template is used, because rendering the rows through one takes most of a list's time.
        """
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
    """Return a column that can be filtered on but is shown only on request. `expression` supplies its values."""
    css = {ColumnKind.DATE: DATE, ColumnKind.YEAR: "nowrap", ColumnKind.NUMBER: NUMBER}.get(kind or ColumnKind.TEXT, "")
    return Column(label, "", css, expression=expression, kind=kind, is_extra=True, **options)


def field_columns(model: Any, *names: str, group: str = "基本") -> list[Column]:
    """Return an on-request column for each named field of `model`. A NULL boolean is shown as unconfirmed (未確認)."""
    fields = [model._meta.get_field(name) for name in names]
    booleans = [field for field in fields if field.get_internal_type() == "BooleanField"]
    unknown = {field: {None: UNKNOWN_LABEL} for field in booleans if field.null}
    return [
        extra_column(field.verbose_name, field.name, choices=unknown.get(field, {}), group=group) for field in fields
    ]


def state_column(label: str = "状態", css: str = "", **options: Any) -> Column:
    """Return a column that shows the row's `shown_state` as a chip."""
    return Column(label, "shown_state.label", css, html=_state, kind=ColumnKind.CHOICE, has_few_values=True, **options)


def text_list_column(label: str, words: Callable[[Any], list[str]], **options: Any) -> Column:
    """Return a column that shows several short texts, with no line break inside any of them."""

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
    """Return a column of the days left (あと5日) or overdue (3日超過). A row without a deadline has an empty cell."""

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
