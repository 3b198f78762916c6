"""Forms for creating an audit rotation plan and changing a section's year in it."""

from typing import Any

from django import forms
from django.utils import timezone

from nerima_core.common import fiscal_year
from nerima_core.web.forms import ReasonForm, StepForm
from oversight.audits.models import AuditRotation
from oversight.audits.models.rotations import MOST_YEARS


class RotationForm(StepForm):
    """The form for creating an audit rotation plan (中期監査計画)."""

    first_year = forms.TypedChoiceField(label="開始年度", coerce=int)
    years = forms.IntegerField(
        label="一巡する年数",
        min_value=1,
        max_value=MOST_YEARS,
        initial=3,
        widget=forms.NumberInput({"class": "num-in"}),
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        now = fiscal_year.of(timezone.localdate())
        self.fields["first_year"].choices = [(year, fiscal_year.label(year)) for year in range(now - 4, now + 2)]  # type: ignore[attr-defined]
        self.fields["first_year"].initial = now


class TurnForm(ReasonForm):
    """The form for changing the fiscal year in which a section is to be audited (割当年度)."""

    year = forms.TypedChoiceField(label="割当年度", coerce=int, empty_value=None, required=False)
    lock = forms.IntegerField(widget=forms.HiddenInput)
    field_order = ["year"]

    def __init__(self, *args: Any, rotation: AuditRotation, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        years = [(year, fiscal_year.label(year)) for year in rotation.span]
        self.fields["year"].choices = [*years, ("", "割り当てない")]  # type: ignore[attr-defined]
