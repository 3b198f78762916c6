"""The registry of printable sheets (様式).

It imports no model, so that `SheetLayout.clean` can validate a layout against it.
"""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from operator import attrgetter
from typing import Any

from django.db.models import Q, QuerySet

from nerima_core.printing.errors import UnknownSheet

Values = Mapping[str, Any]
Layout = Mapping[str, Any]
Context = Callable[[Values, Layout, Values | None], dict[str, Any]]


@dataclass(frozen=True)
class Issued:
    """Declares when a document counts as issued: while the row of the tracked `model` with pk `key(row)` matches
    `state`.

    `again` is the action that reissues the document while it stays in that state.
    """

    model: Any
    state: Q
    key: Callable[[Any], int | None] = attrgetter("pk")
    again: str = ""


@dataclass(frozen=True)
class Sheet:
    """The definition of one kind of printed form (様式): its template and the callables that supply its data.

    - `queryset()` returns the printable rows, which are versions if the model has versions.
    - `values(row)` returns a row's texts as printed, and `label(row)` names the row in a list.
    - `context` turns values and a layout into the template context. It is pure and accepts incomplete values.
    - `form_date(row)` is the date that selects the layout. None, as for a row not submitted yet, means today.
    - `layout_code(row)` selects the layout if rows use different ones. Those codes begin with `family`.
    - `pictures(row)` returns the images in the row's HTML, by digest (`printing.fetcher`).
    - `complete(rows, today)` runs before `values` and loads what the rows print from other tables, as of their dates.
    - `bound(row, today, allow_missing)` returns the row's PDF if the sheet builds that itself, as for a packet.
    - `issued` says from when a row keeps its wording despite later layout changes (`printing.issued_layouts`).
    - `standing(row, day)` returns the status mark on the PDF, such as "not in force" (`printing.status_mark`).

    For the page on which the office edits a layout:

    - `sample(layout)` returns the values for the preview.
    - `part_labels` gives the Japanese names of the wording's keys.
    - `placeholders(layout)` returns the placeholders that the texts may use, with their meanings. Without it, they are
      taken from the default layouts and the sample.
    - `essentials` are the placeholders and phrases that the law requires, which an edit must not remove.
    - `part_fault(layout, path, text)` returns why a text's placeholders do not suit its part.
    - `part_text(path, text)` converts an entered text to its stored form.
    """

    code: str
    title: str
    template: str
    queryset: Callable[[], QuerySet[Any]]
    values: Callable[[Any], Values]
    context: Context
    form_date: Callable[[Any], date | None]
    label: Callable[[Any], str]
    family: str = ""
    layout_code: Callable[[Any], str] | None = None
    complete: Callable[[Sequence[Any], date], None] | None = None
    pictures: Callable[[Any], Mapping[str, bytes]] | None = None
    bound: Callable[[Any, date, bool], bytes] | None = None
    issued: Issued | None = None
    sample: Callable[[Layout], Values] | None = None
    part_labels: Mapping[str, str] = field(default_factory=dict, hash=False)
    placeholders: Callable[[Layout], Mapping[str, str]] | None = None
    essentials: Collection[str] = ()
    part_fault: Callable[[Layout, tuple[str, ...], str], str] | None = None
    standing: Callable[[Any, date], str] = lambda row, day: ""
    part_text: Callable[[tuple[str, ...], str], str] = lambda path, text: text


_SHEETS: dict[str, Sheet] = {}


def register(sheet: Sheet) -> None:
    """Register `sheet` under its code, replacing any sheet with the same code."""
    _SHEETS[sheet.code] = sheet


def get(code: str) -> Sheet:
    """Return the sheet registered under `code`. Raises UnknownSheet if there is none."""
    try:
        return _SHEETS[code]
    except KeyError:
        raise UnknownSheet(code) from None


def for_layout(code: str) -> Sheet:
    """Return the sheet that a layout code belongs to, by family prefix or exact code. Raises UnknownSheet."""
    family = next((sheet for sheet in _SHEETS.values() if sheet.family and code.startswith(sheet.family)), None)
    return family or get(code)


def all_sheets() -> list[Sheet]:
    """Return all registered sheets in order of registration."""
    return list(_SHEETS.values())


def problem_with(layout: Mapping[str, Any]) -> str:
    """Return a Japanese error message if the layout cannot be used to fill in an empty form, otherwise ""."""
    try:
        sheet = for_layout(layout["code"])
    except UnknownSheet as error:
        return str(error)
    try:
        sheet.context({}, layout, None)
    except KeyError as error:
        return f"文言に「{error.args[0]}」がありません。"
    except IndexError, TypeError, AttributeError, ValueError:
        return "文言の組立てが、この様式に合いません。"
    return ""
