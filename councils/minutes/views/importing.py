"""The pages for importing minutes (会議要録): upload a file, review how it was parsed, and confirm."""

from dataclasses import replace
from functools import cached_property
from typing import Any

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse

from councils.keeping import MINUTES
from councils.minutes.forms.minutes import MinutesFileForm
from councils.minutes.forms.minutes_review import ReviewForm
from councils.minutes.importing import Plan, plan_of
from councils.minutes.importing.datatypes import Severity
from councils.minutes.importing.line_roles import Answers
from councils.minutes.importing.review import ReviewPage, group_by_question
from councils.minutes.services import importing as services
from nerima_core.common.text import parse_pk
from nerima_core.common.views import htmx_redirect
from nerima_core.files.models import StoredFile
from nerima_core.files.services import content_of
from nerima_core.history.errors import DomainError
from nerima_core.organization import rules
from nerima_core.web.service_views import ServiceFormView

_UNDOS = 10  # The number of changes that can be undone.


class ImportMinutesView(ServiceFormView):
    template_name = "councils/import_minutes.html"
    form_class = MinutesFileForm
    heading = "会議要録の取込み"
    list_page = ("審議会の会議", "meeting_list")
    success_message = ""
    error_fields = {DomainError: "file"}

    def perform(self, form: Any) -> Any:
        upload = form.cleaned_data["file"]
        return services.keep_file(upload.name, upload.read(), actor=self.user)

    def get_next_url(self, result: Any) -> Any:
        return reverse("confirm_minutes_import", args=[result.pk])


class ConfirmMinutesImportView(ServiceFormView):
    """The page for reviewing a minutes import (each line's role, the questions and the values) and running it.

    The import is all or nothing. Answers are kept in the session, so the user can leave to register a term or a member.
    """

    template_name = "councils/confirm_minutes_import.html"
    form_class = ReviewForm
    success_message = "会議要録を「案」として取り込みました。"
    context_object_name = "stored"
    opens_result = True

    def get_object(self) -> Any:
        rules.require_action(self.user, "import_minutes")
        return get_object_or_404(StoredFile.objects.filter(purpose=MINUTES), pk=self.kwargs["pk"])

    @property
    def session_key(self) -> str:
        return f"minutes-import-{self.object.digest}"

    @property
    def steps(self) -> list[dict[str, Any]]:
        """The undo stack from the session: the user's answers after each recent change, latest last."""
        return list(self.request.session.get(self.session_key, [{}]))

    @cached_property
    def plan(self) -> Plan:
        return plan_of(content_of(self.object), Answers.from_json(self.steps[-1]))

    def _asked_line(self, name: str) -> int:
        return parse_pk(self.request.GET.get(name, "")) or 0

    def form_options(self) -> dict[str, Any]:
        answers, original = self.plan.answers, self.plan
        if answers.values:
            original = plan_of(content_of(self.object), replace(answers, values={}, accepted={"all"}))
        return {"plan": self.plan, "original": original, "edited": self._asked_line("edit")}

    def form_valid(self, form: Any) -> HttpResponse:
        """Run the import if the user confirmed without changing anything, or else update the answers and redisplay.

        This ensures that only what the review page has shown is imported.
        """
        answers, steps = form.answers(), self.steps
        how, _, about = form.cleaned_data["then"].partition(":")
        if not how and answers == self.plan.answers:
            return super().form_valid(form)
        if how == "undo":
            self.request.session[self.session_key] = steps[:-1] or steps
        elif how == "reset" or answers != self.plan.answers:
            self.request.session[self.session_key] = [*steps[-_UNDOS:], {} if how == "reset" else answers.as_json()]
        if not how:
            messages.info(self.request, "変更を反映しました。内容を確認してから、取り込んでください。")
        line = parse_pk(about) if how in ("line", "edit") else form.cleaned_data["first"] or form.edited
        if not line:
            return htmx_redirect(self.request, f"{self.request.path}?from={self._shown_from()}")
        return htmx_redirect(
            self.request, f"{self.request.path}?{'edit' if how == 'edit' else 'line'}={line}#line-{line}"
        )

    def _shown_from(self) -> int:
        return self._asked_line("edit") or self._asked_line("line") or self._asked_line("from")

    def perform(self, form: Any) -> Any:
        given = {"add_members": form.cleaned_data["add_members"], "answers": self.plan.answers}
        minutes = services.import_minutes(self.object, actor=self.user, strict=True, **given)
        self.request.session.pop(self.session_key, None)
        return minutes

    def page_context(self, form: Any) -> dict[str, Any]:
        plan = self.plan
        return {
            "plan": plan,
            "sheet": ReviewPage(plan, self._shown_from(), form.data),
            "focus": self._asked_line("line"),
            "questions": group_by_question(plan.questions()),
            "notes": group_by_question([doubt for doubt in plan.doubts if doubt.weight == Severity.NOTE]),
            "refusals": services.obstacles_of(plan, actor=self.user, add_members=True),
            "may_undo": len(self.steps) > 1,
        }
