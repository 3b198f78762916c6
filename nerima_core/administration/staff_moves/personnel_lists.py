"""Parses an uploaded or pasted personnel list into rows for the staff moves table, using the import's reader."""

from collections.abc import Sequence
from itertools import product

from nerima_core.common import row_fields
from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.tables.reader import read_as_seen
from nerima_core.common.text import name_key
from nerima_core.exchange.cells import Day
from nerima_core.exchange.columns import Column
from nerima_core.exchange.importing.column_mapping import Headings
from nerima_core.exchange.importing.workbook_reader import ParsedImport, parse_workbooks
from nerima_core.exchange.options import LeftOut, Options
from nerima_core.exchange.rosters import NAMES, NOUNS, NUMBERS, SIGN_IN_NAMES, with_division

Row = dict[str, str]
COLUMNS = (
    row_fields.Column("number", "職員番号"),
    row_fields.Column("name", "氏名"),
    row_fields.Column("department", "異動先"),
    row_fields.Column("role", "役割・職名"),
    row_fields.Column("successor", "後任"),
    row_fields.Column("kind", "区分", is_short=True),
    row_fields.Column("on", "発令日", is_short=True),
)
_NEW = ("新", "異動後", "異動先", "発令", "転入先")
_OLD = ("旧", "現", "前", "異動前", "異動元", "現在", "転出元")
_ALONE = {"新所属": ("異動先", "配属先", "転出先", "異動後", "新"), "旧所属": ("異動元", "異動前", "旧", "現")}
NO_HEADINGS = (
    "見出しの行が見つかりません。「職員番号」または「氏名」と、「異動先」（「新所属」など）の見出しを付けてください。"
)


def _qualified_column(label: str, nouns: Sequence[str], sides: Sequence[str]) -> Column:
    """Return a column that matches headings with an old or new qualifier, such as 「新所属」 or 「所属（新）」.

    The columns for the old side are declared too, so that they are never mistaken for the new ones.
    """
    also = [words for side, noun in product(sides, nouns) for words in (side + noun, f"{noun}({side})")]
    return Column(label, label, also=[*(also or nouns), *_ALONE.get(label, ())])


_READ = [
    Column("number", "職員番号", also=(*NUMBERS, *SIGN_IN_NAMES)),
    Column("name", "氏名", also=(*NAMES, "異動者", "対象者")),
    Column("kana", "フリガナ", also=("カナ", "氏名カナ", "カナ氏名", "氏名(カナ)", "氏名(フリガナ)")),
    Column("successor", "後任", also=("後任者", "後任者名", "後任者氏名", "後任氏名", "後任職員番号", "引継先")),
    Column("kind", "区分", also=("異動区分", "発令区分", "異動種別", "種別", "異動事由", "事由")),
    Column("on", "発令日", Day(), also=("異動日", "異動の日")),
    *(
        _qualified_column(prefix + label, nouns, sides)
        for label, nouns in NOUNS.items()
        for prefix, sides in (("新", _NEW), ("旧", _OLD), ("", ()))
    ),
]


def is_header(cells: Sequence[str]) -> bool:
    """Return whether a pasted row looks like the header row of a personnel list."""
    return Headings(_READ, {}).score((cell,) for cell in cells if cell) > 1


def read_pasted(text: str) -> tuple[list[Row], list[str]]:
    """Parse a pasted personnel list into its rows and notes about what was not read. Raises TableError.

    Tab-separated cells without a header row are taken to be in the order of the page's columns.
    """
    lines = [line.split("\t") for line in text.splitlines()]
    if "\t" in text and not any(map(is_header, lines[:30])):
        text = "\t".join(column.label for column in COLUMNS) + f"\n{text}"
    return read_file("貼付け.txt", text.encode("utf-8-sig", "replace"))


def read_file(name: str, content: bytes) -> tuple[list[Row], list[str]]:
    """Parse a personnel list file into its rows and notes about what was not read. Raises TableError."""
    book = read_as_seen(name, content)
    if not any(sheet.rows for sheet in book.sheets):
        raise TableError("表にデータがありません。")
    found = parse_workbooks([book], _READ, Options())
    # If the list has both 新所属 (new department) and a plain 所属, the plain one is the old department, and the plain
    # 部 (division) and 職名 (job title) are the old ones too.
    sides = ("新",) if "新所属" in found.labels and "所属" in found.labels else ("新", "")
    label = {noun: next((side + noun for side in sides if side + noun in found.labels), "") for noun in NOUNS}
    label["役割"] = next((one for one in ("新役割", "役割") if one in found.labels), "")
    if not label["所属"] or {"職員番号", "氏名"}.isdisjoint(found.labels):
        raise TableError(NO_HEADINGS)
    _require_unambiguous(found, NOUNS.keys() & label.values())
    read = []
    for record in found.records:
        cells = {heading: " ".join(text.split()) for heading, text in record.cells.items()}
        division, section = cells.get(label["部"], ""), cells.get(label["所属"], "")
        read.append(
            {column.name: cells.get(column.label, "") for column in COLUMNS}
            | {"department": with_division(division, section)}
            | {"role": cells.get(label["役割"]) or cells.get(label["職名"], "")}
        )
    return [row for row in read if any(row.values())], _notes(found)


def _require_unambiguous(found: ParsedImport, labels: set[str]) -> None:
    """Raise TableError if two columns match one heading ambiguously, or if the reader rejected the table.

    Given 「所属（R8）」 and 「所属（R9）」, the reader would otherwise silently take the first.
    """
    headings, sources = Headings(_READ, {}), list(found.sources.values())
    for dropped in (source for source in sources if not source.target):
        label = headings.find(dropped.parts)[0]
        taken = next((source for source in sources if label in labels and source.target == label), None)
        if taken and "(" in name_key(taken.heading + dropped.heading):
            raise TableError(
                f"列「{taken.heading}」と「{dropped.heading}」のどちらを読むか分かりません。"
                "異動後の列の見出しを「新所属」「新職名」などにするか、不要な列を削除してください。"
            )
    if found.refusals:
        raise TableError(found.refusals[0])


def _notes(found: ParsedImport) -> list[str]:
    silent = (LeftOut.TITLE, LeftOut.BLANK, LeftOut.SERIAL, LeftOut.TOTAL)
    notes = [f"読み込んでいない列：{'、'.join(found.left_aside)}"] if found.left_aside else []
    notes += [f"読み込んでいません（{one.why.label}）：{one.text}" for one in found.omitted if one.why not in silent]
    notes += [one.question.message for one in found.loose]
    notes += [f"元の表の{row.place}行目：{one.message}" for row in found.records for one in row.questions]
    return notes
