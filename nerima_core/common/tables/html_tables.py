"""Reads the HTML or Excel 2003 XML files that business systems export with the extension .xls."""

import re
from dataclasses import dataclass, field
from html.parser import HTMLParser

from nerima_core.common.tables import limits, superscripts
from nerima_core.common.tables.budget import Budget
from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.tables.formula_escaping import unescape_formula
from nerima_core.common.tables.sheets import Book, Merge, NonCellContent, NonCellKind, SheetBuilder, SheetRow

_NO_TABLE = (
    "名前は.xlsですが、中身は表のないHTMLです。Excelで開き、「Excelブック（.xlsx）」として保存し直してください。"
)
_ROWS, _CELLS = ("tr", "row"), ("td", "th", "cell")
_BREAKS = ("br", "p", "div", "li", "caption", "h1", "h2", "h3", "h4")
_UNSEEN = ("title", "style", "script", "xml", "rt", "rp", "phonetictext", "documentproperties", "worksheetoptions")
_EMPTY = ("br", "col", "hr", "img", "input", "link", "meta", "wbr", "column")
_LEVELS = {"sup": superscripts.UP, "sub": superscripts.DOWN}
_BLANKS = re.compile(r"[ \t\r\n\xa0]+")
_NODE_COST, _DEEPEST = 10, 256  # budget nodes charged per tag; maximum open tags tracked


@dataclass(eq=False)
class _Table:
    name: str
    is_hidden: bool
    asides: list[NonCellContent]
    rows: list[SheetRow] = field(default_factory=list)
    merges: list[Merge] = field(default_factory=list)
    taken: dict[int, int] = field(default_factory=dict)  # column → the last row of the cell that covers it
    # of the open cell: (text, is struck through, superscript or subscript)
    runs: list[tuple[str, bool, str]] | None = None
    at: int = 0


def read(name: str, text: str, budget: Budget | None = None) -> Book:
    """Read HTML or Excel 2003 XML into a Book with a sheet per non-empty table. Raises TableError if there is none."""
    builder = SheetBuilder(budget)
    builder.budget.spend("nodes", text.count("<") * _NODE_COST)
    parser = _Parser(builder.budget)
    parser.feed(text)
    parser.close()
    while parser.open:
        parser.handle_endtag("table")
    tables = [table for table in parser.tables if any(any(row.cells) for row in table.rows)]
    if not tables:
        raise TableError(_NO_TABLE)
    tables[0].asides[:0] = [one for table in parser.tables[: parser.tables.index(tables[0])] for one in table.asides]
    tables[-1].asides += parser.outside(len(tables[-1].rows))
    for number, one in enumerate(tables, start=1):
        builder.add(one.name or f"表{number}", one.rows, one.merges, hidden=one.is_hidden, asides=one.asides)
    return Book(name, "html", builder.sheets)


def _number(said: dict[str, str], *names: str) -> int:
    text = next((said[name].strip() for name in names if name in said), "")
    return int(text) if text.isdecimal() and len(text) < 8 else 0


