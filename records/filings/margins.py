"""One sheet of a filing, row by row: the links in its margin, its comments, and what it said before."""

from collections.abc import Sequence
from dataclasses import dataclass, field

from django.utils.safestring import SafeString

from records.filings.comments import PlacedComment
from records.filings.forms import CellForm
from records.filings.links import question_url
from records.filings.topics import SENTENCE_FIELDS, cell_topic, field_topic
from records.interview.cells import all_questions, cell_of
from records.models import RecordVersion
from records.review.services.completeness import missing_fields
from records.sheets.kinds import kind_of
from web.sheet_margins import Cell, SheetCells, read_sheet


@dataclass(frozen=True)
class Sentence:
    """A line of a cell. `url` is empty unless a choice wrote it."""

    html: str
    label: str = ""
    url: str = ""


@dataclass
class FilingLine:
    cell: Cell
    url: str = ""
    missing: list[str] = field(default_factory=list)
    earlier: list[tuple[str, str]] = field(default_factory=list)
    sentences: list[Sentence] = field(default_factory=list)
    comments: list[PlacedComment] = field(default_factory=list)
    inline: CellForm | None = None

    @property
    def first_open(self) -> PlacedComment | None:
        return next((comment for comment in self.comments if comment.is_open), None)


class MarginSheet:
    """A record's sheet is marked where it differs from `baseline`."""

    def __init__(self, record: RecordVersion, baseline: RecordVersion | None = None) -> None:
        self.record = record
        self.kind = kind_of(record)
        self.sheet: SheetCells = read_sheet(self.kind.sheet_code, record, baseline)
        self.lines = [FilingLine(cell) for cell in self.sheet.cells]
        self.printed = {cell.key for cell in self.sheet.cells}

    def compare(self, label: str, version: RecordVersion) -> None:
        """Give each changed cell its former text, since words that were taken out leave no mark."""
        texts = {cell.key: cell.text for cell in read_sheet(self.kind.sheet_code, version).cells}
        for line in self.lines:
            former = texts.get(line.cell.key, "")
            if former != line.cell.text:
                line.earlier.append((label, former))

    def show_comments(self, comments: Sequence[PlacedComment]) -> None:
        for line in self.lines:
            line.comments = [
                placed for placed in comments if placed.part == self.record and placed.cell == line.cell.key
            ]

    def offer_changes(self, records: Sequence[RecordVersion]) -> None:
        record = self.record
        missing = missing_fields(record)
        for line in self.lines:
            key = line.cell.key
            if cell_topic(record, key, records) is None:
                continue
            if key == "changed_on" and record.valid_from:
                continue  # every 変更 asks for its own day
            line.url = question_url(record, cell=key)
            line.missing = [self.kind.label_of(name) for name in missing if cell_of(record, name) == key]
            if key in SENTENCE_FIELDS:
                line.sentences = self._sentences(line.cell)
            if line.first_open and not line.sentences:
                line.inline = self._inline_form(line.first_open, records)

    def _sentences(self, cell: Cell) -> list[Sentence]:
        """Return nothing for a text that no choice wrote. A mark never spans a line, so its markup splits safely."""
        record = self.record
        writers = {}
        for question in all_questions(record):
            if question.target(record) == cell.key:
                writers.update(dict.fromkeys(question.sentences(question.answer(record)), question))
        sentences = []
        for text, html in zip(cell.text.split("\n"), "\n".join(cell.row.content).split("\n"), strict=True):
            if writer := writers.get(text):
                sentences.append(Sentence(SafeString(html), writer.label, question_url(record, question=writer.key)))
            else:
                sentences.append(Sentence(SafeString(html)))
        return sentences if any(sentence.url for sentence in sentences) else []

    def _inline_form(self, placed: PlacedComment, records: Sequence[RecordVersion]) -> CellForm | None:
        topic = field_topic(self.record, placed.comment.field, records)
        if topic is None:
            return None
        asked = CellForm(None, self.record, topic, records)
        box = asked.single_field
        if box is None:
            return None
        asked.form.auto_id = f"fix-{placed.comment.pk}-%s"
        box.field.widget.attrs |= {"aria-label": topic.label, "aria-describedby": f"said-{placed.comment.pk}"}
        return asked
