"""会議資料のページ: what is laid before the meeting, its numbers, the packet, and what the members got."""

from functools import cached_property, partial
from typing import Any

from django.contrib import messages
from django.db.models import Q
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_GET

from councils.agenda.agenda import read
from councils.meetings.forms.papers import DistributionDayForm, default_sending_day, narrow_to_item
from councils.meetings.services.packet_distribution import record_distribution
from councils.meetings.services.paper_numbers import renumber_papers
from councils.meetings.services.pending_items import add_missing_filing_papers
from councils.meetings.views.steps import (
    MeetingActionView,
    MeetingFormView,
    MeetingPartMixin,
    find_meeting,
)
from councils.models import AgendaItem, Distribution, Meeting, MeetingAttachment, MeetingPaper
from councils.papers import distributing, services
from councils.papers.forms import AddPaperForm, AttachForm, DistributeForm, PaperForm, uploaded
from councils.papers.packet import print_packet as bind_packet
from councils.papers.packet import print_paper
from councils.papers.readiness import outdated_contents
from councils.papers.visibility import require_readable, require_visible
from nerima_core.common.text import parse_pk
from nerima_core.common.views import htmx_redirect
from nerima_core.history.errors import DomainError
from nerima_core.printing.responses import pdf_response
from nerima_core.web.error_handling import errors_to_message
from nerima_core.web.service_views import ActionView
from registry.records.models import Proposal

SECTION = "view_agenda"
_PAPERS = MeetingPaper.objects.filter(is_removed=False).select_related(
    "meeting__body", "meeting__term", "item__consultation", "paper__proposal__department__parent", "file"
)


class NumberFilePapersView(MeetingActionView):
    section = SECTION
    service = add_missing_filing_papers

    def perform(self) -> Any:
        if "in_order" in self.request.POST:
            return renumber_papers(self.object, actor=self.user)
        return super().perform()

    def get_success_message(self, result: Any) -> str:
        if "in_order" in self.request.POST:
            return "資料番号を、次第の順に振り直しました。"
        words = "、".join(paper.label for paper in result)
        return f"案件の資料に付番しました（{words}）。" if result else "未付番の案件の資料はありません。"


class AddMeetingPaperView(MeetingFormView):
    form_class = AddPaperForm
    creates = True
    form_takes = {"meeting": "object"}
    heading = "資料の追加"
    submit_label = "追加"
    section = SECTION

    @cached_property
    def item(self) -> AgendaItem | None:
        """The item from whose row the page was opened."""
        return self.object.items.filter(is_removed=False, pk=parse_pk(self.request.GET.get("item", ""))).first()

    def get_explanation(self) -> str:
        return f"議題「{self.item}」の資料です。" if self.item else ""

    def get_initial(self) -> dict[str, Any]:
        return {"item": self.request.GET.get("item", "")}

    def get_form(self, form_class: Any = None) -> Any:
        form = super().get_form(form_class)
        if self.item:
            narrow_to_item(form, self.item)
        return form

    def perform(self, form: Any) -> Any:
        given = form.arguments()
        if self.item and given.get("content"):
            given["is_ready"] = True  # a PDF has nothing left to write
        return services.add_paper(actor=self.user, **given)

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
    """資料一式の印刷; `?member=`: the copy of one member; `?sides=2`: for double-sided printing."""
    meeting = find_meeting(request, "print_packet", pk)
    number = request.GET.get("member", "")
    rows = meeting.attendances.seated().select_related("appointment__member", "meeting")
    member = get_object_or_404(rows, pk=parse_pk(number)) if number.isdecimal() else None
    is_double_sided = {"1": False, "2": True}.get(request.GET.get("sides", ""))
    printed = partial(bind_packet, meeting, timezone.localdate(), member=member, is_double_sided=is_double_sided)
    on_agenda = Q(agenda_items__meeting=meeting, agenda_items__is_removed=False)
    return _pdf(request, printed, f"packet-{pk}", f"{meeting}の資料一式", meeting, on_agenda)


class DistributePapersView(MeetingFormView):
    """Makes the packet or one paper in the background. With `only_made` its sending is entered later."""

    section = SECTION
    form_class = DistributeForm
    form_takes = {"meeting": "object"}
    heading = "資料の配布"
    explanation = "差替えや机上配布の資料をPDFにして、本日配布したものとして保管します。"
    submit_label = "作成して配布を記録"
    success_message = ""

    @cached_property
    def is_only_made(self) -> bool:
        return "only_made" in self.request.POST

    def perform(self, form: Any) -> Any:
        given = dict(form.cleaned_data)
        if self.request.POST.get("only_made") == "allow_missing":
            given["allow_missing"] = True
        return distributing.start(self.object, **given, owner=self.user, is_sent=not self.is_only_made)

    def form_invalid(self, form: Any) -> HttpResponse:
        if not self.is_only_made:
            return super().form_invalid(form)
        for errors in form.errors.values():
            messages.error(self.request, "".join(errors))
        return htmx_redirect(self.request, self.get_back_url())

    def get_next_url(self, result: Any) -> Any:
        if self.is_only_made or self.request.POST.get("then") == "meeting":
            return self.object
        return reverse("view_job", args=[result.pk])


class RecordDistributionView(MeetingPartMixin, MeetingFormView):
    queryset = Distribution.objects.select_related("file", "meeting", "paper")
    form_class = DistributionDayForm
    service = record_distribution
    heading = "資料の送付の登録"
    submit_label = "送付を登録"
    success_message = "送付を登録しました。"

    def get_initial(self) -> dict[str, Any]:
        return {"distributed_on": self.object.distributed_on or default_sending_day(self.object.meeting, self.today)}

    def post(self, request: HttpRequest, **kwargs: Any) -> HttpResponse:
        if "remove" not in request.POST:
            return super().post(request, **kwargs)
        self.call_service(distributed_on=None)
        messages.success(request, "未送付に戻しました。")
        return htmx_redirect(request, self.get_back_url())

    def page_context(self, form: Any) -> dict[str, Any]:
        return super().page_context(form) | {"may_remove": "未送付に戻す" if self.object.distributed_on else ""}


def _pdf(request: HttpRequest, printed: Any, name: str, record: Any, meeting: Meeting, proposals: Q) -> HttpResponse:
    back = reverse(SECTION, args=[meeting.pk])
    paper = record if isinstance(record, MeetingPaper) else None
    with errors_to_message(request):
        require_readable(meeting, paper, request.user)
        require_visible(Proposal.objects.filter(proposals), request.user)
        if outdated := outdated_contents(meeting, read(meeting), paper):
            raise DomainError(outdated[0].words)
        return pdf_response(request, printed, name=name, record=record, back=back)
    return htmx_redirect(request, back)


def _find(request: HttpRequest, action: str, pk: int) -> MeetingPaper:
    paper = get_object_or_404(_PAPERS, pk=pk)
    find_meeting(request, action, paper.meeting_id)
    return paper
