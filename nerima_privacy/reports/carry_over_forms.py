"""Forms for migrating to this application: carried-over figures (移行値), and declaring registers complete."""

from collections.abc import Callable, Mapping
from datetime import date
from typing import Any

from django import forms

from nerima_core.common import fiscal_year
from nerima_core.common.year_input import parse_year
from nerima_core.organization import features
from nerima_core.web.forms import TwoColumnForm
from nerima_privacy.reports.counts import parse_count
from nerima_privacy.reports.models import CARRIED_FIGURES, CarriedOverYear, ReportedRegister
from nerima_privacy.reports.provenance import section_of
from nerima_privacy.reports.services.carry_over import Completions

_PRESUMED = "presumed"
_YEARS_OFFERED = 40


class ParsedField(forms.CharField):
    """A short text field that converts its input to a number with `parse`, as an import does.

    A ValueError from `parse` becomes the validation message.
    """

    def __init__(self, parse: Callable[[str], int | None], **kwargs: Any) -> None:
        super().__init__(max_length=40, widget=forms.TextInput(attrs={"class": "w-date"}), **kwargs)
        self.parse = parse

    def clean(self, value: Any) -> Any:
        text = super().clean(value)
        try:
            return self.parse(text)
        except ValueError as error:
            raise forms.ValidationError(f"{self.label}：{error}") from error


class FiguresForm(TwoColumnForm):
    """Base form for a fiscal year's totals as counted before the move to this application, and their source."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for code, label in CARRIED_FIGURES.items():
            if features.is_on(section_of(code)):
                self.fields[code] = ParsedField(parse_count, label=label, required=False)
        self.fields |= forms.fields_for_model(CarriedOverYear, ["source"])

    @property
    def values(self) -> dict[str, Any]:
        """The cleaned figures and their source by field name, for a service to store."""
        return {name: self.cleaned_data[name] for name in (*CARRIED_FIGURES, "source") if name in self.fields}


class RecordCarriedOverForm(FiguresForm):
    """The form that adds a fiscal year's totals as counted before the move to this application (移行値の登録)."""

    fiscal_year = ParsedField(parse_year, label="年度", help_text="例：令和3年度、2021")

    def arguments(self) -> dict[str, Any]:
        """Return the keyword arguments for `record_carried_over`."""
        return {"year": self.cleaned_data["fiscal_year"], "values": self.values}


class EditCarriedOverForm(FiguresForm):
    """The form that edits a fiscal year's carried-over figures (移行値の編集)."""

    lock = forms.IntegerField(widget=forms.HiddenInput)

    @staticmethod
    def of(row: CarriedOverYear) -> dict[str, Any]:
        """Return the form's initial values from a year's stored figures."""
        return {name: getattr(row, name) for name in (*CARRIED_FIGURES, "source", "lock")}

    def arguments(self) -> dict[str, Any]:
        """Return the keyword arguments for the service that saves the figures: `values` and `lock`."""
        return {"values": self.values, "lock": self.cleaned_data["lock"]}


class ReportFiguresForm(EditCarriedOverForm):
    """The form for typing in the totals that an annual report cannot yet count from this application's data.

    `asked` maps each total's code to the number that the registers hold so far, or None if it is unknown.
    """

    def __init__(self, *args: Any, year: int, asked: Mapping[str, int | None], **kwargs: Any) -> None:
        row = CarriedOverYear.objects.filter(fiscal_year=year).first() or CarriedOverYear()
        super().__init__(*args, **kwargs | {"initial": {"source": row.source, "lock": row.lock}})
        # Keep a field that the user filled in, even if a register has supplied that figure meanwhile.
        for code in CARRIED_FIGURES.keys() - asked.keys() - {name for name in self.data if self.data[name]}:
            self.fields.pop(code, None)
        for code in (code for code, number in asked.items() if number is not None):
            self.fields[code].help_text = f"台帳に登録済みの数：{asked[code]:,}"


class DeclareRegistersForm(TwoColumnForm):
    """The form that declares from which fiscal year each register is complete (台帳の登録完了)."""

    lock = forms.IntegerField(widget=forms.HiddenInput)

    def __init__(self, *args: Any, completions: Completions, today: date, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        next_year = fiscal_year.of(today) + 1
        stored = {row.from_year for row in completions.declared.values() if row.from_year}
        years = sorted({*range(next_year - _YEARS_OFFERED, next_year + 1), *stored}, reverse=True)
        offered = [("none", "未完了"), *((str(year), f"{fiscal_year.label(year)}から完了") for year in years)]
        for register in filter(features.is_on, ReportedRegister):
            kept = [(_PRESUMED, "従来どおり完了とみなす")] if register in completions.presumed else []
            self.fields[register.value] = forms.ChoiceField(label=register.label, choices=[*kept, *offered])

    @staticmethod
    def of(completions: Completions) -> dict[str, Any]:
        """Return the form's initial values: for each register, the fiscal year from which its data is complete."""
        years = {name: str(row.from_year or "none") for name, row in completions.declared.items()}
        presumed = dict.fromkeys(completions.presumed, _PRESUMED)
        return {**dict.fromkeys(ReportedRegister.values, "none"), **presumed, **years, "lock": completions.lock}

    def arguments(self) -> dict[str, Any]:
        """Return the keyword arguments for `declare_registers`.

        It omits registers left as "presumed complete": those in use before completeness could be declared.
        """
        chosen = {name: self.cleaned_data[name] for name in ReportedRegister.values if name in self.fields}
        years = {name: None if year == "none" else int(year) for name, year in chosen.items() if year != _PRESUMED}
        return {"years": years, "lock": self.cleaned_data["lock"]}
