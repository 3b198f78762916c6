"""Mixins for the views in which each app edits and issues its documents."""

from collections.abc import Mapping
from copy import copy
from datetime import date
from typing import Any
from urllib.parse import urlencode

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property

from nerima_core.common.views import htmx_redirect, return_url
from nerima_core.dispatches import kinds, layout_omissions
from nerima_core.dispatches.approval_bundles import sheets_html
from nerima_core.dispatches.forms import (
    ALREADY_SENT,
    ISSUING,
    PRINT,
    already_sent_fields,
    approval_fields,
    pop_issue_details,
)
from nerima_core.dispatches.kinds import Options
from nerima_core.dispatches.models import SUBMITTED, Approval, Dispatch, Mode, approval_mode
from nerima_core.dispatches.numbers import NUMBER, number_field
from nerima_core.dispatches.previews import DatedPreview, dated_preview
from nerima_core.dispatches.register import with_same_number
from nerima_core.dispatches.services.approvals import ApprovalState, lapse_if_changed, submit_paper
from nerima_core.dispatches.services.issuance import NO_ISSUE_DETAILS
from nerima_core.dispatches.steps import AS_OFFERED, SUBMIT
from nerima_core.dispatches.templatetags.dispatches import as_draft, title_for
from nerima_core.printing import glyphs
from nerima_core.web import page_versions
from nerima_core.web.error_handling import errors_to_message
from nerima_core.web.forms import StepForm
from nerima_core.web.paper_approvals import show_confirmation
from nerima_core.web.service_views import ServiceFormView

_SUBMITTED = "{kind.approver_label}に決裁を依頼しました。決裁されると、お知らせが届きます。"


def request_paper_approval(request: Any, kind: str, row: Any, options: Options | None = None) -> bool:
    """Request approval (決裁依頼) of a draft, and return whether that succeeded.

    The result or the error is added as a message for the next page.
    """
    with errors_to_message(request):
        submit_paper(kind, row, options=options, on=timezone.localdate(), actor=request.user)
        messages.success(request, _SUBMITTED.format(kind=kinds.get(kind)))
        layout_omissions.warn_sender(request, kinds.get(kind), row, options or {})
        return True
    return False


