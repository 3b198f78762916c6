"""見出しと行: from numbered rows of cells to a table, or the row that does not fit."""

from collections import Counter
from collections.abc import Iterable, Iterator

from nerima_core.common.tables import limits
from nerima_core.common.tables.characters import PRIVATE_USE, code_points
from nerima_core.common.tables.decoding import LABELS
from nerima_core.common.tables.shapes import Row, Table, TableError, column_letter
from nerima_core.common.tables.sheets import Book

Numbered = Iterable[tuple[int, list[str]]]
# More of them say nothing new to the person who reads.
_WARNINGS_SHOWN = 50


def first_table(book: Book) -> Table:
    """`assemble` for the first visible sheet."""
    sheet = next((sheet for sheet in book.sheets if not sheet.is_hidden), None)
    if sheet is None:
        raise TableError("Excelファイルに表示されているシートがありません。")
    first = f"シートは{len(book.sheets)}枚あります。最初のシート「{sheet.name}」だけを読み取りました。"
    notes = [first, *book.warnings] if len(book.sheets) > 1 else book.warnings
    rows = ((row.number, row.cells) for row in sheet.rows)
    return assemble(rows, encoding=book.encoding, label=LABELS[book.encoding], warnings=notes, padded=not book.is_text)


def assemble(numbered: Numbered, *, encoding: str, label: str, warnings: list[str], padded: bool) -> Table:
    """The first row with anything in it is the header; the rows beneath it are as wide as it.

    `padded`: a row that ends early is only short because its last cells are empty (Excel); else it is refused.
    """
    filled = _filled(numbered)
    number, header = next(filled, (0, []))
    if not header:
        raise TableError("表にデータがありません。")
    columns = _columns(number, header)
    rows = [Row(number, _fitted(number, cells, columns, padded=padded)) for number, cells in filled]
    return Table(
        columns, rows, encoding, label, [*warnings, *odd_characters(columns, ((row.number, row.cells) for row in rows))]
    )


def _filled(numbered: Numbered) -> Iterator[tuple[int, list[str]]]:
    """The rows with anything in them, refusing a table without end."""
    found = 0
    for number, cells in numbered:
        if any(cells):
            found += 1
            limits.check_rows(found - 1)
            yield number, cells


def _columns(number: int, header: list[str]) -> list[str]:
    """The names of the columns: without blanks around and line breaks inside, each there and each once."""
    names = [cell.replace("\r", "").replace("\n", "").strip() for cell in header]
    while names and not names[-1]:
        names.pop()
    for position, name in enumerate(names):
        if not name:
            raise TableError(f"{number}行目の見出しに空の列（{column_letter(position)}列）があります。")
    for name, times in Counter(names).items():
        if times > 1:
            raise TableError(f"見出し「{name}」が{times}列あります。1列にしてください。")
    return names


def _fitted(number: int, cells: list[str], columns: list[str], *, padded: bool) -> list[str]:
    width = len(columns)
    for position, cell in enumerate(cells[width:], start=width):
        if cell:
            place = f"{number}行目の{column_letter(position)}列"
            raise TableError(f"{place}に見出しのない値「{cell[:20]}」があります。見出しは{width}列です。")
    if len(cells) < width and not padded:
        raise TableError(
            f"{number}行目のセルは{len(cells)}個で、見出しの{width}列より少なくなっています。"
            "行の途中の改行や区切りを確認してください。Excelの表は「Excelブック（.xlsx）」のままでも取り込めます。"
        )
    return cells[:width] + [""] * (width - len(cells))


def odd_characters(columns: list[str], rows: Iterable[tuple[object, list[str]]]) -> list[str]:
    """外字: kept, but only the system that they come from knows what they are."""
    found = [
        f"{number}行目「{column}」に外字（{code_points(character)}）があります。そのまま取り込みます。"
        for number, cells in rows
        for column, cell in zip(columns, cells, strict=True)
        if not cell.isascii()
        for character in sorted(set(PRIVATE_USE.findall(cell)))
    ]
    rest = len(found) - _WARNINGS_SHOWN
    return found[:_WARNINGS_SHOWN] + ([f"外字はほかに{rest:,}か所あります。"] if rest > 0 else [])
