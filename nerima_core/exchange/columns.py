"""列: one column of a register's table, the same for export and import."""

import re
from collections.abc import Mapping, Sequence
from typing import Any

from django.core.exceptions import ValidationError
from import_export.fields import Field

from nerima_core.common.limits import MAX_TEXT
from nerima_core.common.plausibility.kinds import ValueKind
from nerima_core.common.tables.date_cells import DateText, read_moment
from nerima_core.common.tables.numeric_cells import FigureText
from nerima_core.common.text import control_character_error
from nerima_core.exchange.cells import Answer, Choice, Day, PartialDay, Text, UnknownValueError, plain
from nerima_core.exchange.drafts import Draft, Unknown

# Fields of several registers that are stored as any text.
_KINDS = dict.fromkeys(("items", "published_items", "provided_items", "received_items", "data_items"), ValueKind.ITEMS)
_KINDS |= dict.fromkeys(("persons", "volume"), ValueKind.COUNT)


class Column(Field):
    """列: its Japanese heading, the value that it shows, and how that value stands in a cell.

    required  the file must have the column, and a new row something in its cell
    ignored   exported for readers; an import does not look at it
    note      what a person must know to fill it in
    also      other headings that offices give it
    fallbacks headings that mean it only in a file that has none of those
    exported  false for a column that only other offices' files have
    counterpart  the heading of the holding side's column, which takes the second of two columns that mean this one
    hint      patterns of a vague heading and of each value under it, which together mean this column
    """

    widget: Text
    hint: tuple[re.Pattern[str], re.Pattern[str]] | None = None

    def __init__(
        self,
        attribute: str,
        label: str,
        widget: Text | None = None,
        *,
        required: bool = False,
        ignored: bool = False,
        note: str = "",
        also: Sequence[str] = (),
        fallbacks: Sequence[str] = (),
        exported: bool = True,
        counterpart: str = "",
    ) -> None:
        super().__init__(attribute=attribute, column_name=label, widget=widget or Text(), readonly=ignored)
        if isinstance(self.widget, PartialDay):
            self.widget.attribute = attribute
        self.label = self.widget.label = label
        self.required, self.note, self.also, self.exported = required, note, also, exported
        self.counterpart = counterpart
        self.fallbacks = fallbacks
        self.kind = (
            _KINDS.get(attribute, self.widget.kind) if self.widget.kind is not ValueKind.COUNT else ValueKind.COUNT
        )

    def save(self, instance: Draft, row: Mapping[str, Any], is_m2m: bool = False, **kwargs: Any) -> None:
        """Read the cell of `row` into the draft's values. ValueError says what is wrong with it."""
        if self.readonly or row[self.label] is None or self._keeps_standing(instance):
            return
        if instance.record and (fault := instance.record.faults.get(self.label)):
            raise ValueError(fault)
        if fault := control_character_error(str(row[self.label] or "")):
            raise ValueError(fault)
        try:
            instance.values[self.attribute] = self.widget.clean(self._respell(instance, row), row, draft=instance)
        except UnknownValueError as error:
            unknown = Unknown(self.label, error.value or plain(row[self.label]), error.choices)
            instance.unknown = [*instance.unknown, unknown]
            raise
        except ValidationError as error:
            raise ValueError(" ".join(error.messages)) from error
        text = instance.values[self.attribute]
        if isinstance(text, str) and len(text) > MAX_TEXT and not self.same(instance.state.get(self.attribute), text):
            raise ValueError(f"{MAX_TEXT:,}文字以内にしてください（現在{len(text):,}文字です）。")

    def check_constant(self, text: str) -> None:
        """A day or a choice for all rows that cannot be read is told once, as a ValidationError."""
        try:
            if isinstance(self.widget, Day | Answer | Choice):
                self.widget.clean(text)
        except ValueError as error:
            raise ValidationError(str(error)) from error

    def _respell(self, draft: Draft, row: Mapping[str, Any]) -> Any:
        """Return the row's cell, or the stored spelling if the cell is a spreadsheet's date of the same day."""
        stored = plain(draft.state.get(self.attribute)) if isinstance(self.widget, PartialDay) else ""
        moment = read_moment(stored)
        return stored if moment and moment.value.isoformat() == plain(row[self.label]) else row[self.label]

    def _keeps_standing(self, draft: Draft) -> bool:
        """Against a value given for all rows; and a stored 「同上」 or 「－」 that comes back is no change."""
        standing = draft.state.get(self.attribute)
        if draft.record is None or standing in (None, "", (), []):
            return False
        if isinstance(standing, str) and plain(standing) == plain(draft.record.typed.get(self.label)):
            draft.remarks = [remark for remark in draft.remarks if remark.column != self.label]
            return True
        return self.label in draft.record.given

    def export(self, instance: Mapping[str, Any], **kwargs: Any) -> str:
        """The cell of a row's state."""
        text = self.widget.render(instance.get(self.attribute))
        if self.kind is ValueKind.COUNT:
            return FigureText(text)
        return DateText(text) if isinstance(self.widget, Day | PartialDay) else text

    def show(self, value: Any) -> str:
        """The cell of a value."""
        return self.widget.render(value)

    def same(self, old: Any, new: Any) -> bool:
        """Whether the register already says what was read."""
        return self.widget.same(old, new)


def model_column(model: Any, name: str, widget: Text | None = None, released: str = "", **options: Any) -> Column:
    """A column that bears the name of its field, or the name under which it was `released`; an import reads both."""
    field = model._meta.get_field(name)
    options.setdefault("note", str(field.help_text))
    if released:
        options["also"] = (str(field.verbose_name), *options.get("also", ()))
    return Column(name, released or str(field.verbose_name), widget, **options)
