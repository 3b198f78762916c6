"""The form that replaces a member with a successor (交代)."""

from django import forms
from django.db.models import Model

from councils.members.forms.members import offered_categories
from councils.models import Office
from nerima_core.organization.edit_effects import CONFIRMED, ConfirmingForm
from nerima_core.web.forms import OptimisticLockForm, date_field


class SuccessionForm(OptimisticLockForm):
    starts_on = date_field("交代の日", help_text="後任の委嘱の日です。前任は、その前日までとします。")
    surname = forms.CharField(label="後任の姓", max_length=40)
    given_name = forms.CharField(label="後任の名", required=False, max_length=40)
    distinction = forms.CharField(
        label="同姓の区別", required=False, max_length=10, help_text="例：三。空欄の場合は、名の最初の文字とします。"
    )
    category = forms.ChoiceField(
        label="区分", required=False, choices=lambda: [("", "（不明）"), *offered_categories().items()]
    )
    office = forms.ChoiceField(
        label="後任の役職",
        required=False,
        choices=[("", "なし"), *Office.choices],
        help_text="前任の役職は、引き継ぎません。",
    )
    confirmed = ConfirmingForm.base_fields[CONFIRMED]

    @classmethod
    def of(cls, row: Model) -> dict[str, object]:
        """Return the initial data from the predecessor's seat, whose first day is not the successor's."""
        return super().of(row) | {"starts_on": None}
