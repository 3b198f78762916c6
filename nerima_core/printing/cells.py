"""Pure functions and classes that turn a form's values and a layout's wording into the rows of a printed sheet.

Nothing here reads the database, so a half-filled form prints too, with blanks for missing values.
"""

import re
import unicodedata
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from math import ceil
from typing import Any, Literal, NamedTuple

from django.utils.html import escape
from django.utils.safestring import SafeString, mark_safe

from nerima_core.common import business_number
from nerima_core.printing import text_diff

LABEL_EM = 11  # width of the label column's text, in characters
VALUE_EM = 31  # width of the value column, in characters
SHORT = 12  # the most characters in an option's brackets that stay on the same line as its label
LONG_LINES = 24  # a row longer than this may break over pages and repeats its label there

Values = Mapping[str, Any]
Kind = Literal["lines", "boxes", "options", "blocks"]

_DATE_TEMPLATE = re.compile(
    r"\s*(?:明治|大正|昭和|平成|令和)?\s*[\d元]*\s*年\s*\d*\s*(?:月\s*\d*\s*)?(?:日\s*)?"  # 年 月 日, 平成12年4月 日
)
_LEADING_GAP = re.compile(r"^\s*(?=年)")
_GAP = re.compile(r"(?<=[年月和成治正])\s*(?=[年月日])")
_PLACEHOLDER = re.compile(r"\{(\w+)\}")


class LabelLine(NamedTuple):
    """One line of a row label, with the CSS class that spreads it across the label column."""

    text: str
    spacing: str


class Option(NamedTuple):
    """A checkbox on a printed sheet, with its label.

    `open` means that the text in its brackets may need another line.
    """

    code: str
    ticked: bool
    changed: bool
    text: SafeString
    open: bool


class Block(NamedTuple):
    """A subheading inside a cell of a printed sheet, with the text under it."""

    field: str
    heading: str
    text: SafeString


@dataclass(frozen=True)
class PrintedRow:
    """One row of a printed form. By `kind`, `content` has lines (SafeString), digits, options or blocks."""

    field: str
    label: list[LabelLine]
    kind: Kind
    content: Sequence[Any]
    long: bool = False
    changed: bool = False
    inline: bool = False


def label_lines(label: str) -> list[LabelLine]:
    """Split a label into lines, each with its letter-spacing CSS class: w2 to w11 by length, otherwise w0."""
    return [
        LabelLine(line, f"w{len(line)}" if 1 < len(line) <= LABEL_EM else "w0") for line in label.splitlines() if line
    ]


def spread_blanks(text: str) -> str:
    """Insert gaps for handwriting into a blank date: 「年 月 日」 → 「　　　　年　　月　　日」.

    Only units without a number get a gap. A complete date (「令和3年 4月 1日」) or a text that is not a date
    (「生年月日」) is returned unchanged.
    """
    if not _DATE_TEMPLATE.fullmatch(text):
        return text
    return _GAP.sub("　　", _LEADING_GAP.sub("　　　　", text))


def number_boxes(number: str) -> list[str] | None:
    """Return the contents of the seven printed boxes of an activity number (業務登録番号); the fifth is always empty.

    A blank number gives seven empty boxes. Return None if the number is invalid or the municipality uses another
    format.
    """
    try:
        return business_number.digit_cells(number)
    except business_number.BusinessNumberError:
        return None


def line_count(text: str) -> int:
    """Estimate from character widths how many lines `text` takes in the value column."""
    wide = {"W", "F", "A"}
    widths = (sum(2 if unicodedata.east_asian_width(c) in wide else 1 for c in line) for line in text.split("\n"))
    return sum(max(1, ceil(width / 2 / VALUE_EM)) for width in widths)


