"""会議資料のページ: what is laid before the meeting, its numbers, the packet, and what the members got."""

from functools import partial
from typing import Any

from django.db.models import Q
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_GET

from common.text import row_number
from common.views import go_to
from councils.agenda.agenda import read, with_unnumbered_papers
from councils.meetings.sections import meeting_frame
from councils.meetings.views.steps import (
    MeetingActionView,
    MeetingFormView,
    MeetingPartMixin,
    find_meeting,
)
from councils.models import Meeting, MeetingAttachment, MeetingPaper
from councils.papers import distributing, services
from councils.papers.forms import AddPaperForm, AttachForm, DistributeForm, PaperForm, uploaded
from councils.papers.packet import print_packet as bind_packet
from councils.papers.packet import print_paper
from councils.papers.packet_contents import OUTDATED, is_outdated
from councils.papers.readiness import distribution_obstacles, outdated_contents, unfinished_papers
from councils.papers.uploads import present_uploads, with_uploads
from councils.papers.visibility import require_visible
from files.gate.queries import flagged
from files.services import may_read
from history.errors import DomainError
from organization import rules
from printing.answering import answer_pdf
from records.models import Proposal
from web.editing import ActionView
from web.refusals import refusals_as_message

SECTION = "meeting_papers"
_PAPERS = MeetingPaper.objects.filter(is_removed=False).select_related(
    "meeting__body", "meeting__term", "item__consultation", "paper__proposal__department__parent", "file"
)
_ACTIONS = [
    "add_meeting_paper",
    "number_file_papers",
    "edit_meeting_paper",
    "remove_meeting_paper",
    "attach_to_paper",
    "remove_paper_attachment",
    "distribute_papers",
]


@require_GET
def meeting_papers(request: HttpRequest, pk: int) -> HttpResponse:
    """会議資料: in the order of their numbers."""
    meeting = find_meeting(request, SECTION, pk)
    return render(request, "councils/papers.html", _board(request, meeting, DistributeForm(meeting=meeting)))


class NumberFilePapersView(MeetingActionView):
    section = SECTION
    service = services.number_file_papers

    def get_next_url(self, result: Any) -> Any:
        return self.object if _is_from_steps(self.request) else self.get_back_url()

    def get_success_message(self, result: Any) -> str:
        words = "、".join(paper.label for paper in result)
        return f"案件の資料に付番しました（{words}）。" if result else "未付番の案件の資料はありません。"


class AddMeetingPaperView(MeetingFormView):
    form_class = AddPaperForm
    form_takes = {"meeting": "object"}
    heading = "資料の追加"
    submit_label = "追加"
    section = SECTION

    def get_initial(self) -> dict[str, Any]:
        return {"item": self.request.GET.get("item", "")}

    def perform(self, form: Any) -> Any:
        return services.add_paper(actor=self.user, **form.arguments())

    def get_next_url(self, result: Any) -> Any:
        return self.get_back_url() if result.file_id else reverse("edit_meeting_paper", args=[result.pk])


class PaperFormView(MeetingPartMixin, MeetingFormView):
    section = SECTION
    queryset = _PAPERS
    explanation = "{object}"
    form_takes = {"paper": "object"}


class EditMeetingPaperView(PaperFormView):
    form_class = PaperForm
    service = services.edit_paper
    heading = "資料の編集"


class RemoveMeetingPaperView(MeetingPartMixin, ActionView):
    section = SECTION
    queryset = _PAPERS
    service = services.remove_paper
    success_message = "{object.label}を削除しました。配布済みのPDFは残ります。"


class AttachToPaperView(PaperFormView):
    form_class = AttachForm
    service = services.attach
    heading = "資料の添付"
    submit_label = "添付"

    def perform(self, form: Any) -> Any:
        given = form.cleaned_data
        return self.call_service(name=given["name"], same_as=given["same_as"], **uploaded(given["file"]))


class RemovePaperAttachmentView(MeetingActionView):
    section = SECTION
    service = services.remove_attachment

    def get_object(self) -> Any:
        attachment = get_object_or_404(MeetingAttachment.objects.filter(is_removed=False), pk=self.kwargs["pk"])
        self.meeting = _find(self.request, self.url_name, attachment.paper_id).meeting
        return attachment


