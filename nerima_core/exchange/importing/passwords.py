"""Finds passwords and similar secrets in the files of an import, also in the parts that the import leaves out.

The word alone does not count: a register may list パスワード among its recorded items (記録項目), or tick it in a
column of that name.
"""

import csv
import io
import re
import unicodedata
from collections.abc import Iterator
from contextlib import suppress
from itertools import pairwise

from nerima_core.common.tables import archives
from nerima_core.common.tables.budget import Budget
from nerima_core.common.tables.datatypes import TableError, column_letter
from nerima_core.common.tables.decoding import decode
from nerima_core.common.tables.reader import read_as_seen
from nerima_core.common.tables.sheets import Book, NonCellKind, Sheet, SheetRow
from nerima_core.exchange.importing.column_mapping import Headings
from nerima_core.exchange.importing.header_detection import FIRST_ROWS
from nerima_core.exchange.registers import Register

_WORD = (
    r"(?:パスワ[ー\-−―‐]ド|ぱすわーど|パスコード|パスフレーズ|(?:初期|仮|ログイン)パス|暗証(?:番号|コード)?|合い?言葉"
    r"|秘密の(?:質問の)?(?:答え?|回答)|秘密鍵|シークレット(?:キー)?|トークン|(?:api|アクセス)キー"
    r"|(?:リカバリー?|バックアップ|回復|認証|pin)コード|pin番号"
    r"|pass(?:word|wd|code|phrase)|pwd|secret|token|(?:api|secret|private|access)_?key"
    r"|(?<![a-z])(?:login|user|init)?(?:p/?w|pass|pin))"
)
_MENTION = re.compile(_WORD)
_HEADING = re.compile(
    rf"[^、,。□■☐☑]{{0,20}}{_WORD}[_・/-]?(?:確認用?|再入力|初期値?|平文|ハッシュ値?|hash|欄|等|s|\d)?"
)
_REMARK = re.compile(r"[(【\[<].*?[)】\]>]|(?<=.)※.*|[*※:]")
_IN_A_NOTE = re.compile(
    rf"{_WORD}(?:[:=]|は、?(?:全員|共通で|一律)?)[「『]?([!-~]{{4,}})"
    r"(?=$|[」』、。]|です|とし|とする)"
)
_LIST_OF_ITEMS = re.compile(r"記録項目|情報の?項目")
_TYPED = re.compile(r"[!-~]{4,}")
_NO_SECRET = re.compile(
    r"[\W_ー〇レx]*|[01yn]|yes|no|true|false|null|none|n/a|e-?mail|cookie|(?:sha|aes)-?\d+|bcrypt"
    r"|[rhs]?\d{1,4}[./-]\d\d?[./-]\d\d?"
    r"|\(?(?:有り?|無し?|あり|なし|不?要|同上|非?該当|含む|含まない|未.{0,3}|.{0,4}済み?|別途.*)\)?"
)
_LONGEST_CELL = 100  # characters; a longer one is prose
_BEGINNING = 100_000  # characters
UNDECODABLE = "全体"  # the location reported for a file that cannot be decoded, and so may contain anything


def place_in_file(register: Register, name: str, content: bytes, budget: Budget | None = None) -> str:
    """Return the location of the first password or similar secret in an uploaded file, or "" if none is found.

    If a CSV is malformed or exceeds `budget`, only its beginning is examined. An unreadable ZIP or OLE file (Excel,
    Word) gives "", and text that cannot be decoded gives `UNDECODABLE`.
    """
    try:
        book = read_as_seen(name, content, budget)
    except TableError:
        return _place_in_text(register, name, content)
    return place_in_book(register, book)


def place_in_book(register: Register, book: Book) -> str:
    """Return the location of the first password or similar secret in the workbook, or "". No cell is quoted."""
    headings = Headings(register.resource().columns, {})
    for sheet in book.sheets:
        for place in _places(sheet, headings, lists_accounts=register.code == "users"):
            return f"シート「{sheet.name}」の{place}" if sheet.name else place
    return ""


def _place_in_text(register: Register, name: str, content: bytes) -> str:
    if content.startswith((archives.ZIP, archives.OLE)):
        return ""
    try:
        text = decode(content).text[:_BEGINNING]
    except TableError:
        return UNDECODABLE
    lines = csv.reader(io.StringIO(text, newline=""), delimiter=max(",\t;", key=text.count))
    rows = []
    with suppress(csv.Error):
        for number, cells in enumerate(lines, 1):
            rows.append(SheetRow(number, cells))
    return place_in_book(register, Book(name, "", [Sheet("", rows)]))


