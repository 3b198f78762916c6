"""Task sources for activity registrations (業務登録), plan changes, inconsistencies and outdated entries."""

from typing import Any

from django.urls import reverse_lazy

from nerima_core.web.tasks import Drafts, Priority, Task, TaskSource, register
from registry.activities.consistency.tasks import InconsistencyTasks, WatchedInconsistencyTasks
from registry.activities.entry_updates.tasks import OutdatedCopies
from registry.activities.models import ActivityVersion
from registry.activities.plan_change_tasks import PlanChangesToAccept, PlanChangesToApprove
from registry.filing.states import FilingStatus


class Activities(TaskSource):
    counted_in, name, page, case_field = "activity_list", "{row.name}", "view_activity", "activity"
    related, can_return = ["department__parent", "activity"], True
    queryset, end_verb = ActivityVersion.objects.all(), ""
    is_personal = False

    def task(self, row: Any) -> Task:
        number = row.activity.number or row.number_as_printed
        detail = "　".join(filter(None, (row.filing_kind, row.department.full_name, number)))
        return self.line(row, detail=detail, verb=self.end_verb if row.ends_on else "")


@register
class ActivitiesToApprove(Activities):
    code, title, order = "activities_to_approve", "承認待ちの業務登録", 65
    priority = Priority.REVIEW
    verb = "業務登録を承認する"
    button = "承認"
    form = "approve_activity"
    assumed_days = 7
    actions, end_verb = ("approve_activity",), "業務の廃止を承認する"
    list_url = reverse_lazy("activity_list", query={"state": FilingStatus.AWAITING_HEAD})


@register
class ActivitiesToRegister(Activities):
    code, title, order = "to_register", "審査待ちの業務登録", 66
    priority = Priority.REVIEW
    verb, button, form, assumed_days = "業務登録を審査する", "審査", "register_activity", 14
    actions, end_verb = ("register_activity",), "業務の廃止を審査する"
    list_url = reverse_lazy("activity_list", query={"state": FilingStatus.SUBMITTED})


@register
class ActivityDrafts(Activities, Drafts):
    code, title, order = "activity_drafts", "作成中の業務登録", 73
    verb, button, form = "業務登録を作成して提出する", "再開", "resume_activity"
    actions = ("submit_activity",)
    list_url = reverse_lazy("activity_list", query={"state": FilingStatus.DRAFT})


register(PlanChangesToApprove)
register(PlanChangesToAccept)
register(InconsistencyTasks)
register(WatchedInconsistencyTasks)
register(OutdatedCopies)
