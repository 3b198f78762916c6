"""Runs the reader over the files of one import, and keeps what it did for the user to see."""

import hashlib
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from common.tables import limits
from common.tables.assembling import odd_characters
from common.tables.sheets import Book, Sheet
from common.text import name_key
from exchange.columns import Column
from exchange.reading import continuing, layouts, single_forms
from exchange.reading.headings import ASIDE, Headings
from exchange.reading.options import LeftOut, Options
from exchange.reading.shapes import Block, Omitted, Place, Record, Source
from exchange.reading.tidying import Tidier

SHEET_NAME = "シート名"  # offered as a column: some books say the department nowhere else
EXAMPLES = 3
PUBLIC_COPY = "公表用のCSVです。公表しない内容が省かれているため、登録済みの値は書き換えません。"
_PUBLIC_FRAME = {"識別子", "アドレス"}  # docs/open-data.md
_EXAMPLE_SHEET = re.compile("記入例|記載例|入力例|作成例")


@dataclass
class Understood:
    """The entries of the files under the register's headings, and how they were found.

    labels    the register's headings that the files have
    sources   the file's columns by heading, each once; `examples` has some values of each that has any
    sheets    the names of all sheets that hold a table of the register, read or skipped
    copied    the characters that 同上 and its like have added
    """

    encoding: str
    records: list[Record] = field(default_factory=list)
    labels: list[str] = field(default_factory=list)
    sources: dict[str, Source] = field(default_factory=dict)
    examples: dict[str, list[str]] = field(default_factory=dict)
    omitted: list[Omitted] = field(default_factory=list)
    sheets: list[str] = field(default_factory=list)
    headers: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    dittos: int = 0
    copied: int = 0

    @property
    def left_aside(self) -> list[str]:
        """The file's headings that go nowhere."""
        return [heading for heading, source in self.sources.items() if not source.target and heading != SHEET_NAME]


@dataclass
class _Candidate:
    """A sheet with the way in which it is best read."""

    name: str
    book: Book
    sheet: Sheet
    header: layouts.Header
    form_score: int
    required: set[str]  # the register's required headings that stand in its first rows

    @property
    def score(self) -> int:
        return max(self.header.score, self.form_score)


def signature(books: Sequence[Book], columns: Sequence[Column]) -> str:
    """One word for the headings of the files, whatever the user says about them."""
    headings = Headings(columns, {})
    best = max(_candidates(books, headings, Options()), key=lambda one: one.score, default=None)
    if best is None:
        return ""
    if best.form_score > max(best.header.score, 1):
        words = [word for word in single_forms.first_cells(best.sheet.rows) if headings.label_of(word)]
    else:
        words = [cell for row in best.sheet.rows[best.header.start : best.header.end] for cell in row.cells]
    return hashlib.sha256("\n".join(sorted({name_key(word) for word in words} - {""})).encode()).hexdigest()


def understand(books: Sequence[Book], columns: Sequence[Column], options: Options) -> Understood:
    """Raises Unreadable where a file cannot be read as a table of these columns, TableError beyond a limit."""
    headings = Headings(columns, options.columns)
    encodings = [book.encoding for book in books]
    found = Understood("cp932" if "cp932" in encodings else encodings[0])
    candidates = list(_candidates(books, headings, options))
    found.warnings = list(dict.fromkeys(words for book in books for words in book.warnings))
    shown = [one for one in candidates if not _why_not(one, one, options)]
    best = max(shown, key=lambda one: one.score, default=None)
    for one in candidates:
        why = _why_not(one, best or one, options)
        if why is None:
            found.sheets.append(one.name)
        if why or one.name in options.skipped:
            found.omitted.append(Omitted(Place(one.name, 0), why or LeftOut.OTHER, layouts.summary(one.sheet.rows[0])))
            continue
        for block in _blocks(one, headings, options, found):
            if len(candidates) > 1:
                _add_sheet_name(block, one.sheet.name or one.book.name, headings)
            _take(block, headings, found)
        limits.check_rows(len(found.records))
    return found


