"""所管課への照会の入力らん."""

from collections.abc import Iterable
from datetime import date
from itertools import groupby
from typing import Any

from django import forms

from disclosures.cases.forms.parts import suggest_due
from nerima_core.organization.models import Department
from nerima_core.web.forms import TwoColumnForm, date_field, textarea_field

_DAYS_TO_ANSWER = 7
_BOXES = ("first", "second", "third")  # whoever asks more departments opens the page again


class ReferRequestForm(TwoColumnForm):
    """所管課への照会: up to three departments at once."""

    question = textarea_field(
        "照会の内容",
        5,
        required=False,
        help_text="請求の内容は所管課にも表示されます。本人の氏名と住所は、回答までの間、所管課が閲覧できます。",
    )
    due_on = date_field("回答期限")
    section_fields = _BOXES[:1]
    optional_notes = {"second": "複数の課に照会するとき", "third": "複数の課に照会するとき"}

    def __init__(self, *args: Any, on: date, decide_by: date | None = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        sections = Department.objects.sections().as_of(on).select_related("parent").order_by("parent", "pk")
        self.known = {str(section.pk): section for section in sections}
        choices = [("", "選択してください"), *_by_division(sections)]
        for number, name in enumerate(_BOXES, start=1):
            self.fields[name] = forms.ChoiceField(label=f"照会する課{number}", choices=choices, required=number == 1)
        self.order_fields([*_BOXES, "question", "due_on"])
        suggest_due(self.fields["due_on"], _DAYS_TO_ANSWER, on=on, decide_by=decide_by)

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = self.cleaned_data
        chosen = dict.fromkeys(given[name] for name in _BOXES if given[name])
        departments = [self.known[key] for key in chosen]
        return {"departments": departments, "question": given["question"], "due_on": given["due_on"]}


class ReturnReferralForm(TwoColumnForm):
    """回答の差戻し."""

    reason = textarea_field("差戻しの理由", help_text="この所管課にのみ伝えます。")
    due_on = date_field("新しい回答期限")

    def __init__(self, *args: Any, on: date, decide_by: date | None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        suggest_due(self.fields["due_on"], _DAYS_TO_ANSWER, on=on, decide_by=decide_by)


def _by_division(sections: Iterable[Department]) -> list[tuple[str, list[tuple[str, str]]]]:
    """The 課 under the names of their 部."""
    grouped = groupby(sections, key=lambda section: section.parent)
    return [
        (division.name if division else "", [(str(section.pk), section.name) for section in below])
        for division, below in grouped
    ]
