"""The columns of a list. One declaration gives the heading, the cell on the page and the text in an exported file."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime
from functools import cached_property
from html import escape
from operator import attrgetter
from typing import Any

from django.forms.utils import flatatt
from django.template.loader import render_to_string
from django.utils.safestring import SafeString

from common import exporting
from common.countdown import Countdown
from common.templatetags.ui import due, moment_text, state_chip
from common.templatetags.wording import grouped, wareki_dense
from common.wareki import PartialDate

Getter = str | Callable[[Any], Any]  # a dotted path of attributes, or a function of the row
DATE, NUMBER = "num nowrap", "num r"
ASCENDING = {"aria-sort": "ascending"}


@dataclass(frozen=True)
class Column:
    """A column.

    value    days, moments and whole numbers are formatted, and None is empty
    css      the cell's classes; "r" and "c" align the heading too
    link     True for the row's own URL, or where the cell leads (nowhere when empty)
    html     the cell on the page, where that is more than its text
    below    HTML behind the link
    tooltip  the cell's title
    is_main  the column that says what a row is; the first unless told
    heading  more attributes of the heading
    export_label, export_value  the released heading and cell of an exported file, where the page says otherwise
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

    def text(self, row: Any) -> str:
        """The cell as text."""
        return _as_text(_read(self.value, row))

    def for_export(self) -> exporting.Column:
        """The same column in a file."""
        value = self.export_value or self.value
        return exporting.Column(self.label, lambda row: _as_text(_read(value, row)), self.is_main, self.export_label)

    def heading_cell(self) -> str:
        """Its <th>."""
        aligned = {"class": names.pop()} if (names := {"r", "c"} & set(self.css.split())) else {}
        return f'<th scope="col"{flatatt(aligned | dict(self.heading))}>{escape(self.label)}</th>'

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


def state_column(label: str = "状態", css: str = "") -> Column:
    """The row's `shown_state`, as a chip."""
    return Column(label, "shown_state.label", css, html=_state)


def words_column(label: str, words: Callable[[Any], list[str]]) -> Column:
    """Several short texts, none of which is broken at a line's end."""

    def html(row: Any) -> SafeString:
        return SafeString(" ".join(f'<span class="nowrap">{escape(one)}</span>' for one in words(row)))

    return Column(label, lambda row: " ".join(words(row)), html=html)


def days_left_column(
    label: str,
    deadline: Callable[[Any], date | None],
    today: date,
    count: Callable[[date, date], Countdown] = Countdown.to,
) -> Column:
    """「あと5日」 or 「3日超過」; empty where nothing is due."""

    def text(row: Any) -> str:
        return str(count(day, today)) if (day := deadline(row)) else ""

    def html(row: Any) -> SafeString:
        return render_to_string("ui/_due.html", due(count(day, today))) if (day := deadline(row)) else SafeString()

    return Column(label, text, "nowrap", html=html)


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
