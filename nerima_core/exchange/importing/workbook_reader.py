"""Parses the files of one import into entries, and records how they were read and which questions are open."""

import re
from bisect import bisect_left
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from nerima_core.common.tables import limits
from nerima_core.common.tables.cp932 import private_use_warnings
from nerima_core.common.tables.sheets import Book, NonCellContent, NonCellKind
from nerima_core.exchange.columns import Column
from nerima_core.exchange.departments import DepartmentName
from nerima_core.exchange.importing import sheet_type, single_record_sheets
from nerima_core.exchange.importing.cell_cleanup import CellCleaner
from nerima_core.exchange.importing.cell_markings import Layout, filled_positions, summary
from nerima_core.exchange.importing.column_mapping import ALIKE, ASIDE, CHOSEN, GUESSED, SYNONYM, Headings
from nerima_core.exchange.importing.entries import Block, EntryReader, OpenCells
from nerima_core.exchange.importing.header_detection import find_header
from nerima_core.exchange.importing.operations import Operation, OperationKind, Range
from nerima_core.exchange.importing.table_detection import Table, TableProposer, department_in
from nerima_core.exchange.options import LeftOut, Options
from nerima_core.exchange.questions import Question
from nerima_core.exchange.rows import Omitted, Record, RowLocation, SourceColumn

# Extra columns that can be mapped. Some workbooks name the department only in a sheet's name or a title, and a
# single-record form (単票) may continue below its table.
SHEET_NAME, BAND, OUTSIDE = BESIDE = ("シート名", "表題・小見出しの課名", "表の外の文")
EXAMPLES = 3
PUBLIC_COPY = "公表用のCSVです。公表しない内容が省かれているため、登録済みの値は書き換えません。"
WHICH_SIDE = (
    "列「{heading}」が、利用する側と保有する側のどちらのものか分かりません。「{label}」でよいか確認してください。"
)
_OF_SHAPE = (OperationKind.HEADING, OperationKind.SWAP, OperationKind.FORM, "")
_PUBLIC_FRAME = {"識別子", "アドレス"}  # the extra columns of a public CSV (docs/public-site.md)
_EXAMPLE_SHEET = re.compile("記入例|記載例|入力例|作成例")
_TITLE = re.compile(
    r"[^:：、。]{0,40}(?:[簿票表届書帳]|一覧|様式(?:第?\d+号?)?|号様式|関係|現在)(?:[（(][^:：、。]{0,20}[)）])?|[-\s\d/]+"
)


@dataclass
class ParsedImport:
    """The entries parsed from an import's files, under the register's headings, with details of how they were read.

    labels    the register's headings that the files have
    sources   the file's columns by heading, each once; `examples` has a few values of each non-empty column
    sheets    the names of all sheets that contain a table of the register, whether read or skipped
    loose     the questions about content outside any entry; `open` has the possible answers for the entries' questions
    refusals  why no entry can be validated yet; the sheets can still be shown and operated on
    copied    the number of characters added by expanding 同上 (ditto) and the like
    """

    encoding: str
    layouts: list[Layout] = field(default_factory=list)
    records: list[Record] = field(default_factory=list)
    labels: list[str] = field(default_factory=list)
    sources: dict[str, SourceColumn] = field(default_factory=dict)
    examples: dict[str, list[str]] = field(default_factory=dict)
    # text outside a form's table, shortened for quoting in a question
    paragraphs: list[str] = field(default_factory=list)
    omitted: list[Omitted] = field(default_factory=list)
    sheets: list[str] = field(default_factory=list)
    headers: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    loose: list[OpenCells] = field(default_factory=list)
    open: list[OpenCells] = field(default_factory=list)
    refusals: list[str] = field(default_factory=list)
    dittos: int = 0
    copied: int = 0

    @property
    def left_aside(self) -> list[str]:
        """The file's headings that are not mapped to any register column."""
        return [heading for heading, source in self.sources.items() if not source.target and heading not in BESIDE]


def layouts_of(books: Sequence[Book], options: Options) -> Iterator[Layout]:
    """Yield a Layout for each non-empty sheet, named after the file and the sheet where there are several."""
    operations = [Operation.of(one) for one in options.operations]
    for book in books:
        sheets = [sheet for sheet in book.sheets if sheet.rows]
        for sheet in sheets:
            name = " ".join(filter(None, (book.name * (len(books) > 1), sheet.name * (len(sheets) > 1))))
            yield Layout(name, book, sheet, operations)


