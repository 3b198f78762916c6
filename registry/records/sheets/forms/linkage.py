"""電算結合記録票（第5号様式）の入力らん, in the order of the paper."""

from django import forms

from nerima_core.web.forms import textarea_widget
from registry.records.models import LinkageVersion
from registry.records.sheets.forms.parts import PARTNER_HELP, OutsourcingField
from registry.records.sheets.forms.records import NUMBER_BOX, RecordForm, date_boxes, typed_fields
from registry.records.sheets.forms.system_names import SystemNameInput
from registry.records.sheets.kinds import LINKAGE


class LinkageForm(RecordForm):
    """電算結合記録票（第5号様式）の入力."""

    needed = frozenset(LINKAGE.required)
    optional_notes = {
        "changed_on": "変更の場合のみ",
        "linked_until": "終期を定める場合のみ",
    }
    over_outsourcing = OutsourcingField(
        label="経由する外部委託",
        required=False,
        help_text="他の課が委託した事業者を経由して結合する場合に、その委託の件名を入力します。",
    )

    class Meta:
        model = LinkageVersion
        fields = typed_fields(LINKAGE)
        labels = LINKAGE.labels
        widgets = {
            "activity_number": forms.TextInput(attrs=NUMBER_BOX),
            "purpose": textarea_widget(4),
            "linkage_form": textarea_widget(3),
            "provided_items": textarea_widget(4),
            "received_items": textarea_widget(4),
            "system_name": SystemNameInput,
            **date_boxes("linked_on", "linked_until", "changed_on"),
        }
        help_texts = PARTNER_HELP | {
            "activity_number": "例：0701-01",
            "linked_on": "例：R4.6、令和4年6月1日、令和6年1月初旬。日が未定の場合は月まで入力します。",
            "purpose": "結合の目的を、資料の「1 概要」と同じ表現で入力します。",
            "responsible": "職名のみ入力します。",
            "provided_items": "区が相手方に提供する保有個人情報の項目",
            "received_items": "区が相手方から提供を受ける個人情報の項目。ない場合は「なし」と入力します。",
            "linkage_form": "回線、送受信の頻度、相手方での取扱いと保護措置を入力します。様式には印刷されません。",
        }
