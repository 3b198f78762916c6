"""Shared parts of an interview: a page that presents a sheet's form as groups of plain questions.

A file in fixtures/ declares the groups and questions. The comment at the top of fixtures/interview.toml explains their
attributes.
"""

import tomllib
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache
from typing import Any, cast

from django.conf import settings
from django.contrib import messages
from django.db.models import Model, QuerySet
from django.forms import BoundField
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.utils import timezone

from nerima_core.common.forms import WardFormMixin
from nerima_core.common.municipality import localize
from nerima_core.common.text import name_key
from nerima_core.signin import form_buffers

CHIPS = {"class": "chips"}


@dataclass(frozen=True)
class Choice:
    label: str
    sentence: str = ""
    calls_for: str = ""


@dataclass(frozen=True, eq=False)
class Question:
    """An interview question, answered either in fields of the sheet's form or by picking one of its `choices`."""

    key: str
    ask: str
    example: str = ""
    fields: Sequence[str] = ()
    more: Sequence[str] = ()
    more_label: str = ""
    when: str = ""
    opens: str = ""
    label: str = ""
    labels: Mapping[str, str] = field(default_factory=dict)
    choices: Mapping[str, Choice] = field(default_factory=dict)

    def word(self, *fields: BoundField) -> str:
        """Return the question's text as the heading for its fields.

        If there is exactly one field, make the question its label and the example its help text, and return "". Error
        messages keep the field's own label.
        """
        if len(fields) != 1:
            return localize(self.ask)
        fields[0].label, fields[0].help_text = localize(self.ask), localize(self.example)
        return ""

    def apply_labels(self, *fields: BoundField) -> None:
        """Give the fields their short labels, and show the question or its example as the first field's help text."""
        for row in fields:
            row.label = row.field.label = self.labels.get(row.name, row.label)
            form = cast(WardFormMixin, row.form)
            # the page explains once which fields are optional
            form.optional_notes = {row.name: ""} | form.optional_notes
        if len(fields) == 1:
            fields[0].label = fields[0].field.label = self.label or fields[0].label
            is_clear = self.example.startswith("例：") and not self.choices
            fields[0].help_text = localize(self.example if is_clear else f"{self.ask}。{self.example}")
        elif fields:
            fields[0].help_text = localize(self.example) or fields[0].help_text


@dataclass(frozen=True)
class Group[Asked: Question]:
    title: str
    questions: Sequence[Asked]
    column: int = 1
    is_folded: bool = False
    note: str = ""
    opens: str = ""


@dataclass(frozen=True)
class Block:
    """An interview question with its bound fields, ready to render.

    heading     empty if the first field's label is the question
    cause       why the question is shown
    shared      the other sheets that its answer also fills, unless `is_alone` is set
    origins     by field name, where the value was taken from
    is_shut     no answer has made the question necessary yet
    is_routine  its collapsed fields are filled in automatically, and stay collapsed unless one has an error
    aid         a template to show below it
    """

    question: Question
    heading: str
    fields: list[BoundField]
    more: list[BoundField]
    other: BoundField | None = None
    cause: str = ""
    shared: str = ""
    is_alone: bool = False
    origins: Mapping[str, str] = field(default_factory=dict)
    is_shut: bool = False
    is_routine: bool = False
    aid: str = ""

    @property
    def rows(self) -> list[tuple[BoundField, str]]:
        return [(row, self.origins.get(row.name, "")) for row in self.fields]

    @property
    def folded_rows(self) -> list[tuple[BoundField, str]]:
        return [(row, self.origins.get(row.name, "")) for row in self.more]

    @property
    def folded_names(self) -> list[str]:
        """The names of the collapsed fields. A link to one of them expands the collapsed part."""
        return [field.name for field in self.more]

    @property
    def has_more(self) -> bool:
        return any(row.errors if self.is_routine else is_filled(row) for row in self.more)

    @property
    def is_answered(self) -> bool:
        return all(is_filled(row) and not row.errors for row in self.fields)

    @property
    def all_fields(self) -> list[BoundField]:
        return [*self.fields, *self.more]


def is_filled(field: BoundField) -> bool:
    """Return whether the field has a value or an error."""
    return bool(field.errors or (field.value() and str(field.value()).strip()))


@dataclass(frozen=True)
class Section:
    """A group of interview questions, ready to render."""

    group: Group[Any]
    blocks: list[Block]

    @property
    def is_open(self) -> bool:
        """Whether the section starts expanded, which it does if it has an error, an answer or a required field."""
        return any(
            is_filled(field) or getattr(field, "need", "") for block in self.blocks for field in block.all_fields
        )