def parse_workbooks(books: Sequence[Book], columns: Sequence[Column], options: Options) -> ParsedImport:
    """Parse the workbooks into entries for the register's `columns`. Raises TableError if a size limit is exceeded."""
    headings = Headings(columns, options.columns)
    encodings = [book.encoding for book in books]
    found = ParsedImport("cp932" if "cp932" in encodings else encodings[0], list(layouts_of(books, options)))
    found.warnings = list(dict.fromkeys(words for book in books for words in book.warnings))
    _choose_sheets(found, _Proposer(headings, options), options)
    reader = EntryReader(headings, options)
    for layout in found.layouts:
        for area in () if layout.why else layout.areas:
            reader.read(area)
        found.omitted += layout.omitted()
        limits.check_rows(sum(len(block.records) for block in reader.blocks))
    found.loose, found.open = found.loose + reader.loose, reader.open
    for layout in found.layouts:
        blocks = [block for block in reader.blocks if block.layout is layout]
        _handle_non_cell_content(found, layout, blocks, headings)
        if layout.doubt and not layout.why:
            found.loose.insert(0, OpenCells(layout.doubt, RowLocation(layout.name, 0)))
            for record in (record for block in blocks for record in block.records if layout.doubt.is_risky):
                record.questions.insert(0, layout.doubt)
    for block in reader.blocks:
        _add_surroundings(block, headings, options, has_sheets=len(found.layouts) > 1)
        _add_block(block, headings, found)
    found.loose = [one for one in found.loose if not options.accepts(one.question)]
    return found


class _Proposer:
    """Proposes how to read each sheet, in order, because a sheet may continue the previous one's form
    (単票) or table.
    """

    def __init__(self, headings: Headings, options: Options) -> None:
        self.headings, self.options = headings, options
        self.form: set[str] = set()
        self.table: Table | None = None

    def propose(self, layout: Layout) -> set[str]:
        """Propose the operations for reading the sheet, and return the register headings found in it."""
        rows, headings = layout.rows, self.headings
        start, _, across = header = find_header(rows, headings, self.options.header_row)
        is_table = across > 1 and across >= len(filled_positions(rows[start]))  # a row of nothing but headings
        is_table = is_table and not headings.required.isdisjoint(map(headings.label_of, rows[start].cells))
        down = set() if is_table or self.options.header_row else single_record_sheets.left_side_labels(rows, headings)
        goes_on = bool(down and self.form) and across < 2 and down.isdisjoint(self.form)
        is_turned = goes_on or (len(down) > max(across, 1) and not down.isdisjoint(headings.required))
        is_told = self.options.header_row or any(one.kind in _OF_SHAPE for one in layout.operations)
        if not (is_turned or is_told or (self.table and len(self.table.labels) > 1)):
            layout.doubt = sheet_type.shape_question(rows, header, headings)
        is_form = layout.doubt is sheet_type.FORM or layout.is_form
        is_turned = is_turned if is_form is None else is_form
        layout.divide(single_record_sheets.transposed_ranges(rows, headings) if is_turned else [])
        for at in () if LeftOut.HIDDEN in self.options.taken else sorted(layout.sheet.hidden_columns):
            if at < limits.MAX_COLUMNS and any(row.at(at) for row in rows):
                layout.propose(OperationKind.LEAVE, Range(left=at, right=at), LeftOut.HIDDEN)
        titled = (department_in(one.text) for one in layout.sheet.asides if not one.row)
        layout.areas[0].bands[0] = next(filter(None, titled), "")
        if goes_on:
            layout.propose(OperationKind.CONTINUE, Range(rows[0].number, 0, rows[0].number))
        labels, self.form = set(self.form if goes_on else ()), set()
        for area in layout.areas:
            area.is_form = area.is_turned and (is_form or single_record_sheets.is_form(area.rows, headings))
            if area.is_turned:
                single_record_sheets.propose_margins(area, headings, self.options)
            if area.is_form:
                form = single_record_sheets.FormProposer(area, headings, self.options)
                form.propose()
                self.form = labels = labels | form.values.keys() - {""}
                self.table = None
            else:
                table = TableProposer(area, headings, self.options, self.table)
                table.propose()
                labels = labels | table.labels | (table.table.labels if table.table else set())
                self.table = table.table if table.table and table.table.labels and not area.is_turned else self.table
        return labels


