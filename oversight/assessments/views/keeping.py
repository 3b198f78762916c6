"""事務の見守りのページ: the figures and the yearly look."""

from typing import Any

from nerima_core.web.forms import ReasonForm
from oversight.assessments.forms.works import CountWorkForm, LookForm
from oversight.assessments.services import keeping as services
from oversight.assessments.views.base import WorkFormView


class CountAssessedWorkView(WorkFormView):
    form_class = CountWorkForm
    service = services.count_assessed_work
    heading = "対象人数・取扱者数の入力"
    explanation = "しきい値判断には、両方の人数が必要です。入力済みの人数は、変わった場合にのみ入力します。"
    submit_label = "登録"


class RemoveWorkFigureView(WorkFormView):
    form_class = ReasonForm
    service = services.remove_work_figure
    heading = "取消し（{object}）"
    submit_label = "取消し"

    def get_object(self) -> Any:
        return self.part_of_work(self.subject.figures)


class LookAtAssessmentView(WorkFormView):
    form_class = LookForm
    service = services.look_at_assessment
    heading = "評価書の見直し"
    submit_label = "見直しを登録"


class RemoveLookView(WorkFormView):
    form_class = ReasonForm
    service = services.remove_look
    heading = "取消し（{object}）"
    submit_label = "取消し"

    def get_object(self) -> Any:
        return self.part_of_work(self.subject.looks)
