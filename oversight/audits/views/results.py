"""監査のページ: one audit with what was seen and found; its results are written, and settled."""

from datetime import date
from typing import Any

from django.db import transaction
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_GET

from nerima_core.common.views import requested_date
from nerima_core.organization import rules
from nerima_core.web.forms import ReasonForm
from nerima_core.web.service_views import ActionView
from oversight.audits.forms.audits import AnswerAuditForm, EvidenceForm
from oversight.audits.independence import is_own_audit
from oversight.audits.methods import is_method_contradicted
from oversight.audits.models import Audit, AuditItem
from oversight.audits.plan_access import PLAN_ACTIONS, PlanAccess, plan_access
from oversight.audits.precheck import precheck
from oversight.audits.services import results as services
from oversight.audits.services.findings import add_finding
from oversight.audits.steps import AuditProgress
from oversight.audits.views.base import AuditFormView, audits_with_parts
from oversight.audits.visibility import hides_result, require_visible_result

_ACTIONS = [
    "edit_audit", "name_auditor", "remove_auditor", "answer_audit", "attach_audit_evidence", "add_finding",
    "settle_audit", "reopen_audit", "drop_audit",
]  # fmt: skip
_NOT_FOR_THE_AUDITED = {
    "answer_audit", "attach_audit_evidence", "add_finding", "settle_audit", "reopen_audit", "confirm_improvement",
}  # fmt: skip


@require_GET
def view_audit(request: HttpRequest, pk: int) -> HttpResponse:
    """監査: the plan, the answer to each item with its evidence, the findings."""
    audit = rules.find(audits_with_parts(), request.user, "view_audit", pk=pk)
    is_hidden = hides_result(audit, request.user)
    answers = {} if is_hidden else {row.item_id: row for row in audit.answers.select_related("file")}
    may = rules.allowed(request.user, _ACTIONS, audit)
    if rules.may(request.user, "confirm_improvement"):
        may.add("confirm_improvement")
    access = PlanAccess.FREE
    if is_own_audit(request.user, audit.department, timezone.localdate()):
        may -= _NOT_FOR_THE_AUDITED
        if not may.isdisjoint(PLAN_ACTIONS):
            access = plan_access(audit.department, request.user, timezone.localdate())
    if access is PlanAccess.REFUSED:
        may -= set(PLAN_ACTIONS)
    context = {
        "audit": audit,
        "is_hidden": is_hidden,
        "items": [(item, answers.get(item.pk)) for item in items_of(audit)],
        "unsupported": services.unsupported_items(audit),
        "may": may,
        "needs_reason": access is PlanAccess.WITH_REASON,
        "is_method_contradicted": is_method_contradicted(audit, audit.team),
        "steps": AuditProgress(audit, audit.team, audit.found, request.user, may, is_hidden).steps(),
    }
    return render(request, "audits/audit.html", context)


@require_GET
def audit_precheck(request: HttpRequest, pk: int) -> HttpResponse:
    """監査の事前点検: what the registers say about the department on the day asked, else today."""
    audit = rules.find(audits_with_parts(), request.user, "audit_precheck", pk=pk)
    asked = requested_date(request)
    checked = precheck(audit.department, asked.day, request.user)
    context = {
        "audit": audit,
        "as_of": asked,
        "checked": checked,
        "found": set() if hides_result(audit, request.user) else {finding.text for finding in audit.found},
        "may_find": rules.may_on(request.user, "add_finding", audit)
        and not is_own_audit(request.user, audit.department, timezone.localdate()),
        "total": sum(len(one.faults) for one in checked),
    }
    return render(request, "audits/precheck.html", context)


class AnswerAuditView(AuditFormView):
    form_class = AnswerAuditForm
    service = services.answer_audit
    heading = "監査の結果の入力"
    template_name = "audits/answer_audit.html"

    def get_object(self) -> Audit:
        audit: Audit = super().get_object()
        require_visible_result(audit, self.user, "answer_audit")
        return audit

    def form_options(self) -> dict[str, Any]:
        audit, items = self.object, list(items_of(self.object))
        checked = precheck(audit.department, audit.held_on or self.today, self.user, items) if items else []
        return {"checked": checked, "found": {one.text for one in audit.found}}

    @transaction.atomic
    def perform(self, form: Any) -> Any:
        audit, given = super().perform(form), form.cleaned_data
        for item in form.items:
            for text in given[f"faults_{item.pk}"]:
                add_finding(audit, item=item, text=text, due_on=given["due_on"], actor=self.user, on=self.today)
        return audit


class AttachAuditEvidenceView(AuditFormView):
    form_class = EvidenceForm
    service = services.attach_audit_evidence
    heading = "確認資料の写しの添付"
    submit_label = "添付"

    def get_initial(self) -> dict[str, Any]:
        return {"item": self.request.GET.get("item")}

    def form_options(self) -> dict[str, Any]:
        return {"items": items_of(self.object)}


class SettleAuditView(ActionView):
    queryset = audits_with_parts()
    service = services.settle_audit
    success_message = "結果を確定し、監査対象の課に通知しました。"


class ReopenAuditView(AuditFormView):
    form_class = ReasonForm
    service = services.reopen_audit
    heading = "監査の結果の確定の取消し"
    submit_label = "確定の取消し"


def items_of(audit: Audit) -> QuerySet[AuditItem]:
    """監査項目 of its day; while none is set, those of today."""
    day: date = audit.day or timezone.localdate()
    return AuditItem.objects.as_of(day)
