"""The pages on which an activity and its files are submitted, approved, registered and returned, on their sheets."""

from copy import copy
from functools import cached_property
from typing import Any, cast

from django.forms import BaseForm
from django.http import HttpResponse

from nerima_core.common.municipality import localize
from nerima_core.common.wareki import format_date
from nerima_core.history.approvals import LAST_RETURN, Line, approval_lines, change_reasons, states_at_last_return
from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from nerima_core.organization.paper_approvals import PaperApprovalMissing, works_alone
from nerima_core.web.forms import StepForm
from nerima_core.web.paper_approvals import PaperApprovalForm, PaperApprovalMixin, sent_approval
from registry.activities.consistency.relations import foreseen
from registry.activities.forms import FilingRegistrationForm
from registry.activities.models import ActivityVersion
from registry.activities.number_conflicts import NumberOfferView
from registry.activities.views import ending_context
from registry.activity_filing.cells import AnswerLine, AnswerSheet, placed_comments, question_url
from registry.activity_filing.comment_services import comment_on_cell
from registry.activity_filing.facts import Version
from registry.activity_filing.findings import findings_of
from registry.activity_filing.legacy_buffers import unsaved_text
from registry.activity_filing.questions import ACTIVITY, kind_of, tab_of
from registry.activity_filing.services import may_change
from registry.file_register import duties
from registry.file_register.models import PersonalFileVersion
from registry.filing.procedure import transitions
from registry.filing.procedure.owner_check import OwnerChanged, require_same_owner
from registry.filing.procedure.views import handed_on_message, links_to, registered_message
from registry.filing.sheets.comment_base import SEE_COMMENTS
from registry.filing.sheets.filing_page import Filing
from registry.filing.sheets.legacy_buffers import UnsavedText
from registry.filing.sheets.lines import PlacedComment, SheetLine
from registry.filing.states import HANDED_ON
from registry.filing.timeline import timeline_of
from registry.filing.views.filing import FilingView, HandOnView
from registry.filing.views.review import ReviewView


class EntryFilingView(NumberOfferView, FilingView):
    """Base view for a step in the filing of an activity with its accompanying files, or of a file alone."""

    object: Version
    kind = ACTIVITY
    template_name = "file_register/filing.html"

    def get_object(self) -> Version:
        identity = transitions.REGISTERS[self.kind.model].identity
        rows = self.kind.model.objects.select_related("department__parent", "replaces", identity)
        version: Version = self.find(rows)
        return version

    @cached_property
    def parts(self) -> list[Version]:
        return transitions.parts_of(self.object)

    def get_versions(self) -> list[Version]:
        return self.parts

    def get_shown_rows(self) -> list[Any]:
        return [*self.parts, *(getattr(part, transitions.register_of(part).identity) for part in self.parts)]

    def get_submission(self) -> list[Line]:
        lead = self.parts[0]
        submit, approve, send_back = (transitions.action(lead, step) for step in ("submit", "approve", "send_back"))
        lines = [*change_reasons([part for part in self.parts if part.replaces_id])]
        day = None if lead.replaces_id else timeline_of(lead).wanted_day(lead)
        if day and day > self.today:
            lines.append(("効力発生の希望日", format_date(day)))
        return lines + approval_lines(lead, hands_on=[submit], approves=approve, returns=[send_back])

    def get_filing(self, tab: str) -> Filing:
        """Return the sheets, comments and warnings of the activity or files being filed, with `tab` selected.

        A file that was drafted later may not have reached its activity's review stage yet, and cannot be commented on
        then.
        """
        parts = self.parts
        is_review = self.object.status in HANDED_ON
        submission = self.get_submission()
        was_returned = is_review and LAST_RETURN in dict(submission)
        returned = (
            states_at_last_return(parts, [transitions.action(part, "send_back") for part in parts])
            if was_returned
            else {}
        )
        sheets = []
        comments: list[PlacedComment] = []
        for part in parts:
            editor = self.user if not is_review and may_change(self.user, part) else None
            sheet = AnswerSheet(part, has_files=len(parts) > 1, returned=returned.get(part), editor=editor)
            sheet.may_comment = is_review and part.status == self.object.status
            comments += placed_comments(part, with_fresh=sheet.may_comment)
            sheets.append(sheet)
        return Filing(
            sheets,
            comments=comments,
            findings=list(findings_of(parts, comments)),
            submission=submission,
            tab=tab,
            default=tab_of(self.object),
        )

    def page_context(self, form: BaseForm) -> dict[str, Any]:
        parts = self.parts
        lead = parts[0]
        held = [part for part in parts if isinstance(part, PersonalFileVersion) and not part.ends_on]
        files = [duties.as_filed(file, self.today) for file in held]
        return super().page_context(form) | {
            "lead": lead,
            "parts": parts,
            "decisions": [(file, duties.judged(file, day=self.today)[0]) for file in files],
            "foreseen": foreseen(parts, self.today),
            "ending": links_to(transitions.records_ending_with(lead)),
        }


