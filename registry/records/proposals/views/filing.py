"""起案のページ: 文書番号・保存年限, and the text of the 起案 to be taken along."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone

from nerima_core.common.views import download
from nerima_core.organization import rules
from nerima_core.web.word import word_response
from registry.records.proposals.accepted_filing import filing_of
from registry.records.proposals.forms.proposals import NumberForm
from registry.records.proposals.services.documents import number_proposal as number
from registry.records.proposals.views.base import PROPOSALS, ProposalFormView


class NumberProposalView(ProposalFormView):
    form_class = NumberForm
    form_takes = {"proposal": "object", "day": "today"}
    service = number
    template_name = "records/number_proposal.html"
    success_message = "文書番号と保存年限を保存しました。"


def filing_text(request: HttpRequest, pk: int) -> HttpResponse:
    """起案文: to be read and copied."""
    proposal = rules.find(PROPOSALS, request.user, "filing_text", pk=pk)
    context = {
        "proposal": proposal,
        "filing": filing_of(proposal, timezone.localdate()),
    }
    return render(request, "records/filing_text.html", context)


def export_filing_text(request: HttpRequest, pk: int) -> HttpResponse:
    """起案文の書出し: UTF-8, with the line ends of the ward's machines."""
    proposal = rules.find(PROPOSALS, request.user, "export_filing_text", pk=pk)
    content = filing_of(proposal, timezone.localdate()).text.replace("\n", "\r\n").encode()
    return download(content, f"起案文_{proposal.title[:60]}.txt", "text/plain; charset=utf-8")


def export_filing_word(request: HttpRequest, pk: int) -> HttpResponse:
    """起案文の書出し（Word）."""
    proposal = rules.find(PROPOSALS, request.user, "export_filing_word", pk=pk)
    fragment = filing_of(proposal, timezone.localdate()).as_fragment()
    return word_response(fragment, f"起案文_{proposal.title[:60]}", title="起案文", day=proposal.form_date)
