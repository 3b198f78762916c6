"""Form fields for an incident's counts (件数・人数): the number of persons, plus extra rows for breakdowns and other
units.
"""

import re
import unicodedata
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from django import forms
from django.db import models
from django.forms.boundfield import BoundField

from incidents.cases import figures, totals
from incidents.cases.figure_type import Figure
from incidents.models import Certainty, Counted, Quantity
from incidents.models.quantities import PERSONS, person_rows, split_breakdown, total_persons
from nerima_core.web.forms import TwoColumnForm

SPARE_ROWS = 6  # blank rows that the add button can reveal without JavaScript
_MOST_ROWS = 100
_COLUMNS = ("kind", "what", "value", "unit", "certainty")
# An extra row is printed as entered, so it has no qualifier (such as "about") unless one is chosen.
_QUALIFIERS = [("", "（なし）"), *(choice for choice in Certainty.choices if choice[0] != Certainty.EXACT)]
_ROW_FIELD = re.compile(r"count_([0-9]{1,3})_(?:kind|what|value|unit|certainty)")


class RowKind(models.TextChoices):
    """What an extra row in an incident's counts represents.

    That is a subgroup of the persons, a count in another unit, a total that counts repeats (延べ), or the number
    processed in all, affected or not.
    """

    BREAKDOWN = "breakdown", "人数の内訳"
    OTHER_UNIT = "other", "ほかの単位"
    GROSS = "gross", "延べ数"
    HANDLED = "handled", "取扱数"


class CountField(forms.IntegerField):
    """An optional positive integer field that accepts full-width digits and thousands separators."""

    def __init__(self, label: str, **options: Any) -> None:
        widget = forms.TextInput(attrs={"inputmode": "numeric"})
        out_of_range = f"{label}は、1以上{figures.MOST:,}以下にしてください。"
        messages = {
            "invalid": f"{label}は、数字だけで入力してください。例：1450",
            "min_value": out_of_range,
            "max_value": out_of_range,
        }
        super().__init__(
            label=label,
            required=False,
            min_value=1,
            max_value=figures.MOST,
            widget=widget,
            error_messages=messages,
            **options,
        )

    def to_python(self, value: object) -> int | None:
        if isinstance(value, str):
            value = unicodedata.normalize("NFKC", value).strip()
            if re.fullmatch(r"[0-9]{1,3}(,[0-9]{3})+", value):
                value = value.replace(",", "")
        return super().to_python(value)


@dataclass(frozen=True)
class CountRow:
    """The bound fields of one extra row in the form for an incident's counts."""

    number: int
    fields: list[BoundField]

    @property
    def label_prefix(self) -> str:
        return f"{self.number}行目の"

    @property
    def is_used(self) -> bool:
        return any(field.value() or field.errors for field in self.fields)

    @property
    def is_spare(self) -> bool:
        return self.number > 1 and not self.is_used


