"""The pages of complaints."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.views.decorators.http import require_GET

from complaints import forms, services
from complaints.models import Complaint, ComplaintStatus
from disclosures.cases.views.number_columns import number_options
from disclosures.requesters.views.guarding import ConfidentialMixin, confidential
from disclosures.requesters.views.reading import opened
from history.casekeys import WardKeyMissing
from history.errors import StaleEdit
from organization import rules
from web.columns import DATE, Column, Kind, extra_column, state_column
from web.editing import ServiceFormView
from web.filters import ChipFilter
from web.forms import ReasonForm
from web.lists import ListView

_COMPLAINTS = Complaint.objects.select_related("key", "department__parent")
_ACTIONS = [
    "read_complaint", "edit_complaint", "look_at_complainant", "add_complaint_note", "remove_complaint_note",
    "answer_complaint", "cancel_complaint", "reopen_complaint",
]  # fmt: skip


class ComplaintListView(ListView):
    """Without any text, so that it needs no key and logs no look."""

    title = "苦情"
    caption = "個人情報の取扱いに関する苦情。受付日の新しい順。"
    queryset = Complaint.objects.select_related("department__parent")
    ordering = ["-received_on", "-pk"]
    columns = [
        Column("受付番号", "number", "nowrap", link=True, **number_options()),
        Column("受付日", "received_on", DATE),
        Column("受付方法", "get_channel_display"),
        Column("区分", "get_topic_display"),
        Column(
            "所管課", lambda row: row.department or "", plain=lambda row: str(row.department or ""), kind=Kind.CHOICE
        ),
        state_column(expression="status"),
        Column("回答・終了した日", "closed_on", DATE),
        Column("結果", "get_result_display"),
        extra_column("年度", "received_on", Kind.YEAR),
    ]
    department = "department"
    filters = [ChipFilter("status", choices=[(ComplaintStatus.OPEN, ComplaintStatus.OPEN.label)])]
    create = ("receive_complaint", "苦情を受付")


@require_GET
@confidential
def view_complaint(request: HttpRequest, pk: int) -> HttpResponse:
    """The texts for the office, which is logged; for an auditor the facts and the looks."""
    user: Any = request.user
    row: Any = rules.find(_COMPLAINTS, user, "view_complaint", pk=pk)
    may = rules.allowed(user, _ACTIONS, row)
    context = {"complaint": row, "may": may}
    try:
        if "read_complaint" in may:
            notes = [(note, note.opened("text")) for note in row.notes.filter(is_removed=False)]
            context |= {"text": row.opened("text"), "answer": row.opened("answer"), "notes": notes}
            services.note_reading(row, actor=user)
        context["looks"] = [(one, opened(one, "purpose", reads=True)) for one in row.looks.select_related("user")]
    except WardKeyMissing as missing:
        context |= {"may": set(), "fault": str(missing)}
    return render(request, "complaints/complaint.html", context)


class ComplaintFormView(ConfidentialMixin, ServiceFormView):
    queryset: Any = _COMPLAINTS
    list_page = ("苦情", "complaint_list")
    shows_texts = False

    def get_initial(self) -> dict[str, Any]:
        if self.shows_texts:
            services.note_reading(self.object, actor=self.user)
        return super().get_initial()


class ReceiveComplaintView(ComplaintFormView):
    queryset = None
    form_class = forms.ReceiveForm
    service = services.receive_complaint
    heading = "苦情の受付"
    explanation = "申出者と内容は、暗号化して保存します。保存年限の経過後は、廃棄予定一覧で消去します。"
    submit_label = "受付"


class EditComplaintView(ComplaintFormView):
    form_class = forms.EditForm
    service = services.edit_complaint
    heading = "苦情の編集"
    shows_texts = True


class LookAtComplainantView(ComplaintFormView):
    form_class = forms.LookForm
    service = services.look_at_complainant
    heading = "申出者の表示"
    submit_label = "表示"

    def succeed(self, result: Any) -> HttpResponse:
        """The person is the response itself: no URL shows it again."""
        form = forms.ComplainantForm(initial=result | {"lock": self.object.lock})
        may_edit = rules.may_on(self.user, "edit_complainant", self.object)
        context = {"complaint": self.object, "form": form, "may_edit": may_edit}
        return render(self.request, "complaints/complainant.html", context)


class EditComplainantView(ComplaintFormView):
    form_class = forms.ComplainantForm
    service = services.edit_complainant
    heading = "申出者の編集"
    http_method_names = ["post"]  # the form is on the page of a look

    def compare(self, form: Any, conflict: StaleEdit) -> list[Any]:
        """Showing the stored person would be a look without a purpose."""
        form.add_error(None, "他の利用者が先に保存しました。申出者をもう一度表示して、内容を確認してください。")
        return []


class AddNoteView(ComplaintFormView):
    form_class = forms.NoteForm
    service = services.add_complaint_note
    heading = "経過の追加"
    submit_label = "追加"


class RemoveNoteView(ComplaintFormView):
    form_class = ReasonForm
    service = services.remove_complaint_note
    heading = "経過の取消し"
    submit_label = "取消し"

    def get_object(self) -> Any:
        row = super().get_object()
        get_object_or_404(row.notes, pk=self.kwargs["row"])
        return row

    def perform(self, form: Any) -> Any:
        return self.call_service(note=self.kwargs["row"], **form.arguments())


class AnswerComplaintView(ComplaintFormView):
    form_class = forms.AnswerForm
    service = services.answer_complaint
    heading = "回答の登録"
    submit_label = "登録"
    shows_texts = True


class CancelComplaintView(ComplaintFormView):
    form_class = ReasonForm
    service = services.cancel_complaint
    heading = "苦情の取消し"
    explanation = "誤って受け付けた苦情を取り消します。申出者が取り下げた場合は、回答の登録で「回答なし」を選択します。"
    submit_label = "取消し"


class ReopenComplaintView(ComplaintFormView):
    form_class = ReasonForm
    service = services.reopen_complaint
    heading = "対応の再開"
    explanation = "対応中に戻します。登録済みの回答は、経過に残ります。"
    submit_label = "再開"
