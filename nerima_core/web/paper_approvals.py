"""The page that asks the only officer for a 決裁 on paper, and then repeats the request with all that was typed."""

from typing import Any

from django import forms
from django.http import HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.utils.deprecation import MiddlewareMixin

from nerima_core.common.formfields import WholeDateField
from nerima_core.common.forms import WardForm
from nerima_core.common.municipality import localize
from nerima_core.history import page_tokens
from nerima_core.organization.http import SignedInRequest
from nerima_core.organization.paper_approvals import UNCONFIRMED, PaperApproval, PaperApprovalMissing
from nerima_core.organization.permissions import RULES
from nerima_core.printing.prose.filling import letters
from nerima_core.web.forms import ECHO


def confirmation_field() -> forms.BooleanField:
    """`is_day_confirmed`, which follows the field of a 決裁日. It is hidden until `show_confirmation`."""
    return forms.BooleanField(label="決裁日に誤りがないことを確認した", required=False, widget=forms.HiddenInput)


def show_confirmation(form: forms.BaseForm, day_field: str) -> None:
    """Before rendering: once the day was asked about, and for as long as the answer is ticked."""
    if "is_day_confirmed" in form.fields and (form.has_error(day_field, UNCONFIRMED) or form["is_day_confirmed"].data):
        form.fields["is_day_confirmed"].widget = forms.CheckboxInput()


class PaperApprovalForm(WardForm):
    paper_approved_on = WholeDateField(label="決裁日", widget=forms.TextInput(attrs=ECHO))
    is_day_confirmed = confirmation_field()
    paper_approver = forms.CharField(label="決裁者", max_length=100, help_text="職名を入力します。")

    def __init__(self, request: SignedInRequest) -> None:
        super().__init__(request.POST if "paper_approver" in request.POST else None)
        self.user = request.user
        show_confirmation(self, "paper_approved_on")

    def ask(self, question: str) -> None:
        """Show what the service asks about the day."""
        self.add_error("paper_approved_on", forms.ValidationError(question, UNCONFIRMED))
        show_confirmation(self, "paper_approved_on")

    def clean(self) -> None:
        given = self.cleaned_data
        if given.get("paper_approved_on", today := timezone.localdate()) > today:
            self.add_error("paper_approved_on", "決裁日は、本日までの日にしてください。決裁の後に登録します。")
        if "paper_approver" in given and letters(given["paper_approver"]) in ("", letters(self.user.name)):
            self.add_error("paper_approver", "決裁者には、自分以外の、決裁した人の職名を入力してください。")


class PaperApprovalMiddleware(MiddlewareMixin):
    def process_view(self, request: SignedInRequest, *view: Any) -> None:
        """Hand what was answered to the service, with its actor."""
        is_answer = request.method == "POST" and "paper_approver" in request.POST and request.user.is_authenticated
        if is_answer and (form := PaperApprovalForm(request)).is_valid():
            day, is_confirmed, approver = form.cleaned_data.values()
            request.user.paper_approval = PaperApproval(day, approver, is_confirmed)

    def process_exception(self, request: SignedInRequest, exception: Exception) -> HttpResponse | None:
        """The service's transaction has been rolled back."""
        if not isinstance(exception, PaperApprovalMissing):
            return None
        form = PaperApprovalForm(request)
        if exception.problem and form.is_bound:
            form.ask(exception.problem)
        own = {"csrfmiddlewaretoken", page_tokens.FIELD, *form.fields}
        fields = [(name, one) for name, values in request.POST.lists() for one in values if name not in own]
        context = {"form": form, "fields": fields, "step": localize(RULES[exception.action].label)}
        return render(request, "web/paper_approval.html", context, status=422)
