"""報告義務と期限: the panel on a case's page, the guided questions, and whom the ward does not tell."""

from typing import Any

from django.http import HttpRequest
from django.utils import timezone

from common.views import as_of
from common.wareki import format_date
from incidents.cases.views.answering import IncidentFormView
from incidents.duties.forms.duties import AnswerDutiesForm, ExemptNoticeForm, SettleSeverityForm
from incidents.duties.services import duties as services
from incidents.duties.standing import duties_of
from incidents.models import Incident, IncidentStatus
from organization import rules


def duties_panel(request: HttpRequest, incident: Incident) -> dict[str, Any]:
    """報告期限 as it stood on the day of `?as_of=`; what was cancelled has none."""
    asked = as_of(request)
    day = "本日" if asked.day == timezone.localdate() else format_date(asked.day)
    duties = None if incident.status == IncidentStatus.CANCELLED else duties_of(incident, asked.day)
    return {"duties": duties, "duties_as_of": asked, "duties_day": day}


class AnswerDutiesView(IncidentFormView):
    form_class = AnswerDutiesForm
    service = services.answer_duties
    heading = "報告義務の判定"
    submit_label = "この判定で確定"
    template_name = "incidents/answer_duties.html"

    def form_options(self) -> dict[str, Any]:
        return {"duties": duties_of(self.object, self.today), "for_office": rules.may(self.user, "exempt_notice")}

    def get_success_message(self, result: Incident) -> str:
        left = len(duties_of(result, self.today).unsettled)
        return "報告義務の判定を保存しました。" + (f"未選択または確認中の要件が{left}件残っています。" if left else "")


class ExemptNoticeView(IncidentFormView):
    form_class = ExemptNoticeForm
    service = services.exempt_notice
    heading = "本人に通知しない場合"

    def get_explanation(self) -> str:
        return str(duties_of(self.object, self.today).notice.groups)


class SettleSeverityView(IncidentFormView):
    form_class = SettleSeverityForm
    service = services.settle_severity
    heading = "重大事故の判定"
    explanation = (
        "重大事故に該当すると、同じ実施機関のすべての事務で評価書の修正と提出が必要になり、"
        "1年間はしきい値判断にも反映されます（特定個人情報保護評価に関する規則第6条第1項、第14条第1項）。"
    )
