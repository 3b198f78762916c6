"""Fields that store a short table of numbered rows, such as a list of subcontracts (再委託), in one JSON column.

The rows are part of what a version's sheet prints. They are copied and compared with the version, and have no identity
of their own.
"""

import json
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field
from itertools import count, zip_longest
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.db import models

from nerima_core.common import wareki
from nerima_core.common.text import control_character_error
from nerima_core.common.wareki import BLANK, PartialDate, Precision

MOST_ROWS = 50
MOST_CHARACTERS = 500
BLANK_ROWS = 5  # rows that the "add" button can reveal without JavaScript; saving provides more


@dataclass(frozen=True)
class Column:
    """The definition of one column of a RowsField table.

    `name` is the key in each row. `needed` makes the cell required, `is_date` a date, and `is_short` a narrow input. An
    `is_follow_up` column is shown once an earlier cell has one of its own column's `asking` choices. A column with a
    `rare_case` is collapsed under that text. An `is_hidden` column contains a key for the program. An
    `is_sparse` column has no key in a row where it is blank, so rows stored before it was added stay valid and equal.
    """

    name: str
    label: str
    needed: bool = False
    is_date: bool = False
    is_short: bool = False
    choices: Mapping[str, str] = field(default_factory=dict)
    asking: Collection[str] = ()
    is_follow_up: bool = False
    rare_case: str = ""
    is_hidden: bool = False
    is_sparse: bool = False

    def shown(self, row: Mapping[str, str]) -> str:
        """Return the display text of this column's cell in `row`: the choice's label, or the text itself."""
        text = row.get(self.name, "")
        return self.choices.get(text, text)


def date_in(row: Mapping[str, str], name: str) -> PartialDate:
    """Return the date in the row's cell `name`, or the blank date if the cell is empty.

    A text that cannot be parsed gives a blank date that keeps the text.
    """
    if not row.get(name):
        return BLANK
    try:
        return wareki.parse(row[name])
    except wareki.DateTextError:
        return PartialDate(None, None, Precision.BLANK, row[name])


def clean_rows(
    rows: Iterable[Mapping[str, str]], columns: Iterable[Column], most: int = MOST_ROWS
) -> list[dict[str, str]]:
    """Validate the rows and return them with cells stripped and empty rows dropped.

    Raises ValidationError for too many rows, or with the row number of each invalid cell.
    """
    columns = list(columns)
    kept = [{c.name: str(row.get(c.name, "")).strip() for c in columns} for row in rows]
    kept = [row for row in kept if any(row.values())]
    if len(kept) > most:
        raise ValidationError(f"行は{most}行までです。", "rows")
    faults = [f"{n}行目：{fault}" for n, row in enumerate(kept, start=1) for c in columns for fault in _faults(c, row)]
    if faults:
        raise ValidationError([ValidationError(fault, "rows") for fault in faults])
    return [_without_blanks(row, columns) for row in kept]


def _without_blanks(row: Mapping[str, str], columns: Iterable[Column]) -> dict[str, str]:
    sparse = {column.name for column in columns if column.is_sparse}
    return {name: text for name, text in row.items() if text or name not in sparse}


def _faults(column: Column, row: Mapping[str, str]) -> Iterable[str]:
    text = row[column.name]
    if not text:
        if column.needed:
            yield f"「{column.label}」を入力してください。"
        return
    if len(text) > MOST_CHARACTERS:
        yield f"「{column.label}」は{MOST_CHARACTERS}文字以内で入力してください。"
    elif fault := control_character_error(text):
        yield f"「{column.label}」に{fault}"
    elif column.choices and text not in column.choices:
        yield f"「{column.label}」は、選択肢の中から選択してください。"
    elif column.is_date:
        try:
            wareki.parse(text)
        except wareki.DateTextError as error:
            yield str(error)


class _UnescapedEncoder(json.JSONEncoder):
    """A JSON encoder that leaves Japanese unescaped, so that a text search finds it in both SQLite and PostgreSQL."""

    def __init__(self, **kwargs: Any) -> None:
        kwargs["ensure_ascii"] = False
        super().__init__(**kwargs)


