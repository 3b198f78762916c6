"""Model and form fields for partial dates (部分日付), stored as one text column that sorts by first and last day."""

import re
from contextvars import ContextVar
from datetime import date
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.db import models
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.models.query_utils import DeferredAttribute
from django.db.models.sql.compiler import SQLCompiler
from django.utils import timezone

from nerima_core.common import wareki
from nerima_core.common.values import Read, dates
from nerima_core.common.values.dates import Around, DateDirection
from nerima_core.common.wareki import BLANK, PartialDate

MAX_TYPED = 100  # longer than any date, so a sentence pasted by mistake is rejected
# Patterns that infer from a field's label whether its date is past or future. The first match wins.
_SIDES = {
    DateDirection.PAST: re.compile(
        r"[ただ](?:年月)?日|した審議会|前回の|証明書の日付|\A(?:登録)?年月日"
        r"|(?:発生|発覚|受付|受領|届出|完了|調査|回答|通知|督促|照会|判定|判断の|締結)日"
    ),
    DateDirection.FUTURE: re.compile(
        r"\A(?!通知した).*回答期限|新しい期限|\A(?:資料の)?提出期限|締切日|予定日|希望する日"
    ),
    DateDirection.DUE: re.compile("期限"),
}
# Messages about dates that were completed from short input. `AfterStepMiddleware` shows them after the save.
completed_dates: ContextVar[list[str]] = ContextVar("completed_dates")


def parse_date_input(text: str) -> PartialDate:
    """Parse a date that a user entered.

    Raises ValidationError (code `partial_date`) with the Japanese message from `common.wareki`.
    """
    try:
        return wareki.parse(text)
    except wareki.DateTextError as error:
        raise date_validation_error(error) from error


def date_validation_error(error: ValueError) -> ValidationError:
    """Convert a date parsing error into a ValidationError with the code `partial_date`."""
    return ValidationError("%(fault)s", "partial_date", {"fault": str(error)})


def to_partial_date(value: Any) -> PartialDate:
    """Convert a PartialDate, a date, stored column text, user input or None (blank) to a PartialDate.

    Raises ValidationError for a text that is not a date.
    """
    if isinstance(value, PartialDate):
        return value
    if value is None:
        return BLANK
    if isinstance(value, date):
        return PartialDate.of(value)
    try:
        return PartialDate.deserialise(value)
    except ValueError:
        return parse_date_input(value)  # not in the stored format, so it is user input


