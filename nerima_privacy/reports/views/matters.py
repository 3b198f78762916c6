"""個人情報保護委員会対応と、国への回答のページ."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_GET

from nerima_core.common import fiscal_year, list_exports, regime
from nerima_core.common.tables.numeric_cells import FigureText
from nerima_core.organization import rules
from nerima_core.web.columns import Column, state_column
from nerima_core.web.filters import ChipFilter, select_box
from nerima_core.web.lists import ListView
from nerima_core.web.service_views import ServiceFormView
from nerima_privacy.reports import answers
from nerima_privacy.reports.commission_visits.drafts import improvement_report
from nerima_privacy.reports.facts import facts_of
from nerima_privacy.reports.forms import AnswerMatterForm, EditMatterForm, MatterForm
from nerima_privacy.reports.links import links_of
from nerima_privacy.reports.models import CommissionMatter, MatterKind
from nerima_privacy.reports.services import matters as services
from nerima_privacy.reports.years import choose_year

ANSWERS = [
    list_exports.Column("区分", lambda row: row.part),
    list_exports.Column("項目", lambda row: row.question),
    list_exports.Column("回答", lambda row: FigureText(row.text)),
]
# `?of=`: which of the yearly questions.
QUESTIONS = {
    "enforcement": ("施行状況の調査（法第165条第1項）", answers.enforcement),
    "my_number": ("特定個人情報の取扱いの報告（番号法）", answers.my_number),
}
_CHANGES = ("edit_matter", "answer_matter", "edit_visit", "add_visit_finding", "strike_out_matter")


class MatterListView(ListView):
    template_name = "reports/matter_list.html"
    title = "個人情報保護委員会対応"
    caption = "個人情報保護委員会への対応の一覧。回答期限の近い順。"
    queryset = CommissionMatter.objects.by_urgency()
    columns = [
        Column("件名", str, link=True),
        Column("種類", "get_kind_display", "nowrap"),
        Column("受けた日", "received_on", "nowrap"),
        state_column(css="nowrap"),
        Column("期限", "due_on", "nowrap"),
        Column("回答・提出した日", "answered_on", "nowrap"),
    ]
    filters = [ChipFilter("kind", choices=MatterKind.choices)]
    clearable = False
    create = ("record_matter", "対応を登録")


@require_GET
def view_commissionmatter(request: HttpRequest, pk: int) -> HttpResponse:
    """個人情報保護委員会対応."""
    matter = rules.find(CommissionMatter.objects.all(), request.user, "view_commissionmatter", pk=pk)
    context = {"matter": matter, "may": rules.allowed(request.user, _CHANGES, matter)}
    return render(
        request, "reports/matter.html", context | {"findings": matter.findings.select_related("department__parent")}
    )


class MatterFormView(ServiceFormView):
    queryset = CommissionMatter.objects.all()
    list_page = ("個人情報保護委員会対応", "matter_list")


class RecordMatterView(MatterFormView):
    form_class = MatterForm
    service = services.record_matter
    creates = True
    heading = "対応の登録"
    queryset = None


class EditMatterView(MatterFormView):
    form_class = EditMatterForm
    service = services.edit_matter
    heading = "対応の編集"


class AnswerMatterView(MatterFormView):
    form_class = AnswerMatterForm
    service = services.answer_matter
    heading = "回答・提出の登録"
    submit_label = "回答・提出を登録"

    def get_initial(self) -> dict[str, Any]:
        answer = self.object.answer or improvement_report(self.object)
        return super().get_initial() | {"answered_on": self.object.answered_on or self.today, "answer": answer}


@require_GET
def commission_answers(request: HttpRequest) -> HttpResponse:
    """国への回答の下書き: what the registers say to the yearly questions."""
    year, choices, year_error = choose_year(request.GET.get("year", ""), timezone.localdate())
    asked = request.GET.get("of") if request.GET.get("of") in QUESTIONS else "enforcement"
    title, questions = QUESTIONS[asked]
    facts = facts_of(year)
    found = questions(facts, links_of(facts))
    if list_exports.requested_format(request) and not year_error:
        export = list_exports.of(f"{fiscal_year.label(year)}の{title}", ANSWERS, found, facts.last_day)
        return list_exports.export_response(request, export, CommissionMatter.objects.all())
    context = {
        "title": title,
        "label": fiscal_year.label(year),
        "selects": [select_box("of", "調査", [(key, words) for key, (words, _) in QUESTIONS.items()], asked)],
        "years": choices,
        "year_error": year_error,
        "rows": found,
        "is_before_the_act": asked == "enforcement" and regime.on(facts.last_day).regime != regime.Regime.ACT,
        "exports": list_exports.menu(request),
    }
    return render(request, "reports/commission_answers.html", context)
