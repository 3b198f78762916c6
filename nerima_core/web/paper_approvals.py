"""The page on which a sole officer records an approval (決裁) obtained on paper, and resubmits the original form."""

from typing import cast

from django import forms
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone

from nerima_core.common.formfields import WholeDateField
from nerima_core.common.forms import ProjectForm
from nerima_core.common.municipality import localize
from nerima_core.history import page_tokens
from nerima_core.organization.models import User
from nerima_core.organization.paper_approvals import UNCONFIRMED, PaperApproval, PaperApprovalMissing
from nerima_core.organization.permissions import RULES
from nerima_core.printing.prose.placeholders import alphanumerics
from nerima_core.web.forms import ECHO
from nerima_core.web.service_views import ServiceStep


def confirmation_field() -> forms.BooleanField:
    """Return the `is_day_confirmed` checkbox that follows an approval date (決裁日), hidden until
    `show_confirmation`.
    """
    return forms.BooleanField(label="決裁日に誤りがないことを確認した", required=False, widget=forms.HiddenInput)


def show_confirmation(form: forms.BaseForm, day_field: str) -> None:
    """Unhide the checkbox that confirms the approval date, if the date was questioned or the checkbox is ticked.

    Call this before rendering the form.
    """
    if "is_day_confirmed" in form.fields and (form.has_error(day_field, UNCONFIRMED) or form["is_day_confirmed"].data):
        form.fields["is_day_confirmed"].widget = forms.CheckboxInput()


class PaperApprovalForm(ProjectForm):
    paper_approved_on = WholeDateField(label="決裁日", widget=forms.TextInput(attrs=ECHO))
    is_day_confirmed = confirmation_field()
    paper_approver = forms.CharField(label="決裁者", max_length=100, help_text="職名を入力します。")

    def __init__(self, request: HttpRequest) -> None:
        super().__init__(request.POST if "paper_approver" in request.POST else None)
        self.user = cast(User, request.user)
        show_confirmation(self, "paper_approved_on")

    def ask(self, question: str) -> None:
        """Show the service's question about the approval date as a field error, with a checkbox to confirm the date."""
        self.add_error("paper_approved_on", forms.ValidationError(question, UNCONFIRMED))
        show_confirmation(self, "paper_approved_on")

    def clean(self) -> None:
        given = self.cleaned_data
        if given.get("paper_approved_on", today := timezone.localdate()) > today:
            self.add_error("paper_approved_on", "決裁日は、本日までの日にしてください。決裁の後に登録します。")
        if "paper_approver" in given and alphanumerics(given["paper_approver"]) in ("", alphanumerics(self.user.name)):
            self.add_error("paper_approver", "決裁者には、自分以外の、決裁した人の職名を入力してください。")


def sent_approval(request: HttpRequest) -> PaperApproval | None:
    """Return the on-paper approval submitted with the request, or None if it is missing or invalid."""
    form = PaperApprovalForm(request)
    if not form.is_valid():
        return None
    given = form.cleaned_data
    return PaperApproval(given["paper_approved_on"], given["paper_approver"], given["is_day_confirmed"])


class PaperApprovalMixin(ServiceStep):
    """A mixin that passes the POSTed details of an approval (決裁) obtained on paper to the service, as `on_paper`."""

    def call_service(self, **arguments: object) -> object:
        return super().call_service(on_paper=sent_approval(self.request), **arguments)


def ask_for_approval(request: HttpRequest, missing: PaperApprovalMissing) -> HttpResponse:
    """Render the page (422) that prompts for an on-paper approval and carries the original POST data along.

    The service's transaction has been rolled back by then.
    """
    form = PaperApprovalForm(request)
    if missing.problem and form.is_bound:
        form.ask(missing.problem)
    own = {"csrfmiddlewaretoken", page_tokens.FIELD, *form.fields}
    fields = [(name, value) for name, values in request.POST.lists() for value in values if name not in own]
    context = {"form": form, "fields": fields, "step": localize(RULES[missing.action].label)}
    return render(request, "web/paper_approval.html", context, status=422)