def _candidates(books: Sequence[Book], headings: Headings, options: Options) -> Iterator[_Candidate]:
    for book in books:
        sheets = list(continuing.joined([sheet for sheet in book.sheets if sheet.rows], headings, book.warnings))
        for sheet in sheets:
            name = " ".join(filter(None, (book.name * (len(books) > 1), sheet.name * (len(sheets) > 1))))
            header = layouts.find_header(sheet.rows, headings, options.header_row)
            form_score = 0 if options.header_row else single_forms.score(sheet.rows, headings)
            named = {headings.label_of(cell) for row in sheet.rows[: header.end] for cell in row.cells}
            named |= {headings.label_of(cell) for cell in single_forms.first_cells(sheet.rows)} if form_score else set()
            required = {label for label in named if label and headings.columns[label].required}
            yield _Candidate(name, book, sheet, header, form_score, required)


def _why_not(one: _Candidate, best: _Candidate, options: Options) -> LeftOut | None:
    """A cover or a list of codes names few of the register's columns beside the sheet that names most."""
    if one.sheet.is_hidden and LeftOut.HIDDEN not in options.taken:
        return LeftOut.HIDDEN
    if _EXAMPLE_SHEET.search(one.sheet.name) and LeftOut.EXAMPLE not in options.taken:
        return LeftOut.EXAMPLE
    is_alike = one.score * 2 > best.score or (one.score > 1 and one.required >= best.required)
    return LeftOut.OTHER if (best.score and not is_alike) or one.header.start == one.header.end else None


def _blocks(one: _Candidate, headings: Headings, options: Options, found: Understood) -> list[Block]:
    rows, header = one.sheet.rows, one.header
    if one.form_score > max(header.score, 1):
        turned = single_forms.transposed(rows, headings)
        if turned is None:
            forms = single_forms.FormReader(one.name, headings, options)
            forms.read(rows)
            found.omitted += forms.omitted
            return forms.blocks
        rows, header = turned, layouts.Header(0, 1, one.form_score)
        found.warnings.append(
            f"{one.name or one.book.name}は、1列を1件として読みました。行番号は、左からの列の番号です。"
        )
    tables = layouts.TableReader(one.name, headings, options, is_text=one.book.is_text)
    tables.read(rows, header)
    found.omitted += tables.omitted
    return tables.blocks


def _add_sheet_name(block: Block, name: str, headings: Headings) -> None:
    target, verdict = headings.find((SHEET_NAME,))
    block.sources.append(Source((SHEET_NAME,), "", target, verdict if target else ASIDE))
    for record in block.records:
        record.cells[SHEET_NAME] = name


def _take(block: Block, headings: Headings, found: Understood) -> None:
    if block.header not in found.headers:
        found.headers.append(block.header)
    for source in block.sources:
        found.sources.setdefault(source.heading, source)
        examples = found.examples.setdefault(source.heading, [])
        for record in block.records:
            if len(examples) == EXAMPLES:
                break
            if (text := " ".join(record.cells.get(source.heading, "").split())[:30]) and text not in examples:
                examples.append(text)
    names = [source.heading for source in block.sources if source.target]
    cells = ((record.place, [record.cells.get(name, "") for name in names]) for record in block.records)
    found.warnings += odd_characters(names, cells)
    tidier = Tidier(block, headings)
    for record in block.records:
        before = sum(map(len, record.cells.values()))
        tidier.tidy(record)
        found.copied += max(0, sum(map(len, record.cells.values())) - before)
        limits.check_copied(found.copied)
    if {source.heading for source in block.sources} >= _PUBLIC_FRAME:
        found.warnings.append(PUBLIC_COPY)
        for record in block.records:
            record.given = frozenset(record.cells)
    found.records += block.records
    found.labels += [label for label in tidier.sources if label not in found.labels]
    found.dittos += tidier.dittos
