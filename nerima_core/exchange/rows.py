"""The records that an import reads from files, and functions that apply the user's corrections and mappings to them."""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any, Self

from nerima_core.common.text import name_key
from nerima_core.exchange.cells import CustomChoices, Text
from nerima_core.exchange.drafts import Remark
from nerima_core.exchange.options import LeftOut
from nerima_core.exchange.questions import Question

DITTO = frozenset(
    {"同上", "〃", "々", "仝", "″", "”", '"', "↑", "上に同じ", "上記に同じ", "同前", "前項に同じ", "上と同じ",
     "（同上）", "(同上)"}
)  # fmt: skip
SUGGESTED, ASIDE = "suggested", "aside"
CORRECTED = "指定された値に修正しました。"
_PARTS = re.compile(r"([、,，;；\n])")


@dataclass(frozen=True, slots=True)
class RowLocation:
    """The position of a row in the imported files.

    `sheet` names the sheet, preceded by the file, only if there are several. For an entry of a transposed list,
    `number` counts columns and `part` is the list's first row.
    """

    sheet: str
    number: int
    part: int = 0

    def __str__(self) -> str:
        return f"「{self.sheet}」の{self.number}" if self.sheet else str(self.number)


class RowNumber(int):
    """An int that is a row's key, unique and increasing across all sheets, but prints as the row's location.

    So `f"{line}行目"` gives the sheet and row number that the user sees.
    """

    place: RowLocation

    def __new__(cls, key: int, place: RowLocation) -> Self:
        line = super().__new__(cls, key)
        line.place = place
        return line

    def __str__(self) -> str:
        return str(self.place)

    def __reduce__(self) -> tuple[type[Self], tuple[int, RowLocation]]:
        return type(self), (int(self), self.place)


@dataclass(slots=True)
class Record:
    """One entry that was read from an imported file, with its cells by heading.

    cells    heading → text; keyed first by the file's headings, later by the register's
    merged   the headings whose cells are merged with the row above
    typed    heading → the original text, before a ditto mark (同上) or a dash was resolved
    faults   heading → why its cell cannot be read
    given    the headings filled from a value for all rows, or from a public CSV; they never overwrite stored values
    extent   the entry's cell range in the sheet: top, left, bottom, right
    unplaced file heading → content that is not mapped to any field yet
    corrected  heading → the file's text, where the clerk has replaced it
    stands_for heading → the heading that a correction edits instead, if a register builds its own rows; "" for none
    """

    place: RowLocation
    cells: dict[str, str]
    merged: frozenset[str] = frozenset()
    typed: Mapping[str, str] = field(default_factory=dict)
    faults: Mapping[str, str] = field(default_factory=dict)
    given: frozenset[str] = frozenset()
    remarks: list[Remark] = field(default_factory=list)
    questions: list[Question] = field(default_factory=list)
    extent: tuple[int, int, int, int] = (0, 0, 0, 0)
    unplaced: dict[str, str] = field(default_factory=dict)
    corrected: Mapping[str, str] = field(default_factory=dict)
    stands_for: Mapping[str, str] = field(default_factory=dict)

    def file_text(self, label: str) -> str:
        """Return the file's original text under the register heading `label`, before any correction or default."""
        if label in self.corrected:
            return self.corrected[label]
        return self.typed.get(label) or ("" if label in self.given else self.cells.get(label, ""))


@dataclass
class SourceColumn:
    """A column of an imported file, and the register column that it maps to.

    parts    the column's heading, one part per header row, from the top down
    letter   the column's letter in the sheet; empty in a single-record sheet (単票)
    target   the register's heading; empty if the column is not imported
    verdict  how the target was found: a key of `exchange.importing.column_mapping.VERDICTS`
    suffix   text that distinguishes the column from an earlier one with the same heading
    """

    parts: tuple[str, ...]
    letter: str = ""
    target: str = ""
    verdict: str = ""
    suggestion: str = ""
    suffix: str = ""
    is_ignored: bool = False  # the target column is export-only

    @property
    def is_undecided(self) -> bool:
        """Whether the column is unmapped only because its heading is unknown, rather than excluded on purpose."""
        return not self.target and self.verdict in (ASIDE, SUGGESTED)

    @cached_property
    def heading(self) -> str:
        """The column's full heading: its parts joined with ／, as in 「期間／開始」, followed by `suffix`."""
        return "／".join(self.parts) + self.suffix