class RowsField(models.JSONField):
    """A JSON model field for a short table: a list of rows, each a dict from column name to text."""

    def __init__(self, verbose_name: str | None = None, columns: Iterable[Column] = (), **kwargs: Any) -> None:
        self.columns = tuple(columns)
        self.shown_columns = [column for column in self.columns if not column.is_hidden]
        given: dict[str, Any] = {"default": list, "blank": True, "encoder": _UnescapedEncoder} | kwargs
        super().__init__(verbose_name, **given)

    def deconstruct(self) -> Any:
        """Deconstruct as a plain JSONField, because the row's columns do not affect the database schema."""
        name, _, args, kwargs = super().deconstruct()
        kwargs.pop("encoder")
        return name, "django.db.models.JSONField", args, kwargs

    def validate(self, value: Any, model_instance: models.Model | None) -> None:
        """Raise ValidationError unless the value is a list of valid, already cleaned rows.

        As with Django's own fields, one that is not editable is not validated.
        """
        if not self.editable:
            return
        if not isinstance(value, list) or not all(isinstance(row, dict) for row in value):
            raise ValidationError("行の形式が正しくありません。", "rows")
        if clean_rows(value, self.columns) != value:
            raise ValidationError("行の形式が正しくありません。", "rows")

    def formfield(self, **kwargs: Any) -> Any:
        """Return a RowsFormField, which edits the rows as a table of inputs."""
        label, help_text = kwargs.get("label", self.verbose_name), kwargs.get("help_text", self.help_text)
        return RowsFormField(columns=self.columns, label=label, help_text=help_text)

    def in_words(self, value: list[Mapping[str, str]]) -> str:
        """Format the rows as numbered lines of text, for the audit trail and for comparisons."""
        return "\n".join(f"{number} {line}" for number, line in enumerate(self.lines(value), start=1))

    def lines(self, value: Iterable[Mapping[str, str]]) -> list[str]:
        """Return one line of text per row, with its visible cells separated by full-width spaces."""
        return ["　".join(filter(None, (column.shown(row) for column in self.shown_columns))) for row in value]


@dataclass(frozen=True)
class ShownRow:
    """One row of inputs in a RowsWidget. A spare row stays hidden until the user presses "add" (「…を追加」)."""

    cells: list[dict[str, Any]]
    is_spare: bool


class RowsWidget(forms.Widget):
    """A table of inputs that shows the existing rows, or one empty row. The user removes a row by clearing it."""

    template_name = "ui/_rows_input.html"
    use_fieldset = True
    row_name = "行"

    def __init__(
        self, columns: Iterable[Column], attrs: Any = None, blank_rows: int = BLANK_ROWS, most: int = MOST_ROWS
    ) -> None:
        self.columns, self.blank_rows, self.most = tuple(columns), blank_rows, most
        super().__init__(attrs)

    def input_names(self, name: str) -> list[str]:
        """Return the HTML input name of each column. The browser submits each name once per row."""
        return [f"{name}.{column.name}" for column in self.columns]

    def value_from_datadict(self, data: Any, files: Any, name: str) -> list[dict[str, str]]:
        """Return the submitted non-empty rows in order, unvalidated, so that a preview can show them."""
        if not hasattr(data, "getlist"):  # Django lets a form be bound to a plain dict
            return list(data.get(name) or [])
        cells = [data.getlist(each) for each in self.input_names(name)]
        rows = zip_longest(*cells, fillvalue="")
        names = [column.name for column in self.columns]
        return [_without_blanks(dict(zip(names, row, strict=True)), self.columns) for row in rows if any(row)]

    def value_omitted_from_data(self, data: Any, files: Any, name: str) -> bool:
        """Return whether the submitted data contains none of the table's inputs."""
        return not any(each in data for each in (name, *self.input_names(name)))

    def get_context(self, name: str, value: Any, attrs: Any) -> dict[str, Any]:
        """Add the filled rows and some blank rows to the widget's template context."""
        context = super().get_context(name, value, attrs)
        filled = [row for row in value or [] if any(row.values())]
        blank_rows = min(self.blank_rows, self.most - len(filled))
        rows: list[dict[str, Any]] = [*filled, *({} for _ in range(blank_rows))]
        base = context["widget"]["attrs"].get("id", f"id_{name}")
        context |= {"columns": self.columns, "most": self.most, "row_name": self.row_name}
        context["offers_more"] = blank_rows > 0 and len(rows) < self.most
        ids = (f"{base}_{number}" for number in count())
        context["rows"] = []
        for place, row in enumerate(rows):
            cells = [self._cell(column, row, name, next(ids)) for column in self.columns]
            context["rows"].append(ShownRow(cells, is_spare=place > 0 and not row))
        return context

    def _cell(self, column: Column, row: Mapping[str, str], name: str, cell_id: str) -> dict[str, Any]:
        value = row.get(column.name, "")
        return {"column": column, "value": value, "name": f"{name}.{column.name}", "id": cell_id}


class RowsFormField(forms.Field):
    """A form field for a table of numbered rows, which cleans to a list of the non-empty rows."""

    def __init__(
        self, *, columns: Iterable[Column], blank_rows: int = BLANK_ROWS, most: int = MOST_ROWS, **kwargs: Any
    ) -> None:
        self.columns, self.most = tuple(columns), most
        kwargs.setdefault("required", False)
        super().__init__(widget=RowsWidget(self.columns, blank_rows=blank_rows, most=most), **kwargs)
        self.widget.row_name = self.label or RowsWidget.row_name

    def to_python(self, value: Any) -> list[dict[str, str]]:
        """Return the cleaned, non-empty rows. Raises ValidationError with the number of each invalid row."""
        return clean_rows(value or [], self.columns, self.most)

    def has_changed(self, initial: Any, data: Any) -> bool:
        """Return whether the submitted non-empty rows differ from the initial ones."""
        typed = [row for row in data or [] if any(row.values())]
        return not self.disabled and list(initial or []) != typed