class CountForm(TwoColumnForm):
    """A form with fields for an incident's numbers of persons and items, which `add_count_fields` adds.

    `cleaned_data` then has the numbers affected as "quantities", and the numbers processed in all, affected or not, as
    "handled". The template of the `persons` field renders all the other count fields.
    """

    count_names: Sequence[str] = ()
    most_count_rows = _MOST_ROWS

    def add_count_fields(self, stored: Iterable[Quantity] = ()) -> None:
        """Add the count fields to the form, with initial values from the incident's `stored` rows."""
        self.stored_counts = list(stored)
        rows = _initial_rows(self.stored_counts)
        sent = [int(found[1]) for name in self.data if (found := _ROW_FIELD.fullmatch(name))]
        self.row_numbers = range(1, max([len(rows) + SPARE_ROWS, *(min(number, _MOST_ROWS) for number in sent)]) + 1)
        fields = _person_fields()
        initial = _initial_persons(self.stored_counts)
        for number in self.row_numbers:
            fields |= _row_fields(number)
        for number, row in enumerate(rows, start=1):
            initial |= {f"count_{number}_{column}": value for column, value in row.items()}
        for name, value in initial.items():
            fields[name].initial = value
        self.count_names = list(fields)
        self.optional_notes = self.optional_notes | dict.fromkeys(self.count_names[1:], "")
        self.optional_notes["persons"] = "分かる場合は必須"
        self.optional_notes["persons_certainty"] = "人数を入力した場合は必須"
        self.fields |= fields

    @property
    def first_fields(self) -> list[BoundField]:
        return [field for field in super().first_fields if field.name not in self.count_names[1:]]

    @property
    def count_rows(self) -> list[CountRow]:
        return [
            CountRow(number, [self[f"count_{number}_{column}"] for column in _COLUMNS]) for number in self.row_numbers
        ]

    @property
    def has_count_rows(self) -> bool:
        return any(row.is_used for row in self.count_rows)

    @property
    def has_new_counts(self) -> bool:
        """Whether the form was submitted with counts that differ from the stored ones."""
        if not self.is_bound:
            return False
        return any(self.fields[name].has_changed(self[name].initial, self[name].data) for name in self.count_names)

    def clean(self) -> dict[str, Any]:
        super().clean()
        if self.count_names and not self.errors.keys() & set(self.count_names):
            affected, handled = self._entered_figures()
            self.cleaned_data |= {"quantities": affected, "handled": handled}
        return self.cleaned_data

    def _stored(self, counted: Counted) -> list[Quantity]:
        return [row for row in self.stored_counts if row.counted == counted]

    def _entered_figures(self) -> tuple[list[Figure], list[Figure]]:
        """Return the incident's counts of what was affected, and of all that was handled whether affected or not.

        If no count field changed, return them exactly as stored.
        """
        if not self.has_new_counts:
            affected = [figures.of(row) for row in self._stored(Counted.AFFECTED)]
            return affected, [figures.of(row) for row in self._stored(Counted.HANDLED)]
        whole = self._whole()
        parts = []
        others = []
        handled = []
        for number in self.row_numbers:
            figure = self._row_figure(f"count_{number}", whole)
            if figure is None:
                continue
            kind = self.cleaned_data[f"count_{number}_kind"]
            if kind == RowKind.BREAKDOWN:
                parts.append(figure._replace(is_breakdown=whole is not None))  # without a total, the parts are summed
            elif kind == RowKind.HANDLED:
                handled.append(figure)
            else:
                others.append(figure._replace(is_gross=kind == RowKind.GROSS))
        if not self.errors.keys() & set(self.count_names):
            self._check_breakdown(whole, parts)
        return [*filter(None, [whole]), *parts, *others], handled

    def _check_breakdown(self, whole: Figure | None, parts: Sequence[Figure]) -> None:
        """Add an error if the parts exceed the total unexplained, or if a subgroup would be added into the total."""
        if whole is None:
            if any(map(totals.is_subgroup, parts)):
                self.add_error("persons", "「うち」で始まる内訳があるときは、対象の人数を入力してください。")
        elif added := totals.excessive_sum(whole, parts):
            self.add_error(
                "persons",
                f"内訳の合計（{added:,}{PERSONS}）が、対象の人数（{figures.words(whole)}）を超えています。"
                f"数を修正するか、名称を「{totals.OVERLAP}」とした内訳の行に、重複する方の人数を入力してください。",
            )

    def _whole(self) -> Figure | None:
        """Return the figure for the total number of persons, or None if it was left blank or is invalid."""
        value = self.cleaned_data["persons"]
        certainty = self.cleaned_data["persons_certainty"]
        if value is None and (not certainty or (certainty == Certainty.EXACT and self._has_breakdown())):
            return None
        if not certainty:
            self.add_error("persons_certainty", "対象の人数が確定した数かどうかを、人数の確度で選択してください。")
            return None
        return self._figure("persons", "persons_certainty", PERSONS)

    def _has_breakdown(self) -> bool:
        return any(self.cleaned_data[f"count_{number}_kind"] == RowKind.BREAKDOWN for number in self.row_numbers)

    def _figure(self, value_name: str, certainty_name: str, unit: str, of_what: str = "") -> Figure | None:
        value = self.cleaned_data[value_name]
        certainty = self.cleaned_data[certainty_name] or Certainty.EXACT
        label = self.fields[value_name].label
        if value is not None and certainty == Certainty.UNKNOWN:
            self.add_error(value_name, f"「不明」の場合は、{label}を空欄にしてください。概数は「約」を選択します。")
            return None
        if value is None and certainty != Certainty.UNKNOWN:
            self.add_error(value_name, f"{label}を入力してください。分からない場合は「不明」を選択します。")
            return None
        return Figure(value, unit, of_what, certainty, is_breakdown=False)

    def _row_figure(self, row: str, whole: Figure | None) -> Figure | None:
        """Return the figure entered in one extra count row, or None if the row is empty or invalid."""
        kind, what, value, unit, certainty = (self.cleaned_data[f"{row}_{column}"] for column in _COLUMNS)
        if not (what or value or certainty == Certainty.UNKNOWN):
            return None
        if kind == RowKind.BREAKDOWN or (kind == RowKind.GROSS and unit in figures.PERSON_UNITS):
            unit = PERSONS
        fault = _row_error(kind, value, unit, whole)
        if fault:
            column, words = fault
            self.add_error(f"{row}_{column}", f"{self.fields[f'{row}_{column}'].label}{words}")
            return None
        return self._figure(f"{row}_value", f"{row}_certainty", unit, what)