class IssueMixin(ServiceFormView):
    """A mixin that turns a form view, whose service takes `particulars`, into a document's issue page.

    By default the document is dated today and no sending is recorded. With `?issuing=left`, the page records a document
    that was already sent. The template must extend dispatches/issue_form.html, or include the same parts.

    printed_fields  the form fields whose values the document prints; they are submitted and approved with it
    """

    paper_kind: str
    printed_fields: tuple[str, ...] = ()
    particulars = NO_ISSUE_DETAILS
    typed_options: Options | None = None
    omits_day = False  # whether the service's `issued_on` field was removed from the form

    @cached_property
    def standing(self) -> ApprovalState:
        """The approval state of the draft document, as if it were issued with the values entered in `printed_fields`.

        Until the form is valid, the stored values are used instead.
        """
        return ApprovalState.of(kinds.get(self.paper_kind), self.object, self.typed_options)

    @cached_property
    def twin(self) -> Dispatch | None:
        """The Dispatch of a document with this draft's number, or None. Drafts count until approval is requested."""
        standing = self.standing
        is_draft = getattr(self.object, "issued_on", None) is None
        if not is_draft:
            return None
        return with_same_number(standing.kind, self.object, standing.options, with_drafts=standing.may_submit)

    @cached_property
    def issuing(self) -> str:
        """The issue page's mode: `PRINT` (issue and print) or `ALREADY_SENT` (record as already sent).

        It is "" for a kind of document that has no PDF.
        """
        if not self.standing.kind.print_route:
            return ""
        if self.request.method == "POST":
            return ALREADY_SENT if self.request.POST.get(ISSUING) == ALREADY_SENT else PRINT
        return ALREADY_SENT if self.opens_as_left() and self.standing.may_issue else PRINT

    def opens_as_left(self) -> bool:
        return self.request.GET.get(ISSUING) == ALREADY_SENT

    @property
    def prints(self) -> bool:
        return self.issuing == PRINT

    @property
    def has_left(self) -> bool:
        return self.issuing == ALREADY_SENT

    @property
    def title(self) -> str:
        return "送付済みの書類の登録" if self.has_left and self.standing.kind.ways else super().title

    @property
    def is_dated_today(self) -> bool:
        """Whether nothing keeps the document from getting today's date when issued.

        It is False only if the kind is dated at issue but this draft keeps its own date, as an attached PDF does.
        """
        kind = self.standing.kind
        return not kind.is_dated_at_issue or kind.may_change_date(self.object)

    @property
    def issue_label(self) -> str:
        if self.has_left:
            return "送付済みとして登録" if self.standing.kind.ways else self.submit_label
        return f"{self.submit_label}してPDFを作成" if self.prints else self.submit_label

    def get_form(self, form_class: Any = None) -> Any:
        form = self._with_issue_fields(super().get_form(form_class))
        sent = self.request.POST
        if AS_OFFERED in (sent.get(ISSUING), sent.get(SUBMIT)):
            form.data = {name: form.get_initial_for_field(field, name) for name, field in form.fields.items()}
            # a stale tab must not void an approval by changing the number
            if NUMBER in sent and self.standing.approval not in SUBMITTED:
                form.data[NUMBER] = sent[NUMBER]
            if SUBMIT in sent:
                form.data[SUBMIT] = AS_OFFERED
        return form

    def asks_number(self) -> bool:
        return bool(self.standing.kind.blank_number_note)

    def _with_issue_fields(self, form: StepForm) -> StepForm:
        standing = self.standing
        form.initial = {**form.initial, **standing.dispatch.options}
        ways = standing.kind.ways_of(self.object)
        if self.asks_number():
            form.fields = {NUMBER: number_field(standing.kind, self.object, standing.options)} | form.fields
        if self.has_left and ways:
            form.fields = already_sent_fields(ways) | form.fields
            if stored := standing.dispatch.options.get("sent_on"):
                form.initial["sent_on"] = date.fromisoformat(stored)
        if standing.may_record:
            form.fields |= approval_fields(required=False, help_text=self._approval_help())
            self._offer_joint_approval(form)
            is_needed = standing.mode == Mode.RECORDED and not standing.may_go_first
            form.needed = form.needed | {"approved_on", "approver"} if is_needed else form.needed
        if self.issuing:
            form.fields[ISSUING] = forms.CharField(widget=forms.HiddenInput, initial=self.issuing)
        is_published_already = self.has_left and not standing.kind.ways
        if "issued_on" in form.fields and not is_published_already:
            del form.fields["issued_on"]
            self.omits_day = True
        return form

    def _offer_joint_approval(self, form: forms.BaseForm) -> None:
        lead = self.standing.kind.issued_lead(self.object)
        if lead and lead.approval == Approval.RECORDED:
            form.initial = {**form.initial, "approved_on": lead.approved_on, "approver": lead.recorded_approver}
            form.fields["approved_on"].help_text = f"併せて決裁を受けた「{lead}」の記録から入力しています。"

    def _bundle_context(self) -> dict[str, Any]:
        """Return the template context that shows every document whose approval this page requests or records.

        It is empty if there is only one document.
        """
        kind = self.standing.kind
        bundle = kind.to_submit(self.object) if self.standing.is_missing else [self.object]
        if len(bundle) == 1:
            return {}
        return {"bundle": bundle, "fragment": sheets_html([kind.page(paper, {}) for paper in bundle])}

    def _approval_help(self) -> str:
        if self.standing.mode == Mode.IN_APPLICATION:
            return "この実施機関で決裁を受けた場合に入力します。"
        return "決裁の前に発出する場合は、空欄にして後で記録します。" if self.standing.may_go_first else ""

    def prepare(self) -> None:
        """Prepare the view and, on a POST, clear the draft's approval if a change has voided it.

        This happens outside the service, because an error there would roll back the notifications.
        """
        super().prepare()
        standing = ApprovalState.of(kinds.get(self.paper_kind), self.object) if self.request.method == "POST" else None
        if standing and standing.dispatch.approval == Approval.APPROVED and standing.is_void:
            lapse_if_changed(standing.dispatch)

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if request.POST.get(SUBMIT) != AS_OFFERED or NUMBER in request.POST:
            return super().post(request, *args, **kwargs)
        is_asked = request_paper_approval(request, self.paper_kind, self.object, self._printed(self.get_initial()))
        return htmx_redirect(request, (return_url(request) or self.get_back_url()) if is_asked else request.path)

    def validate(self, form: Any) -> bool:
        if not form.is_valid():
            return False
        form.cleaned_data.pop(ISSUING, None)
        self.particulars = pop_issue_details(form.cleaned_data)
        if self.printed_fields:
            self.typed_options = self._printed(form.cleaned_data)
            del self.standing
        return True

    def _printed(self, values: Mapping[str, Any]) -> Options:
        given = {name: values[name] for name in self.printed_fields if name in values}
        return {name: str(one) if isinstance(one, date) else one for name, one in given.items()}

    def take(self, form: Any) -> Any:
        data = self.request.POST
        if SUBMIT in data:
            if "lock" in form.cleaned_data:
                self.object.check_lock(form.cleaned_data["lock"])
            with page_versions.guard(self.request, self.get_shown_rows, self.route):
                submit_paper(self.paper_kind, self.object, options=self.typed_options, on=self.today, actor=self.user)
            return self.object
        if "number_checked" not in data and self._add_number_confirmation(form):
            raise ValidationError({"number_checked": "文書番号を改めるか、同じ番号でよいことを確認してください。"})
        return super().take(form)

    def finish(self, result: Any) -> Any:
        if SUBMIT not in self.request.POST:
            url = super().finish(result)
            return return_url(self.request) or self._sending_url() or url
        messages.success(self.request, _SUBMITTED.format(kind=self.standing.kind))
        layout_omissions.warn_sender(self.request, self.standing.kind, self.object, self.standing.options)
        return return_url(self.request) or self.get_back_url()

    def get_success_message(self, result: Any) -> str:
        if self.particulars.sent_on:
            return "発出し、送付を登録しました。"
        return super().get_success_message(result)

    def _sending_url(self) -> str:
        """Return the URL for printing a newly issued document and recording its sending, or "" if none applies."""
        kind = self.standing.kind
        if not (self.prints and kind.ways):
            return ""
        dispatch = Dispatch.objects.of(kind.code, kind.key_of(self.object))[0]
        return kind.desk_url(dispatch) or reverse("record_sending", args=[dispatch.pk])

    def _add_number_confirmation(self, form: Any) -> bool:
        if self.twin is not None and self.standing.may_issue:
            form.fields["number_checked"] = forms.BooleanField(label="同じ文書番号で発出する")
        return "number_checked" in form.fields

    def call_service(self, **arguments: Any) -> Any:
        if self.omits_day:
            arguments["issued_on"] = self.today
        return super().call_service(particulars=self.particulars, **arguments)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context = super().get_context_data(**kwargs)
        self._add_number_confirmation(context["form"])
        show_confirmation(context["form"], "approved_on")
        context |= {"standing": self.standing, "twin": self.twin}
        if self.prints and self.standing.may_issue and getattr(self.object, "issued_on", None) is None:
            context |= self._dated_context()
        context |= self._bundle_context()
        _ask_about_glyphs_if_missing(context["form"], context.get("fragment") or "")
        return context

    def _dated_context(self) -> dict[str, str]:
        standing = self.standing
        preview = DatedPreview() if standing.changes else dated_preview(standing, self.today)
        path = (self.route or self.request).path
        query = {ISSUING: ALREADY_SENT}
        if url := return_url(self.request):
            query["next"] = url
        context = {"obstacle": preview.obstacle, "left_url": f"{path}?{urlencode(query)}"}
        if preview.page:
            context["fragment"] = as_draft(preview.page)
        return context


