"""状況調査のページ, the office's side: the campaigns, who has answered, all rows, and the steps."""

from dataclasses import replace
from typing import Any

from django.db.models import Count, F, OuterRef, Q, Subquery
from django.utils.functional import cached_property

from nerima_core.common.paging import ListPage
from nerima_core.organization import rules
from nerima_core.web.columns import NUMBER, Column, ColumnKind, state_column
from nerima_core.web.filters import ChipFilter, SearchFilter
from nerima_core.web.forms import MoveDueForm
from nerima_core.web.lists import ListView
from nerima_core.web.routes import link_to
from nerima_core.web.service_views import ServiceFormView
from registry.records.models import SheetStatus, Survey, SurveyPolicy, SurveyRow
from registry.records.surveys import surveys
from registry.records.surveys.forms import OpenSurveyForm, RefreshSurveyForm
from registry.records.surveys.services import surveying
from registry.records.surveys.services.campaigns import DuePassed

_BY_CONSENT = "同意による（合計に含めない）"
_BY_CONSENT_IN_FILES = "同意による（合計にふくめない。公表した合計にふくまれるかは不明）"  # released


_STEPS = ["refresh_survey", "remind_survey", "close_survey", "move_survey_due", "reopen_survey"]


_WIDE = {"class": "w-dept"}


class SurveyListView(ListView):
    title = "状況調査"
    caption = "状況調査の一覧。新しい年度の順。"
    queryset = Survey.objects.annotate(
        sheet_count=Count("sheets"),
        submitted_count=Count("sheets", filter=Q(sheets__status=SheetStatus.SUBMITTED)),
        row_count=Subquery(
            SurveyRow.objects.filter(survey=OuterRef("pk"))
            .order_by()
            .values("survey")
            .annotate(n=Count("pk"))
            .values("n")
        ),
    )
    ordering = ["-fiscal_year"]
    columns = [
        Column("年度", "year_label", link=True, order=F("fiscal_year")),
        Column("開始日", "opened_on", "num"),
        Column("回答期限", "due_on", "num"),
        replace(state_column(), value="get_status_display"),
        Column("提出", lambda survey: f"{survey.submitted_count}／{survey.sheet_count}課", "num"),
        Column(
            "提供先・根拠別の人数",
            lambda survey: f"全{survey.row_count or 0:,}行",
            link=link_to("survey_row_list"),
            expression=False,
        ),
    ]
    create = ("open_survey", "調査を開始")


class OfSurveyView(ListView):
    """A list of what belongs to the survey of the URL."""

    clearable = False

    @cached_property
    def survey(self) -> Survey:
        return self.find(Survey.objects.all())

    def page_context(self, page: ListPage) -> dict[str, Any]:
        return {"survey": self.survey, "consent_is_open": surveys.CONSENT_IS_OPEN}


class ViewSurveyView(OfSurveyView):
    """The figures of the year, the sheets with who has not answered, and what may be done next."""

    template_name = "records/survey.html"
    caption = "{view.survey}の調査票。組織の順。"
    unit = "課"
    ordering = ["department__parent__name", "department__name", "pk"]
    columns = [
        Column("所管課", "department.full_name", link=True),
        state_column(),
        Column("提出日", "submitted_on", "num"),
        Column("記入", lambda sheet: f"{sheet.answered}／{sheet.asked}行", "num"),
        Column("目的外利用の延べ人数", "use_persons", NUMBER),
        Column("外部提供の延べ人数", "provision_persons", NUMBER),
        Column("督促日", "reminded_on", "num", export_label="督促した日"),
    ]
    filters = [ChipFilter("status", choices=[("", "すべて"), *SheetStatus.choices])]

    @property
    def title(self) -> str:
        return str(self.survey)

    def get_queryset(self) -> Any:
        return surveys.with_counts(self.survey.sheets.select_related("department__parent"))

    def get_export_title(self) -> str:
        return f"{self.survey.year_label}状況調査_回答の状況"

    def page_context(self, page: ListPage) -> dict[str, Any]:
        return super().page_context(page) | {
            "totals": surveys.totals(self.survey.fiscal_year),
            "unasked": surveys.unasked_count(self.survey) if self.survey.closed_on is None else 0,
            "may": rules.allowed(self.user, _STEPS, self.survey),
        }


def _scope(row: SurveyRow, by_consent: str = _BY_CONSENT) -> str:
    """対象, or why the row is in no sum; each line of a file says it, since a file has no room for a note."""
    return (by_consent if row.by_consent else "対象") if row.in_scope else "対象外（年度に効力なし）"


