"""What waits of 業務登録."""

from typing import Any

from django.db.models import QuerySet
from django.urls import reverse, reverse_lazy

from registry.models import ActivityStatus, ActivityVersion
from web.tasks import Task, TaskSource, register
from web.tasks.sources import RETURNED_FIRST


class Activities(TaskSource):
    counted_in = "activity_list"
    related, case_field, can_return = ["department__parent", "activity"], "activity", True

    def rows(self) -> QuerySet:
        return ActivityVersion.objects.all()

    def task(self, row: Any) -> Task:
        kind, number = "変更" if row.replaces_id else "新規", row.activity.number or row.number_as_printed
        return self.line(
            row,
            title=row.name,
            url=reverse("view_activity", args=[row.activity_id]),
            detail="　".join(filter(None, (kind, row.department.full_name, number))),
            state=row.status,
            state_words=row.get_status_display(),
            return_reason=row.return_reason if row.status == ActivityStatus.DRAFT else "",
        )


@register
class ActivitiesToRegister(Activities):
    code, title, order = "to_register", "審査待ちの業務登録", 66
    actions, button = ("register_activity",), "審査"
    list_url = reverse_lazy("activity_list", query={"state": ActivityStatus.SUBMITTED})


@register
class ActivityDrafts(Activities):
    code, title, order = "activity_drafts", "作成中の業務登録", 73
    actions, button, assumed_days, ordering = ("submit_activity",), "編集", 90, RETURNED_FIRST
    list_url = reverse_lazy("activity_list", query={"state": ActivityStatus.DRAFT})

    def own_rows(self) -> QuerySet:
        """The office may submit the drafts of others, but they do not wait for it."""
        return super().own_rows().filter(ActivityVersion.owned_by(self.user.department_ids_today))
