"""「2.000」 is not 2. test_every_served_form.py tries every whole-number field."""

import pytest
from django import forms
from django.core.exceptions import ValidationError

from disclosures.decisions.forms.documents import sheet_count
from incidents.cases.forms.counts import CountField
from nerima_core.common.forms import ProjectForm


class NumbersForm(ProjectForm):
    persons = CountField("対象の人数")
    width = forms.FloatField(required=False)


@pytest.mark.parametrize("typed", ["2.000", "２．０００", " 2.000 ", "1.450", "2.000.000", "2。000", "0.000"])
def test_a_full_stop_before_three_digits_is_refused_with_its_cause(typed):
    (message,) = NumbersForm({"persons": typed}).errors["persons"]
    assert message.startswith("対象の人数に、ピリオド（.）が入っています。")
    with pytest.raises(ValidationError, match="ピリオド"):
        sheet_count(typed)


@pytest.mark.parametrize(("typed", "meant"), [("2000", 2000), ("２，０００", 2000), ("2.", 2), ("2.0", 2), ("2.00", 2)])
def test_other_spellings_and_decimal_fields_are_read(typed, meant):
    form = NumbersForm({"persons": typed, "width": "2.000"})
    assert form.is_valid()
    assert form.cleaned_data == {"persons": meant, "width": 2.0}
