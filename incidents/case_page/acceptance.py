"""The step that accepts an incident and confirms its reporting duties, where the reported facts decide all of them."""

from django.db import transaction

from incidents.cases.services.reporting import accept_incident
from incidents.duties.forms.duties import AnswerDutiesForm
from incidents.duties.forms.questions import DutyQuestionsForm
from incidents.duties.standing import Duties
from incidents.duties.views.duties import AnswerDutiesView
from incidents.models import DutyReply, Incident


def facts_decide(duties: Duties) -> bool:
    """Return whether criteria (号) are still unanswered, and the facts suggest an answer to each of them."""
    suggestions = [question.suggestion.reply for question in duties.unsettled]
    return bool(suggestions) and DutyReply.UNKNOWN not in suggestions and not duties.contradictions


class AcceptAndJudgeView(AnswerDutiesView):
    submit_label = "受付して判定を確定"

    @transaction.atomic
    def perform(self, form: AnswerDutiesForm | DutyQuestionsForm) -> Incident:
        return accept_incident(super().perform(form), actor=self.user)

    def get_success_message(self, result: Incident) -> str:
        return f"受け付けました。{super().get_success_message(result)}"

    def page_context(self, form: DutyQuestionsForm) -> dict[str, bool]:
        return {"accepts": True}