@require_GET
def print_meeting_paper(request: HttpRequest, pk: int) -> HttpResponse:
    """会議資料の印刷, with what is attached."""
    paper = _find(request, "print_meeting_paper", pk)
    printed = partial(print_paper, paper, timezone.localdate())
    return _pdf(request, printed, f"meeting-paper-{pk}", paper, paper.meeting, Q(papers=paper.paper_id or 0))


@require_GET
def print_packet(request: HttpRequest, pk: int) -> HttpResponse:
    """資料一式の印刷; `?member=`: the copy of one member."""
    meeting = find_meeting(request, "print_packet", pk)
    number = request.GET.get("member", "")
    rows = meeting.attendances.seated().select_related("appointment__member", "meeting")
    member = get_object_or_404(rows, pk=row_number(number)) if number.isdecimal() else None
    printed = partial(bind_packet, meeting, timezone.localdate(), member=member)
    on_agenda = Q(agenda_items__meeting=meeting, agenda_items__is_removed=False)
    return _pdf(request, printed, f"packet-{pk}", f"{meeting}の資料一式", meeting, on_agenda)


class DistributePapersView(MeetingFormView):
    """資料の配布, in the background: the packet or one paper."""

    http_method_names = ["post"]
    template_name = "councils/papers.html"
    form_class = DistributeForm
    form_takes = {"meeting": "object"}
    success_message = ""

    def perform(self, form: Any) -> Any:
        return distributing.start(self.object, **form.cleaned_data, owner=self.user)

    def get_next_url(self, result: Any) -> Any:
        return self.object if _is_from_steps(self.request) else reverse("view_job", args=[result.pk])

    def page_context(self, form: Any) -> dict[str, Any]:
        return _board(self.request, self.object, form)


def _is_from_steps(request: HttpRequest) -> bool:
    return request.POST.get("then") == "meeting"


def _pdf(request: HttpRequest, printed: Any, name: str, record: Any, meeting: Meeting, proposals: Q) -> HttpResponse:
    back = reverse(SECTION, args=[meeting.pk])
    with refusals_as_message(request):
        require_visible(Proposal.objects.filter(proposals), request.user)
        if outdated := outdated_contents(meeting, read(meeting), record if isinstance(record, MeetingPaper) else None):
            raise DomainError(outdated[0].words)
        return answer_pdf(request, printed, name=name, record=record, back=back)
    return go_to(request, back)


def _board(request: HttpRequest, meeting: Meeting, form: DistributeForm) -> dict[str, Any]:
    papers = list(
        meeting.papers.filter(is_removed=False)
        .select_related("item", "paper__proposal", "file")
        .prefetch_related("attachments__file", "attachments__same_as__paper", "attachments__same_as__file")
    )
    bare = meeting.items.filter(is_removed=False).exclude(papers__is_removed=False).select_related("proposal")
    drafts = {row.pk for row in papers if any(unfinished_papers([row]))}
    distributions = list(meeting.distributions.select_related("file", "paper"))
    packet = next((one for one in distributions if one.paper is None), None)
    outdated = outdated_contents(meeting, parts := read(meeting))
    uploads = present_uploads(with_uploads(papers))
    return {
        **meeting_frame(meeting, request.user, SECTION),
        "rows": [
            (row, [one for one in row.attachments.all() if not one.is_removed], row.pk in drafts) for row in papers
        ],
        "bare": with_unnumbered_papers(bare, meeting),
        "may": rules.allowed(request.user, _ACTIONS, meeting),
        "form": form,
        "obstacles": [*outdated, *distribution_obstacles(meeting, parts, papers=papers)],
        "flagged_files": [file for file in flagged(uploads) if may_read(request.user, file.stored)],
        "distributions": distributions,
        "outdated": OUTDATED if packet and (outdated or is_outdated(packet)) else "",
        "members": meeting.attendances.seated().select_related("appointment__member"),
    }


def _find(request: HttpRequest, action: str, pk: int) -> MeetingPaper:
    paper = get_object_or_404(_PAPERS, pk=pk)
    find_meeting(request, action, paper.meeting_id)
    return paper
