"""The sheet of an activity or a file as a list of answers: each cell with its question and its comments."""

from copy import copy
from dataclasses import dataclass, replace
from functools import cached_property
from typing import cast

from django.http import Http404
from django.urls import reverse
from django.utils import timezone

from nerima_core.organization.models import User
from nerima_core.printing.errors import NoLayout
from nerima_core.web.interview import Question
from nerima_core.web.sheet_cells import Cell, SheetCells, read_sheet
from registry.activities import sheets as activity_sheets
from registry.activities.custom_fields.values import required_fields
from registry.activities.kind_suggestions import suggestion_note
from registry.activities.models import ActivityVersion
from registry.activity_filing import forms
from registry.activity_filing.cell_forms import CellEditor
from registry.activity_filing.facts import Version
from registry.activity_filing.questions import (
    ACTIVITY,
    QUESTIONS,
    check_url,
    custom_questions,
    kind_of,
    tab_of,
    url_for,
)
from registry.file_register import sheets as file_sheets
from registry.file_register.models import PersonalFileVersion
from registry.file_register.reading import shown
from registry.filing.procedure import transitions
from registry.filing.sheets.comment_base import CommentState
from registry.filing.sheets.entry_sheet import BEFORE
from registry.filing.sheets.lines import InlineField, PlacedComment, SheetLine
from registry.filing.sheets.tabs import FilingSheet
from registry.filing.states import FilingStatus


def questions_of(version: Version) -> dict[str, Question]:
    """Return the questions that fill in an activity's or file's form, keyed by the printed cell for each answer.

    Only those that apply to `version` are included. A question whose answer is not printed is listed under its own key.
    """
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
    """Return the version's question for the cell `key`, or raise Http404."""
    if question := questions_of(version).get(key):
        return question
    raise Http404


def cell_url(version: Version, key: str) -> str:
    """Return the URL of the sheet on which the version can be changed, anchored at the cell `key`."""
    if version.status == FilingStatus.REGISTERED:
        return f"{url_for('revise', version)}#cell-{key}"
    return f"{check_url(version)}?sheet={tab_of(version)}#cell-{key}"


@dataclass(eq=False, kw_only=True)
class AnswerLine(SheetLine):
    """A line of an activity's or a file's sheet, whose `text` is the answer to its `question`.

    `question` is None for a cell that is filled in automatically.
    """

    version: Version
    question: Question | None


def question_url(version: Version, key: str) -> str:
    if version.status == FilingStatus.REGISTERED:
        return f"{url_for('revise', version)}?cell={key}"
    return collecting_forms_url(version) if key == "forms" else url_for("edit_cell_of", version, key)


def collecting_forms_url(version: Version) -> str:
    """Return the URL of the page that edits the version's collecting forms (帳票), which are rows of their own."""
    return transitions.register_of(version).url(version, "edit_collecting_forms") + "?checking=forms"


def placed_comments(version: Version, *, with_fresh: bool = False) -> list[PlacedComment]:
    """Return the reviewers' comments on the version, each with its cell and its edit and reply URLs.

    Comments of the review in progress are included only if `with_fresh` is true, because only reviewers may read them.
    """
    comments = version.comments.exclude(text="").select_related("written_by")
    if not with_fresh:
        comments = comments.exclude(state=CommentState.UNDER_REVIEW)
    placed = []
    for comment in comments:
        question = questions_of(version).get(comment.cell)
        placed.append(
            PlacedComment(
                comment,
                tab_of(version),
                comment.cell,
                where=version.name,
                edit_url=question_url(version, comment.cell),
                reply_url=url_for("reply_on", version, str(comment.pk)),
                is_mended=question is None or forms.answer_text(version, question) != comment.wording,
            )
        )
    return placed


def first_comment_url(version: Version) -> str:
    """Return the URL of the cell with the first open comment of a returned filing, or "" if there is none."""
    if not version.return_reason:
        return ""
    for part in transitions.parts_of(version):
        for placed in placed_comments(part):
            if placed.is_open:
                return cell_url(part, placed.field)
    return ""


