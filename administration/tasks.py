"""What waits for an administrator."""

from django.urls import reverse_lazy

from organization.models import AccessChange, Role
from web.tasks import Task, TaskSource, register


@register
class AccessChanges(TaskSource):
    code, title, order = "access_changes", "権限の変更", 140
    verb, button, assumed_days = "権限の変更を承認する", "確認", 3
    actions, except_roles = ("approve_access_change",), [Role.AUDITOR]
    counted_in, list_url = "access_change_list", reverse_lazy("access_change_list")
    detail = "{row.actor_label}　{row.reason}"
    related, ordering = ["user", "actor"], AccessChange._meta.ordering or ()
    queryset = AccessChange.objects.all()

    def url_of(self, row: AccessChange) -> str:
        return f"{self.list_url}#{row.pk}"  # the fragment tells the rows apart, which all lead to the one list

    def task(self, row: AccessChange) -> Task:
        return self.line(row, state=("submitted", row.get_status_display()))
