"""回答の確認: the department hands its filing on, and the head approves or returns it, on its sheets."""

from collections.abc import Iterator
from copy import copy
from typing import Any

from django.forms import BaseForm
from django.http import HttpResponse

from common.municipality import localize
from file_register.interview import forms
from file_register.interview.cell_forms import CellEditor, ReturnForm
from file_register.interview.cells import AnswerSheet, sheets_of
from file_register.interview.comment_services import SEE_COMMENTS, return_filing
from file_register.interview.facts import Version, files_of
from file_register.interview.services import may_change
from file_register.interview.steps import (
    ACTIVITY,
    is_new,
    kind_of,
    lacks_keeping,
    url_for,
)
from file_register.models import PersonalFileVersion
from organization import modules, rules
from organization.http import SignedInRequest
from organization.paper_approvals import PaperApprovalMissing, works_alone
from registry.forms import FilingRegistrationForm
from registry.misfits.relations import foreseen
from registry.models import HANDED_ON, ActivityVersion
from registry.procedure import filings
from registry.procedure.views import FilingView, handed_on_message, registered_message
from web.forms import StepForm
from web.paper_approvals import PaperApprovalForm


def _fits_in_cell(editor: CellEditor) -> bool:
    """One text does. Choices get the question's own page."""
    fields = [field for block in editor.blocks for field in block.all_fields]
    return len(fields) == 1 and fields[0].widget_type in ("text", "textarea")


def _doubts(parts: list[Version]) -> Iterator[str]:
    lead, *files = parts
    if lacks_keeping(lead) and not files:
        yield "保有の方法が未確認です。このままでは、業務登録票に「個人情報ファイル 無」と記載されます。"
    if isinstance(lead, ActivityVersion) and lead.is_searchable and is_new(lead) and not files_of([lead.activity_id]):
        yield "探せる形で保有する業務ですが、ファイルがありません。業務登録票に「個人情報ファイル 無」と記載されます。"
    if isinstance(lead, PersonalFileVersion) and modules.is_on("activities") and not lead.activities:
        yield "ファイルを利用する業務が選択されていません。業務登録票には、このファイルが反映されません。"


class HandOnView(FilingView):
    """The only officer hands nothing on: they name the 決裁 on paper, register and publish here."""

    request: SignedInRequest
    object: Version
    kind = ACTIVITY
    template_name = "file_register/check_answers.html"
    service: Any = filings.hand_on

    def get_object(self) -> Version:
        version: Version = self.find(self.kind.model.objects.select_related("department__parent"))
        self.is_alone = works_alone(self.user)
        self.is_released = self.request.method == "POST" and forms.MARK not in self.request.POST
        self.completes = self.is_alone and not self.is_released
        self.paper = PaperApprovalForm(self.request) if self.completes else None
        return version

    def get_form_class(self) -> type[BaseForm]:
        return FilingRegistrationForm if self.completes else StepForm

    def form_options(self) -> dict[str, Any]:
        return {"version": self.object} if self.completes else {}

    def form_valid(self, form: BaseForm) -> HttpResponse:
        try:
            return self.form_invalid(form) if self.paper and self.paper.errors else super().form_valid(form)
        except PaperApprovalMissing as missing:
            if not (self.paper and missing.problem):
                raise
            self.paper.ask(missing.problem)
            return self.form_invalid(form)

    def perform(self, form: BaseForm) -> Version:
        if self.completes:  # on a copy: after a refusal the page shows the draft
            return filings.complete(copy(self.object), actor=self.user, **form.cleaned_data)
        return self.call_service()

    def get_success_message(self, result: Version) -> str:
        if self.completes:
            return registered_message(result, "登録しました。")
        return handed_on_message(self.user, result)

    def get_next_url(self, result: Version) -> str:
        if self.completes:
            return filings.landing_url(result)
        return url_for("register", result) if self.is_alone else self.get_back_url()

    def get_back_url(self) -> str:
        return filings.page_of(self.object)

    def get_button(self) -> tuple[str, str]:
        """Its label, and what follows."""
        if self.is_alone:
            return "登録", "紙の決裁を記録し、登録します。"
        charges = self.user.assignments_for(f"approve_{self.kind.code}")
        if filings.goes_to_head(self.user) and not charges:
            return "承認依頼", "課長が承認すると、情報公開課に提出されます。"
        return "提出", "情報公開課へ提出します。登録または差戻しまで、内容は変更できません。"

    def get_shown_sheet(self, sheets: list[AnswerSheet]) -> AnswerSheet:
        """Return the chosen tab's, else the first with an open comment, else that of the URL."""
        chosen = [sheet for sheet in sheets if sheet.tab == self.request.GET.get("sheet")]
        commented = [sheet for sheet in sheets if sheet.open_lines]
        own = [sheet for sheet in sheets if sheet.version == self.object]
        return (chosen or commented or own or sheets)[0]

    def open_editors(self, sheet: AnswerSheet) -> None:
        for line in sheet.open_lines:
            if line.question and line.comment and "items" not in line.question.fields:  # which bring their categories
                form = sheet.kind.form(instance=copy(sheet.version), auto_id=f"id_{line.key}_%s")
                editor = CellEditor(form, sheet.version, line.question, self.user)
                if _fits_in_cell(editor):
                    editor.blocks[0].fields[0].field.widget.attrs["aria-describedby"] = f"said-{line.comment.pk}"
                    line.editor = editor

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context = super().get_context_data(**kwargs)
        versions = self.get_parts()
        lead = versions[0]
        sheets = sheets_of(versions)
        shown = self.get_shown_sheet(sheets)
        editable = [sheet for sheet in sheets if may_change(self.user, sheet.version)]
        if shown in editable:
            self.open_editors(shown)
        label, follows = self.get_button()
        return context | {
            "lead": lead,
            "sheets": sheets,
            "shown": shown,
            "changed": [line for sheet in sheets for line in sheet.changed_lines],
            "may_edit": shown in editable,
            "may_add_file": kind_of(lead) is ACTIVITY and rules.may(self.user, "create_personal_file"),
            "return_reason": "" if lead.return_reason == SEE_COMMENTS else lead.return_reason,
            "commented": [line for sheet in sheets for line in sheet.lines if line.comment],
            "open_lines": [line for sheet in editable for line in sheet.open_lines],
            "missing": [line for sheet in editable for line in sheet.lines if line.is_missing],
            "label": label,
            "follows": localize(follows),
            "doubts": [] if lead.ends_on else list(_doubts(versions)),
            "foreseen": foreseen(versions, self.today),
        }


class ApproveView(HandOnView):
    service = filings.approve

    def get_button(self) -> tuple[str, str]:
        return super().get_button() if self.is_alone else ("承認", "承認すると、情報公開課に提出されます。")

    def page_context(self, form: BaseForm) -> dict[str, Any]:
        return super().page_context(form) | {"return_url": url_for("return", self.object)}


class ReturnView(FilingView):
    """差戻し, with a comment on any cell that the department can change."""

    object: Version
    kind = ACTIVITY
    template_name = "file_register/return_filing.html"
    service = return_filing
    form_class = ReturnForm
    submit_label = "差戻し"
    success_message = "所管課へ差し戻しました。"

    def get_object(self) -> Version:
        version: Version = self.find(self.kind.model.objects.all())
        self.sheets = sheets_of([part for part in filings.parts_of(version) if part.status in HANDED_ON])
        return version

    def form_options(self) -> dict[str, Any]:
        return {"lines": [line for sheet in self.sheets for line in sheet.lines if line.question]}

    def get_back_url(self) -> str:
        return filings.page_of(self.object)
