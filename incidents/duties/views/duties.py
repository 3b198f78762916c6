"""報告義務と期限: the panel on a case's page, the guided questions, and whom the ward does not tell."""

from typing import Any

from django.http import HttpRequest
from django.utils import timezone

from incidents.cases.views.answering import IncidentFormView
from incidents.duties.forms.duties import AnswerDutiesForm, ExemptNoticeForm, SettleSeverityForm
from incidents.duties.forms.questions import DutyQuestionsForm
from incidents.duties.services import duties as services
from incidents.duties.standing import duties_of
from incidents.duties.steps import OPEN_ONLY
from incidents.models import Incident, IncidentStatus
from nerima_core.common.views import requested_date
from nerima_core.common.wareki import format_date
from nerima_core.organization import rules


def duties_panel(request: HttpRequest, incident: Incident) -> dict[str, Any]:
    """報告期限 as it stood on the day of `?as_of=`; what was cancelled has none."""
    asked = requested_date(request)
    day = "本日" if asked.day == timezone.localdate() else format_date(asked.day)
    duties = None if incident.status == IncidentStatus.CANCELLED else duties_of(incident, asked.day)
    return {"duties": duties, "duties_as_of": asked, "duties_day": day}


class AnswerDutiesView(IncidentFormView):
    form_class: type[AnswerDutiesForm | DutyQuestionsForm] = AnswerDutiesForm
    service = services.answer_duties
    heading = "報告義務の判定"
    submit_label = "この判定で確定"
    template_name = "incidents/answer_duties.html"

    def prepare(self) -> None:
        """`?only=open` asks what is still open."""
        super().prepare()
        if self.url_query.get("only") == OPEN_ONLY:
            self.form_class = DutyQuestionsForm
            self.template_name = "incidents/duty_questions.html"

    def form_options(self) -> dict[str, Any]:
        duties = duties_of(self.object, self.today)
        if self.form_class is DutyQuestionsForm:
            return {"duties": duties, "incident": self.object}
        return {"duties": duties, "for_office": rules.may(self.user, "exempt_notice")}

    def perform(self, form: AnswerDutiesForm | DutyQuestionsForm) -> Incident:
        if isinstance(form, DutyQuestionsForm):
            return services.settle_duties(self.object, on=self.today, actor=self.user, **form.arguments())
        return services.answer_duties(self.object, on=self.today, actor=self.user, **form.arguments())

    def get_success_message(self, result: Incident) -> str:
        duties = duties_of(result, self.today)
        message = "報告義務の判定を保存しました。"
        if duties.running or duties.lacks_guideline_report:
            message += "個人情報保護委員会への報告が必要です。"
        elif duties.is_free:
            message += "該当する要件はありません。"
        if duties.unsettled:
            message += f"未選択または確認中の要件が{len(duties.unsettled)}件残っています。"
        return message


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
    submit_label = "判定を保存"
    explanation = (
        "重大事故に該当すると、同じ実施機関のすべての事務で評価書の修正と提出が必要になり、"
        "1年間はしきい値判断にも反映されます（特定個人情報保護評価に関する規則第6条第1項、第14条第1項）。"
    )
