"""The page on which the office records whether the ward had consented to the subcontract where an incident happened."""

from django.urls import reverse

from incidents.cases.forms.subcontracts import SubcontractConsentForm
from incidents.cases.services.subcontracts import check_subcontract
from incidents.cases.views.answering import IncidentFormView
from incidents.models import Incident
from incidents.models.choices import SubcontractConsent


class CheckSubcontractView(IncidentFormView):
    form_class = SubcontractConsentForm
    service = check_subcontract
    heading = "再委託の承諾の確認"
    explanation = "{object.actor_words}への再委託について、所管課に確認した結果を登録します。"
    submit_label = "確認の結果を登録"

    def get_success_message(self, result: Incident) -> str:
        if result.subcontract_consent == SubcontractConsent.GIVEN:
            return "確認の結果を登録しました。所管課に、外部委託記録票の変更を依頼してください。"
        return "確認の結果を登録しました。承諾のない再委託について、再発防止策を登録してください。"

    def get_next_url(self, result: Incident) -> str:
        is_given = result.subcontract_consent == SubcontractConsent.GIVEN
        return self.get_back_url() if is_given else reverse("edit_measures", args=[result.pk])
