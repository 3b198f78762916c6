"""The page on which the office records its response to withheld words that were already sent out."""

from typing import Any

from django import forms

from disclosures.cases.views.answering import RequestFormView
from disclosures.redaction.exposures import Exposures
from disclosures.redaction.services.exposures import Settlement, settle_exposures
from nerima_core.web.forms import TwoColumnForm, textarea_field


class SettlementForm(TwoColumnForm):
    seen = forms.IntegerField(widget=forms.HiddenInput)
    settlement = forms.ChoiceField(label="対応", choices=Settlement.choices, widget=forms.RadioSelect)
    text = textarea_field(
        "事故の受付番号、または漏えいに当たらない理由", help_text="対応記録に、暗号化して保存します。"
    )


class SettleExposuresView(RequestFormView):
    form_class = SettlementForm
    service = settle_exposures
    heading = "送付・交付済みの情報への対応"
    submit_label = "対応を登録"
    success_message = "対応を登録しました。"
    template_name = "disclosures/settle_exposures.html"

    def get_initial(self) -> dict[str, Any]:
        return {"seen": len(Exposures.of(self.object).pending)}
