"""次第: the buttons and forms with which a meeting's agenda is put together."""

from functools import partial
from typing import Any

from django.contrib import messages
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_POST

from councils.agenda import agenda
from councils.agenda.changes import agenda_changes
from councils.agenda.forms import (
    AddItemForm,
    ArrangeForm,
    BlockForm,
    BringForm,
    CorrectNumberForm,
    EditItemForm,
    HeadingForm,
    NumberForm,
    RemoveForm,
)
from councils.agenda.matters import pending_matters_for
from councils.agenda.services import agenda as services
from councils.agenda.services.matters import bring_matter
from councils.agenda.sheets import CODE, printed_values
from councils.letters.letter_texts import issued_consultation_letter
from councils.meetings.services.pending_items import add_waiting_matters
from councils.meetings.views.excerpts import excerpt_pdf
from councils.meetings.views.preparation import preparation_page
from councils.meetings.views.steps import (
    MeetingActionView,
    MeetingFormView,
    MeetingPartMixin,
    StepView,
    find_meeting,
)
from councils.minutes import confidentiality
from councils.models import AgendaBlock, AgendaItem, Consultation, MeetingStatus
from councils.papers.enclosures import attach_incident_report
from councils.strike_outs import CONSULTATION
from nerima_core.common.views import htmx_redirect
from nerima_core.organization.http import SignedInRequest
from nerima_core.printing import output, sheets
from nerima_core.printing.responses import pdf_response
from nerima_core.web.error_handling import errors_to_message, redirect_if_facts_changed
from nerima_core.web.side_effects import side_effects_as_message
from nerima_core.web.strike_outs import StrikeOutView


def arrange_agenda(request: SignedInRequest, pk: int) -> HttpResponse:
    """次第の編成; when somebody else was faster, both orders are shown and the chosen one can still be taken."""
    meeting = find_meeting(request, "arrange_agenda", pk)
    form = ArrangeForm(request.POST)
    try:
        chosen = form.chosen() if form.is_valid() else None
    except ValueError:
        chosen = None
    if chosen is None:
        messages.error(request, "並べ替えを読み取れません。もう一度選択してください。")
        return htmx_redirect(request, "view_agenda", pk=pk)
    with errors_to_message(request):
        try:
            services.arrange_agenda(
                meeting, order=chosen, agenda_lock=form.cleaned_data["agenda_lock"], actor=request.user
            )
        except services.StaleAgenda as refusal:
            return preparation_page(request, refusal.current, stale=refusal, chosen=chosen)
        messages.success(request, "次第を並べ替えました。諮問番号と資料番号は変わりません。")
    # The keyboard goes on where it was: the next press moves the same item again.
    moved = request.POST.get("item-up") or request.POST.get("item-down") or ""
    return htmx_redirect(request, f"{reverse('view_agenda', args=[pk])}{f'#item-{moved}' if moved else ''}")


class AgendaFormView(MeetingFormView):
    section = "view_agenda"


class AddAgendaBlockView(AgendaFormView):
    form_class = BlockForm
    service = services.add_block
    heading = "区分の追加"
    submit_label = "追加"


class EditAgendaBlockView(MeetingPartMixin, AgendaFormView):
    """区分の見出し, and its removal while it is empty."""

    queryset = AgendaBlock.objects.filter(is_removed=False)
    form_class = HeadingForm
    service = services.edit_block
    heading = "区分の見出し"

    def post(self, request: HttpRequest, **kwargs: Any) -> HttpResponse:
        if "remove" not in request.POST:
            return super().post(request, **kwargs)
        with errors_to_message(request):
            services.remove_block(self.object, actor=self.user)
        return htmx_redirect(request, self.get_back_url())

    def get_initial(self) -> dict[str, Any]:
        return {"heading": self.object.heading}

    def page_context(self, form: Any) -> dict[str, Any]:
        is_empty = not self.object.items.filter(is_removed=False).exists()
        return super().page_context(form) | {"may_remove": "この区分を削除" if is_empty else ""}


class AddAgendaItemView(AgendaFormView):
    """What is no file."""

    form_class = AddItemForm
    creates = True
    heading = "議題の追加"
    submit_label = "追加"

    def form_options(self) -> dict[str, Any]:
        return {"meeting": self.object, "parts": agenda.read(self.object)}

    def perform(self, form: Any) -> Any:
        given = form.arguments()
        with transaction.atomic():
            if isinstance(given["block"], str):
                given["block"] = services.add_block(self.object, kind=given["block"], actor=self.user)
            item = services.add_item(actor=self.user, **given)
            attach_incident_report(item, actor=self.user)
            if item.lacks_number and "numbered" in self.request.GET:
                services.give_number(item, actor=self.user)
            return item


