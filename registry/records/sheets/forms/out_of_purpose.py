"""目的外利用記録票（第3号様式）の入力らん, in the order of the paper."""

from typing import Any

from django import forms
from django.utils import timezone

from nerima_core.organization.models import Department
from nerima_core.web.forms import textarea_widget
from registry.activities.forms import checked_number
from registry.records.models import OutOfPurposeUseVersion
from registry.records.sheets.forms.parts import (
    GROUND_HELP,
    GROUND_NOTES,
    GROUND_WIDGETS,
    PARTNER_HELP,
    PERIOD_HELP,
    PERIOD_NOTES,
    GroundsForm,
    PeriodForm,
    with_criterion,
)
from registry.records.sheets.forms.records import NUMBER_BOX, RecordForm, date_boxes, typed_fields
from registry.records.sheets.kinds import OUT_OF_PURPOSE


class OutOfPurposeForm(PeriodForm, GroundsForm, RecordForm):
    """目的外利用記録票（第3号様式）の入力."""

    needed = frozenset(OUT_OF_PURPOSE.required) - {"providing_department_name"}
    optional_notes = (
        PERIOD_NOTES | GROUND_NOTES | {"providing_department_name": "空欄の場合は、選択した課の名称になります"}
    )

    class Meta:
        model = OutOfPurposeUseVersion
        fields = with_criterion(typed_fields(OUT_OF_PURPOSE, without=["providing_activity"]))
        labels = OUT_OF_PURPOSE.labels
        widgets = GROUND_WIDGETS | {
            "activity_number": forms.TextInput(attrs=NUMBER_BOX),
            "providing_number": forms.TextInput(attrs=NUMBER_BOX),
            "purpose": textarea_widget(4),
            **date_boxes("period_from", "period_to", "continues_from", "applied_on"),
        }
        help_texts = (
            PERIOD_HELP
            | GROUND_HELP
            | {
                "activity_number": "例：1309-14",
                "purpose": "何のために、誰の情報を利用するかを入力します。",
                "providing_number": "例：1303-02",
                "providing_department": "提出すると、この課に確認を求めます。",
                "ground_documents": PARTNER_HELP["ground_documents"],
                "responsible": "利用する側の課の責任者。職名のみ入力します。",
            }
        )

    section_fields = ["providing_department"]

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        today = timezone.localdate()
        field = self.fields["providing_department"]
        field.queryset = Department.objects.sections().as_of(today).select_related("parent")
        field.empty_label = "選択してください"

    def clean(self) -> dict[str, Any]:
        """The printed name follows the chosen department, unless somebody has worded it otherwise."""
        given = super().clean()
        self.name_from_number("providing_activity_name", "providing_number")
        chosen, typed = given.get("providing_department"), given.get("providing_department_name")
        if chosen is None or typed is None:
            return given
        former = self.instance.providing_department
        if not typed or (former not in (None, chosen) and typed == former.sheet_name):
            given["providing_department_name"] = chosen.sheet_name
        return given

    def clean_providing_number(self) -> str:
        """業務登録番号 of the providing business, kept as typed."""
        return checked_number(self.cleaned_data["providing_number"])