class Filler:
    """Builds the rows of a printed form from a layout and the form's values.

    If `baseline` has the values of a version to compare with, differences from them are marked.
    """

    def __init__(self, values: Values, layout: Mapping[str, Any], baseline: Values | None = None) -> None:
        self.values, self.layout, self.baseline = values, layout, baseline
        self.wording: Mapping[str, Any] = layout["wording"]

    def heading(self) -> dict[str, str]:
        """Return the template context for the printed form's heading: layout code, form label, title and change note.

        The title ends in 「（案）」 (draft) if the layout says so. `change_note` is the line that names the version
        against which changes are marked.
        """
        title = self.layout["title"] + ("（案）" if self.layout["draft_mark"] else "")
        note = (self.baseline or {}).get("change_note", "")
        return {
            "code": self.layout["code"],
            "form_label": self.layout["form_label"],
            "title": title,
            "change_note": note,
        }

    def text(self, key: str) -> SafeString:
        """Return the value of `key`, or the layout's blank text for it, as escaped HTML with changes marked."""
        return text_diff.html(text_diff.runs(self._plain(self.values, key), self._old(key)))

    def fill(self, phrase: str, *, box: str = "") -> SafeString:
        """Return `phrase`, such as 「諮問第{consultation_number}号」, as HTML with its placeholders filled in.

        Each value is wrapped in a `data-field` span, except that of `box`, whose whole cell is already linked.
        """
        parts = _PLACEHOLDER.split(phrase)
        # split() alternates between literal text and placeholder names.
        filled = (
            (self.text(part) if part == box else self._place(part)) if at % 2 else escape(part)
            for at, part in enumerate(parts)
        )
        return mark_safe("".join(filled))  # noqa: S308  (escaped part by part)

    def changed(self, *keys: str) -> bool:
        """Return whether the value of any of `keys` differs in the version compared with; False if there is none."""
        return self.baseline is not None and any(
            _comparable(self.values.get(key)) != _comparable(self.baseline.get(key)) for key in keys
        )

    def text_row(self, key: str) -> PrintedRow:
        """Return a printed row that shows the value of `key` as text."""
        long = line_count(self._plain(self.values, key)) > LONG_LINES
        return PrintedRow(key, self._label(key), "lines", [self.text(key)], long, self.changed(key))

    def optional_row(self, key: str) -> PrintedRow | None:
        """Return a printed text row for `key`, or None if it is empty and the version compared with does not differ."""
        return self.text_row(key) if self.values.get(key) or self.changed(key) else None

    def phrase_row(self, key: str, phrases: Sequence[str], keys: Sequence[str]) -> PrintedRow:
        """Return a printed row with a line for each of the layout's text templates named in `phrases`, filled in.

        `keys` are the fields that those templates print. They decide whether the row counts as long or changed.
        """
        long = sum(line_count(self._plain(self.values, each)) for each in keys) > LONG_LINES
        lines = [self.fill(self.wording["phrases"][name], box=key) for name in phrases]
        return PrintedRow(key, self._label(key), "lines", lines, long, self.changed(*keys))

    def number_row(self, key: str) -> PrintedRow:
        """Return a printed row with an activity number (業務登録番号), one digit per box.

        Return a text row instead if the number is invalid or the municipality uses another format.
        """
        boxes = number_boxes(self._plain(self.values, key))
        if boxes is None:
            return self.text_row(key)
        return PrintedRow(key, self._label(key), "boxes", boxes, changed=self.changed(key))

    def block_row(self, key: str, keys: Sequence[str]) -> PrintedRow:
        """Return a printed row that shows the value of each of `keys` under its own subheading."""
        blocks = [Block(each, self.wording["headings"][each], self.text(each)) for each in keys]
        lines = sum(line_count(self._plain(self.values, each)) + 2 for each in keys)
        return PrintedRow(key, self._label(key), "blocks", blocks, lines > LONG_LINES, self.changed(*keys))

    def option_row(self, key: str, places: Sequence[str] = (), *, inline: bool = False) -> PrintedRow:
        """Return a printed row of checkboxes. `places` are the fields printed inside the options' brackets.

        If the value is a string instead of a collection of codes, return a plain text row.
        """
        if isinstance(self.values.get(key), str):
            return self.text_row(key)
        ticked: Collection[str] = self.values.get(key) or ()
        before: Collection[str] = ticked if self.baseline is None else self.baseline.get(key) or ()
        options = [
            Option(
                code,
                code in ticked,
                (code in ticked) != (code in before),
                self.fill(phrase),
                self._has_long_value(phrase),
            )
            for code, phrase in ((option["code"], option["text"]) for option in self.wording["options"][key])
        ]
        lines = len(options) + sum(line_count(self._plain(self.values, place)) - 1 for place in places)
        changed = self.changed(*places) or any(option.changed for option in options)
        return PrintedRow(key, self._label(key), "options", options, lines > LONG_LINES, changed, inline)

    def _place(self, key: str) -> str:
        return f'<span data-field="{escape(key)}">{self.text(key)}</span>'

    def _has_long_value(self, phrase: str) -> bool:
        return any(len(self._plain(self.values, place)) > SHORT for place in _PLACEHOLDER.findall(phrase))

    def _label(self, key: str) -> list[LabelLine]:
        return label_lines(self.wording["labels"][key])

    def _plain(self, values: Values, key: str) -> str:
        value = values.get(key)
        text = "" if value is None else str(value)
        if not text.strip():
            return self.wording["blanks"].get(key, "")
        return spread_blanks(text) if key in self.wording["blanks"] else text

    def _old(self, key: str) -> str | None:
        return None if self.baseline is None else self._plain(self.baseline, key)


def _comparable(value: Any) -> Any:
    """Normalize a value for comparison, ignoring the order of checked options and treating None as ""."""
    if isinstance(value, str) or value is None:
        return value or ""
    return sorted(value) if isinstance(value, Collection) else str(value)