def _choose_sheets(found: ParsedImport, proposer: _Proposer, options: Options) -> None:
    """Decide which sheets to import, and propose how to read them.

    A sheet with far fewer register columns than the best one, such as a cover or a list of codes, is excluded, unless
    it has the required ones or the clerk has applied an operation to it.
    """
    labels = {}
    for layout in found.layouts:
        layout.why = _exclusion_reason(layout, options)
        if layout.why is None:
            labels[layout] = proposer.propose(layout)
    best = max(labels.values(), key=len, default=set())
    required = best & proposer.headings.required
    for layout, own in labels.items():
        is_alike = len(own) * 2 > len(best) or (len(own) > 1 and own >= required)
        if best and not is_alike and not _has_own_operations(layout):
            layout.why = LeftOut.OTHER
            _question_excluded_sheet(found, layout)
            continue
        found.sheets.append(layout.name)
        if layout.name in options.skipped:
            layout.why = LeftOut.OTHER


def _has_own_operations(layout: Layout) -> bool:
    """Return whether the clerk has applied an operation to this particular sheet."""
    return any(one.sheet == layout.name for one in layout.operations)


def _exclusion_reason(layout: Layout, options: Options) -> LeftOut | None:
    own = [one for one in layout.operations if one.sheet == layout.name != ""]
    if own and own[-1] == Operation(OperationKind.LEAVE, sheet=layout.name):
        return LeftOut.CHOSEN
    if _has_own_operations(layout):
        return None
    if layout.sheet.is_hidden and LeftOut.HIDDEN not in options.taken:
        return LeftOut.HIDDEN
    return (
        LeftOut.EXAMPLE if _EXAMPLE_SHEET.search(layout.sheet.name) and LeftOut.EXAMPLE not in options.taken else None
    )


def _question_excluded_sheet(found: ParsedImport, layout: Layout) -> None:
    """Add a question about an excluded sheet if its first 30 rows include two with several cells.

    One is enough in a Word file. The sheet may be the register under other headings, or the rest of a single-record
    form (単票).
    """
    if sum(len(filled_positions(row)) > 1 for row in layout.rows[:30]) > (layout.book.encoding != "docx"):
        words = f"「{layout.name}」（{summary(layout.rows[0])[:30]}…）には台帳の見出しがないため、読み取っていません。"
        found.loose.append(OpenCells(Question("", words, topic="sheet"), RowLocation(layout.name, 0)))


def _handle_non_cell_content(found: ParsedImport, layout: Layout, blocks: list[Block], headings: Headings) -> None:
    """Record the sheet's content outside its cell values, such as text boxes and images, as omissions or questions.

    If the sheet has only one entry, its paragraphs become an extra column that can be mapped to a field.
    """
    records = [record for block in blocks for record in block.records]
    paragraphs = []
    for aside in () if layout.why else layout.sheet.asides:
        place = RowLocation(layout.name, max(aside.row, 1))
        text = " ".join(aside.text.split())[:80]
        if aside.kind.is_unread:
            _ask_about_cell(layout, aside, text)
        elif not aside.kind.is_shown or (aside.column is None and _TITLE.fullmatch(text)):
            why = LeftOut.TITLE if aside.kind.is_shown else LeftOut.HIDDEN
            if aside.kind != NonCellKind.RUBY:
                found.omitted.append(Omitted(place, why, f"{aside.kind}「{text}」"))
        elif aside.kind in (NonCellKind.PARAGRAPH, NonCellKind.TEXT_BOX) and len(records) == 1:
            paragraphs.append(aside.text)
            found.paragraphs.append(text)
        else:
            _ask_about(found, layout, aside, place, text)
    if paragraphs:
        target, verdict = headings.find((OUTSIDE,))
        next(block for block in blocks if block.records).sources.append(SourceColumn((OUTSIDE,), "", target, verdict))
        records[0].cells[OUTSIDE] = "\n".join(paragraphs)


def _entry_at(layout: Layout, row: int, column: int) -> tuple[Record | None, SourceColumn | None]:
    area = next((one for one in layout.areas if one.rows[-1].number >= row), layout.areas[-1])
    record, columns = area.lines.get(column + 1 if area.is_turned else row, (None, {}))
    return record, columns.get(bisect_left(area.rows, row, key=lambda one: one.number) if area.is_turned else column)


def _ask_about_cell(layout: Layout, aside: NonCellContent, text: str) -> None:
    """Add a question to the entry if one of its imported cells could not be read as it is displayed."""
    if aside.column is None or layout.mask(OperationKind.LEAVE, aside.row) >> aside.column & 1:
        return
    record, source = _entry_at(layout, aside.row, aside.column)
    if record and source and source.target and not source.is_ignored:
        words = f"{aside.kind}「{text}」は、表示どおりに読み取れません。元のファイルと比べて、値を確認してください。"
        record.questions.append(Question(source.target, words, is_risky=True))


