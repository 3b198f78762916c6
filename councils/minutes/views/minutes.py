"""会議要録のページ: the 要録 of a meeting, from its first words to its publication."""

from typing import Any

from django.db.models import Model
from django.http import HttpRequest, HttpResponse
from django.utils.functional import cached_property
from django.views.decorators.http import require_GET

from councils.meetings.views.steps import MeetingActionView, MeetingFormView, find_meeting
from councils.minutes.absentees import absentees
from councils.minutes.changes import minutes_changes
from councils.minutes.excerpts import excerpt_for
from councils.minutes.forms.minutes import (
    AddUtteranceForm,
    ReturnMinutesForm,
    SettleMinutesForm,
)
from councils.minutes.ordering import ordered_utterances
from councils.minutes.services import minutes as services
from councils.minutes.services import utterances
from councils.minutes.sheets import CODE
from councils.minutes.views.minutes_editor import MINUTES, SECTION, review_requested_message
from councils.models import Minutes, MinutesStatus, Utterance
from nerima_core.common.municipality import localize
from nerima_core.common.text import parse_pk
from nerima_core.common.views import htmx_redirect
from nerima_core.dispatches.views.mixins import request_paper_approval
from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from nerima_core.printing import document_info, output, pdf
from nerima_core.printing.responses import pdf_response
from nerima_core.web.error_handling import redirect_if_facts_changed
from nerima_core.web.service_views import ActionView
from nerima_core.web.sheets import sheet_pdf
from nerima_core.web.word import sheet_word, word_response


@require_GET
def meeting_minutes(request: HttpRequest, pk: int) -> HttpResponse:
    """会議の要録: leads to it, or to the meeting while there is none to read."""
    meeting = find_meeting(request, SECTION, pk)
    minutes = Minutes.objects.filter(meeting=meeting).first()
    if minutes is not None and rules.may_on(request.user, "view_minutes", minutes):
        return htmx_redirect(request, "view_minutes", pk=minutes.pk)
    return htmx_redirect(request, "meeting_results", pk=meeting.pk)


class BeginMinutesView(MeetingActionView):
    section = SECTION
    service = services.begin_minutes
    opens_result = True


@require_GET
def print_minutes(request: SignedInRequest, pk: int) -> HttpResponse:
    """会議要録の印刷."""
    minutes = rules.find(MINUTES, request.user, "print_minutes", pk=pk)
    name = f"minutes-{pk}-内部用" if minutes.is_internal else f"minutes-{pk}"
    excerpt = excerpt_for(minutes, request.user)
    if excerpt is None:
        return _refusal(request, minutes) or sheet_pdf(request, CODE, minutes, name)

    def printed(allow_missing: bool) -> bytes:
        with document_info.using(day=minutes.settled_on):
            return pdf.render(output.checked([excerpt], allow_missing=allow_missing), title=str(minutes))

    return pdf_response(request, printed, name=name, record=minutes, back=minutes.get_absolute_url())


@require_GET
def export_minutes(request: SignedInRequest, pk: int) -> HttpResponse:
    """会議要録の出力（Word）."""
    minutes = rules.find(MINUTES, request.user, "export_minutes", pk=pk)
    name = str(minutes)[:80] + ("（内部用）" if minutes.is_internal else "")
    excerpt = excerpt_for(minutes, request.user)
    if excerpt is None:
        return _refusal(request, minutes) or sheet_word(CODE, minutes, name)
    return word_response(excerpt, name, day=minutes.meeting.held_on)


def _refusal(request: HttpRequest, minutes: Minutes) -> HttpResponse | None:
    """Settled minutes are a record, and always print."""
    return redirect_if_facts_changed(
        request, [] if minutes.settled_on else minutes_changes(minutes), minutes.get_absolute_url()
    )


class MinutesFormView(MeetingFormView):
    section = SECTION
    queryset = MINUTES

    def get_next_url(self, result: Any) -> Any:
        return self.object


class AddUtteranceView(MinutesFormView):
    form_class = AddUtteranceForm
    form_takes = {"minutes": "object"}
    service = utterances.add_utterance
    creates = True
    heading = "発言の追加"
    submit_label = "追加"

    @cached_property
    def after(self) -> Utterance | None:
        """The one that `?after=` names."""
        return self.object.utterances.filter(is_removed=False, pk=parse_pk(self.request.GET.get("after", ""))).first()

    def get_explanation(self) -> str:
        after = self.after
        return f"{after}{after.text[:60]}… の後に追加します。" if after else "末尾に追加します。"

    def get_initial(self) -> dict[str, Any]:
        before = self.after or self.object.utterances.filter(is_removed=False).last()
        return {"item": before.item} if before else {}

    def perform(self, form: Any) -> Any:
        return self.call_service(after=self.after, **form.cleaned_data)

    def get_next_url(self, result: Any) -> Any:
        return f"{self.object.get_absolute_url()}#said-{result.pk}"


class RefreshMinutesView(ActionView):
    queryset = MINUTES
    service = services.refresh_minutes
    success_message = "最新の内容を反映しました。入力した発言は変更していません。確認して確定してください。"


class SendMinutesView(ActionView):
    queryset = MINUTES
    service = services.send_minutes

    def get_success_message(self, result: Any) -> str:
        return review_requested_message(self.user)


class SettleMinutesView(MinutesFormView):
    form_class = SettleMinutesForm
    form_takes = {"minutes": "object"}
    service = services.settle_minutes
    heading = "会議要録の確定"

    def get_shown_rows(self) -> list[Model]:
        """A draft prints from the meeting's record."""
        return [self.object, self.object.meeting]

    @property
    def asks_approval(self) -> bool:
        """Whether the editor's button that led here also asked for 決裁."""
        return self.request.GET.get("then") == "submit"

    @property
    def submit_label(self) -> str:  # type: ignore[override]
        return "確定して公開の決裁依頼" if self.asks_approval else "確定"

    def succeed(self, result: Any) -> HttpResponse:
        response = super().succeed(result)
        if self.asks_approval:
            request_paper_approval(self.request, services.PAPER_KIND, result)
        return response

    def page_context(self, form: Any) -> dict[str, Any]:
        cautions = services.vote_discrepancies(self.object)
        if marks := services.marks_left(self.object):
            cautions.append(f"未確認の箇所があります：{'、'.join(marks)}")
        if absent := absentees(self.object, ordered_utterances(self.object)):
            cautions.append(f"出席者にない発言者があります：{'、'.join(absent)}")
        if count := services.beside_closed(self.object):
            cautions.append(
                f"非公開の議題の後に、議題が未選択の発言が{count}件あります。確定して公開すると、誰でも閲覧できます。"
            )
        if services.lacks_ward_side(self.object):
            cautions.append(localize("区側の出席者が未入力です。記載しない場合は、空欄のまま確定します。"))
        return super().page_context(form) | {"cautions": cautions}


class PublishMinutesView(ActionView):
    queryset = MINUTES
    service = services.publish_minutes
    success_message = "会議要録を公開しました。"


class ReturnMinutesView(MinutesFormView):
    form_class = ReturnMinutesForm
    service = services.return_minutes
    heading = "会議要録の差戻し"
    submit_label = "差戻し"

    def get_explanation(self) -> str:
        if self.object.status != MinutesStatus.PUBLISHED:
            return ""
        return "差し戻すと、公開を直ちに停止します。公開を続けたまま訂正する場合は、「訂正」を使用してください。"
