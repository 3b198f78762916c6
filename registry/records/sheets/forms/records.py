"""記録票の入力らん: what the forms of all kinds do alike."""

from collections.abc import Iterable
from typing import Any

from django import forms

from nerima_core.common.forms import ProjectModelForm
from nerima_core.common.validators import reason_text
from nerima_core.printing.printable_forms import PrintedTextForm
from nerima_core.web.forms import ECHO, textarea_widget
from registry.activities.forms import checked_number
from registry.filing.checkbox_explanations import clean_explanations
from registry.records.partners.questions import add_correction_partner_question
from registry.records.proposals.wording import adapt_to_municipality
from registry.records.sheets.forms.data_categories import set_up_category_fields
from registry.records.sheets.kinds import RecordKind, kind_of
from registry.records.sheets.kinds.base import find_activity

NUMBER_BOX = {"class": "num-in", "inputmode": "text"}
MAX_EVIDENCE = 200  # characters


def date_boxes(*names: str) -> dict[str, forms.TextInput]:
    """Date boxes that say what was understood."""
    return {name: forms.TextInput(attrs=ECHO) for name in names}


def typed_fields(kind: RecordKind, *, without: Iterable[str] = ()) -> list[str]:
    """What somebody types, in the order of the paper; the businesses follow from their numbers."""
    return [name for name in kind.editable if name not in {"activity", *without}]


def evidence_field() -> forms.CharField:
    """決定の内容を示す文書: asked where more than a slip of the pen is corrected."""
    return forms.CharField(
        label="決定の内容を示す文書",
        required=False,
        max_length=MAX_EVIDENCE,
        help_text="審議会に諮った内容（目的、項目、相手方、根拠、期間など）の誤記を訂正する場合のみ入力します。"
        "例：令和4年2月1日の審議会の資料第3、会議録15ページ",
    )


class RecordForm(PrintedTextForm, ProjectModelForm):
    """What all records share: the lock of the row that was opened."""

    lock = forms.IntegerField(label="保存回数", widget=forms.HiddenInput)
    copies_paper = False  # a former register may have any text beside any box

    def __init__(self, *args: Any, asks_reason: bool = False, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["lock"].initial = self.instance.lock
        for field in self.fields.values():
            field.help_text = adapt_to_municipality(str(field.help_text))
        set_up_category_fields(self)
        self.optional_notes = self.optional_notes | {"distinction": "業務と相手方が同じ記録票がある場合は必須"}
        if asks_reason:
            self.fields["reason"] = forms.CharField(
                label="正誤の理由", widget=textarea_widget(3), validators=[reason_text]
            )
            self.fields["evidence"] = evidence_field()
            if "partner_name" in self.fields:
                add_correction_partner_question(self, self.instance)

    def clean_activity_number(self) -> str:
        """業務登録番号: any of the four spellings, kept as typed."""
        return checked_number(self.cleaned_data["activity_number"])

    def clean(self) -> dict[str, Any]:
        """The name of a registered business need not be typed beside its number."""
        super().clean()
        self.name_from_number("activity_name", "activity_number")
        if not self.copies_paper:
            clean_explanations(self, kind_of(self.instance).explanations)
        return self.cleaned_data

    def name_from_number(self, name: str, number: str) -> None:
        """Fill the field `name`, where it was left empty, with the business of the field `number`."""
        given = self.cleaned_data
        if given.get(name) == "" and (activity := find_activity(given.get(number, ""))):
            versions = activity.versions.filter(valid_from__isnull=False).order_by("-valid_from")
            given[name] = versions.values_list("name", flat=True).first() or ""

    def values(self) -> dict[str, Any]:
        """The service's `values`."""
        return {name: self.cleaned_data[name] for name in self._meta.fields}
