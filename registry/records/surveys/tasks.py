"""The tasks of the yearly survey."""

from typing import TYPE_CHECKING, TypedDict

from django.db.models import Count, Q, QuerySet
from django.urls import reverse, reverse_lazy

from nerima_core.web.tasks import Calendar, Task, TaskSource, register
from registry.records.models import SheetStatus, Survey, SurveySheet, SurveyStatus
from registry.records.surveys.surveys import unasked_count, with_counts

if TYPE_CHECKING:
    from django_stubs_ext import WithAnnotations

_SURVEYS = Calendar("surveys", "状況調査", 80)


class _Counts(TypedDict):
    asked: int
    submitted: int


@register
class SheetsToAnswer(TaskSource):
    code = "surveys"
    title = "回答待ちの状況調査"
    order = 95
    verb = "目的外利用と外部提供の1年間の人数を回答する"
    button = "入力"
    form = "answer_survey"
    actions = ("answer_survey",)
    counted_in = "survey_sheet_list"
    list_url = reverse_lazy("survey_sheet_list")
    name = "{row.survey.year_label}の状況調査"
    calendar_name = "{name}の回答"
    detail = "{row.department.full_name}　記録票{row.asked}件中{row.answered}件入力済み"
    due = "survey__due_on"
    calendar = _SURVEYS
    related = ["survey", "department__parent"]
    can_return = True
    kept_with = __name__
    queryset = SurveySheet.objects.filter(status=SheetStatus.DRAFT)
    is_personal = False

    def read(self, rows: QuerySet) -> QuerySet:
        return super().read(with_counts(rows))


@register
class SurveysUnderWay(TaskSource):
    code = "surveys_under_way"
    title = "実施中の状況調査"
    order = 96
    late_verb = "状況調査の回答を督促する"
    late_button = "督促"
    form = "remind_survey"
    actions = ("close_survey",)
    counted_in = None
    list_url = reverse_lazy("survey_list")
    detail = "提出 {row.submitted}／{row.asked}課"
    calendar_name = "{name}の締切り"
    due = "due_on"
    calendar = _SURVEYS
    kept_with = __name__
    queryset = Survey.objects.filter(status=SurveyStatus.OPEN)
    is_personal = False

    def read(self, rows: QuerySet) -> QuerySet:
        submitted = Count("sheets", filter=Q(sheets__status=SheetStatus.SUBMITTED))
        return super().read(rows.annotate(asked=Count("sheets"), submitted=submitted))

    def task(self, row: WithAnnotations[Survey, _Counts]) -> Task:
        if count := unasked_count(row):
            step = {"verb": "状況調査の対象を更新する", "step_url": reverse("refresh_survey", args=[row.pk])}
            return self.line(row, detail=f"調査に未反映の記録{count:,}件", button="更新", **step)
        done = {"verb": "状況調査を締め切る", "button": "締切り", "step_url": reverse("close_survey", args=[row.pk])}
        return self.line(
            row, state=("in_force", row.get_status_display()), **done if row.submitted == row.asked else {}
        )
