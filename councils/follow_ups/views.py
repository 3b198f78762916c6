"""要対応事項のページ: who owes the council an answer until when."""

from dataclasses import replace
from typing import Any

from django.db.models import Q
from django.forms import BaseForm, HiddenInput
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.functional import cached_property
from django.views.decorators.http import require_GET

from councils.follow_ups import services
from councils.follow_ups.forms import AnswerForm, CreateFollowUpForm, DropForm, EditFollowUpForm, ReportForm
from councils.letters.queries import with_conditions
from councils.meetings.previous_input import values_before_undo
from councils.meetings.views.steps import (
    MeetingFormView,
)
from councils.minutes import confidentiality
from councils.models import CouncilLetter, FollowUp, FollowUpStatus, Utterance
from nerima_core.common.text import parse_pk
from nerima_core.common.word_search import contains_words
from nerima_core.organization import rules
from nerima_core.organization.department_names import full_name_of
from nerima_core.web.columns import Column, ColumnKind, state_column
from nerima_core.web.filters import KEY, ChipFilter, ParameterFilter, SearchFilter
from nerima_core.web.forms import ReasonForm
from nerima_core.web.lists import ListView
from nerima_core.web.routes import link_to

LATE = "late"
_FOLLOW_UPS = FollowUp.objects.select_related(
    "meeting__body", "meeting__term", "department__parent__parent", "utterance", "item", "reported_at__body"
)
_ACTIONS = [
    "edit_followup",
    "answer_followup",
    "report_followup",
    "drop_followup",
    "reopen_followup",
    "undo_followup_answer",
]
_RELEASED = {"未回答の質問": "答えられていない質問", "対応不要": "対応しない"}  # released


def _exported(label: str) -> str:
    return _RELEASED.get(label, label)


class FollowupListView(ListView):
    title = "要対応事項"
    caption = "要対応事項の一覧。新しい会議の順。"
    queryset = FollowUp.objects.select_related("meeting__body", "department__parent")
    ordering = ["-meeting__held_on", "-pk"]
    only = [
        "task", "kind", "due_on", "status", "meeting__series", "meeting__number", "meeting__body__short_name",
        "department__name", "department__kind", "department__parent__name", "department__parent__kind",
    ]  # fmt: skip
    columns = [
        Column("内容", "task", link=link_to("view_followup")),
        Column("種類", "get_kind_display", export_value=lambda row: _exported(row.get_kind_display())),
        Column("提起された会議", "meeting", export_label="出た会議"),
        Column(
            "所管課",
            lambda row: row.department.full_name if row.department else "（未定）",
            expression=full_name_of("department"),
            kind=ColumnKind.CHOICE,
        ),
        Column("期限", "due_on"),
        replace(state_column(expression="status"), export_value=lambda row: _exported(row.get_status_display())),
    ]
    department = "department"
    filters = [
        SearchFilter(label="内容・発言・所管課で検索"),
        ParameterFilter("status", "状態", [*FollowUpStatus.choices, (LATE, "期限超過")]),
        ChipFilter("department", pattern=KEY),  # only a link sets it
    ]

    def get_export_title(self) -> str:
        return "要望・宿題"  # released

    def filter_q(self, rows: Any, text: str) -> Any:
        readable = confidentiality.with_readable_passage(self.user)

        def in_passage(pattern: str) -> Q:
            return Q(pk__in=readable.filter(passage__regex=pattern))

        return rows.filter(contains_words(text, "task", "department__name", in_passage))

    def filter_status(self, rows: Any, status: str) -> Any:
        if status == LATE:
            return rows.filter(status=FollowUpStatus.OPEN, due_on__lt=self.today)
        return rows.filter(status=status)