class BringMatterView(StepView):
    """From a task, with `?matter=`."""

    form_class, template_name = BringForm, "councils/bring_matter.html"
    heading = submit_label = "次第に追加"
    list_page = ("審議会の会議", "meeting_list")
    success_message = "「{result}」を、{result.meeting}の次第に追加しました。"

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        """Where one meeting alone can take the matter, its page offers it."""
        key = request.GET.get("matter")
        meetings = list(self.get_form().fields["meeting"].queryset)
        if len(meetings) == 1 and any(matter.key == key for matter in pending_matters_for(meetings[0], self.today)):
            return htmx_redirect(request, reverse("view_agenda", args=[meetings[0].pk], query={"chosen": key}))
        return super().get(request, *args, **kwargs)

    def get_initial(self) -> dict[str, Any]:
        return {"matter": self.request.GET.get("matter")}

    def page_context(self, form: Any) -> dict[str, Any]:
        return {"has_meetings": form.fields["meeting"].queryset.exists()}

    def perform(self, form: Any) -> Any:
        return bring_matter(actor=self.user, **form.cleaned_data)

    def get_next_url(self, result: Any) -> Any:
        return reverse("view_agenda", args=[result.meeting_id])


@require_POST
def put_on_agenda(request: SignedInRequest, pk: int) -> HttpResponse:
    """案件の付議: a button names one waiting matter, or all that the page showed."""
    meeting = find_meeting(request, "put_on_agenda", pk)
    keys = set(request.POST.get("waiting", "").split())
    if not keys:
        raise Http404
    with errors_to_message(request), side_effects_as_message(request):
        added = add_waiting_matters(meeting, keys=keys, on=timezone.localdate(), actor=request.user)
        if len(added) == 1:
            messages.success(request, f"「{added[0].title}」を次第に追加しました。")
        elif added:
            messages.success(request, f"{len(added)}件を次第に追加しました。")
        if len(added) < len(keys):
            messages.info(request, f"{len(keys) - len(added)}件は、既に次第にあるか、付議待ちではなくなっています。")
    return htmx_redirect(request, "view_agenda", pk=meeting.pk)


class RefreshAgendaView(MeetingActionView):
    section = "view_agenda"
    service = services.refresh_agenda
    success_message = "次第に最新の内容を反映しました。"


class ItemFormView(MeetingPartMixin, AgendaFormView):
    queryset = AgendaItem.objects.filter(is_removed=False).select_related("meeting__body", "block", "consultation")

    def get_explanation(self) -> str:
        return f"{self.object.consultation or ''} {self.object.title}".strip()


class EditAgendaItemView(ItemFormView):
    form_class = EditItemForm
    service = services.edit_agenda_item
    form_takes = {"item": "object"}
    heading = "議題の編集"


class RemoveAgendaItemView(ItemFormView):
    form_class = RemoveForm
    service = services.remove_agenda_item
    heading = "議題の削除"
    submit_label = "次第から削除"

    def get_explanation(self) -> str:
        subject = super().get_explanation()
        if self.object.consultation_id is None or issued_consultation_letter(self.object.consultation_id) is None:
            return subject
        return (
            f"「{subject}」は、諮問書を発出済みです。取下げや先送りを会議の記録に残すときは、削除せず、"
            "開会後に結果を「取下げ」または「継続審議」とします。会議に諮らずに取り下げるときは、削除した後に諮問書を取り消します。"
        )

    def form_options(self) -> dict[str, Any]:
        return {"needs_reason": self.meeting.status != MeetingStatus.PREPARING}


class NumberConsultationView(ItemFormView):
    form_class = NumberForm
    form_takes = {"item": "object"}
    service = services.give_number
    heading = "諮問番号"
    submit_label = "付番"


class CorrectConsultationNumberView(ItemFormView):
    form_class = CorrectNumberForm
    service = services.correct_consultation_number
    heading = "諮問番号の訂正"
    submit_label = "訂正"


class StrikeOutConsultationView(StrikeOutView):
    """From the agenda that has the 諮問 last, and back to it."""

    kind = CONSULTATION
    explanation = "議題は、番号のない状態で次第に残ります。"

    def get_object(self) -> object:
        items = AgendaItem.objects.filter(consultation__in=Consultation.objects.filter(pk=self.kwargs["pk"]))
        item = items.order_by("is_removed", "-pk").first()
        self.list_page = ("次第", reverse("view_agenda", args=[item.meeting_id])) if item else ("会議", "meeting_list")
        return super().get_object()


def print_agenda(request: SignedInRequest, pk: int) -> HttpResponse:
    """次第の印刷; `?public=1`: for observers."""
    meeting = find_meeting(request, "print_agenda", pk)
    hidden = list(confidentiality.hidden_items(request.user).filter(meeting=meeting, is_removed=False))
    changes = agenda_changes(meeting, hidden={item.pk for item in hidden})
    if refusal := redirect_if_facts_changed(request, changes, reverse("view_agenda", args=[pk])):
        return refusal
    if "public" in request.GET:
        hidden = [item for item in meeting.items.all() if item.is_closed]
    if hidden:
        return excerpt_pdf(request, CODE, meeting, printed_values(meeting, hidden))
    return pdf_response(
        request,
        partial(output.print_one, sheets.get(CODE), meeting, timezone.localdate()),
        name=f"agenda-{meeting.pk}",
        record=f"{meeting}　次第",
        back=meeting.get_absolute_url(),
    )
