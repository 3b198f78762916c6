"""Views for complaints and their referrals to departments."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.views.decorators.http import require_GET

from disclosures.cases.views.number_columns import number_options
from disclosures.requesters.views.guarding import ConfidentialMixin, confidential
from disclosures.requesters.views.reading import opened
from incidents.cases.forms.case import ReportIncidentForm
from incidents.cases.views.relations import LinkIncidentView
from incidents.models import Incident
from nerima_core.common.expressions import DayNumber
from nerima_core.common.wareki import format_date
from nerima_core.history.casekeys import WardKeyMissing
from nerima_core.history.errors import StaleEdit
from nerima_core.organization import rules
from nerima_core.organization.charge_holders import SECTION_STAFF, holders
from nerima_core.organization.http import SignedInRequest
from nerima_core.web.columns import DATE, Column, ColumnKind, extra_column, state_column
from nerima_core.web.filters import ChipFilter
from nerima_core.web.forms import ReasonForm
from nerima_core.web.lists import ListView
from nerima_core.web.service_views import ServiceFormView
from oversight.complaints import forms, services
from oversight.complaints.models import ACTIVE_STATUSES, Complaint, ComplaintReferral, ComplaintStatus, Result

_COMPLAINTS = Complaint.objects.select_related("key", "department__parent")
_REFERRALS = ComplaintReferral.objects.select_related("complaint__key", "department__parent")
_ACTIONS = [
    "read_complaint", "edit_complaint", "look_at_complainant", "add_complaint_note", "remove_complaint_note",
    "answer_complaint", "cancel_complaint", "reopen_complaint", "refer_complaint", "link_complaint_incident",
]  # fmt: skip


class ComplaintListView(ListView):
    """The list of complaints. It shows no encrypted text, so it needs no key and logs no access."""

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
            "所管課",
            lambda row: row.department or "",
            plain=lambda row: str(row.department or ""),
            kind=ColumnKind.CHOICE,
        ),
        state_column(expression="status"),
        Column("回答・終了した日", "closed_on", DATE),
        Column("結果", "get_result_display"),
        extra_column("年度", "received_on", ColumnKind.YEAR),
        extra_column("回答・終了までの日数", DayNumber("closed_on") - DayNumber("received_on"), ColumnKind.NUMBER),
    ]
    department = "department"
    filters = [ChipFilter("status", choices=[(ComplaintStatus.OPEN, ComplaintStatus.OPEN.label)])]
    create = ("receive_complaint", "苦情を受付")


@require_GET
@confidential
def view_complaint(request: HttpRequest, pk: int) -> HttpResponse:
    """Show a complaint's page.

    The office sees its texts, and that access is logged. An auditor sees only the facts and the access log.
    """
    user: Any = request.user
    row: Any = rules.find(_COMPLAINTS, user, "view_complaint", pk=pk)
    incident = row.active_incident
    is_open_leak = row.has_open_leak
    fitting = {
        "report_complaint_incident": incident is None,
        "dismiss_complaint_leak": is_open_leak,
        "undo_leak_dismissal": row.is_no_leak,
    }
    may = rules.allowed(user, [*_ACTIONS, *(action for action, fits in fitting.items() if fits)], row)
    context = {"complaint": row, "may": may, "is_open_leak": is_open_leak, "incident": incident}
    context["may_see_incident"] = incident and rules.may(user, "view_incident")
    if is_open_leak and row.department_id and "link_complaint_incident" in may:
        context["likely_incidents"] = Incident.objects.unfinished().filter(Incident.owned_by([row.department_id]))
    try:
        if "read_complaint" in may:
            notes = [(note, note.opened("text")) for note in row.notes.filter(is_removed=False)]
            context |= {"text": row.opened("text"), "answer": row.opened("answer"), "notes": notes}
            referrals = row.referrals.standing().select_related("department__parent")
            context["referrals"] = [(one, one.opened("answer")) for one in referrals]
            context["opens_referrals"] = rules.may_on_all(user, "view_complaintreferral")
            services.log_reading(row, actor=user)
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
            services.log_reading(self.object, actor=self.user)
        return super().get_initial()


class ReceiveComplaintView(ComplaintFormView):
    queryset = None
    form_class = forms.ReceiveForm
    service = services.receive_complaint
    creates = True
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
        """Render the complainant's details directly instead of redirecting, so that no URL can show them again."""
        form = forms.ComplainantForm(initial=result | {"lock": self.object.lock})
        may_edit = rules.may_on(self.user, "edit_complainant", self.object)
        context = {"complaint": self.object, "form": form, "may_edit": may_edit}
        return render(self.request, "complaints/complainant.html", context)


