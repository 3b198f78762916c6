"""Views for self-checks and for the remedies of their unmet (否) items."""

from typing import Any

from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.utils.functional import cached_property
from django.views.decorators.http import require_GET

from nerima_core.history import changes
from nerima_core.organization import rules
from nerima_core.organization.models.departments import with_predecessors
from nerima_core.web.columns import DATE, NUMBER, Column, ColumnKind, state_column
from nerima_core.web.filters import ChipFilter
from nerima_core.web.forms import ReasonForm
from nerima_core.web.linked_counts import SECTION
from nerima_core.web.paper_approvals import PaperApprovalMixin
from nerima_core.web.service_views import ActionView
from oversight.audits.forms.findings import MoveFindingDueForm
from oversight.audits.independence import OwnReport
from oversight.audits.models import FindingStatus
from oversight.audits.models.findings import earlier_reports
from oversight.safeguards.board import evidence
from oversight.safeguards.board.steps import register_facts
from oversight.safeguards.forms.self_checks import AnswerForm, RemedyForm
from oversight.safeguards.models import CheckStatus, SelfCheck, SelfCheckAnswer
from oversight.safeguards.services import self_checks as services
from oversight.safeguards.views.base import STATE, YEAR, EvidenceListView, SafeguardFormView, YearListView

_SHEETS = SelfCheck.objects.select_related("plan", "department__parent")
_UNMET = SelfCheckAnswer.objects.unmet().select_related("sheet__plan", "sheet__department__parent", "proof")


class SelfCheckListView(EvidenceListView):
    title = "自己点検"
    caption = "{view.year_label}の自己点検票。未提出のものから。"
    columns = [
        Column("所管課", "sheet.department.full_name", link="sheet.get_absolute_url", kind=ColumnKind.TEXT),
        Column("提出の状況", "sheet.shown_state.label", "nowrap", kind=ColumnKind.CHOICE),
        Column("承認日", "sheet.submitted_on", DATE, kind=ColumnKind.DATE),
        Column("「否」の数", "unmet", NUMBER, kind=ColumnKind.NUMBER),
        STATE,
    ]

    def get_lines(self) -> list[evidence.Check]:
        return evidence.checks(self.scope)


@require_GET
def view_selfcheck(request: Any, pk: int) -> HttpResponse:
    """Show a self-check's answers, with the unmet (否) ones first.

    Until it is approved, related facts from the registers are shown beside them.
    """
    sheet: Any = rules.find(_SHEETS, request.user, "view_selfcheck", pk=pk)
    answers, is_open = list(sheet.answers.select_related("item")), sheet.plan.self_check and not sheet.plan.closed_on
    asked = [one.item.register for one in answers if sheet.status != CheckStatus.SUBMITTED]
    known = register_facts(sheet, asked, request.user, timezone.localdate()) if asked else {}
    lines = [(place, one, known.get(one.item.register, ())) for place, one in enumerate(answers, start=1)]
    actions = ["answer_self_check", "submit_self_check", "approve_self_check", "return_self_check"]
    context = {
        "sheet": sheet,
        "lines": sorted(lines, key=lambda line: line[1].reply != "unmet"),
        "may": rules.allowed(request.user, actions if is_open else [], sheet),
        "entries": changes.entries([sheet]),
    }
    return render(request, "safeguards/self_check.html", context)