class SubmitView(EntryFilingView, HandOnView):
    """The page on which a filing is checked and submitted.

    An officer who works alone instead records the paper approval (決裁), registers and publishes here.
    """

    request: SignedInRequest
    service: Any = transitions.hand_on
    open_comments_message = "未対応のコメントがあります。修正するか、修正しない理由を回答してください。"

    def get_object(self) -> Version:
        version = super().get_object()
        self.is_alone = works_alone(self.user)
        self.paper = PaperApprovalForm(self.request) if self.is_alone else None
        return version

    def get_form_class(self) -> type[BaseForm]:
        return FilingRegistrationForm if self.is_alone else StepForm

    def form_options(self) -> dict[str, Any]:
        return {"version": self.object} if self.is_alone else {}

    def form_valid(self, form: BaseForm) -> HttpResponse:
        try:
            return self.form_invalid(form) if self.paper and self.paper.errors else super().form_valid(form)
        except PaperApprovalMissing as missing:
            if not (self.paper and missing.problem):
                raise
            self.paper.ask(missing.problem)
            return self.form_invalid(form)

    def hand_on(self, form: BaseForm) -> Version:
        if self.is_alone:  # pass a copy, so that the page still shows the draft after an error
            on_paper = sent_approval(self.request)
            return transitions.complete(copy(self.object), actor=self.user, on_paper=on_paper, **form.cleaned_data)
        return self.call_service()

    def get_success_message(self, result: Version) -> str:
        if self.is_alone:
            return registered_message(result, "登録しました。")
        return handed_on_message(self.user, result)

    def get_next_url(self, result: Version) -> str:
        if self.is_alone:
            return transitions.landing_url(result)
        return self.get_back_url()

    def get_button(self) -> tuple[str, str]:
        """Return the submit button's label, and the sentence that explains what pressing it does."""
        if self.is_alone:
            return "登録", "紙の決裁を記録し、登録します。"
        charges = self.user.assignments_for(f"approve_{self.kind.code}")
        if transitions.goes_to_head(self.user) and not charges:
            return "承認依頼", "課長が承認すると、情報公開課に提出されます。"
        return "提出", "承認の手続を経ずに、情報公開課へ提出します。登録または差戻しまで、内容は変更できません。"

    @property
    def editable_sheets(self) -> list[AnswerSheet]:
        return [sheet for sheet in cast(list[AnswerSheet], self.filing.sheets) if sheet.may_edit]

    def get_return_reason(self) -> str:
        reason = self.parts[0].return_reason
        return "" if reason == SEE_COMMENTS else reason

    def get_unsaved_text(self) -> UnsavedText | None:
        return unsaved_text(self.user, [sheet.version for sheet in self.editable_sheets])

    def page_context(self, form: BaseForm) -> dict[str, Any]:
        label, follows = self.get_button()
        return super().page_context(form) | {
            "heading": label,
            "follows": localize(follows),
            "may_add_file": kind_of(self.parts[0]) is ACTIVITY and rules.may(self.user, "create_personal_file"),
            "missing": [question_url(sheet.version, key) for sheet in self.editable_sheets for key in sheet.missing],
        }


class FilingReviewView(EntryFilingView, ReviewView):
    step: str

    @cached_property
    def step_route(self) -> str:  # type: ignore[override]
        return f"{self.step}_{self.kind.code}"

    @cached_property
    def review_route(self) -> str:  # type: ignore[override]
        return f"review_{self.kind.code}"

    def save_comment(self, line: SheetLine, own: PlacedComment | None, text: str) -> None:
        comment_on_cell(cast(AnswerLine, line), text=text, actor=self.user)

    def send_back(self, reason: str) -> None:
        transitions.send_back(self.object, reason=reason, actor=self.user)


class ApproveView(SubmitView, FilingReviewView):
    step = "approve"
    service = transitions.approve

    def get_button(self) -> tuple[str, str]:
        return super().get_button() if self.is_alone else ("承認", "承認すると、情報公開課に提出されます。")


class RegisterView(PaperApprovalMixin, FilingReviewView):
    step = "register"
    service = transitions.register
    form_class = FilingRegistrationForm
    form_takes = {"version": "object", "parts": "parts"}
    submit_label = "登録"

    def get_success_message(self, result: Version) -> str:
        return registered_message(result, "廃止を登録しました。" if self.parts[0].ends_on else "登録しました。")

    def get_next_url(self, result: Version) -> str:
        return transitions.landing_url(result)

    def page_context(self, form: BaseForm) -> dict[str, Any]:
        context = super().page_context(form)
        lead = self.parts[0]
        if lead.ends_on:
            context["heading"] = "廃止を登録"
        if isinstance(self.object, ActivityVersion) and self.object.ends_on:
            context |= ending_context(self.user, self.object, self.object.ends_on, self.today)
        try:
            require_same_owner(lead, lead.department)
        except OwnerChanged as refusal:
            context["outdated"] = str(refusal)
        return context
