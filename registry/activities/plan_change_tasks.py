"""Task sources for plan changes (予定の変更) that await the department head's approval or the office's review."""

from nerima_core.web.tasks import Priority, TaskSource
from registry.activities.models import PlanChange


class PlanChangesToApprove(TaskSource):
    code, title, order = "plan_changes_to_approve", "承認待ちの予定の変更", 64
    priority = Priority.REVIEW
    verb = "予定の変更を承認する"
    button = "承認"
    form = "approve_plan_change"
    actions = ("approve_plan_change",)
    counted_in, due, related, detail = "activity_list", "due_on", ["department__parent"], "{row.department.full_name}"
    queryset = PlanChange.objects.all()
    kept_with = __name__
    is_personal = False


class PlanChangesToAccept(PlanChangesToApprove):
    code, title = "plan_changes_to_accept", "審査待ちの予定の変更"
    verb, button, form, actions = "予定の変更を審査する", "審査", "accept_plan_change", ("accept_plan_change",)
