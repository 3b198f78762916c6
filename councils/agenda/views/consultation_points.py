"""Views for consulting (諮問) on a point of a proposal, and for choosing a consultation's legal ground."""

from councils.agenda import consultation_points
from councils.agenda.forms import GroundForm, PointForm
from councils.agenda.services import consultation_points as services
from councils.letters.letter_texts import issued_consultation_letter
from councils.letters.steps import next_url
from councils.meetings.views.steps import MeetingFormView, MeetingPartMixin
from councils.models import AgendaItem, CouncilLetter, LetterKind
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.web.forms import ReasonForm


class ItemStepView(MeetingPartMixin, MeetingFormView):
    object: AgendaItem
    queryset = AgendaItem.objects.filter(is_removed=False).select_related("meeting__body", "block", "consultation")


class ConsultOnPointView(ItemStepView):
    form_class = PointForm
    service = services.consult_on_point
    heading = "論点の諮問"

    def prepare(self) -> None:
        super().prepare()
        self.submit_label = "保存" if self.object.point else "諮問に追加"

    def get_initial(self) -> dict[str, object]:
        consultation = self.object.consultation
        return {"point": self.object.point, "ground": consultation.ground if consultation else ""}

    def get_explanation(self) -> str:
        return consultation_points.obstacle_to_point(self.object) or f"案件「{self.object}」は、同じ議題で報告します。"

    def get_success_message(self, result: AgendaItem) -> str:
        if not self.object.point:
            return f"「{result}」の論点を、{result.consultation}としました。"
        if issued_consultation_letter(result.consultation_id) is not None:
            return "論点を保存しました。発出済みの諮問書は変わらないため、訂正の書類を作成してください。"
        return "論点を保存しました。"


class WithdrawPointView(ItemStepView):
    form_class = ReasonForm
    service = services.withdraw_point
    heading = "論点の諮問の取りやめ"
    explanation = "「{object}」を、報告のみの議題に戻します。諮問書の下書きは、取りやめになります。"
    submit_label = "報告に戻す"
    success_message = "「{object}」を、報告に戻しました。"


class ChooseGroundView(ItemStepView):
    form_class = GroundForm
    form_takes = {"item": "object"}
    service = services.choose_ground
    heading = "諮問の根拠"
    explanation = "「{object.asked_title}」の諮問書に記載します。"
    success_message = "諮問の根拠を保存しました。"

    def get_next_url(self, result: object) -> str:
        """Return the URL of the draft consultation letter, to be read before it is issued, or else the back URL."""
        letters = CouncilLetter.objects.filter(consultation__items=self.object, kind=LetterKind.CONSULTATION)
        draft = letters.filter(status=PaperStatus.DRAFT).first()
        return next_url(draft) if draft else self.get_back_url()
