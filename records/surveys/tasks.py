"""The tasks of the yearly survey."""

from typing import TYPE_CHECKING, TypedDict

from django.db.models import Count, Q, QuerySet
from django.urls import reverse, reverse_lazy

from records.models import SheetStatus, Survey, SurveySheet, SurveyStatus
from records.surveys.surveys import unasked_count
from web.tasks import Calendar, Task, TaskSource, register

if TYPE_CHECKING:
    from django_stubs_ext import WithAnnotations

_SURVEYS = Calendar("surveys", "状況調査", 80)


class _Counts(TypedDict):
    asked: int
    submitted: int


@register
class SheetsToAnswer(TaskSource):
    code, title, order = "surveys", "回答待ちの状況調査", 95
    verb, button, form = "状況調査に回答する", "入力", "answer_survey"
    actions = ("answer_survey",)
    counted_in, list_url = "survey_sheet_list", reverse_lazy("survey_sheet_list")
    name, calendar_name = "{row.survey.year_label}の状況調査", "{name}の回答"
    detail = "{row.department.full_name}　{row.asked}件中{row.answered}件入力済み"
    due = "survey__due_on"
    calendar, related, can_return = _SURVEYS, ["survey", "department__parent"], True
    queryset = SurveySheet.objects.filter(status=SheetStatus.DRAFT)

    def read(self, rows: QuerySet) -> QuerySet:
        asked = Q(rows__in_scope=True, rows__by_consent=False)
        answered = asked & Q(rows__persons__isnull=False)
        return super().read(rows.annotate(asked=Count("rows", filter=asked), answered=Count("rows", filter=answered)))


@register
class SurveysUnderWay(TaskSource):
    code, title, order = "surveys_under_way", "実施中の状況調査", 96
    late_verb, late_button, form = "状況調査の回答を督促する", "督促", "remind_survey"
    actions = ("close_survey",)
    counted_in, list_url = None, reverse_lazy("survey_list")
    detail, calendar_name = "提出 {row.submitted}／{row.asked}課", "{name}の締切り"
    due, calendar = "due_on", _SURVEYS
    queryset = Survey.objects.filter(status=SurveyStatus.OPEN)

    def read(self, rows: QuerySet) -> QuerySet:
        submitted = Count("sheets", filter=Q(sheets__status=SheetStatus.SUBMITTED))
        return super().read(rows.annotate(asked=Count("sheets"), submitted=submitted))

    def task(self, row: "WithAnnotations[Survey, _Counts]") -> Task:
        if count := unasked_count(row):
            step = {"verb": "状況調査の対象を更新する", "step_url": reverse("refresh_survey", args=[row.pk])}
            return self.line(row, detail=f"調査に未反映の記録{count:,}件", button="更新", **step)
        done = {"verb": "状況調査を締め切る", "button": "締切り", "step_url": reverse("close_survey", args=[row.pk])}
        return self.line(
            row, state=("in_force", row.get_status_display()), **done if row.submitted == row.asked else {}
        )
