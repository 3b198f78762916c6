"""What waits of the yearly survey (状況調査)."""

from collections.abc import Iterator
from typing import Any

from django.db.models import Count, Q, QuerySet
from django.urls import reverse_lazy

from records.models import SheetStatus, Survey, SurveySheet, SurveyStatus
from web.tasks import Calendar, Due, Task, TaskSource, register

_SURVEYS = Calendar("surveys", "状況調査", 80)


@register
class SheetsToAnswer(TaskSource):
    code, title, order = "surveys", "回答待ちの状況調査", 95
    actions = ("answer_survey",)
    counted_in, list_url = "survey_sheet_list", reverse_lazy("survey_sheet_list")
    due, day_label, button = "survey__due_on", "回答期限", "入力"
    calendar, related, can_return = _SURVEYS, ["survey", "department__parent"], True

    def rows(self) -> QuerySet:
        return SurveySheet.objects.filter(status=SheetStatus.DRAFT)

    def read(self, rows: QuerySet) -> QuerySet:
        asked = Q(rows__in_scope=True, rows__by_consent=False)
        answered = asked & Q(rows__persons__isnull=False)
        return super().read(rows.annotate(asked=Count("rows", filter=asked), answered=Count("rows", filter=answered)))

    def task(self, row: Any) -> Task:
        detail = f"{row.department.full_name}　{row.asked}件中{row.answered}件入力済み{self.late(row)}"
        return self.line(row, title=f"{row.survey.year_label}の状況調査", detail=detail)

    def dates(self, row: SurveySheet) -> Iterator[Due]:
        return self.entry(row, title=f"{row.survey.year_label}の状況調査の回答")


@register
class SurveysUnderWay(TaskSource):
    code, title, order = "surveys_under_way", "実施中の状況調査", 96
    actions = ("close_survey",)
    counted_in, list_url = None, reverse_lazy("survey_list")
    due, day_label, calendar = "due_on", "回答期限", _SURVEYS

    def rows(self) -> QuerySet:
        return Survey.objects.filter(status=SurveyStatus.OPEN)

    def read(self, rows: QuerySet) -> QuerySet:
        submitted = Count("sheets", filter=Q(sheets__status=SheetStatus.SUBMITTED))
        return super().read(rows.annotate(asked=Count("sheets"), submitted=submitted))

    def task(self, row: Any) -> Task:
        detail, words = f"提出 {row.submitted}／{row.asked}課", row.get_status_display()
        return self.line(row, detail=detail, state="in_force", state_words=words, counts_down=False)

    def dates(self, row: Survey) -> Iterator[Due]:
        return self.entry(row, title=f"{row}の締切り")
