"""What waits of audits."""

from collections.abc import Iterator

from django.urls import reverse_lazy

from audits.models import Audit, AuditFinding, AuditStatus, FindingStatus
from web.tasks import Calendar, Due, Task, TaskSource, department_names, register


@register
class Findings(TaskSource):
    """To be corrected, or to be confirmed as corrected; only the former has a deadline."""

    code, title, order = "audit_findings", "監査の指摘事項", 110
    actions = ("report_improvement", "confirm_improvement")
    counted_in, list_url = "finding_list", reverse_lazy("finding_list")
    detail, due, day_label, button = "{row.audit.name}{late}", "due_on", "改善の期限", "確認"
    calendar = Calendar("findings", title, 100, actions=("view_auditfinding",))
    related, can_return = ["audit__department__parent"], True
    queryset = AuditFinding.objects.followed_up()

    def task(self, row: AuditFinding) -> Task:
        if row.status == FindingStatus.OPEN:
            return self.line(row)
        return self.line(row, detail=row.audit.name, countdown=None)

    def dates(self, row: AuditFinding) -> Iterator[Due]:
        if row.status == FindingStatus.OPEN:
            yield from self.entry(row, departments=department_names(row.audit))


@register
class PlannedAudits(TaskSource):
    """Those whose result is not settled, of one's department or by its people."""

    code, title, order = "audits", "監査の予定", 111
    actions = ("view_audit",)
    counted_in, list_url = None, reverse_lazy("audit_list")
    due, day_label, related = "planned_on", "予定日", ["department__parent"]
    calendar = Calendar("audits", "監査", 110)
    queryset = Audit.objects.filter(status=AuditStatus.PLANNED)

    def task(self, row: Audit) -> Task:
        is_late = not row.held_on and (row.planned_on or self.day) < self.day
        return self.line(row, detail="予定日を過ぎています" if is_late else "", countdown=None)

    def dates(self, row: Audit) -> Iterator[Due]:
        if not row.held_on:
            yield from self.entry(row, is_event=True)
