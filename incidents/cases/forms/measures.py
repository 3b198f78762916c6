"""再発防止策の入力らん."""

from typing import Any

from django import forms

from incidents.cases.services.measures import MEASURE_FIELDS
from incidents.cases.stamps import stamp
from incidents.models import Measure
from web.forms import CaseForm, day_box, text_box


class MeasureForm(CaseForm):
    """再発防止策の登録."""

    VALUES = MEASURE_FIELDS

    text = text_box("措置")
    by_whom = forms.CharField(
        label="実施者",
        required=False,
        max_length=80,
        help_text="職名か課名（保育士Ａ、教育指導課）。氏名は入力しないでください。",
    )
    due_on = day_box("期限", required=False)
    done_on = day_box("完了日", required=False)


class EditMeasureForm(MeasureForm):
    """再発防止策の編集."""

    lock = forms.IntegerField(widget=forms.HiddenInput)

    @classmethod
    def of(cls, row: Measure) -> dict[str, Any]:
        """What the boxes show."""
        return {name: getattr(row, name) for name in MEASURE_FIELDS} | {"lock": stamp(row)}