class AnswerSheet(FilingSheet):
    """The on-screen sheet of an activity or a file, with the question and answer of each cell.

    `returned` is the version as it was when last sent back, and `editor` the user who may change it. A missing layout
    does not block filing: `sheet` is then None, and every answer is listed in `unprinted`.
    """

    def __init__(
        self, version: Version, *, has_files: bool = False, returned: Version | None = None, editor: User | None = None
    ) -> None:
        self.version = version
        self.has_files = has_files
        self.returned = returned
        self.editor = editor
        self.may_edit = editor is not None
        self.kind = kind_of(version)
        self.tab = tab_of(version)
        self.label = "業務登録票" if self.kind is ACTIVITY else f"単票：{version.name}"
        self.pdf_url = reverse(self.kind.print_route, args=[version.pk])
        self.replaced = None if version.status == FilingStatus.REGISTERED else cast(Version | None, version.replaces)

    @cached_property
    def questions(self) -> dict[str, Question]:
        return {} if self.version.ends_on else questions_of(self.version)

    @cached_property
    def sheet(self) -> SheetCells | None:
        try:
            return self._read_sheet()
        except NoLayout as refusal:
            self.refusal = str(refusal)
            return None

    @cached_property
    def missing(self) -> list[str]:
        """Return the keys of the required lines that are still blank, which prevent submission."""
        version = self.version
        required = transitions.register_of(version).required()
        keys = [field.cell for field in self.kind.fields if field.name in required]
        keys += [field.name for field in required_fields(version)]
        asked = [key for key in dict.fromkeys(keys) if key in self.questions]
        return [key for key in asked if not forms.answer_text(version, self.questions[key])]

    @cached_property
    def is_incomplete(self) -> bool:
        return self.may_edit and bool(self.missing)

    @cached_property
    def is_mended(self) -> bool:
        return self.returned is not None and _columns(self.returned) != _columns(self.version)

    @property
    def changed_lines(self) -> list[SheetLine]:
        return [line for line in self.all_lines if BEFORE in dict(line.earlier)]

    def read(self) -> list[SheetLine]:
        cells = self.sheet.cells if self.sheet else []
        printed = [self._line(cell.key, cell.label, cell) for cell in cells]
        keys = {cell.key for cell in cells}
        return printed + [self._line(key, asked.label) for key, asked in self.questions.items() if key not in keys]

    def _line(self, key: str, label: str, cell: Cell | None = None) -> SheetLine:
        version = self.version
        question = self.questions.get(key)
        line = AnswerLine(key, label, "", cell, version=version, question=question)
        if question is None:
            return line
        line.text = forms.answer_text(version, question)
        line.url = question_url(version, key)
        line.note = _note(line)
        line.missing = [label] if key in self.missing else []
        # these answers concern this filing only
        replaced = None if key in ("change_day", "my_number") else self.replaced
        for name, state in {BEFORE: replaced, "差戻し時": self.returned}.items():
            if state and (former := _cell_text(state, key, question)) != _cell_text(version, key, question):
                line.earlier.append((name, former))
        return line

    def inline_field(self, line: SheetLine, placed: PlacedComment) -> InlineField | None:
        question = self.questions.get(line.key)
        # changing the items requires further questions
        if question is None or self.editor is None or "items" in question.fields:
            return None
        asked = CellEditor(self.kind.form(instance=copy(self.version)), self.version, question, self.editor)
        fields = [field for block in asked.blocks for field in block.all_fields]
        if len(fields) != 1 or fields[0].widget_type not in ("text", "textarea"):
            return None
        return InlineField(fields[0], "file_register/_followers.html", asked)

    def _read_sheet(self) -> SheetCells:
        """Return the cells of an activity's or file's form as it will print once registered.

        An activity's form already shows the personal data files that are submitted with it as existing.
        """
        version = self.version
        baseline = self.replaced
        code = file_sheets.CODE
        if isinstance(version, ActivityVersion):
            code = activity_sheets.CODE
            rows = activity_sheets.printable().in_bulk([row.pk for row in (version, baseline) if row])
            activity_sheets.complete(list(rows.values()), timezone.localdate())
            version = rows[version.pk]
            baseline = rows[baseline.pk] if baseline else None
            if self.has_files and not version.ends_on:
                version.link_boxes = getattr(version, "link_boxes", {}) | {"files": True}
        if baseline is None and self.returned:
            baseline = copy(version)
            vars(baseline).update(_columns(self.returned))
        return read_sheet(code, version, baseline)


def _cell_text(version: Version, key: str, question: Question) -> str:
    """Return the text of the cell `key` on an activity's or file's form, for comparing two versions.

    That is the answer to its question. One answer fills both cells for a file's kind (種別), so for these the cell's
    own value is returned.
    """
    if isinstance(version, PersonalFileVersion) and question.key == "keeping":
        for field in kind_of(version).fields:
            if field.cell == key:
                return shown(field.name, getattr(version, field.name))
    return forms.answer_text(version, question)


def _columns(version: Version) -> dict[str, object]:
    names = [*transitions.register_of(version).editable, "custom_values"]
    return {name: getattr(version, name) for name in names}


def _note(line: AnswerLine) -> str:
    version = line.version
    if isinstance(version, PersonalFileVersion):
        return f"単票に記載しない部分を含む内容：{line.text}" if line.key in version.withheld_parts else ""
    if line.key == "item_kinds" and not version.valid_from:
        return suggestion_note(version.items, version.item_kinds)
    return ""