def columns(groups: Iterable[Group[Any]], blocks: Iterable[Block]) -> list[list[Section]]:
    """Arrange the questions into columns of sections, and reorder the forms' errors to match the page.

    A group or a column without a question to show is left out.
    """
    by_question = {block.question: block for block in blocks}
    sections: dict[int, list[Section]] = {}
    for group in groups:
        own = [by_question[question] for question in group.questions if question in by_question]
        if not all(block.is_shut for block in own):
            sections.setdefault(group.column, []).append(Section(group, own))
        for row in (row for block in own for row in block.all_fields if row.errors):
            row.form.errors[row.name] = row.form.errors.pop(row.name)
    return list(sections.values())


@cache
def fixture(name: str) -> dict[str, Any]:
    return tomllib.loads((settings.BASE_DIR / "fixtures" / f"{name}.toml").read_text(encoding="utf-8"))


def read_questions[Asked: Question](name: str, kind: type[Asked]) -> dict[str, Asked]:
    """Return the questions declared in the TOML fixture `name`, by key."""
    known = {}
    for key, values in fixture(name)["questions"].items():
        choices = {code: Choice(**one) for code, one in values.get("choices", {}).items()}
        known[key] = kind(key, **values | {"choices": choices})
    return known


def read_groups[Asked: Question](name: str, known: Mapping[str, Asked]) -> dict[str, list[Group[Asked]]]:
    """Return the question groups declared in the TOML fixture `name`, by the code of their kind of sheet."""
    return {
        code: [Group(**group | {"questions": [known[key] for key in group["questions"]]}) for group in rows]
        for code, rows in fixture(name)["groups"].items()
    }


def goes_on(request: HttpRequest) -> bool:
    """Return whether the user chose to continue rather than save and pause. Only then must the page be complete."""
    return request.POST.get("then") != "pause"


def route_after_pause(request: HttpRequest) -> str:
    """If the user chose "save and pause" (保存して中断), queue a success message and return "home"; else return ""."""
    if goes_on(request):
        return ""
    messages.success(request, "下書きを保存しました。要対応の一覧から再開できます。")
    return "home"


def buffer_unsaved_input(request: HttpRequest, url: str, unread: Mapping[str, object], faulty: Sequence[str]) -> None:
    """Buffer the input that could not be saved to the sheet, so that the page at `url` can show it again.

    `unread` maps field names to input; an empty one clears the buffer. `faulty` lists the labels of the fields that
    need correcting, which a warning message names.
    """
    user_id = cast(int, request.user.pk)
    if unread:
        form_buffers.keep(form_buffers.BufferKind.REVIEW, user_id, url, unread, at=timezone.now())
    else:
        form_buffers.forget(form_buffers.BufferKind.REVIEW, [user_id], url)
    if labels := "、".join(faulty):
        messages.warning(request, f"「{labels}」は、修正が必要なため、一時保存にとどめました。再開すると表示します。")


def unsaved_input_for(request: HttpRequest, *urls: str) -> dict[str, dict[str, Any]]:
    """Return the user's buffered input that could not be saved, as a dict from page URL to field values."""
    buffers = form_buffers.find(form_buffers.BufferKind.REVIEW, [cast(int, request.user.pk)], urls)
    return {buffer.name: buffer.fields for buffer in buffers}


def remember_created_draft(request: HttpRequest, url: str) -> None:
    """Store a new draft's URL in the session, so that Back leads to the draft and not to the empty creation form."""
    request.session["created_draft"] = url


def copy_source[Row: Model](request: HttpRequest, sheets: QuerySet[Row]) -> Row | None:
    """Return the earlier sheet that `?copy=` selects to copy from (以前の案件から写す), or None without that parameter.

    Raises Http404 if it is not among `sheets`.
    """
    if "copy" not in request.GET:
        return None
    key = request.GET["copy"]
    return get_object_or_404(sheets, pk=int(key) if key.isdecimal() and len(key) < 10 else 0)


def choose_source(request: HttpRequest, rows: Iterable[tuple[int, str, str]]) -> HttpResponse:
    """Render the earlier sheets that match the `?earlier=` search, for the user to pick one to copy from.

    Each of `rows` is a sheet's key, its name and a note.
    """
    words = name_key(request.GET["earlier"])
    found = [(key, name, note) for key, name, note in rows if words in name_key(name + note)]
    return render(request, "web/interview_sources.html", {"rows": found})