class PartialDateFormField(forms.Field):
    """A text input for a partial date (部分日付), which cleans to a PartialDate.

    The text is kept as entered, unless it has to be completed or a time of day is dropped. A date without a year, such
    as 「12/24」, means the nearest such day in the direction `side` from today. By default, `side` is inferred from the
    label.
    """

    default_error_messages = {"too_long": f"日付は{MAX_TYPED}文字までで入力してください。"}

    def __init__(self, *, side: DateDirection | None = None, **kwargs: Any) -> None:
        self._side = side
        super().__init__(**kwargs)

    @property
    def side(self) -> DateDirection:
        """Where the date is expected to lie: in the past, in the future, about due, or on either side of today.

        This is the `side` argument if given, else it is inferred from the label.
        """
        said = (side for side, words in _SIDES.items() if words.search(str(self.label or "")))
        return self._side or next(said, DateDirection.EITHER)

    def to_python(self, value: Any) -> PartialDate:
        """Parse the entered text into a PartialDate, and queue a message for the user if it had to be completed.

        The stored column format is not accepted, so a client cannot submit days that contradict the text.
        """
        if not isinstance(value, str):
            return to_partial_date(value)
        day = self.read(value).value
        if day.start and day.text != value and self.label:
            completed_dates.get([]).append(f"{self.label}の「{value.strip()}」は、{day.text}としました。")
        return day

    def read(self, text: str) -> Read[PartialDate]:
        """Parse the text, and return the date together with any time of day that was ignored.

        Raises ValidationError.
        """
        if len(text) > MAX_TYPED:
            raise ValidationError(self.error_messages["too_long"], code="too_long")
        words, unused = dates.strip_time_and_remarks(text)
        is_timed = words != text.strip() and all(dates.TIME.fullmatch(one) for one in unused.split("、") if one)
        try:
            return Read(
                self.parse(words if is_timed else text, Around(timezone.localdate(), self.side)), unused * is_timed
            )
        except ValueError as error:
            raise date_validation_error(error) from error

    def parse(self, text: str, around: Around) -> PartialDate:
        """Parse the text as a date, taking a missing year from the reference day `around`. Raises ValueError."""
        return dates.date_of(text, around)

    def echo(self, text: str) -> dict[str, str]:
        """Return the context for ui/_date_echo.html, which shows how the text is interpreted or why it is invalid."""
        try:
            day, unused = self.read(text)
        except ValidationError as refusal:
            return {"error": " ".join(refusal.messages)}
        return self.understood(day) | {"unused": unused, "year": "年を補いました" * bool(day and day.text not in text)}

    def understood(self, day: PartialDate) -> dict[str, str]:
        """Return the display text of a parsed date, plus its precision if it is not a day and its era if that was
        guessed.
        """
        is_eraless = day.start and len(wareki.readings_without_era(day.text)) > 1
        return {
            "understood": day.display(),
            "precision": str(day.precision.label) if day and day.precision != wareki.Precision.DAY else "",
            "era": wareki.era_of(day.start).name if day.start and is_eraless else "",
        }

    def validate(self, value: PartialDate) -> None:
        """Raise ValidationError if a required date is blank, which includes a date template that is not filled in."""
        if self.required and value.is_blank:
            raise ValidationError(self.error_messages["required"], code="required")

    def prepare_value(self, value: Any) -> Any:
        """Return the text to show in the input: for a PartialDate, the text as it was entered."""
        return value.text if isinstance(value, PartialDate) else value

    def has_changed(self, initial: Any, data: Any) -> bool:
        """Return whether the text differs.

        Another spelling of the same date is a change, because the spelling is stored.
        """
        return not self.disabled and (self.prepare_value(initial) or "") != (data or "")


class PartialDateAttribute(DeferredAttribute):
    """A model attribute descriptor that converts an assigned value to a PartialDate immediately."""

    def __set__(self, instance: models.Model, value: Any) -> None:
        # F("…") and other expressions are left for the database to evaluate.
        understood = value if hasattr(value, "resolve_expression") else self.field.to_python(value)
        instance.__dict__[self.field.attname] = understood


class PartialDateField(models.Field):
    """A model field for a partial date (部分日付), stored as the text `START/END/PRECISION/original` and never null.

    See `PartialDate.serialise` for the format. The default is the blank date. `blank=False` requires a date;
    `blank=True` also accepts a date template that is not filled in. You can assign a PartialDate, a date or user input;
    an invalid text raises ValidationError immediately.

    These transforms work in filter, order_by, F and CheckConstraint, on SQLite and PostgreSQL:

    - `__start`, `__end`: the day as ISO text, comparable with a date, an ISO text or another such transform.
      `values_list` returns a date or None. Both are "" for a blank date, and `__end` is "" for an open period
      (以降継続). "" sorts before every day, so `__end__lt` and `__end__lte` match blanks and open periods, but
      `__end__gte` does not: add `__end=""` to it.
    - `__precision`: day, third, month_end, month, year, fiscal_year, open, blank.

    The column itself sorts by start, then end. `exact` on the column also compares the spelling.
    """

    description = "部分日付"
    descriptor_class = PartialDateAttribute

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        kwargs.setdefault("default", wareki.blank)
        super().__init__(*args, **kwargs)

    def deconstruct(self) -> Any:
        """Deconstruct the field, omitting `default` if it is the standard blank date."""
        name, path, args, kwargs = super().deconstruct()
        if kwargs.get("default") is wareki.blank:
            del kwargs["default"]
        return name, path, args, kwargs

    def get_internal_type(self) -> str:
        return "TextField"

    def from_db_value(self, value: str | None, expression: Any, connection: BaseDatabaseWrapper) -> PartialDate:
        return BLANK if not value else PartialDate.deserialise(value)

    def to_python(self, value: Any) -> PartialDate:
        return to_partial_date(value)

    def get_prep_value(self, value: Any) -> Any:
        value = super().get_prep_value(value)
        return value if hasattr(value, "resolve_expression") else self.to_python(value).serialise()

    def value_to_string(self, obj: models.Model) -> str:
        """Return the stored column text, which dumpdata writes and loaddata reads."""
        return str(self.get_prep_value(self.value_from_object(obj)))

    def validate(self, value: Any, model_instance: models.Model | None) -> None:
        """Raise ValidationError if the date is blank and the field does not allow that."""
        if not self.blank and value.is_blank:
            raise ValidationError(self.error_messages["blank"], code="blank")

    def formfield(self, **kwargs: Any) -> Any:
        """Return a PartialDateFormField, which is a single text input."""
        defaults: dict[str, Any] = {"form_class": PartialDateFormField}
        if self.default is wareki.blank:
            # Django would render an extra hidden input for a callable default, which a blank default does not need.
            defaults |= {"initial": None, "show_hidden_initial": False}
        return super().formfield(**{**defaults, **kwargs})


