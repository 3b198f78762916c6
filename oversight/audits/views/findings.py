"""指摘事項のページ: what is open and overdue, and each until it is done."""

from typing import Any

from django.db.models import F, Q
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_GET

from nerima_core.common.expressions import FirstDayOfFiscalYear
from nerima_core.organization import rules
from nerima_core.organization.models.departments import with_predecessors
from nerima_core.web.columns import DATE, Column, ColumnKind, extra_column, field_columns, state_column
from nerima_core.web.filters import ChipFilter, DayParameter
from nerima_core.web.forms import ReasonForm
from nerima_core.web.linked_counts import SECTION, overdue_before
from nerima_core.web.lists import ListView
from nerima_core.web.service_views import ActionView, ServiceFormView
from oversight.audits.forms.findings import (
    EditFindingForm,
    FindingForm,
    ImprovementForm,
    MoveFindingDueForm,
    WithdrawFindingForm,
)
from oversight.audits.independence import OwnReport, is_own_audit
from oversight.audits.models import AuditFinding, AuditStatus
from oversight.audits.models.findings import earlier_reports
from oversight.audits.services import findings as services
from oversight.audits.views.base import LIST_PAGE, AuditFormView
from oversight.audits.views.results import items_of
from oversight.audits.visibility import require_visible_result

_ACTIONS = [
    "edit_finding", "withdraw_finding", "move_finding_due", "report_improvement", "confirm_improvement",
    "return_improvement", "undo_improvement_confirmation",
]  # fmt: skip


_FINDINGS = AuditFinding.objects.select_related("audit__department__parent", "item", "proof")


class FindingListView(ListView):
    """指摘事項 of settled results; at first only what is open."""

    template_name = "audits/finding_list.html"
    title = "指摘事項"
    caption = "監査の指摘事項。改善の期限の順。"
    queryset = AuditFinding.objects.standing().filter(audit__status=AuditStatus.SETTLED).select_related("audit")
    ordering = [F("due_on").asc(nulls_last=True), "pk"]
    columns = [
        Column("指摘事項", "text", link=True),
        Column("監査対象", "audit.name"),
        Column("監査実施日", "audit.held_on", DATE),
        Column("改善の期限", "due_on", DATE),
        Column("改善した日", "improved_on", DATE),
        state_column(),
        extra_column("年度", FirstDayOfFiscalYear("audit__fiscal_year"), ColumnKind.YEAR),
        *field_columns(AuditFinding, "improvement"),
    ]
    department = "audit__department"
    filters = [
        ChipFilter("show", choices=[("", "未改善"), ("late", "期限超過"), ("all", "すべて")]),
        DayParameter("until", "監査実施日", field="audit__held_on"),
        SECTION,
    ]
    clearable = False

    def filter_queryset(self, rows: Any) -> Any:
        show, rows = self.values.get("show"), self.apply_filters(rows, without=["show"])
        late = Q(due_on__lt=overdue_before(self.values.get("until", self.today)))
        return rows if show == "all" else rows.followed_up().filter(late if show else Q())

    def filter_section(self, rows: Any, department: Any) -> Any:
        line = with_predecessors([department.pk], day=self.values.get("until", self.today))
        return rows.filter(audit__department__in=line)


@require_GET
def view_auditfinding(request: HttpRequest, pk: int) -> HttpResponse:
    """指摘事項: what was found, how it was put right, and what may be done next."""
    finding = rules.find(_FINDINGS, request.user, "view_auditfinding", pk=pk)
    require_visible_result(finding.audit, request.user, "view_auditfinding")
    may = rules.allowed(request.user, _ACTIONS, finding)
    settled = finding.audit.status == AuditStatus.SETTLED
    may -= {"edit_finding"} if settled else {"report_improvement"}
    is_audited = is_own_audit(request.user, finding.audit.department, timezone.localdate())
    if is_audited:
        may &= {"report_improvement"}
    if finding.has_lapsed:
        may.clear()
    due_on = finding.due_on if finding.status == "open" and not finding.has_lapsed else None
    earlier = earlier_reports(finding, "return_improvement")
    context = {"finding": finding, "may": may, "due_on": due_on, "earlier": earlier, "is_audited": is_audited}
    if "confirm_improvement" in may and services.is_own_report(finding, request.user, timezone.localdate()):
        context["own_report"] = OwnReport.default_message
    return render(request, "audits/finding.html", context)


class AddFindingView(AuditFormView):
    form_class = FindingForm
    service = services.add_finding
    heading = "指摘事項の登録"
    submit_label = "追加"

    def get_initial(self) -> dict[str, Any]:
        return {"item": self.request.GET.get("item")}

    def form_options(self) -> dict[str, Any]:
        return {"items": items_of(self.object)}


class FindingFormView(ServiceFormView):
    queryset = _FINDINGS
    list_page = LIST_PAGE
    template_name = "audits/finding_form.html"

    def get_object(self) -> AuditFinding:
        finding: AuditFinding = super().get_object()
        require_visible_result(finding.audit, self.user, "view_auditfinding")
        return finding


class EditFindingView(FindingFormView):
    form_class = EditFindingForm
    service = services.edit_finding
    heading = "指摘事項の編集"
    template_name = "web/form.html"  # its fields show the finding

    def form_options(self) -> dict[str, Any]:
        return {"items": items_of(self.object.audit)}


class ReportImprovementView(FindingFormView):
    form_class = ImprovementForm
    form_takes = {"finding": "object"}
    service = services.report_improvement
    heading = "改善の報告"
    submit_label = "報告"


class ConfirmImprovementView(ActionView):
    queryset = _FINDINGS
    service = services.confirm_improvement
    success_message = "改善を確認しました。"


class UndoConfirmationView(FindingFormView):
    form_class = ReasonForm
    service = services.undo_improvement_confirmation
    heading = "改善の確認の取消し"
    submit_label = "取消し"


class ReturnImprovementView(FindingFormView):
    form_class = ReasonForm
    service = services.return_improvement
    heading = "改善の報告の差戻し"
    submit_label = "差戻し"


class MoveFindingDueView(FindingFormView):
    form_class = MoveFindingDueForm
    service = services.move_finding_due
    heading = "改善の期限の変更"
    submit_label = "変更"


class WithdrawFindingView(FindingFormView):
    form_class = WithdrawFindingForm
    form_takes = {"finding": "object"}
    service = services.withdraw_finding
    heading = "指摘事項の取消し"
    submit_label = "取消し"