class EditComplainantView(ComplaintFormView):
    form_class = forms.ComplainantForm
    service = services.edit_complainant
    heading = "申出者の編集"
    http_method_names = ["post"]  # the form is shown by LookAtComplainantView

    def compare(self, form: Any, conflict: StaleEdit) -> list[Any]:
        """Report an edit conflict as a form error, without comparing values.

        Showing the stored complainant would be an access without a logged purpose.
        """
        form.add_error(None, "別の画面で先に保存されています。申出者をもう一度表示して、内容を確認してください。")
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
    explanation = (
        "文書で回答する場合、回答書の作成、決裁および送付は、このシステムの外で行います。"
        "送付した日を「回答した日」に、文書番号と要旨を「回答の内容」に入力してください。"
    )
    submit_label = "回答を登録"
    shows_texts = True

    def get_success_message(self, result: Complaint) -> str:
        if result.result == Result.CORRECTED:
            return "回答を登録しました。改善が済んでいない場合は、「所管課に照会」で内容と期限を伝えてください。"
        return super().get_success_message(result)

    @property
    def warning(self) -> str:
        referrals = self.object.referrals.standing()
        if referrals.waiting().exists():
            return (
                "所管課が、照会にまだ回答していません。照会は、登録後も所管課の要対応に残ります。"
                "取下げなどで回答が不要になった場合は、照会のページで「照会の取消し」を押してください。"
            )
        last = referrals.select_related("department").order_by("pk").last()
        if last and last.department_id != self.object.department_id:
            return (
                f"最後の照会先（{last.department.name}）は、この苦情の所管課として登録されていません。"
                "所管課を改める場合は、先に苦情を編集してください。"
            )
        is_untold = self.object.department_id and not referrals.exists()
        return "所管課に照会していません。「取扱いを改善」とする場合は、照会が必要です。" if is_untold else ""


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


class ReportIncidentView(ComplaintFormView):
    form_class = ReportIncidentForm
    service = services.report_complaint_incident
    creates = True
    template_name = "incidents/report_incident.html"
    heading, submit_label = "苦情からの事故の報告", "報告"
    explanation = "事故の内容は暗号化されず、所管課にも表示されます。申出者の氏名などは、入力しないでください。"
    opens_result, success_message = True, "事故を報告しました。"

    def form_options(self) -> dict[str, Any]:
        return {"actor": self.user, "may_accept": True}

    def get_initial(self) -> dict[str, Any]:
        """Prefill the incident report from the complaint.

        The summary comes from the last referral, because that text was written for others to read.
        """
        row, referral = self.object, self.object.referrals.standing().last()
        summary = referral.opened("text") if referral else ""
        return {"department": row.department_id, "noticed_on": format_date(row.received_on), "summary": summary}


class LinkComplaintView(ConfidentialMixin, LinkIncidentView):
    queryset = _COMPLAINTS
    list_page = ComplaintFormView.list_page
    service = services.link_complaint_incident


class DismissLeakView(ComplaintFormView):
    form_class = ReasonForm
    service = services.dismiss_complaint_leak
    heading = "報告不要の登録"
    submit_label = "報告不要とする"
    explanation = "漏えい等またはそのおそれに該当しないと判断した理由を入力します。理由は、経過に残ります。"


class UndoDismissalView(ComplaintFormView):
    form_class = ReasonForm
    service = services.undo_leak_dismissal
    heading, submit_label = "報告不要の取消し", "取消し"


class ReferComplaintView(ComplaintFormView):
    form_class = forms.ReferForm
    service = services.refer_complaint
    heading, submit_label = "所管課への照会", "照会"
    shows_texts = True

    def get_success_message(self, result: ComplaintReferral) -> str:
        if holders(SECTION_STAFF, self.today, result.department):
            return f"{result.department.name}に照会しました。"
        return f"{result.department.name}には担当も課長もいません。直接連絡し、回答を代わりに入力してください。"


def _texts_of(referral: ComplaintReferral) -> dict[str, str]:
    """Return the referral's decrypted text and answer, or an error message under "fault" if the key is missing.

    Returns {} if the referral or the complaint was cancelled, or the complaint erased. A cancelled referral may have
    gone to the wrong department.
    """
    if referral.is_removed or referral.complaint.status not in ACTIVE_STATUSES:
        return {}
    try:
        return {name: referral.opened(name) for name in ("text", "answer")}
    except WardKeyMissing as missing:
        return {"fault": str(missing)}


@require_GET
@confidential
def view_complaintreferral(request: SignedInRequest, pk: int) -> HttpResponse:
    """Show a referral's page. The department reads it instead of the complaint, which it may not open."""
    row = rules.find(_REFERRALS, request.user, "view_complaintreferral", pk=pk)
    actions = [] if row.is_removed else ["answer_complaint_referral", "cancel_complaint_referral"]
    context = {"referral": row, "may": rules.allowed(request.user, actions, row), **_texts_of(row)}
    return render(request, "complaints/referral.html", context)


class AnswerReferralView(ConfidentialMixin, ServiceFormView):
    queryset = _REFERRALS.filter(is_removed=False)
    form_class = forms.ReferralAnswerForm
    service = services.answer_complaint_referral
    template_name = "complaints/answer_referral.html"
    heading, submit_label = "苦情の照会への回答", "回答"

    def page_context(self, form: Any) -> dict[str, Any]:
        return {"text": self.object.opened("text")}


class CancelReferralView(ComplaintFormView):
    queryset = _REFERRALS
    form_class = ReasonForm
    service = services.cancel_complaint_referral
    heading, submit_label = "照会の取消し", "取消し"

    @property
    def subject(self) -> Complaint:
        complaint: Complaint = self.object.complaint
        return complaint
