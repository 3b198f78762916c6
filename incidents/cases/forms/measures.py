"""再発防止策の入力らん."""

from datetime import date
from typing import Any

from django import forms

from common.formfields import WholeDateField
from common.validators import reason_text
from incidents.cases.services.measures import MEASURE_FIELDS
from incidents.cases.stamps import stamp
from incidents.models import Measure
from web.forms import ECHO, CaseForm, area


class MeasureForm(CaseForm):
    """再発防止策の登録."""

    text = forms.CharField(label="措置", widget=area(3), validators=[reason_text])
    by_whom = forms.CharField(
        label="実施者",
        required=False,
        max_length=80,
        help_text="職名か課名（保育士Ａ、教育指導課）。氏名は入力しないでください。",
    )
    due_on = WholeDateField(label="期限", required=False, widget=forms.TextInput(attrs=ECHO))
    done_on = WholeDateField(label="完了日", required=False, widget=forms.TextInput(attrs=ECHO))

    def __init__(self, *args: Any, on: date, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.on = on

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = self.cleaned_data
        return {"values": {name: given[name] for name in MEASURE_FIELDS}, "on": self.on}


class EditMeasureForm(MeasureForm):
    """再発防止策の編集."""

    lock = forms.IntegerField(widget=forms.HiddenInput)

    @classmethod
    def of(cls, row: Measure) -> dict[str, Any]:
        """What the boxes show."""
        return {name: getattr(row, name) for name in MEASURE_FIELDS} | {"lock": stamp(row)}

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        return super().arguments() | {"lock": self.cleaned_data["lock"]}
