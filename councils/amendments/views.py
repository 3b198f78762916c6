"""条例改正のページ: with its 新旧対照表, until it is enacted and filed."""

from datetime import date
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_GET

from councils.amendments import services
from councils.amendments.forms import AmendmentForm, CorrectEnactmentForm, CreateAmendmentForm, EnactForm, FileForm
from councils.amendments.sheets import CODE
from councils.meetings.previous_input import values_before_undo
from councils.meetings.views.steps import (
    StepView,
)
from councils.models import Amendment
from nerima_core.organization import rules
from nerima_core.web.columns import Column
from nerima_core.web.filters import SearchFilter
from nerima_core.web.forms import ReasonForm
from nerima_core.web.lists import ListView
from nerima_core.web.routes import link_to
from nerima_core.web.sheets import sheet_html, sheet_pdf

_AMENDMENTS = Amendment.objects.select_related("body")
_ACTIONS = [
    "edit_amendment",
    "enact_amendment",
    "correct_enactment",
    "file_amendment",
    "undo_enactment",
    "strike_out_amendment",
]


class AmendmentListView(ListView):
    title = "条例改正"
    caption = "条例改正の一覧。新しい順。"
    queryset = _AMENDMENTS
    ordering = ["-pk"]
    only = ["title", "stage", "effective_on", "filed_on", "body__short_name"]
    columns = [
        Column("標題", "title", link=link_to("view_amendment")),
        Column("審議体", "body.short_name"),
        Column("段階", "get_stage_display"),
        Column("施行日", "effective_on"),
        Column(
            "委員会への届出",
            lambda row: row.filed_on or "未届出",
            export_label="国への届出",
            export_value=lambda row: row.filed_on or "まだ",  # released
            expression="filed_on",
            choices={None: "未届出"},
        ),
    ]
    filters = [SearchFilter(label="標題・条例の名称で検索", fields=("title", "ordinance"))]
    create = ("create_amendment", "条例改正を登録")


@require_GET
def view_amendment(request: HttpRequest, pk: int) -> HttpResponse:
    """条例改正: as its paper, and when the council was or will be told."""
    row = rules.find(_AMENDMENTS, request.user, "view_amendment", pk=pk)
    items = row.items.filter(is_removed=False).select_related("meeting__body", "block")
    context = {
        "row": row,
        "may": rules.allowed(request.user, _ACTIONS, row),
        "fragment": sheet_html(CODE, row),
        # 事後報告: the amendment was in force before the council heard of it.
        "told": [(item, (row.effective_on or date.max) <= item.meeting.held_on) for item in items],
    }
    return render(request, "councils/amendment.html", context)


@require_GET
def print_amendment(request: HttpRequest, pk: int) -> HttpResponse:
    """条例改正の印刷."""
    row = rules.find(_AMENDMENTS, request.user, "print_amendment", pk=pk)
    return sheet_pdf(request, CODE, row, f"amendment-{pk}")


class AmendmentFormView(StepView):
    queryset = _AMENDMENTS
    list_page = ("条例改正", "amendment_list")

    def get_breadcrumbs(self) -> list[str]:
        return super().get_breadcrumbs()[:2]  # the list, without the amendment


class CreateAmendmentView(AmendmentFormView):
    form_class = CreateAmendmentForm
    service = services.create_amendment
    creates = True
    heading = "条例改正の登録"
    submit_label = "登録"
    queryset = None


class EditAmendmentView(AmendmentFormView):
    form_class = AmendmentForm
    service = services.edit_amendment
    heading = "条例改正の編集"


class EnactAmendmentView(AmendmentFormView):
    form_class = EnactForm
    service = services.enact_amendment
    heading = "公布"
    submit_label = "公布を登録"

    def get_initial(self) -> dict[str, Any]:
        undone = values_before_undo(self.object, "undo_enactment", "enacted_on", "effective_on")
        return {"effective_on": self.object.effective_on} | undone


class CorrectEnactmentView(AmendmentFormView):
    form_class = CorrectEnactmentForm
    service = services.correct_enactment
    heading = "公布日・施行日の訂正"
    submit_label = "訂正"

    def get_initial(self) -> dict[str, Any]:
        return {"enacted_on": self.object.enacted_on, "effective_on": self.object.effective_on}


class UndoEnactmentView(AmendmentFormView):
    form_class = ReasonForm
    service = services.undo_enactment
    heading = "公布の登録の取消し"
    explanation = "案に戻します。個人情報保護委員会への届出の登録も取り消されます。"
    submit_label = "取消し"


class FileAmendmentView(AmendmentFormView):
    form_class = FileForm
    service = services.file_amendment
    heading = "個人情報保護委員会への届出"
    submit_label = "届出を登録"

    def get_initial(self) -> dict[str, Any]:
        if self.object.filed_on is None:
            return values_before_undo(self.object, "undo_enactment", "filed_on", "filing_note")
        return {"filed_on": self.object.filed_on, "filing_note": self.object.filing_note}