@dataclass(frozen=True, slots=True)
class Omitted:
    """A row that is excluded from the import, with the reason. Row number 0 means a whole sheet."""

    place: RowLocation
    why: LeftOut
    text: str


def correct(records: Sequence[Record], corrections: Sequence[Mapping[str, Any]]) -> None:
    """Apply the clerk's cell corrections to `records`, in place.

    A correction identifies its row by `sheet`, `row` and `part`, and has a `column` and the new `text`. With `alike`,
    it applies to every row that has the same text in that column, so it need not store the old text.
    """
    if not corrections:
        return
    by_row: dict[tuple[str, int], list[Record]] = defaultdict(list)
    for record in records:
        by_row[record.place.sheet, record.place.number].append(record)
    planned = []
    for one in corrections:
        label, named = one["column"], by_row[one.get("sheet", ""), one["row"]]
        named = [record for record in named if one.get("part", record.place.part) == record.place.part]
        if named and one.get("alike"):
            old = named[0].cells.get(label, "").strip()
            named = [record for record in records if record.cells.get(label, "").strip() == old]
        planned += [(record, label, one["text"]) for record in named]
    for record, label, text in planned:
        record.corrected = {label: record.file_text(label)} | dict(record.corrected)
        record.cells[label] = text
        record.typed = {name: old for name, old in record.typed.items() if name != label}
        record.faults = {name: words for name, words in record.faults.items() if name != label}
        record.given -= {label}
        record.questions = [question for question in record.questions if question.column != label]
        record.remarks = [*(remark for remark in record.remarks if remark.column != label), Remark(label, CORRECTED)]


def correction_label(correction: Mapping[str, Any]) -> str:
    """Return a Japanese label for the cell that a correction changes, such as 「5行目の登録年月日」."""
    place = RowLocation(correction.get("sheet", ""), correction["row"])
    return f"{place}行目{'（同じ値の行を含む）' if correction.get('alike') else ''}の{correction['column']}"


def fill_in(records: Sequence[Record], constants: Mapping[str, str]) -> None:
    """Fill the records' missing or empty cells with their column's constant, except cells that the clerk corrected."""
    for record in records if constants else ():
        given = {
            label: text
            for label, text in constants.items()
            if not record.cells.get(label) and label not in record.corrected
        }
        record.cells |= given
        record.given |= frozenset(given)


def match_values(
    records: Sequence[Record], values: Mapping[str, Mapping[str, str]], widgets: Mapping[str, Text]
) -> None:
    """Replace imported cell values in place, as the user chose in `values`: {column heading: {old: new}}.

    An old value matches either a whole cell or one of the values that a cell lists.
    """
    for label, pairs in values.items():
        meant = {name_key(old): new for old, new in pairs.items()}
        widget = widgets.get(label)
        for record in records:
            text = record.cells.get(label, "")
            if name_key(text) in meant:
                matched = meant[name_key(text)]
            elif isinstance(widget, CustomChoices):
                matched = widget.matched(text, meant)
            else:
                matched = "".join(meant.get(name_key(part), part) for part in _PARTS.split(text))
            if matched != text:
                record.cells[label] = matched
                record.remarks.append(Remark(label, f"「{text[:40]}」は、指定のとおり「{matched[:40]}」と読みました。"))


def lines_of(records: Sequence[Record]) -> Iterator[RowNumber]:
    """Yield a unique, increasing key for each record: its row number, or the previous key plus one if larger."""
    key = 0
    for record in records:
        key = max(key + 1, record.place.number)
        yield RowNumber(key, record.place)
