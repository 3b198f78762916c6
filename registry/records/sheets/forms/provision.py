"""外部提供記録票の入力らん, in the order of the paper."""

from typing import Any

from django import forms

from nerima_core.web.forms import textarea_widget
from registry.records.models import ProvisionVersion
from registry.records.models.grounds import ForeignBasis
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
from registry.records.sheets.kinds import PROVISION


class ProvisionForm(PeriodForm, GroundsForm, RecordForm):
    """外部提供記録票の入力."""

    needed = frozenset(PROVISION.required)
    optional_notes = (
        PERIOD_NOTES
        | GROUND_NOTES
        | {
            "foreign_country": "提供先が外国にある場合",
            "foreign_basis": "提供先が外国にある場合",
            "foreign_information": "本人の同意による場合",
        }
    )

    class Meta:
        model = ProvisionVersion
        fields = with_criterion(typed_fields(PROVISION))
        labels = PROVISION.labels
        widgets = GROUND_WIDGETS | {
            "activity_number": forms.TextInput(attrs=NUMBER_BOX),
            "purpose": textarea_widget(4),
            "items": textarea_widget(4),
            "demanded_measures": textarea_widget(4),
            "foreign_information": textarea_widget(3),
            **date_boxes("period_from", "period_to", "continues_from", "applied_on"),
        }
        help_texts = (
            PERIOD_HELP
            | PARTNER_HELP
            | GROUND_HELP
            | {
                "partner_name": "",
                "purpose": "提供先が何のために利用するかと、提供が必要な理由を入力します。",
                "activity_number": "例：1309-14",
                "demanded_measures": "提供先に求める措置（法第70条）",
                "foreign_country": "国または地域の名称",
                "foreign_basis": "法令に基づく場合と、法第69条第2項第4号の場合は不要です（法第71条第1項）。",
                "foreign_information": "その外国の個人情報の保護に関する制度と、提供先が講ずる措置（法第71条第2項）",
                "responsible": "職名のみ入力します。",
            }
        )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["foreign_basis"].choices = [("", "選択しない"), *ForeignBasis.choices]