def _ask_about(found: ParsedImport, layout: Layout, aside: NonCellContent, place: RowLocation, text: str) -> None:
    """Add a question about content that is not imported, such as an image or a symbol.

    For an image or a symbol that lies on an entry, the question is attached to that entry, because a circle or a mark
    may be its answer.
    """
    words = f"{aside.kind}「{text}」は取り込みません。必要な内容は、登録される値に入力してください。"
    record = None
    if aside.kind in (NonCellKind.PICTURE, NonCellKind.SYMBOL) and aside.column is not None:
        record = _entry_at(layout, aside.row, aside.column)[0]
    question = Question("", words, is_risky=record is not None, topic=aside.kind)
    if record is not None:
        record.questions.append(question)
    else:
        cell = None if aside.column is None else Range(place.number, aside.column, place.number, aside.column)
        found.loose.append(OpenCells(question, place, cell))


def _add_surroundings(block: Block, headings: Headings, options: Options, *, has_sheets: bool) -> None:
    """Map the block's unrecognized columns by their values, and add the sheet's name and titles as extra columns.

    A required value, such as the department, may appear only there. The name is added only if it is mapped or the
    import has several sheets (`has_sheets`).
    """
    said = {one.target for one in block.sources if any(record.cells.get(one.heading) for record in block.records)}
    lacking = headings.required - said - options.constants.keys()
    for source in (source for source in block.sources if lacking and source.is_undecided):
        if (label := headings.label_by_values([one.cells.get(source.heading, "") for one in block.records])) in lacking:
            source.target, source.verdict, lacking = label, SYNONYM, lacking - {label}
    for source in (source for source in block.sources if source.is_undecided):
        filled = [text for one in block.records if (text := one.cells.get(source.heading, "").strip())]
        if (label := headings.label_by_both(source.heading, filled)) and label not in said:
            source.target, source.verdict, said = label, ALIKE, said | {label}
    department = next((label for label in lacking if isinstance(headings.columns[label].widget, DepartmentName)), "")
    name = block.layout.sheet.name or block.layout.book.name
    for heading, texts in ((BAND, block.bands), (SHEET_NAME, [name] * len(block.records))):
        target, verdict = headings.find((heading,))
        if (
            department
            and verdict != CHOSEN
            and texts
            and all(department_in(one, is_between=True) for one in set(texts))
        ):
            target, verdict, department = department, SYNONYM, ""
        if target or (has_sheets if heading == SHEET_NAME else any(texts)):
            block.sources.append(SourceColumn((heading,), "", target, verdict if target else ASIDE))
            for record, text in zip(block.records, texts, strict=True):
                record.cells[heading] = text


def _add_block(block: Block, headings: Headings, found: ParsedImport) -> None:
    if block.header not in found.headers:
        found.headers.append(block.header)
    found.refusals += headings.twice(block.sources)
    is_public = {source.heading for source in block.sources} >= _PUBLIC_FRAME
    for source in block.sources:
        source.verdict = CHOSEN if is_public and source.heading in _PUBLIC_FRAME else source.verdict
        _note_source(source, block.records, found)
    names = [source.heading for source in block.sources if source.target]
    cells = ((record.place, [record.cells.get(name, "") for name in names]) for record in block.records)
    found.warnings += private_use_warnings(names, cells)
    tidier = CellCleaner(block.sources, headings)
    for record in block.records:
        before = sum(map(len, record.cells.values()))
        tidier.tidy(record)
        found.copied += max(0, sum(map(len, record.cells.values())) - before)
        limits.check_copied(found.copied)
        record.given = frozenset(record.cells) if is_public else record.given
    found.warnings += [PUBLIC_COPY] * is_public
    found.records += block.records
    found.labels += [label for label in tidier.sources if label not in found.labels]
    found.dittos += tidier.dittos


def _note_source(source: SourceColumn, records: Sequence[Record], found: ParsedImport) -> None:
    heading = source.heading
    found.sources.setdefault(heading, source)
    examples = found.examples.setdefault(heading, [])
    for record in records:
        if len(examples) == EXAMPLES:
            break
        if (text := " ".join(record.cells.get(heading, "").split())[:30]) and text not in examples:
            examples.append(text)
    if source.verdict == GUESSED:
        question = Question(source.target, WHICH_SIDE.format(heading=heading, label=source.target), is_risky=True)
        for record in records:
            record.questions.append(question)
    elif is_open(source):
        for record in (record for record in records if record.cells.get(heading, "").strip()):
            record.unplaced[heading] = record.cells[heading]


def is_open(source: SourceColumn) -> bool:
    """Return whether the clerk has yet to map an imported column to a field or to dismiss it.

    The columns that the importer adds for a sheet's name and titles never count.
    """
    return source.is_undecided and source.heading not in (SHEET_NAME, BAND)
