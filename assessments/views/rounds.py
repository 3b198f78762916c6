"""評価の手順のページ: each step is written on a page of its own."""

from typing import Any

from django.utils.functional import cached_property

from assessments.forms.rounds import (
    CorrectAssessmentForm,
    HearingForm,
    ReviewForm,
    StartAssessmentForm,
    StepDayForm,
    TakeOverForm,
)
from assessments.models import AssessedWork, Occasion
from assessments.services import assessing as services
from assessments.services import past
from assessments.standing import standings
from assessments.views.base import AssessmentFormView, WorkFormView
from web.forms import ReasonForm


class StartAssessmentView(WorkFormView):
    form_class = StartAssessmentForm
    form_takes = {"is_assessed": "is_assessed"}
    service = services.start_assessment
    heading = "しきい値判断と評価の開始"
    submit_label = "評価を開始"

    def get_initial(self) -> dict[str, Any]:
        occasion = self.request.GET.get("occasion") if self.is_assessed else Occasion.FIRST
        return {"judged_on": self.today, "occasion": occasion}

    @cached_property
    def is_assessed(self) -> bool:
        (standing,) = standings(AssessedWork.objects.filter(pk=self.object.pk), self.today)
        return standing.newest is not None


class HearAssessmentView(AssessmentFormView):
    form_class = HearingForm
    service = services.hear_assessment
    heading = "公示と住民等の意見聴取"


class ReviewAssessmentView(AssessmentFormView):
    form_class = ReviewForm
    service = services.review_assessment
    heading = "第三者点検"


class SubmitAssessmentView(AssessmentFormView):
    form_class = StepDayForm
    service = services.submit_assessment
    heading = "評価書の提出"

    def form_options(self) -> dict[str, Any]:
        return {"name": "submitted_on", "label": "委員会へ提出した日", "on": self.today}


class PublishAssessmentView(AssessmentFormView):
    form_class = StepDayForm
    service = services.publish_assessment
    heading = "評価書の公表"

    def form_options(self) -> dict[str, Any]:
        return {"name": "published_on", "label": "公表した日", "on": self.today}


class DropAssessmentView(AssessmentFormView):
    form_class = ReasonForm
    service = services.drop_assessment
    submit_label = "取りやめ"

    @property
    def title(self) -> str:
        return f"{self.object.kind_words}の{'取消し' if self.object.is_taken_over else '取りやめ'}"


class TakeOverAssessmentView(WorkFormView):
    form_class = TakeOverForm
    service = past.take_over_assessment
    heading = "過去の評価の登録"
    submit_label = "登録"


class CorrectAssessmentView(AssessmentFormView):
    form_class = CorrectAssessmentForm
    service = past.correct_assessment
    heading = "{object.kind_words}の記録の訂正"
    submit_label = "訂正"
