"""Reads a staff roster from a CSV or Excel file into rows of named cells. Unknown columns are never stored."""

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import NamedTuple

from django.core.exceptions import ValidationError

from nerima_core.common.plausibility.kinds import ValueKind, normalised
from nerima_core.common.plausibility.outliers import is_page_mark, is_total
from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.tables.reader import read_as_seen
from nerima_core.common.tables.sheets import Sheet, SheetRow
from nerima_core.common.text import control_character_error, name_key
from nerima_core.common.values import without_note
from nerima_core.common.values.dates import Around, read_date
from nerima_core.common.wareki import Precision
from nerima_core.exchange.departments import HEADINGS as DEPARTMENT_HEADINGS
from nerima_core.exchange.rows import DITTO

Headings = Mapping[str, Sequence[str]]  # accepted headings by cell name; if a table has several, the first listed wins
PERSON = {
    "number": (
        "職員番号", "職員コード", "職員ID", "職員No", "職員No.", "職番", "社員番号", "利用者名", "受講者ID",
        "受講者番号", "ユーザーID", "ユーザID", "ログインID", "ID",
    ),
    "name": ("氏名", "職員氏名", "職員名", "名前", "担当者名", "受講者名", "受講者氏名", "受講者", "事務取扱担当者"),
    "surname": ("姓",),
    "given_name": ("名",),
}  # fmt: skip
ROSTER: Headings = PERSON | {
    "post": ("職名", "役職", "役職名", "職", "職位", "補職名"),
    "department": ("所管課", *DEPARTMENT_HEADINGS),
    "kind": ("区分",),
    "work_name": ("事務", "事務の名称", "事務名", "担当事務", "取扱事務"),
    "valid_from": ("指定日", "指定年月日", "開始日"),
    "valid_to": ("解除日", "解除年月日"),
}
_HEADER_WITHIN, _FAULTS_SHOWN = 30, 20


class RosterLine(NamedTuple):
    """One roster row: its location for messages (such as 「3行目」), and its cell texts by column name."""

    place: str
    cells: Mapping[str, str]


@dataclass
class RosterTable:
    """The rows read from a roster file, with notes about what was skipped."""

    rows: list[RosterLine] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)


def read_lines(filename: str, content: bytes, headings: Headings) -> RosterTable:
    """Read the rows of every visible worksheet that has a staff number column. Raises TableError.

    Hidden rows, totals, page numbers and rows with neither a number nor a name are skipped.
    """
    book = read_as_seen(filename, content)
    found = RosterTable()
    sheets = [sheet for sheet in book.sheets if not sheet.is_hidden and sheet.rows]
    for sheet in sheets:
        _read_sheet(sheet, headings, f"「{sheet.name}」の" if len(sheets) > 1 else "", found)
    if not found.rows:
        raise TableError("「職員番号」の見出しと、その下の行が見つかりません。見出しの行を付けてください。")
    found.notes += book.warnings
    return found


def _read_sheet(sheet: Sheet, headings: Headings, prefix: str, found: RosterTable) -> None:
    header = next((row for row in sheet.rows[:_HEADER_WITHIN] if "number" in _columns(row, headings)), None)
    if header is None:
        found.notes.append(f"シート「{sheet.name}」は、職員番号の列がないため読み取っていません。")
        return
    columns, above = _columns(header, headings), dict[str, str]()
    if unused := [text for at, text in enumerate(header.cells) if text.strip() and at not in columns.values()]:
        found.notes.append(f"{prefix}列「{'」「'.join(one[:20] for one in unused[:10])}」は、保存していません。")
    rows = [row for row in sheet.rows if row.number > header.number and row.cells != header.cells]
    if hidden := sum(row.is_hidden for row in rows):
        found.notes.append(f"{prefix}非表示の{hidden:,}行は、読み取っていません。")
    for row in rows:
        cells = {
            name: normalised(" ".join(row.unstruck.get(at, row.shown(at)).split("\n")).strip(), ValueKind.NAME)
            for name, at in columns.items()
        }
        above = cells = {name: above.get(name, text) if text in DITTO else text for name, text in cells.items()}
        if "surname" in cells and "name" not in cells:
            cells = cells | {"name": f"{cells['surname']} {cells.get('given_name', '')}".strip()}
        if row.is_hidden or not (cells["number"] or cells.get("name")):
            continue
        place, texts = f"{prefix}{row.number}行目", [text for text in cells.values() if text]
        if is_total(texts) or all(map(is_page_mark, texts)):
            found.notes.append(f"{place}は、合計またはページ番号のため読み取っていません。")
            continue
        found.rows.append(RosterLine(place, cells))


def _columns(row: SheetRow, headings: Headings) -> dict[str, int]:
    keys = [name_key(without_note(re.sub(r"[*＊\n]", "", text)).value) for text in row.cells]
    places = {
        name: [keys.index(key) for key in map(name_key, words) if key in keys] for name, words in headings.items()
    }
    return {name: found[0] for name, found in places.items() if found}


def parse_rows[T](lines: Iterable[RosterLine], read: Callable[[Mapping[str, str]], T]) -> list[T]:
    """Call `read` on each row's cells and return the results.

    If any row is rejected, raises one ValidationError that lists the first 20 errors with their rows.
    """
    values, faults = [], []
    for line in lines:
        try:
            if fault := control_character_error("".join(line.cells.values())):
                raise ValueError(fault)
            values.append(read(line.cells))
        except (ValueError, ValidationError) as refusal:
            faults += [f"{line.place}：{words}" for words in getattr(refusal, "messages", [refusal])]
    if faults:
        rest = [f"ほかに{len(faults) - _FAULTS_SHOWN:,}件の誤りがあります。"] if faults[_FAULTS_SHOWN:] else []
        raise ValidationError([*faults[:_FAULTS_SHOWN], *rest])
    return values


def day_in(text: str, around: Around) -> date | None:
    """Parse a cell's text as a date, ignoring any time. Returns None for a blank or a dash. Raises ValueError."""
    if not text.strip("-－―ー"):
        return None
    found = read_date(text, around).value
    if found.precision != Precision.DAY:
        raise ValueError(f"「{text[:30]}」は、年月日まで入力してください。")
    return found.start
