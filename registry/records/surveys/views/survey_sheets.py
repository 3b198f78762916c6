"""状況調査票のページ, the department's side: its sheets, the answers, the paper; and the office's return."""

from typing import Any

from django.db.models import F
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.functional import cached_property

from nerima_core.common.municipality import localize_lazy
from nerima_core.common.paging import ListPage, page_of
from nerima_core.history import changes, conflicts
from nerima_core.history.conflicts import Difference
from nerima_core.organization import rules
from nerima_core.web.columns import Column, state_column
from nerima_core.web.error_handling import errors_to_form
from nerima_core.web.lists import ListView
from nerima_core.web.service_views import ServiceFormView
from nerima_core.web.sheets import sheet_html, sheet_pdf
from registry.records.models import SurveyRow, SurveySheet
from registry.records.surveys import surveys
from registry.records.surveys.forms import LABELS, AnswerSurveyForm, ReturnSurveyForm
from registry.records.surveys.services import answering
from registry.records.surveys.services.answering import ANSWERED, StaleAnswers
from registry.records.surveys.sheets import CODE

_SHEETS = SurveySheet.objects.select_related("survey", "department__parent")


class SurveySheetListView(ListView):
    title = "状況調査票"
    caption = "自課の状況調査票の一覧。新しい年度の順。"
    queryset = surveys.with_counts(_SHEETS)
    ordering = ["-survey__fiscal_year", "department__parent__name", "department__name", "pk"]
    columns = [
        Column("年度", "survey.year_label", link=True, order=F("survey__fiscal_year")),
        Column("所管課", "department.full_name"),
        state_column(),
        Column("回答期限", "survey.due_on", "num"),
        Column("記入", lambda sheet: f"{sheet.answered}／{sheet.asked}行", "num"),
    ]


def view_surveysheet(request: HttpRequest, pk: int) -> HttpResponse:
    """状況調査票: as it prints, its state, and what may be done next."""
    sheet = rules.find(_SHEETS, request.user, "view_surveysheet", pk=pk)
    steps = ["answer_survey", "submit_survey", *([] if sheet.survey.closed_on else ["return_survey"])]
    context = {
        "sheet": sheet,
        "fragment": sheet_html(CODE, sheet),
        "counts": surveys.with_counts(SurveySheet.objects.filter(pk=sheet.pk)).get(),
        "open_now": rules.allowed(request.user, steps, sheet),
        "may_see_survey": rules.may(request.user, "view_survey"),
        "still_in_force": surveys.still_in_force(sheet),
        "consent_is_open": surveys.CONSENT_IS_OPEN,
        "entries": changes.entries([sheet]),
    }
    return render(request, "records/survey_sheet.html", context)


class AnswerSurveyView(ServiceFormView):
    form_class = AnswerSurveyForm
    form_takes = {"sheet": "object", "rows": "page.rows"}
    service = answering.answer_survey
    template_name = "records/answer_survey.html"
    context_object_name = "sheet"
    queryset = _SHEETS

    @cached_property
    def page(self) -> ListPage:
        """The rows that the form asks about; what is filled in is kept, whole or not."""
        return page_of(self.request, self.object.rows.filter(in_scope=True).order_by("by_consent", "position", "pk"))

    def form_valid(self, form: Any) -> HttpResponse:
        with errors_to_form(form):
            try:
                return self.succeed(self.call_service(answers=form.answers()))
            except StaleAnswers as refusal:
                self.differences = _differences(form, refusal.rows)
                form.refuse(refusal)
        return self.form_invalid(form)

    def get_success_message(self, result: int) -> str:
        return f"{result}行を保存しました。" if result else "変更はありません。"

    def get_next_url(self, result: int) -> Any:
        """「保存してつぎの行へ」 leads to the next rows while there are any."""
        goes_on = self.page.next and "next" in self.request.POST
        return f"{self.request.path}{self.page.next}" if goes_on else self.object

    def page_context(self, form: Any) -> dict[str, Any]:
        return {
            "page": self.page,
            "lines": form.lines(by_consent=False),
            "consent_lines": form.lines(by_consent=True),
            "consent_is_open": surveys.CONSENT_IS_OPEN,
        }


def _differences(form: AnswerSurveyForm, rows: list[SurveyRow]) -> list[Difference]:
    shown = conflicts.in_words({})
    return [
        Difference(
            f"{row.kind_label}「{row}」の{LABELS[name]}",
            shown(name, getattr(row, name)),
            shown(name, form.cleaned_data[f"{name}_{row.pk}"]),
        )
        for row in rows
        for name in ANSWERED
        if getattr(row, name) != form.cleaned_data[f"{name}_{row.pk}"]
    ]


class SheetStepView(ServiceFormView):
    template_name = "records/survey_sheet_step.html"
    queryset = _SHEETS

    def page_context(self, form: Any) -> dict[str, Any]:
        return {"fragment": sheet_html(CODE, self.object)}


class SubmitSurveyView(SheetStepView):
    service = answering.submit_survey
    submit_label = "提出"
    explanation = localize_lazy("調査票を情報公開課へ提出します。提出後は、返却されるまで修正できません。")
    success_message = "状況調査票を提出しました。"


class ReturnSurveyView(SheetStepView):
    service = answering.return_survey
    submit_label = "返却"
    explanation = "理由を付して、調査票を所管課に返却します。所管課は、修正の上で再提出します。"
    success_message = "調査票を返却しました。"
    form_class = ReturnSurveyForm
    is_destructive = True


def print_survey_sheet(request: HttpRequest, pk: int) -> HttpResponse:
    """状況調査票の印刷: characters without a shape are asked about first."""
    sheet = rules.find(_SHEETS, request.user, "print_survey_sheet", pk=pk)
    return sheet_pdf(request, CODE, sheet, f"{CODE}-{sheet.pk}")