class _IsoDayField(models.CharField):
    """The output field of `__start` and `__end`, which converts between a date and its ISO text."""

    def get_prep_value(self, value: Any) -> Any:
        value = value.isoformat() if isinstance(value, date) else value
        return super().get_prep_value(value)

    def from_db_value(self, value: str | None, expression: Any, connection: BaseDatabaseWrapper) -> date | None:
        return date.fromisoformat(value) if value else None


Sql = tuple[str, tuple[str | int, ...]]


class _Segment(models.Transform):
    """A transform that extracts one slash-separated segment of a partial date column.

    It uses only SQL functions that both databases treat as immutable, so it works in indexes and constraints.
    """

    number: int

    def as_sql(self, compiler: SQLCompiler, connection: BaseDatabaseWrapper, *args: Any, **extra: Any) -> Sql:
        # SQLite has no SPLIT_PART: drop the preceding segments, then cut at the next slash.
        sql, params = compiler.compile(self.lhs)
        for _ in range(1, self.number):
            sql, params = f"SUBSTR({sql}, INSTR({sql}, '/') + 1)", (*params, *params)
        return f"SUBSTR({sql}, 1, INSTR({sql}, '/') - 1)", (*params, *params)

    def as_postgresql(self, compiler: SQLCompiler, connection: BaseDatabaseWrapper) -> Sql:
        sql, params = compiler.compile(self.lhs)
        return f"SPLIT_PART({sql}, '/', {self.number})", tuple(params)


@PartialDateField.register_lookup
class StartTransform(_Segment):
    lookup_name = "start"
    number = 1
    output_field = _IsoDayField()


@PartialDateField.register_lookup
class EndTransform(_Segment):
    lookup_name = "end"
    number = 2
    output_field = _IsoDayField()


@PartialDateField.register_lookup
class PrecisionTransform(_Segment):
    """The `__precision` transform of a partial date column. It drops any suffix, so `open-month` becomes `open`."""

    lookup_name = "precision"
    number = 3
    output_field = models.CharField()

    def as_sql(self, compiler: SQLCompiler, connection: BaseDatabaseWrapper, *args: Any, **extra: Any) -> Sql:
        kind, params = super().as_sql(compiler, connection, *args, **extra)
        return f"SUBSTR({kind}, 1, INSTR({kind} || '-', '-') - 1)", (*params, *params)

    def as_postgresql(self, compiler: SQLCompiler, connection: BaseDatabaseWrapper) -> Sql:
        kind, params = super().as_postgresql(compiler, connection)
        return f"SPLIT_PART({kind}, '-', 1)", params