def _places(sheet: Sheet, headings: Headings, *, lists_accounts: bool) -> Iterator[str]:
    for aside in sheet.asides:
        if _states_secret(_plain(aside.text)):
            yield str(aside.kind)
    if any(map(_has_mention, sheet.rows)):
        yield from _places_in_cells(sheet, headings, lists_accounts=lists_accounts)


def _has_mention(row: SheetRow) -> bool:
    return bool(_MENTION.search(_plain("|".join(cell for cell in row.cells if len(cell) <= _LONGEST_CELL))))


def _places_in_cells(sheet: Sheet, headings: Headings, *, lists_accounts: bool) -> Iterator[str]:
    """Yield the column or row of each apparent secret in the sheet's cells.

    A column is suspect below a cell that names a secret, such as パスワード, unless the register imports that column.
    """
    imported: set[int] = set()
    in_header: set[int] = set()
    suspected: set[int] = set()
    for index, (number, cells) in enumerate(_filled_cells(sheet)):
        if index >= FIRST_ROWS and not suspected and not _MENTION.search("|".join(cells.values())):
            continue  # matching every cell of a long register against the headings would be slow
        labels = {column for column, text in cells.items() if _is_heading(text)}
        if named := _register_columns(cells, headings):
            imported = named
            in_header = (labels | suspected) - named
            suspected = set(in_header)
            continue
        if cells and headings.label_of(cells[min(cells)]):
            suspected &= in_header  # the next item of a 単票 begins
        for column in sorted(suspected & cells.keys()):
            if _is_secret(cells[column], in_any_script=lists_accounts):
                yield f"{column_letter(column)}列"
            elif column not in in_header and not _NO_SECRET.fullmatch(cells[column]):
                suspected.remove(column)  # the word above was a value like this one, not a heading
        left_out = {column: text for column, text in cells.items() if column not in imported or len(cells) == 1}
        labels = labels if lists_accounts else labels & left_out.keys()
        if _lists_items(cells):
            labels = set()
        if _has_labelled_secret(cells, labels) or any(map(_states_secret, left_out.values())):
            yield f"{number}行目"
        suspected |= labels


def _lists_items(cells: dict[int, str]) -> bool:
    return any(_LIST_OF_ITEMS.search(text) for text in list(cells.values())[:2])


def _filled_cells(sheet: Sheet) -> Iterator[tuple[int, dict[int, str]]]:
    """Yield each row's number and its normalized texts by column, including text hidden by a format or
    tracked change.
    """
    hidden: dict[int, dict[int, str]] = {}
    for aside in sheet.asides:
        if aside.column is not None and aside.kind in (NonCellKind.HIDDEN, NonCellKind.DELETED):
            hidden.setdefault(aside.row, {})[aside.column] = aside.text
    for row in sheet.rows:
        cells = hidden.get(row.number, {}) | {column: text for column, text in enumerate(row.cells) if text.strip()}
        yield row.number, {column: _plain(cells[column]) for column in sorted(cells)}


def _register_columns(cells: dict[int, str], headings: Headings) -> set[int]:
    """Return the indexes of the cells that are register headings, or an empty set if the row is not a header row.

    A row in which headings alternate with values belongs to a single-record form (単票), and is not a header row.
    """
    named = [column for column, text in cells.items() if len(text) <= _LONGEST_CELL and headings.label_of(text)]
    alternates = len(cells) % 2 == 0 and named == list(cells)[::2]
    return set(named) if len(named) > 1 and not alternates else set()


def _has_labelled_secret(cells: dict[int, str], labels: set[int]) -> bool:
    """Return whether a secret directly follows its label within the row's first four filled cells.

    That is the layout of a single-record form (単票).
    """
    return any(left in labels and _is_secret(cells[right]) for left, right in list(pairwise(cells))[:3])


def _is_heading(text: str) -> bool:
    if len(text) > _LONGEST_CELL:
        return False
    return any(_HEADING.fullmatch(bare) for bare in (_REMARK.sub("", text), text.strip("()【】[]<>")))


def _is_secret(text: str, *, in_any_script: bool = False) -> bool:
    return not _NO_SECRET.fullmatch(text) and (in_any_script or bool(_TYPED.fullmatch(text)))


def _states_secret(text: str) -> bool:
    return len(text) <= _LONGEST_CELL and any(map(_is_secret, _IN_A_NOTE.findall(text)))


def _plain(text: str) -> str:
    return "".join(unicodedata.normalize("NFKC", text).lower().split())
