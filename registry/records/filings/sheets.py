"""Presents a record (記録票) or a paper (資料) as a tab of its proposal's review page."""

from collections.abc import Sequence
from functools import cached_property

from django.urls import reverse
from django.utils.safestring import SafeString

from nerima_core.web.sheet_cells import Cell, SheetCells, former_texts, read_sheet
from registry.filing.sheets.entry_sheet import BEFORE, note_earlier
from registry.filing.sheets.lines import InlineField, PlacedComment, Sentence, SheetLine
from registry.filing.sheets.tabs import FilingSheet
from registry.records.filings.forms import CellForm
from registry.records.filings.links import part_url, question_url
from registry.records.filings.question_groups import SENTENCE_FIELDS, cell_topic, find_topic, query_for
from registry.records.filings.unprinted import unprinted_lines
from registry.records.interview.cells import all_questions, cell_of
from registry.records.models import Paper, PaperAttachment, RecordVersion
from registry.records.papers.figures import screen_address
from registry.records.papers.flows import FlowPage, flow_pages
from registry.records.register.superseded import filed_against
from registry.records.review.commenting import places_of
from registry.records.review.comparing import differs
from registry.records.review.services.completeness import missing_fields
from registry.records.sheets.kinds import kind_of


class RecordSheet(FilingSheet):
    """The tab that shows one record (記録票) on its proposal's review page.

    `records` are all the proposal's records. `returned` is the record as this reader last saw it, by default when it
    was sent back for correction, and `returned_label` names that moment.
    """

    def __init__(
        self,
        record: RecordVersion,
        records: Sequence[RecordVersion],
        *,
        returned: RecordVersion | None = None,
        returned_label: str = "差戻し時",
        may_edit: bool = False,
        marks_change: bool = True,
    ) -> None:
        self.record = record
        self.records = records
        self.returned = returned
        self.returned_label = returned_label
        self.may_edit = may_edit
        self.marks_change = marks_change
        self.kind = kind_of(record)
        self.heading = "終了の内容" if record.is_end else "記録票に記載されない回答"
        self.pdf_url = reverse("print_record", args=[self.kind, record.pk])

    @cached_property
    def earlier(self) -> list[tuple[str, RecordVersion]]:
        """The earlier states to compare the record with on its review tab, as (label, version) pairs.

        They are the version that it changes, and the record as it was when sent back for correction. The first is
        omitted if this version only ends the record (終了) or `marks_change` is off, and the second for an editing
        clerk, who knows what was corrected.
        """
        is_change = self.marks_change and not self.record.is_end
        replaced = filed_against(self.record) if is_change else None
        states = {BEFORE: replaced, self.returned_label: None if self.may_edit else self.returned}
        return [(label, version) for label, version in states.items() if version]

    @cached_property
    def sheet(self) -> SheetCells:
        return read_sheet(self.kind.sheet_code, self.record, self.earlier[0][1] if self.earlier else self.returned)

    @cached_property
    def is_incomplete(self) -> bool:
        return bool(missing_fields(self.record))

    @cached_property
    def is_mended(self) -> bool:
        return not self.may_edit and self.returned is not None and differs(self.returned, self.record)

    def read(self) -> list[SheetLine]:
        lines = [self._line(cell) for cell in self.sheet.cells]
        for label, version in self.earlier:
            note_earlier(lines, label, former_texts(self.kind.sheet_code, self.record, version))
        printed = {line.key for line in lines}
        return lines + unprinted_lines(self.record, self.records, printed, self.earlier)

    def _line(self, cell: Cell) -> SheetLine:
        record = self.record
        names = frozenset(field.name for field in self.kind.fields if field.cell == cell.key)
        line = SheetLine(cell.key, cell.label, cell.text, cell, names=frozenset() if record.is_end else names)
        asks_own_day = cell.key == "changed_on" and record.valid_from  # every change asks for its own effective date
        if cell_topic(record, cell.key, self.records) and not asks_own_day:
            line.url = question_url(record, cell=cell.key)
        if self.may_edit and line.url:
            missing = [name for name in missing_fields(record) if cell_of(record, name) == cell.key]
            line.missing = [self.kind.label_of(name) for name in missing]
            line.sentences = self._sentences(cell) if cell.key in SENTENCE_FIELDS else []
        return line

    def _sentences(self, cell: Cell) -> list[Sentence]:
        """Split a printed record's cell into sentences, linking each generated one to its questionnaire question.

        Returns [] if none was generated from an answer. The HTML that highlights changes never spans lines, so it
        splits safely.
        """
        record = self.record
        writers = {}
        for question in all_questions(record):
            if question.target(record) == cell.key:
                writers.update(dict.fromkeys(question.written_on(record), question))
        sentences = []
        for text, html in zip(cell.text.split("\n"), "\n".join(cell.row.content).split("\n"), strict=True):
            if writer := writers.get(text):
                sentences.append(Sentence(SafeString(html), writer.label, question_url(record, question=writer.key)))
            else:
                sentences.append(Sentence(SafeString(html)))
        return sentences if any(sentence.url for sentence in sentences) else []

    def inline_field(self, line: SheetLine, placed: PlacedComment) -> InlineField | None:
        topic = find_topic(self.record, self.records, query_for(self.record, placed.field))
        asked = CellForm(None, self.record, topic, self.records) if topic else None
        if asked is None or asked.single_field is None:
            return None
        return InlineField(asked.single_field, "records/filings/_shared.html", asked)


class PaperSheet(FilingSheet):
    """The tab on a proposal's review page that shows an explanatory paper (資料) section by section.

    The department edits the paper in a separate editor.
    """

    heading = "資料の項目"

    def __init__(self, paper: Paper, *, may_edit: bool) -> None:
        self.paper = paper
        self.may_edit = may_edit
        self.label = f"資料「{paper}」"
        self.pdf_url = reverse("print_paper", args=[paper.pk], query={"whole": "1"})

    @cached_property
    def flows(self) -> list[FlowPage]:
        return flow_pages(self.paper, screen_address)

    @cached_property
    def attachments(self) -> list[PaperAttachment]:
        return list(self.paper.attachments.in_use().select_related("attachment__file"))

    def read(self) -> list[SheetLine]:
        editor = part_url(self.paper)
        places = places_of(self.paper)
        return [SheetLine(place.name, place.label, place.text, url=f"{editor}#id_{place.name}") for place in places]