class SurveyRowListView(OfSurveyView):
    """Every row of every department, with what was answered."""

    template_name = "records/survey_row_list.html"
    caption = "{view.survey}のすべての行。同意によるものは後。業務登録番号の順。"
    ordering = ["by_consent", "activity_number", "pk"]
    columns = [
        Column("業務の名称", str, link="sheet.get_absolute_url"),
        Column("業務登録番号", "activity_number", "num"),
        Column("所管課", "sheet.department.full_name"),
        Column("区分", "kind_label", "nowrap"),
        Column("提供する業務・提供先", "counterpart"),
        Column("根拠", "grounds", heading={"class": "w-sentence"}, kind=ColumnKind.CHOICE),
        Column("延べ人数", "persons", NUMBER),
        Column("回数", "times", NUMBER),
        Column("終了日", "ended_on", "num", export_label="終了した日"),
        Column("備考", "note", heading=_WIDE),
        Column("増減の理由", "jump_reason", heading=_WIDE),
        Column("調査の対象", _scope, heading=_WIDE, export_value=lambda row: _scope(row, _BY_CONSENT_IN_FILES)),
    ]
    filters = [
        SearchFilter(label="業務、提供先、根拠で検索", fields=("activity_name", "counterpart", "grounds")),
        ChipFilter("kind", choices=[("", "すべて"), ("use", "目的外利用"), ("provision", "外部提供")]),
    ]

    @property
    def title(self) -> str:
        return f"{self.survey}の全行"

    def get_queryset(self) -> Any:
        return SurveyRow.objects.filter(survey=self.survey).select_related("sheet__department__parent")

    def filter_kind(self, rows: Any, kind: str) -> Any:
        return rows.filter(**{f"{kind}__isnull": False})

    def get_export_title(self) -> str:
        return f"{self.survey.year_label}状況調査_全行"

    def get_conditions(self) -> list[tuple[str, str]]:
        return [*super().get_conditions(), ("延べ人数の合計", surveys.describe_sum(self.listed))]

    def page_context(self, page: ListPage) -> dict[str, Any]:
        return super().page_context(page) | {"persons": surveys.describe_sum(self.listed)}


class OpenSurveyView(ServiceFormView):
    form_class = OpenSurveyForm
    service = surveying.open_survey
    creates = True
    submit_label = "開始して通知"
    template_name = "records/open_survey.html"
    list_page = ("状況調査", "survey_list")

    def get_success_message(self, result: Survey) -> str:
        return f"{result}を開始し、{result.sheets.count()}課に通知しました。"

    def page_context(self, form: Any) -> dict[str, Any]:
        return {"policy": SurveyPolicy.objects.as_of(self.today).first()}


class SurveyStepView(ServiceFormView):
    template_name = "web/step.html"
    queryset = Survey.objects.all()


class RefreshSurveyView(SurveyStepView):
    service = surveying.refresh_survey
    form_class = RefreshSurveyForm
    form_takes = {"survey": "object", "today": "today"}
    error_fields = {DuePassed: "due_on"}
    submit_label = "対象を更新"
    explanation = (
        "調査の開始後に効力が生じた記録を追加し、取りやめになった記録を対象外にします。"
        "行が追加された提出済みの調査票は、課に返却します。"
    )
    success_message = "対象を更新し、{result}件を追加しました。"


class RemindSurveyView(SurveyStepView):
    service = surveying.remind_survey
    submit_label = "督促"
    explanation = "未提出の課の担当と課長に通知します。通知は1日1回までです。"
    success_message = "{result}"


class CloseSurveyView(SurveyStepView):
    service = surveying.close_survey
    submit_label = "締切り"
    explanation = "締切り後は、回答も返却もできません。未提出の課は「未提出のまま締切」となり、合計に含まれません。"
    success_message = "締め切りました。"
    is_destructive = True

    def get_explanation(self) -> str:
        unasked = surveys.unasked_count(self.object)
        warning = f"調査に未反映の記録が{unasked}件あります。先に、調査のページで「対象を更新」を押してください。"
        return (warning if unasked else "") + self.explanation


class MoveSurveyDueView(SurveyStepView):
    service = surveying.move_survey_due
    submit_label = "回答期限を変更"
    explanation = "未提出の課に、新しい期限と理由を通知します。"
    success_message = "回答期限を変更しました。"
    form_class = MoveDueForm


class ReopenSurveyView(SurveyStepView):
    service = surveying.reopen_survey
    submit_label = "締切りの取消し"
    explanation = "未提出のまま締め切られた課が、新しい期限まで回答できるようにし、その旨を通知します。"
    success_message = "締切りを取り消しました。"
    form_class = MoveDueForm
