"""Views that publish and withdraw an annual report's errata (正誤表)."""

from typing import Any

from nerima_privacy.reports import errata
from nerima_privacy.reports.corrections import corrections
from nerima_privacy.reports.errata_forms import PublishErrataForm, WithdrawErrataForm
from nerima_privacy.reports.services import errata as services
from nerima_privacy.reports.views.annual import ReportFormView


class PublishErrataView(ReportFormView):
    form_class = PublishErrataForm
    service = services.publish_errata
    heading = "正誤表への掲載"
    explanation = (
        "発行した内容は変えずに、公表ページ、PDFおよびWord文書に本日付けの正誤表を添えます。"
        "そのまま公表されるため、個人が分かる内容がないことを確認してください。"
    )
    submit_label = "正誤表に掲載"
    success_message = "正誤表に掲載しました。"

    def form_options(self) -> dict[str, Any]:
        return {"differences": errata.unpublished(corrections(self.object), errata.in_effect(self.object))}


class WithdrawErrataView(ReportFormView):
    form_class = WithdrawErrataForm
    service = services.withdraw_errata
    heading = "正誤表の掲載の取消し"
    explanation = "選択した行を、公表ページ、PDFおよびWord文書から除きます。入力した理由は公表しません。"
    submit_label = "掲載の取消し"
    is_destructive = True
    success_message = "正誤表の掲載を取り消しました。"

    def form_options(self) -> dict[str, Any]:
        return {"standing": errata.in_effect(self.object)}
