"""Shared by the views of one incident document: its lookup, and a base view for editing it beside a preview."""

from functools import cached_property
from typing import Any, cast

from django.forms import BaseForm
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.urls import reverse

from incidents.cases.views.answering import LIST_PAGE, find_incident
from incidents.models import Statement
from incidents.statements.checks import missing_parts
from incidents.statements.draft_warnings import cautions_of
from incidents.statements.joint_releases import readable_statements
from incidents.statements.paper_kind import STATEMENTS
from incidents.statements.sending_marks import was_already_sent
from nerima_core.dispatches.numbers import show_last_number
from nerima_core.dispatches.services.approvals import ApprovalState
from nerima_core.dispatches.steps import SUBMIT
from nerima_core.history.casekeys import CaseKeyErased
from nerima_core.organization.models import User
from nerima_core.web.service_views import ServiceFormView, ServiceView

_PAST_DAY = (
    "過去の日付にはできません。既に送付した書類は、日付を戻して保存し、"
    "事故のページの「既に報告した」または「既に送付した書類を登録」で、送付した日を入力してください。"
)


def find_statement(request: HttpRequest, action: str, pk: int, number: int) -> Statement:
    incident = find_incident(request, action, pk)
    papers = readable_statements(incident, cast(User, request.user))
    rows = papers.with_dispatch().select_related("file", "key").prefetch_related("sections")
    statement: Statement = get_object_or_404(rows, pk=number)
    if statement.is_destroyed:  # type: ignore[attr-defined]  # an annotation
        raise CaseKeyErased
    if statement.incident_id == incident.pk:
        statement.incident = incident
    return statement


class StatementView(ServiceView):
    """A base view for the incident document named in the URL. Permission is checked against its incident."""

    list_page = LIST_PAGE

    def get_object(self) -> Statement:
        return find_statement(self.request, self.url_name, **self.kwargs)

    @cached_property
    def paper_cautions(self) -> list[str]:
        return cautions_of(self.object)


class DraftEditor[Form: BaseForm](StatementView, ServiceFormView):
    """A base view for editing a draft beside its preview.

    A POST with `preview` saves nothing. The template extends incidents/draft_editor.html.
    """

    def preview(self, form: Form) -> str:
        """Return the document's HTML rendered with the form's current input, which may be invalid."""
        raise NotImplementedError

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if "preview" not in request.POST:
            return super().post(request, *args, **kwargs)
        context = self.get_context_data()
        context["form"].errors.clear()  # a preview tolerates incomplete input
        return render(request, self.template_name, context)

    def get_form(self, form_class: type[BaseForm] | None = None) -> Form:
        form: Form = super().get_form(form_class)
        show_last_number(form, "number", STATEMENTS, self.object)
        return form

    def reject_past_date(self, form: Form) -> None:
        """Add a form error if the document's date was changed to a past day.

        Issuing would silently replace such a date with the day of issue.
        """
        day = form.is_valid() and form.cleaned_data.get("paper_day")
        if day and day < self.today and day != self.object.paper_day:
            form.add_error("paper_day", _PAST_DAY)

    @cached_property
    def standing(self) -> ApprovalState | None:
        return ApprovalState.of(STATEMENTS, self.object) if self.object.pk else None

    @property
    def has_left(self) -> bool:
        return self.standing is not None and was_already_sent(self.object, self.standing.dispatch)

    def page_context(self, form: Form) -> dict[str, Any]:
        form.is_valid()
        return {"statement": self.object, "fragment": self.preview(form), "standing": self.standing}

    def url_after_writing(self, draft: Statement) -> str:
        """Return the URL to redirect to after saving the draft of an incident's document.

        While parts are missing, this is the form that completes them. Otherwise it is the page that issues the
        document, or the incident's page if approval was requested.
        """
        missing = missing_parts(draft)
        if SUBMIT in self.request.POST and not missing:
            return str(draft.incident.get_absolute_url())
        return reverse("complete_statement" if missing else "issue_statement", args=[draft.incident_id, draft.pk])
