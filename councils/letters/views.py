"""Views for consultation letters (諮問書) and opinions (答申書)."""

from functools import cached_property

from django.db import transaction
from django.forms import BaseForm
from django.http import HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.views.decorators.http import require_GET

from councils.letters import blockers, forms, letter_texts, queries
from councils.letters.services import drafts, issuance, publication
from councils.letters.steps import letter_steps, meeting_url, next_url
from councils.meetings.views.steps import MeetingFormView, MeetingPartMixin
from councils.models import AgendaItem, CouncilLetter, FollowUpKind, LetterKind, OpinionPublication
from nerima_core.common.publication import pending_note
from nerima_core.common.request_cache import with_request_cache
from nerima_core.common.views import htmx_redirect
from nerima_core.dispatches import kinds
from nerima_core.dispatches.models import SUBMITTED
from nerima_core.dispatches.numbers import NUMBER
from nerima_core.dispatches.services.approvals import ApprovalState
from nerima_core.dispatches.views.mixins import IssueMixin
from nerima_core.files.gate.queries import flagged_files
from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from nerima_core.printing import sheets
from nerima_core.web.error_handling import redirect_if_facts_changed
from nerima_core.web.forms import ReasonForm
from nerima_core.web.service_views import ServiceFormView
from nerima_core.web.sheets import sheet_html, sheet_pdf
from nerima_core.web.word import sheet_word

_LETTERS = CouncilLetter.objects.select_related("consultation__body", "item__meeting__body", "upload", "publication")
_ACTIONS = ["edit_council_letter", "drop_council_letter", "undo_opinion_confirmation", "withhold_opinion"]


@require_GET
@with_request_cache
def view_councilletter(request: SignedInRequest, pk: int) -> HttpResponse:
    letter = rules.find(_LETTERS.with_dispatch(), request.user, "view_councilletter", pk=pk)
    context: dict[str, object] = {
        "letter": letter,
        "meeting": letter.item.meeting,
        "layout": sheets.layout_on(letter.sheet_code, letter.paper_day),
        "fragment": sheet_html(letter.sheet_code, letter),
        "mark": kinds.get(letter.PAPER_KIND).marks([pk]).get(pk, ""),
        "is_online": queries.published().filter(pk=pk).exists(),
        "may": rules.allowed(request.user, _ACTIONS, letter),
        "flagged_files": flagged_files([letter.upload]),
    }
    if rules.may(request.user, issuance.ACTION):
        context["steps"] = letter_steps(letter)
        context["member_names"] = blockers.member_names(letter)
        if queries.with_conditions().filter(pk=pk).exists():
            follow_ups = letter.item.follow_ups.all()
            is_noted = any(row.kind == FollowUpKind.CONDITION for row in follow_ups)
            context |= {"offers_conditions": True, "follow_ups": follow_ups, "is_noted": is_noted}
    return render(request, "councils/letter.html", context)


@require_GET
def print_council_letter(request: SignedInRequest, pk: int) -> HttpResponse:
    letter = rules.find(_LETTERS, request.user, "print_council_letter", pk=pk)
    return _response_if_outdated(request, letter) or sheet_pdf(
        request, letter.sheet_code, letter, f"{letter.sheet_code}-{pk}"
    )


@require_GET
def export_council_letter(request: SignedInRequest, pk: int) -> HttpResponse:
    letter = rules.find(_LETTERS, request.user, "export_council_letter", pk=pk)
    if letter.upload is not None:
        return htmx_redirect(request, "print_council_letter", pk=pk)
    return _response_if_outdated(request, letter) or sheet_word(letter.sheet_code, letter, str(letter))


def _response_if_outdated(request: SignedInRequest, letter: CouncilLetter) -> HttpResponse | None:
    changes = ApprovalState.of(kinds.get(letter.PAPER_KIND), letter).changes
    return redirect_if_facts_changed(request, changes, letter.get_absolute_url())


class DraftConsultationLetterView(MeetingPartMixin, MeetingFormView):
    kind = LetterKind.CONSULTATION
    queryset = AgendaItem.objects.select_related("meeting__body", "consultation")
    form_class = forms.DraftForm
    heading = "諮問書の作成"
    explanation = "「{object}」の件名、諮問番号および担当課が、下書きに入ります。"
    submit_label = "下書き作成"
    success_message = "下書きを作成しました。内容を確認してください。"

    @cached_property
    def warning(self) -> str:
        return blockers.drafting_blocker(self.object, self.kind)

    def form_options(self) -> dict[str, object]:
        return {"kind": self.kind, "organ": letter_texts.proposed_organ(self.object), "day": self.today}

    def get_form(self, form_class: type[BaseForm] | None = None) -> BaseForm:
        # The one-click button on the meeting page uses the organ (実施機関) suggested by the agenda item.
        form: BaseForm = super().get_form(form_class)
        if "as_proposed" in self.request.POST:
            form.fields["organ"].disabled = True
        return form

    def perform(self, form: forms.DraftForm) -> CouncilLetter:
        return drafts.draft_council_letter(
            self.object, kind=self.kind, on=self.today, actor=self.user, **form.arguments()
        )

    def get_next_url(self, result: CouncilLetter) -> str:
        if blockers.needs_ground(result) and result.upload_id is None:
            return reverse("choose_ground", args=[self.object.pk])
        if result.is_opinion and result.upload_id is None and not blockers.unfinished_text(result):
            return next_url(result)
        return reverse("edit_council_letter", args=[result.pk])