class AnswerView(SafeguardFormView):
    """The page for answering all items of a self-check.

    Its primary button saves the answers and requests approval in one transaction.
    """

    queryset = _SHEETS
    form_class = AnswerForm
    form_takes = {"answers": "answers", "earlier": "adopted"}
    service = services.answer_self_check
    heading = "自己点検の回答"
    template_name = "safeguards/answer.html"

    @cached_property
    def answers(self) -> list[SelfCheckAnswer]:
        return services.answers_of(self.object, self.today)

    @cached_property
    def earlier(self) -> dict[int, SelfCheckAnswer]:
        """Last year's submitted answers, by item id.

        If merged departments both answered an item, an unmet (否) answer wins, and otherwise the later one.
        """
        line = with_predecessors([self.object.department_id], day=self.today)
        sheets = SelfCheck.objects.filter(department__in=line, plan__fiscal_year=self.object.plan.fiscal_year - 1)
        rows = SelfCheckAnswer.objects.filter(sheet__in=sheets.filter(status=CheckStatus.SUBMITTED))
        return {row.item_id: row for row in sorted(rows, key=lambda row: row.reply == "unmet")}

    @property
    def adopted(self) -> dict[int, SelfCheckAnswer]:
        """Last year's answers if the user asked to copy them with `?adopt`, otherwise an empty dict."""
        return self.earlier if "adopt" in self.request.GET else {}

    def compare(self, form: Any, conflict: Any) -> Any:
        del self.answers
        return super().compare(form, conflict)

    @transaction.atomic
    def perform(self, form: Any) -> SelfCheck:
        sheet: SelfCheck = super().perform(form)
        return services.submit_self_check(sheet, actor=self.user, on=self.today) if self._submits else sheet

    @property
    def _submits(self) -> bool:
        return "requests_approval" in self.request.POST

    def get_success_message(self, result: Any) -> str:
        return "課長に承認を依頼しました。" if self._submits else "一時保存しました。"

    def page_context(self, form: Any) -> dict[str, Any]:
        known = register_facts(self.object, (one.item.register for one in self.answers), self.user, self.today)
        lines = [
            (*form.fields_of(one.item_id), self.earlier.get(one.item_id), known.get(one.item.register, ()))
            for one in self.answers
        ]
        may_adopt = bool(self.earlier) and not any(answer.pk for answer in self.answers)
        return {"lines": lines, "may_adopt": may_adopt, "is_prefilled": may_adopt and bool(self.adopted)}


class SubmitView(ActionView):
    queryset = _SHEETS
    service = services.submit_self_check
    success_message = "課長に承認を依頼しました。"


class ApproveView(PaperApprovalMixin, ActionView):
    queryset = _SHEETS
    service = services.approve_self_check
    success_message = "承認し、提出しました。"


class ReturnView(SafeguardFormView):
    queryset = _SHEETS
    form_class = ReasonForm
    service = services.return_self_check
    heading, submit_label = "自己点検の差戻し", "差戻し"


class RemedyListView(YearListView):
    title = "自己点検の改善事項"
    caption = "{view.year_label}の自己点検で「否」とした項目。改善の期限の順。"
    queryset = _UNMET
    ordering = ["due_on", "pk"]
    columns = [
        Column("点検項目", "text", link=True),
        Column("所管課", "sheet.department.full_name"),
        Column("改善策", "measure"),
        Column("改善の期限", "due_on", DATE),
        Column("改善した日", "improved_on", DATE),
        state_column(),
    ]
    filters = [YEAR, SECTION, ChipFilter("status", choices=FindingStatus.choices[:3])]

    def get_queryset(self) -> Any:
        return super().get_queryset().filter(sheet__plan__fiscal_year=self.year)


@require_GET
def view_selfcheckanswer(request: HttpRequest, pk: int) -> HttpResponse:
    """Show an unmet (否) self-check answer and its remedy."""
    user: Any = request.user
    answer = rules.find(_UNMET, user, "view_selfcheckanswer", pk=pk)
    may = rules.allowed(user, ["report_remedy", "confirm_remedy", "return_remedy", "move_remedy_due"], answer)
    earlier = earlier_reports(answer, "return_remedy")
    context = {"answer": answer, "may": may, "earlier": earlier, "entries": changes.entries([answer])}
    if "confirm_remedy" in may and services.is_own_report(answer, user, timezone.localdate()):
        context["own_report"] = OwnReport.default_message
    return render(request, "safeguards/remedy.html", context)


class RemedyFormView(SafeguardFormView):
    queryset = _UNMET


class ReportRemedyView(RemedyFormView):
    form_class = RemedyForm
    service = services.report_remedy
    heading, submit_label = "改善の報告", "報告"
    explanation = "改善策：{object.measure}"


class ConfirmRemedyView(ActionView):
    queryset = _UNMET
    service = services.confirm_remedy
    success_message = "改善を確認しました。"


class ReturnRemedyView(RemedyFormView):
    form_class = ReasonForm
    service = services.return_remedy
    heading, submit_label = "改善の報告の差戻し", "差戻し"


class MoveRemedyDueView(RemedyFormView):
    form_class = MoveFindingDueForm
    service = services.move_remedy_due
    heading, submit_label = "改善の期限の変更", "変更"