def _ask_about_glyphs_if_missing(form: forms.BaseForm, page: str) -> None:
    """Remove the form's `allow_missing` checkbox unless the document has characters that cannot be printed.

    The checkbox also stays if it is ticked or the form has a non-field error, because printing may have found
    characters that the preview does not show.
    """
    if "allow_missing" not in form.fields or form.non_field_errors() or form["allow_missing"].data:
        return
    if not glyphs.blocking(glyphs.missing(page)):
        del form.fields["allow_missing"]


class SubmitMixin(ServiceFormView):
    """A mixin for a draft's edit view, which lets one button save the draft and request its approval.

    The template must include dispatches/_save_buttons.html.
    """

    paper_kind: str

    def take(self, form: Any) -> Any:
        if SUBMIT in self.request.POST and "number_checked" not in self.request.POST:
            self._question_used_number(form)
        return super().take(form)

    def _question_used_number(self, form: Any) -> None:
        """Raise ValidationError and offer a checkbox if another document has the entered number (文書番号).

        Correcting the number later would void the approval.
        """
        draft = copy(self.object)
        draft.number = form.cleaned_data.get("number", "")
        twin = draft.number and with_same_number(kinds.get(self.paper_kind), draft, {}, with_drafts=True)
        if twin:
            checkbox = forms.BooleanField(label="同じ文書番号で決裁を依頼する", required=False)
            form.fields = {"number_checked": checkbox} | form.fields
            form.needed = form.needed | {"number_checked"}
            used = f"同じ文書番号を、他の書類（{title_for(twin, self.user)}）に使用しています。"
            raise ValidationError({"number": f"{used}番号を改めるか、同じ番号でよい場合はチェックを入れてください。"})

    def finish(self, result: Any) -> Any:
        url = super().finish(result)
        if SUBMIT in self.request.POST:
            request_paper_approval(self.request, self.paper_kind, result)
        return url

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(**kwargs) | {"asks_approval": approval_mode() == Mode.IN_APPLICATION}
