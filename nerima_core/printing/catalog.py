"""The registry of printable sheets. It imports no model, so `SheetLayout.clean` can check a wording against it."""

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
    """When a paper has gone out: while the row of the tracked `model` whose key is `key(row)` is in `state`.

    `again`: the action by which it goes out anew in that state.
    """

    model: Any
    state: Q
    key: Callable[[Any], int | None] = attrgetter("pk")
    again: str = ""


@dataclass(frozen=True)
class Sheet:
    """様式: one kind of printed form.

    `queryset()` gives the rows that can be printed (versions where there are versions), `values(row)` their texts as
    printed, `context` turns values and a layout into the template's context (pure, half-filled values allowed),
    `form_date(row)` is the day that chooses the layout (None: not submitted yet), `label(row)` names a row in a list.
    A sheet whose rows follow different layouts gives the code of each by `layout_code(row)`; they begin with `family`.
    `pictures(row)` are those that its fragment shows, by their digests (printing.fetcher).
    `complete(rows, today)` reads, before `values`, what the sheets of all rows print from other tables on their day.
    `bound(row, today, allow_missing)` gives the PDF of a row that is more than one fragment: a packet of many papers.
    `issued` says from when on a row keeps its wording, whatever becomes of the layout (printing.as_issued).
    `standing(row, day)` is the mark on its PDF, such as that the row is not in force on that day (printing.standing).

    For the page on which the office edits a layout: `sample(layout)` gives the values of its preview, `part_labels` the
    Japanese names of the wording's keys, and `placeholders(layout)` names with their meanings that all its texts may
    use; without it a text may use those that the defaults have in the same part. `essentials` are the
    placeholders and words that the law asks for: an edit must not drop them. `part_fault(layout, path, text)` says why
    a text's placeholders do not suit its part. `part_text(path, text)` gives a typed text as it is stored.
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
    """Make `sheet` known under its code; a second one of the same code replaces it."""
    _SHEETS[sheet.code] = sheet


def get(code: str) -> Sheet:
    """The sheet of this code; UnknownSheet when there is none."""
    try:
        return _SHEETS[code]
    except KeyError:
        raise UnknownSheet(code) from None


def for_layout(code: str) -> Sheet:
    """The sheet that a layout of this code belongs to: of the same code, or of its family; UnknownSheet for none."""
    family = next((sheet for sheet in _SHEETS.values() if sheet.family and code.startswith(sheet.family)), None)
    return family or get(code)


def all_sheets() -> list[Sheet]:
    """All sheets, in the order of their registration."""
    return list(_SHEETS.values())


def problem_with(layout: Mapping[str, Any]) -> str:
    """What a sheet would miss in this layout's wording, in Japanese; empty when an empty form can be filled with it."""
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
