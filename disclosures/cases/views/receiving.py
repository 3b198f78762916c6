"""請求の受付のページ: the paper beside the screen; what is refused stays in the boxes and nowhere else."""

from datetime import date
from typing import Any

from django.db import transaction
from django.forms import BaseForm
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render

from disclosures.cases.forms.parts import RemovalForm
from disclosures.cases.forms.receiving import EditRequestForm, ReceiveRequestForm, RequestDayForm
from disclosures.cases.forms.repeat_requests import RepeatRequestForm
from disclosures.cases.services import receiving as services
from disclosures.cases.views.answering import RequestFormView, find_request
from disclosures.deadlines.terms import TooLongAfterDisclosure
from disclosures.decisions.forms.referring import ReferRequestForm
from disclosures.decisions.services.referring import refer_request
from disclosures.requesters.services.people import NotProven, look_at_requester
from disclosures.requesters.services.same_person import PerhapsSame, receive_asking
from disclosures.strike_outs import REQUEST
from nerima_core.web.strike_outs import StrikeOutView

# A late request, or one of a person who may be known, gets the box that lets it in with the refusal.
_ERROR_FIELDS = {TooLongAfterDisclosure: "is_late_checked", PerhapsSame: "is_same", NotProven: "proofs"}
_SAVED = "保存しました（{view.title}、{today}）。受付番号は{result.number}です。"


class ReceiveRequestView(RequestFormView):
    form_class = ReceiveRequestForm
    creates = True
    heading = "開示等請求の受付"
    submit_label = "受付"
    success_message = "{result.number}として受け付けました。"
    template_name = "disclosures/conditional_form.html"
    error_fields = _ERROR_FIELDS
    subject = None

    def get_object(self) -> Any:
        return None

    @transaction.atomic
    def perform(self, form: Any) -> Any:
        case = receive_asking(on=self.today, actor=self.user, **form.arguments())
        if department := form.cleaned_data["department"]:
            dates = {"on": self.today, "decide_by": case.due_on}
            asking = ReferRequestForm(
                {"first": department, "due_on": ReferRequestForm(**dates)["due_on"].value()}, **dates
            )
            asking.full_clean()
            refer_request(case, on=self.today, actor=self.user, **asking.arguments())
        return case


class RepeatRequestView(ReceiveRequestView):
    """同じ人の別の請求の受付: first the form with name and address, which is a look; then what was typed in it."""

    form_class = RepeatRequestForm
    template_name = "disclosures/repeat_request.html"
    context_object_name = "same_as"
    http_method_names = ["post"]
    form_takes = {"same_as": "object"}

    def get_object(self) -> Any:
        return find_request(self.request, self.url_name, self.kwargs["pk"])

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if "received_on" in request.POST:
            return super().post(request, *args, **kwargs)
        shown = look_at_requester(self.object, purpose="同じ請求者の別の請求の受付", actor=self.user) | {
            "requester_kind": self.object.requester_kind,
            "is_resident": "yes" if self.object.is_resident else "no",
        }
        form = RepeatRequestForm(initial=shown, same_as=self.object)
        return render(request, self.template_name, self.get_context_data(form=form))


class EditRequestView(RequestFormView):
    form_class = EditRequestForm
    service = services.edit_request
    heading = "受付票の編集"
    success_message = _SAVED
    error_fields = _ERROR_FIELDS


class CorrectRequestDayView(RequestFormView):
    form_class = RequestDayForm
    service = services.correct_request_day
    heading = "請求のあった日の訂正"
    explanation = "{object}　正しい日では延長や特例の通知が期限後となるときは、先にその登録を取り消します。"
    success_message = _SAVED

    def get_initial(self) -> dict[str, date]:
        return {"received_on": self.object.received_on}


class StrikeOutRequestView(StrikeOutView):
    kind = REQUEST
    form_class = RemovalForm
    list_page = RequestFormView.list_page
    explanation = "受付番号は欠番となります。照会、対象文書および下書きも取り消し、氏名と請求の内容は消去します。"
    explanation += "取消しの理由は、暗号化されずに残ります。"

    def perform(self, form: BaseForm) -> None:
        services.strike_out_request(self.object, reason=form.cleaned_data["reason"], on=self.today, actor=self.user)
