"""外部委託記録票の入力らん, in the order of the paper."""

from typing import Any

from django import forms

from nerima_core.web.forms import textarea_widget
from nerima_core.web.interview import CHIPS
from registry.records.models import OutsourcingVersion
from registry.records.models.outsourcings import Arrangement
from registry.records.sheets.forms.parts import PARTNER_HELP, PERIOD_HELP, PERIOD_NOTES, PeriodForm
from registry.records.sheets.forms.records import NUMBER_BOX, RecordForm, date_boxes, typed_fields
from registry.records.sheets.forms.system_names import SystemNameInput
from registry.records.sheets.kinds import OUTSOURCING


class OutsourcingForm(PeriodForm, RecordForm):
    """外部委託記録票の入力."""

    needed = frozenset(OUTSOURCING.required)
    optional_notes = PERIOD_NOTES
    arrangement = forms.ChoiceField(
        label=OUTSOURCING.label_of("arrangement"),
        choices=Arrangement.choices,
        required=False,
        widget=forms.RadioSelect(CHIPS),
        help_text="公の施設の管理を指定管理者に行わせる場合は、「指定管理」を選択します。",
    )

    class Meta:
        model = OutsourcingVersion
        fields = typed_fields(OUTSOURCING)
        labels = OUTSOURCING.labels
        widgets = {
            "activity_number": forms.TextInput(attrs=NUMBER_BOX),
            "purpose": textarea_widget(4),
            "work": textarea_widget(6),
            "items": textarea_widget(4),
            "protection": textarea_widget(4),
            "system_name": SystemNameInput,
            **date_boxes(
                "period_from", "period_to", "continues_from", "contract_from", "contract_to", "clauses_signed_on",
                "return_certificate_on",
            ),
        }  # fmt: skip
        help_texts = (
            PERIOD_HELP
            | PARTNER_HELP
            | {
                "activity_number": "業務の番号です。外部委託に別の番号はありません。例：0102-01",
                "purpose": "職員が行わずに委託する理由と、見込まれる効果を入力します。"
                "例：短期間に大量の通知を発送するため、専用の設備を持つ事業者に委託する。",
                "work": "委託先が行う作業を、個人情報の受取りから返還までの順に入力します。"
                "例：(1)宛名データの受領　(2)通知の印刷・封入　(3)データの返還",
                "items": "委託先が取り扱う項目を「、」で区切って入力します。例：氏名、住所、生年月日",
                "protection": "契約で委託先に義務付ける措置と、区が履行を確認する方法を入力します。"
                "例：従事者は誓約書を提出する。再委託は認めない。データは契約終了時に消去する。",
                "subcontracts": "再委託先ごとに、再委託する業務と承諾日を入力します。",
                "contract_method": "例：公募型プロポーザル、指名競争入札",
                "clauses_signed_on": "「個人情報の保護および管理に関する特記事項」を契約書に添付した日",
                "return_certificate_on": "情報の返還・廃棄の証明書に記載された日付",
                "responsible": "職名のみ入力します。",
            }
        )

    def clean(self) -> dict[str, Any]:
        """The contract ends after it begins."""
        cleaned = super().clean()
        starts, ends = cleaned.get("contract_from"), cleaned.get("contract_to")
        if starts and ends and ends.end < starts.start:
            self.add_error("contract_to", "契約期間の末日は、初日より前にはできません。")
        return cleaned