@require_GET
def view_followup(request: HttpRequest, pk: int) -> HttpResponse:
    """要対応事項."""
    row = rules.find(_FOLLOW_UPS, request.user, "view_followup", pk=pk)
    is_unspoken = row.item_id is not None and row.utterance_id is None and not row.passage
    is_condition = is_unspoken and with_conditions().filter(item=row.item_id).exists()
    context = {"row": row, "may": rules.allowed(request.user, _ACTIONS, row), "is_condition": is_condition}
    if row.item:
        is_open = row.item.is_public and row.meeting.is_public
        is_named = is_open or rules.may_on(request.user, confidentiality.ACTION, row.item)
        context["item_title"] = row.item.title if is_named else row.item.public_wording
    context["shows_passage"] = bool(row.passage) and confidentiality.with_readable_passage(request.user).contains(row)
    return render(request, "councils/followup.html", context)


class CreateFollowupView(MeetingFormView):
    form_class = CreateFollowUpForm
    service = services.create_followup
    creates = True
    heading = "要対応事項の登録"
    submit_label = "登録"
    opens_result = True

    @cached_property
    def utterance(self) -> Utterance | None:
        """`?utterance=` takes the words from what was said."""
        said = Utterance.objects.filter(minutes__meeting=self.object, is_removed=False)
        return said.filter(pk=parse_pk(self.request.GET.get("utterance", ""))).first()

    @cached_property
    def opinion(self) -> CouncilLetter | None:
        """`?opinion=` takes the conditions of a 答申書."""
        key = parse_pk(self.request.GET.get("opinion", ""))
        if key is None:
            return None
        return with_conditions().filter(pk=key, item__meeting=self.object).first()

    def get_initial(self) -> dict[str, Any]:
        if self.opinion is not None:
            return services.values_from(self.opinion)
        return {"passage": self.utterance.text} if self.utterance else {}

    def get_form(self, form_class: type[BaseForm] | None = None) -> BaseForm:
        """What comes from a 答申書 has its kind, and quotes no remark."""
        form: Any = super().get_form(form_class)
        if self.opinion is not None:
            form.fields["kind"].widget = HiddenInput()
            form.fields["passage"].widget = HiddenInput()
        elif self.utterance is None or self.utterance.item is None:
            form.ask_item(self.object)
        return form

    def perform(self, form: Any) -> Any:
        values = {"item": self.opinion.item if self.opinion else None} | form.cleaned_data
        return self.call_service(utterance=self.utterance, **values)


class FollowupFormView(MeetingFormView):
    queryset = _FOLLOW_UPS
    explanation = "{object.task}"
    opens_result = True


class EditFollowupView(FollowupFormView):
    form_class = EditFollowUpForm
    service = services.edit_followup
    heading = "要対応事項の編集"

    def get_form(self, form_class: type[BaseForm] | None = None) -> BaseForm:
        form: Any = super().get_form(form_class)
        if self.object.utterance is None or self.object.utterance.item is None:
            form.ask_item(self.object.meeting, self.object.item_id)
        return form


class AnswerFollowupView(FollowupFormView):
    form_class = AnswerForm
    service = services.answer_followup
    heading = "要対応事項への回答"
    submit_label = "回答"

    def get_initial(self) -> dict[str, Any]:
        undone = {} if self.object.answer else values_before_undo(self.object, "undo_followup_answer", "answer")
        return super().get_initial() | undone


class ReportFollowupView(FollowupFormView):
    form_class = ReportForm
    form_takes = {"row": "object"}
    service = services.report_followup
    heading = "審議会への報告"
    submit_label = "報告を登録"


class DropFollowupView(FollowupFormView):
    form_class = DropForm
    service = services.drop_followup
    submit_label = "対応不要として登録"

    def get_initial(self) -> dict[str, Any]:
        return {"reason": values_before_undo(self.object, "reopen_followup", "drop_reason").get("drop_reason")}


class UndoAnswerView(FollowupFormView):
    form_class = ReasonForm
    service = services.undo_followup_answer
    heading = "回答の取消し"
    submit_label = "取消し"


class ReopenFollowupView(FollowupFormView):
    form_class = ReasonForm
    service = services.reopen_followup
    heading = "報告・対応不要の取消し"
    submit_label = "取消し"
