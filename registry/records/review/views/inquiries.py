"""照会のページ: ask, read the thread, answer, ask again, end it."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render

from nerima_core.organization import rules
from nerima_core.web.forms import ReasonForm
from nerima_core.web.service_views import ActionView, ServiceFormView
from registry.records.models import Inquiry, InquiryState
from registry.records.proposals.views.base import PROPOSALS, ProposalFormView
from registry.records.review.forms.inquiries import AskInquiryForm, InquiryTextForm
from registry.records.review.services import inquiries

_INQUIRIES = Inquiry.objects.select_related("proposal__department__parent", "provider__parent", "paper")


class AskInquiryView(ProposalFormView):
    form_class = AskInquiryForm
    form_takes = {"proposal": "object", "actor": "user"}
    service = inquiries.ask_inquiry
    creates = True
    submit_label = "照会"
    template_name = "records/ask_inquiry.html"
    success_message = "照会先に照会を通知しました。"
    opens_result = True

    def get_object(self) -> Any:
        """What was typed stays when the file has moved on meanwhile: the service refuses it into the form."""
        return self.find(PROPOSALS, "view_proposal" if self.request.method == "POST" else "")


def view_inquiry(request: HttpRequest, pk: int) -> HttpResponse:
    """照会: the thread, and what may be done with it."""
    inquiry = rules.find(_INQUIRIES, request.user, "view_inquiry", pk=pk)
    return render(request, "records/inquiry.html", _context(request, inquiry))


class InquiryFormView(ServiceFormView):
    """A text for the thread; what was typed stays on the page when somebody else was faster."""

    template_name = "records/write_inquiry.html"
    form_class = InquiryTextForm
    creates = True

    def get_object(self) -> Any:
        return self.find(_INQUIRIES, "view_inquiry" if self.request.method == "POST" else "")

    def page_context(self, form: Any) -> dict[str, Any]:
        return _context(self.request, _INQUIRIES.get(pk=self.object.pk))


class AnswerInquiryView(InquiryFormView):
    service = inquiries.answer_inquiry
    submit_label = "回答"
    success_message = "回答しました。"


class AskAgainView(InquiryFormView):
    service = inquiries.ask_again
    submit_label = "再照会"
    success_message = "再照会しました。"


class CloseInquiryView(ActionView):
    queryset = Inquiry.objects.all()
    service = inquiries.close_inquiry
    success_message = "照会を終了しました。"


class ReopenInquiryView(ServiceFormView):
    queryset = Inquiry.objects.all()
    form_class = ReasonForm
    service = inquiries.reopen_inquiry
    heading = "照会の終了の取消し"
    submit_label = "取消し"


def _context(request: HttpRequest, inquiry: Inquiry) -> dict[str, Any]:
    asks = inquiry.state != InquiryState.CLOSED and inquiries.is_asker(inquiry, request.user)
    return {
        "inquiry": inquiry,
        "proposal": inquiry.proposal,
        "entries": list(inquiry.entries.all()),
        "may_answer": rules.may_on(request.user, "answer_inquiry", inquiry),
        "may_ask_again": asks and inquiry.state == InquiryState.ANSWERED,
        "may_close": asks,
        "may_reopen": inquiry.state == InquiryState.CLOSED and inquiries.is_asker(inquiry, request.user),
    }