class DraftOpinionView(DraftConsultationLetterView):
    kind = LetterKind.OPINION
    heading = "答申書の作成"
    explanation = "「{object}」の諮問事項、結果、条件、付帯意見および審議の経過が、下書きに入ります。"


class LetterFormView(ServiceFormView):
    object: CouncilLetter
    queryset = _LETTERS
    list_page = ("審議会の会議", "meeting_list")


class LetterPreviewView(LetterFormView):
    """A form view for one workflow step that previews the letter and then redirects to the next step."""

    template_name = "councils/letter_step.html"

    def get_back_url(self) -> str:
        return meeting_url(self.object)

    def get_next_url(self, result: object) -> str:
        return next_url(self.object)

    def page_context(self, form: BaseForm) -> dict[str, object]:
        letter = self.object
        return {
            "letter": letter,
            "fragment": sheet_html(letter.sheet_code, letter),
            "flagged_files": flagged_files([letter.upload]),
            "may": rules.allowed(self.user, _ACTIONS, letter),
            "member_names": blockers.member_names(letter),
        }


class EditLetterView(LetterFormView):
    form_class = forms.LetterForm
    form_takes = {"letter": "object"}
    service = drafts.edit_council_letter
    heading = "{object}の編集"

    def get_next_url(self, result: CouncilLetter) -> str:
        if result.stage in SUBMITTED:  # Nothing was changed.
            return self.get_back_url()
        return next_url(result)

    def get_explanation(self) -> str:
        if self.object.confirmed_on:
            return "文面を変更すると、改めて会長の確認が必要です。文書番号、日付および公印のみの変更では、不要です。"
        return ""


class ConfirmOpinionView(LetterPreviewView):
    form_class = forms.ConfirmationForm
    form_takes = {"letter": "object"}
    service = drafts.confirm_opinion
    heading = "会長の確認の記録"
    submit_label = "記録"

    def get_explanation(self) -> str:
        return f"下書きをPDFまたはWordで会長に示し、確認を受けた後に記録します。{forms.day_note(self.object)}"

    def get_initial(self) -> dict[str, str]:
        return {"confirmed_by": letter_texts.chair_of(self.object.consultation.body, self.today)}


class UndoConfirmationView(LetterFormView):
    form_class = ReasonForm
    service = drafts.undo_opinion_confirmation
    heading = "会長の確認の取消し"
    submit_label = "取消し"


class IssueLetterView(IssueMixin, LetterPreviewView):
    paper_kind = CouncilLetter.PAPER_KIND
    template_name = "councils/issue_letter.html"
    form_class = forms.IssueForm
    service = issuance.issue_council_letter
    heading = "{object}の発出"
    submit_label = "発出"
    success_message = "{object}を発出しました。"

    def get_form(self, form_class: type[BaseForm] | None = None) -> BaseForm:
        """Return the form, with the follow-up's deadline only if this step can create the follow-up."""
        form: BaseForm = super().get_form(form_class)
        if not (self.standing.may_issue and issuance.creates_followup(self.object)):
            del form.fields["due_on"]
        return form

    def asks_number(self) -> bool:
        """Return whether the issue form has a field for the document number.

        The number is approved with the letter, so after the approval request (決裁依頼) it is changed on the edit page.
        A number posted from an up-to-date page is still accepted.
        """
        return self.standing.approval not in SUBMITTED or (NUMBER in self.request.POST and self.stale is None)

    @transaction.atomic
    def take(self, form: forms.IssueForm) -> CouncilLetter:
        number = form.cleaned_data.pop(NUMBER, "")
        if NUMBER in form.data and number != self.object.document_number:
            self.object = drafts.edit_council_letter(
                self.object, values={NUMBER: number}, lock=self.object.lock, actor=self.user
            )
            del self.standing
        letter: CouncilLetter = super().take(form)
        return letter


class DropLetterView(LetterFormView):
    form_class = ReasonForm
    service = drafts.drop_council_letter
    heading = "{object}の取りやめ"
    submit_label = "取りやめ"


class PublishOpinionView(LetterPreviewView):
    template_name = "councils/publish_opinion.html"
    service = publication.publish_opinion
    heading = "答申書の公開"
    submit_label = "公開"

    @cached_property
    def warning(self) -> str:
        return blockers.publication_blocker(self.object)

    def get_success_message(self, result: OpinionPublication) -> str:
        return f"答申書を公開しました{pending_note('public_opinion', result.key)}。"


class WithholdOpinionView(LetterFormView):
    form_class = ReasonForm
    service = publication.withhold_opinion
    heading = "答申書を公開しない理由の登録"
    explanation = "公開中の答申書は、公開を停止します。後から公開することもできます。"
    submit_label = "公開しない"
