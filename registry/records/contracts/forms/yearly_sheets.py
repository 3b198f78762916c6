"""The rows of the yearly renewal's table (年度更新) for out-of-purpose uses and provisions."""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import NamedTuple

from django import forms

from nerima_core.common.formfields import WholeDateField
from nerima_core.common.values.dates import Around, DateDirection
from nerima_core.common.wareki import PartialDate, format_date
from registry.records.contracts.services.sheet_renewals import SheetInput, field_key
from registry.records.models import RecordVersion, RenewalBatch, RenewalSheetLine
from registry.records.models.renewals import SHEET_CHOICES
from registry.records.register import yearly_sheets
from registry.records.sheets.kinds import RecordKind, kind_of

_NAMES = ("choice", "starts_on", "ends_on")


class DayNear(WholeDateField):
    """A date field that reads a date without a year (「3/31」) as the one nearest to `expected`.

    `expected` may be more than a year from today.
    """

    def __init__(self, expected: date) -> None:
        super().__init__()
        self.expected = expected

    def parse(self, text: str, around: Around) -> PartialDate:
        return super().parse(text, Around(self.expected, DateDirection.EITHER))


class SheetRow(NamedTuple):
    number: int
    record: RecordVersion
    kind: RecordKind
    other_party: str
    next_start: date
    fields: list[forms.BoundField]


class SheetRows:
    """Adds a row of fields to the renewal form for each of `records`, numbered from `first_number`, and reads them."""

    def __init__(
        self, form: forms.BaseForm, records: Sequence[RecordVersion], batch: RenewalBatch | None, first_number: int
    ) -> None:
        self.form = form
        self.records = dict(enumerate(records, start=first_number))
        saved = {line.sheet: line for line in yearly_sheets.lines_of(batch)} if batch and records else {}
        for number, record in self.records.items():
            first, last = yearly_sheets.next_period(record)
            line = saved.get(record)
            if line is None or line.last_day != record.last_day:
                line = RenewalSheetLine(starts_on=first, ends_on=last)
            fields = forms.ChoiceField(choices=SHEET_CHOICES), DayNear(first), DayNear(last)
            for name, label, field in zip(_NAMES, ("扱い", "新しい初日", "新しい末日"), fields, strict=True):
                value = getattr(line, name)
                field.label = f"{number}行目の{label}"
                field.required = False
                field.initial = format_date(value, "short") if isinstance(value, date) else value
                form.fields[field_key(name, record)] = field

    def __iter__(self) -> Iterator[SheetRow]:
        for number, record in self.records.items():
            fields = [self.form[field_key(name, record)] for name in _NAMES]
            first, _ = yearly_sheets.next_period(record)
            yield SheetRow(number, record, kind_of(record), yearly_sheets.other_party(record), first, fields)

    def marks(self) -> dict[RecordVersion, SheetInput]:
        given = self.form.cleaned_data
        return {
            record: SheetInput(*(given[field_key(name, record)] for name in _NAMES)) for record in self.records.values()
        }
