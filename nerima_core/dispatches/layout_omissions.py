"""Finds entered texts that a document omits because its layout was edited, although the default layout prints them.

Each document kind supplies a `LayoutUse`. Nothing is rendered as long as the layout has all of the default's sections
and placeholders.
"""

from collections.abc import Callable, Iterator, Mapping
from datetime import date
from functools import cache
from html import unescape

from django.contrib import messages
from django.db.models import Model
from django.http import HttpRequest
from django.utils.html import strip_tags
from django.utils.text import Truncator

from nerima_core.dispatches.kinds import LayoutUse, Options, PaperKind
from nerima_core.printing import layout_parts, sheets
from nerima_core.printing.catalog import Layout, Values
from nerima_core.printing.errors import BrokenLayout, NoLayout
from nerima_core.printing.prose.placeholders import alphanumerics
from nerima_core.printing.seeds import is_own_letter, seeds_of

_QUOTED_LENGTH = 30
_MOST_QUOTED = 5


def sheet_use(layout: Layout, day: date, read_values: Callable[[], Values]) -> LayoutUse:
    """Build a `LayoutUse`, a document's layout with the values to print in it, for a printed form of `sheets`.

    `read_values` is called at most once, when the values are first needed.
    """
    values = cache(read_values)
    sheet = sheets.for_layout(layout["code"])
    return LayoutUse(layout, day, values, lambda other: plain_text(sheets.render_fragment(sheet, values(), other)))


def plain_text(page: str) -> str:
    return unescape(strip_tags(page))


def omission_warnings(kind: PaperKind, row: Model, options: Options) -> list[str]:
    """Return a warning that quotes the input which the draft's edited layout omits, or [] if nothing is omitted.

    The warning is for the drafter and the approver. The caller must already have logged the access.
    """
    texts = left_out(kind, row, options)
    if not texts:
        return []
    return [
        f"様式が編集されているため、入力した{quoted(texts)}が書類に記載されません。"
        "必要なときは、書類に書き加えるか、「設定」の「様式」で差込み項目を戻してください。"
    ]


def warn_sender(request: HttpRequest, kind: PaperKind, row: Model, options: Options) -> None:
    """Add a warning message after an approval request (決裁依頼) if the edited layout omits entered text.

    The message does not quote that text, because messages are stored in a cookie.
    """
    if left_out(kind, row, options):
        messages.warning(
            request, "様式が編集されているため、書類に記載されない入力があります。発出のページで確認してください。"
        )


def quoted(texts: list[str]) -> str:
    named = "".join(f"「{Truncator(text).chars(_QUOTED_LENGTH)}」" for text in texts[:_MOST_QUOTED])
    return f"{named}など{len(texts)}件" if len(texts) > _MOST_QUOTED else named


def left_out(kind: PaperKind, row: Model, options: Options) -> list[str]:
    """Return the lines of user input that a document does not print because its layout (template) was edited.

    Lines that the drafter has added to the document by hand are not returned.
    """
    try:
        return _left_out(kind, row, options)
    except NoLayout, BrokenLayout:  # these errors block the document elsewhere, with their own message
        return []


def _left_out(kind: PaperKind, row: Model, options: Options) -> list[str]:
    use = kind.layout_use(row, options)
    default = _default_of(use) if use else None
    if use is None or default is None or _structure(default) <= _structure(use.layout):
        return []
    expected = alphanumerics(use.render(default))
    stored_page = plain_text(kind.page(row, options)) if row.pk else ""
    printed = f"{alphanumerics(use.render(use.layout))} {alphanumerics(stored_page)}"
    lines = dict.fromkeys(lines_in(use.entered()))
    return [line for line in lines if alphanumerics(line) in expected and alphanumerics(line) not in printed]


def lines_in(value: object) -> Iterator[str]:
    if isinstance(value, str):
        yield from value.splitlines()
    elif isinstance(value, Mapping):
        yield from lines_in(list(value.values()))
    elif isinstance(value, list | tuple):
        for item in value:
            yield from lines_in(item)


def _default_of(use: LayoutUse) -> Layout | None:
    """Return the default layout that was valid on `use.day`, or None, as for a letter type that the office added."""
    code = use.layout["code"]
    seeds = [] if is_own_letter(code) else seeds_of(code)
    return next((seed for seed in seeds if (seed["valid_from"] or date.min) <= use.day), None)


def _structure(layout: Layout) -> set[tuple[layout_parts.Path, object]]:
    """Return the layout's structure as a set of (path, placeholders or non-text value), for comparing layouts.

    Placeholders are grouped by line, because a letter drops a whole line if one of its placeholders is empty.
    """
    found: set[tuple[layout_parts.Path, object]] = set()
    for path, value in layout_parts.leaves(layout):
        if isinstance(value, str):
            found.update((path, frozenset(layout_parts.PLACE.findall(line))) for line in ["", *value.splitlines()])
        else:
            found.add((path, value))
    return found
