"""The sheet of an activity or a file as a list of answers: each cell with its question and its comment."""

from dataclasses import dataclass, replace
from functools import cached_property
from typing import cast

from django.http import Http404
from django.utils import timezone

from file_register import sheets as file_sheets
from file_register.interview import forms
from file_register.interview.facts import Version
from file_register.interview.steps import QUESTIONS, check_url, custom_questions, kind_of, url_for
from file_register.models import CellComment, PersonalFileVersion
from printing.errors import NoLayout
from registry import sheets as activity_sheets
from registry.custom_fields.values import required_fields
from registry.kind_proposals import kinds_in
from registry.models import ActivityStatus, ActivityVersion
from registry.procedure import filings
from web.interview import Question
from web.sheet_margins import Cell, SheetCells, read_sheet


def questions_of(version: Version) -> dict[str, Question]:
    """Return what can be answered now, by the key of its cell. An unprinted answer goes by its question's key."""
    declared = kind_of(version).fields
    found = {question.key: question for question in custom_questions(version)}
    for field in declared:
        question = QUESTIONS.get(field.question)
        if question and forms.applies(question, version):
            own = {other.name for other in declared if other.question == question.key}
            more = [name for name in question.more if name in own]
            found[field.cell or question.key] = replace(question, more=more)
    return found


def find_question(version: Version, key: str) -> Question:
    """Raises Http404."""
    if question := questions_of(version).get(key):
        return question
    raise Http404


def tab_of(version: Version) -> str:
    return f"{kind_of(version).code}-{version.pk}"


def cell_url(version: Version, key: str) -> str:
    """Return the URL of a cell on the sheet where it is changed."""
    if version.status == ActivityStatus.REGISTERED:
        return f"{url_for('revise', version)}#cell-{key}"
    return f"{check_url(version)}?sheet={tab_of(version)}#cell-{key}"


@dataclass
class AnswerLine:
    """A cell that the procedure fills has no `question`, and an answer that is not printed has no `cell`."""

    version: Version
    key: str
    label: str
    question: Question | None
    comment: CellComment | None
    cell: Cell | None = None
    editor: object = None  # what the page draws inside the cell

    @cached_property
    def text(self) -> str:
        return forms.text_of(self.version, self.question) if self.question else ""

    @cached_property
    def before(self) -> str | None:
        """Return the registered answer, if this change alters it."""
        registered = _baseline(self.version)
        if not (registered and self.question) or self.key in ("change_day", "my_number"):
            return None
        text = forms.text_of(registered, self.question)
        return None if text == self.text else text

    @property
    def is_open(self) -> bool:
        """Return whether its comment still waits for another answer or a reply."""
        if not (self.comment and self.question) or self.comment.reply:
            return False
        return self.text == self.comment.wording

    @cached_property
    def is_missing(self) -> bool:
        """Return whether the filing cannot be handed on without it."""
        if not self.question or self.text:
            return False
        declared = [field.name for field in kind_of(self.version).fields if field.cell == self.key]
        custom = [field.name for field in required_fields(self.version)]
        return self.key in custom or not {*declared}.isdisjoint(filings.register_of(self.version).required())

    @property
    def note(self) -> str:
        version = self.version
        if isinstance(version, PersonalFileVersion):
            return f"単票に記載しない部分を含む内容：{self.text}" if self.key in version.withheld_parts else ""
        is_proposed = self.key == "item_kinds" and not version.valid_from
        if is_proposed and version.item_kinds and {*version.item_kinds} == {*kinds_in(version.items)}:
            return "記録項目からの候補のとおりです。"
        return ""

    @property
    def tab(self) -> str:
        return tab_of(self.version)

    @property
    def question_url(self) -> str:
        if self.version.status == ActivityStatus.REGISTERED:
            return f"{url_for('revise', self.version)}?cell={self.key}"
        if self.key == "forms":
            return forms_url(self.version)
        return url_for("edit_cell_of", self.version, self.key)

    @property
    def reply_url(self) -> str:
        return url_for("reply_on", self.version, self.key)


def forms_url(version: Version) -> str:
    """The 帳票 are rows, which have a page of their own."""
    return filings.register_of(version).url(version, "edit_collecting_forms") + "?checking=forms"


class AnswerSheet:
    """A missing layout holds no filing back: `sheet` is then None, and every answer is among the `unprinted`."""

    def __init__(self, version: Version, *, has_files: bool = False) -> None:
        self.version = version
        self.kind = kind_of(version)
        self.tab = tab_of(version)
        self.sheet: SheetCells | None = None
        self.refusal = ""
        try:
            self.sheet = _read(version, has_files)
        except NoLayout as refusal:
            self.refusal = str(refusal)
        questions = {} if version.ends_on else questions_of(version)
        comments = {}
        if version.status != ActivityStatus.REGISTERED:
            comments = {comment.cell: comment for comment in version.comments.select_related("written_by")}
        self.lines = [
            AnswerLine(version, cell.key, cell.label, questions.pop(cell.key, None), comments.get(cell.key), cell)
            for cell in (self.sheet.cells if self.sheet else [])
        ]
        self.unprinted = [
            AnswerLine(version, key, question.label, question, comments.get(key)) for key, question in questions.items()
        ]

    @property
    def open_lines(self) -> list[AnswerLine]:
        return [line for line in self.lines if line.is_open]

    @property
    def changed_lines(self) -> list[AnswerLine]:
        return [line for line in [*self.lines, *self.unprinted] if line.before is not None]


def sheets_of(parts: list[Version]) -> list[AnswerSheet]:
    return [AnswerSheet(part, has_files=len(parts) > 1) for part in parts]


def first_comment_url(version: Version) -> str:
    """Return the URL of the first open comment of a returned filing, or nothing."""
    if version.return_reason:
        for sheet in sheets_of(filings.parts_of(version)):
            if sheet.open_lines:
                return cell_url(sheet.version, sheet.open_lines[0].key)
    return ""


def _baseline(version: Version) -> Version | None:
    return None if version.status == ActivityStatus.REGISTERED else cast(Version | None, version.replaces)


def _read(version: Version, has_files: bool) -> SheetCells:
    """Return the sheet as it will print once it is registered with its files."""
    baseline = _baseline(version)
    if not isinstance(version, ActivityVersion):
        return read_sheet(file_sheets.CODE, version, baseline)
    rows = activity_sheets.printable().in_bulk([row.pk for row in (version, baseline) if row])
    activity_sheets.complete(list(rows.values()), timezone.localdate())
    row = rows[version.pk]
    if has_files and not row.ends_on:
        row.link_boxes = getattr(row, "link_boxes", {}) | {"files": True}
    return read_sheet(activity_sheets.CODE, row, rows[baseline.pk] if baseline else None)