def _row_error(kind: str, value: int | None, unit: str, whole: Figure | None) -> tuple[str, str] | None:
    """Return a count row's invalid column and the error text that follows its label, or None if the row is valid."""
    if not kind:
        return "kind", "を選択してください。"
    if not unit:
        return "unit", "を入力してください。例：件、通、世帯"
    if kind == RowKind.OTHER_UNIT and unit in figures.PERSON_UNITS:
        return "unit", "が人数です。人数は「対象の人数」に入力するか、区分を「人数の内訳」にしてください。"
    if kind != RowKind.BREAKDOWN or value is None or whole is None or whole.value is None:
        return None
    if value > whole.value and whole.certainty != Certainty.AT_LEAST:
        return (
            "value",
            f"が、対象の人数（{figures.words(whole)}）を超えています。対象の人数には合計を入力してください。",
        )
    return None


def _person_fields() -> dict[str, forms.Field]:
    persons = CountField(
        "対象の人数",
        help_text="情報が漏えい等した（おそれのある）本人の数",
        template_name="incidents/_count_fields.html",
    )
    certainty = forms.ChoiceField(
        label="人数の確度",
        choices=[("", "選択してください"), *Certainty.choices],
        required=False,
        help_text="確定した数かどうか。その一部だけが対象の場合は「最大」です。",
    )
    return {"persons": persons, "persons_certainty": certainty}


def _row_fields(number: int) -> dict[str, forms.Field]:
    row = f"{number}行目の"
    fields = {
        "kind": forms.ChoiceField(label=f"{row}区分", choices=[("", "選択"), *RowKind.choices], required=False),
        "what": forms.CharField(label=f"{row}名称", max_length=figures.LONGEST_WHAT, required=False),
        "value": CountField(f"{row}数"),
        "unit": forms.CharField(label=f"{row}単位", max_length=20, required=False),
        "certainty": forms.ChoiceField(label=f"{row}確度", choices=_QUALIFIERS, required=False),
    }
    return {f"count_{number}_{column}": field for column, field in fields.items()}


def _has_own_total(stored: Sequence[Quantity]) -> bool:
    """Return whether the total of persons was entered explicitly, rather than being only the sum of named groups."""
    persons = person_rows(stored)
    _wholes, breakdown = split_breakdown([row for row in stored if row.counted == Counted.AFFECTED])
    return bool(breakdown) or (len(persons) == 1 and not persons[0].of_what)


def _initial_persons(stored: Sequence[Quantity]) -> dict[str, object]:
    total = total_persons(stored)
    if total is None or not _has_own_total(stored):
        return {}
    return {"persons": total.value, "persons_certainty": str(total.certainty)}


def _initial_rows(stored: Sequence[Quantity]) -> list[Mapping[str, object]]:
    persons = person_rows(stored)
    is_total_row = len(persons) == 1 and not persons[0].of_what
    rows = sorted(stored, key=lambda row: row.counted == Counted.HANDLED)
    return [_initial_row(row) for row in rows if not (is_total_row and row is persons[0])]


def _initial_row(row: Quantity) -> dict[str, object]:
    what = row.of_what
    unit = row.unit
    if row.counted == Counted.HANDLED:
        kind = RowKind.HANDLED
        what += "延べ" if row.is_gross else ""
    elif row.is_gross:
        kind = RowKind.GROSS
    elif row.counts_persons:
        kind = RowKind.BREAKDOWN
        unit = ""
    else:
        kind = RowKind.OTHER_UNIT
    qualifier = "" if row.certainty == Certainty.EXACT else row.certainty
    return {"kind": kind.value, "what": what, "value": row.value, "unit": unit, "certainty": qualifier}