class _Parser(HTMLParser):
    def __init__(self, budget: Budget) -> None:
        super().__init__()
        self.budget = budget
        self.tables: list[_Table] = []
        self.open: list[_Table] = []
        self.marks: list[tuple[str, str]] = []  # the open tags within a cell, each with its effect on the text
        self.loose: list[str] = []
        self.sheet: dict[str, str] | None = None  # the attributes of the current Excel 2003 XML worksheet

    def outside(self, row: int = 0) -> list[NonCellContent]:
        lines, self.loose = "".join(self.loose).split("\n"), []
        return [NonCellContent(NonCellKind.PARAGRAPH, line, row) for line in lines if line.strip()]

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        tag, said = tag.removeprefix("ss:"), {name.removeprefix("ss:"): value or "" for name, value in attrs}
        style = "".join(said.get("style", "").lower().split())
        is_hidden = "display:none" in style or said.get("hidden", "0") != "0"
        if tag == "worksheet":
            self.sheet = said
        elif tag == "table":
            limits.check_sheets(len(self.tables) + 1)
            self.tables.append(_Table((self.sheet or {}).get("name", ""), is_hidden, self.outside()))
            self.open.append(self.tables[-1])
        elif self.open and tag in (*_ROWS, *_CELLS):
            self._begin(self.open[-1], tag, said, is_hidden)
        elif tag == "input" and said.get("type") in ("checkbox", "radio"):
            self._add("■" if "checked" in said else "□")
        elif tag in _BREAKS:
            self._add("\n")
        if tag not in (*_EMPTY, "table", *_ROWS, *_CELLS) and len(self.marks) < _DEEPEST:
            is_struck = tag in ("s", "strike", "del") or "line-through" in style
            mark = "unseen" if tag in _UNSEEN else "note" if tag == "comment" else "hidden" if is_hidden else ""
            self.marks.append((tag, mark or "struck" * is_struck))

    def _begin(self, table: _Table, tag: str, said: dict[str, str], is_hidden: bool) -> None:
        self._end_cell(table)
        self.marks.clear()
        self.budget.spend("elements")
        if tag in _ROWS or not table.rows:
            last = table.rows[-1].number if table.rows else 0
            table.rows.append(SheetRow(max(last + 1, _number(said, "index")), [], is_hidden and tag in _ROWS))
        if tag in _ROWS:
            return
        row = table.rows[-1]
        at = max(len(row.cells), _number(said, "index") - 1)
        while table.taken.get(at, 0) >= row.number:
            at += 1
        across = max(_number(said, "colspan") - 1, _number(said, "mergeacross"))
        down = max(_number(said, "rowspan") - 1, _number(said, "mergedown"))
        limits.check_columns(at + 1)
        right = min(at + across, limits.MAX_COLUMNS - 1)
        self.budget.spend("nodes", right + 1 - len(row.cells))
        row.cells += [""] * (right + 1 - len(row.cells))
        table.at, table.runs = at, []
        if across or down:
            self.budget.spend("ranges")
            table.merges.append(Merge(row.number, at, row.number + down, right))
            table.taken |= dict.fromkeys(range(at, right + 1), row.number + down)
        if is_hidden:
            self.marks.append((tag, "hidden"))

    def _end_cell(self, table: _Table) -> None:
        if table.runs:
            row = table.rows[-1]
            shown, unread = superscripts.to_plain_text([(text, level) for text, _, level in table.runs])
            table.asides += [NonCellContent(NonCellKind.RAISED, unread, row.number, table.at)] * bool(unread)
            texts = "".join(shown), "".join(text for text, run in zip(shown, table.runs, strict=True) if not run[1])
            whole, left = (
                unescape_formula("\n".join(filter(None, map(str.strip, text.split("\n"))))) for text in texts
            )
            row.cells[table.at] = whole
            if left != whole:
                row.unstruck = {**row.unstruck, table.at: left}
        table.runs = None

    def handle_endtag(self, tag: str) -> None:
        tag = tag.removeprefix("ss:")
        if self.open and tag in ("table", *_ROWS, *_CELLS):
            self._end_cell(self.open.pop() if tag == "table" else self.open[-1])
            self.marks.clear()
        elif tag in (names := [name for name, _ in self.marks]):
            del self.marks[len(names) - 1 - names[::-1].index(tag) :]
            self._add("\n" * (tag in _BREAKS))

    def handle_data(self, data: str) -> None:
        self._add(data if self.sheet is not None else _BLANKS.sub(" ", data))

    def _add(self, text: str) -> None:
        marks, table = {mark for _, mark in self.marks}, self.open[-1] if self.open else None
        if "unseen" in marks or not text:
            return
        if table is None or table.runs is None:
            self.loose += [] if "hidden" in marks else [text]
        elif marks & {"hidden", "note"}:
            kind = NonCellKind.NOTE if "note" in marks else NonCellKind.HIDDEN
            table.asides.append(NonCellContent(kind, text, table.rows[-1].number, table.at))
        else:
            level = next((_LEVELS[tag] for tag, _ in self.marks if tag in _LEVELS), "")
            table.runs.append((text, "struck" in marks, level))
