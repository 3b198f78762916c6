"""What waits for an administrator."""

from django.db.models import QuerySet
from django.urls import reverse_lazy

from organization.models import AccessChange, Role
from web.tasks import Task, TaskSource, register


@register
class AccessChanges(TaskSource):
    """An auditor finds them among the recent changes, beside the state of the audit trail."""

    code, title, order = "access_changes", "権限の変更", 140
    actions, except_roles = ("approve_access_change",), [Role.AUDITOR]
    counted_in, list_url = "access_change_list", reverse_lazy("access_change_list")
    button, limit = "確認", 5
    related, ordering = ["user", "actor"], AccessChange._meta.ordering or ()

    def rows(self) -> QuerySet:
        return AccessChange.objects.all()

    def task(self, row: AccessChange) -> Task:
        url = f"{self.list_url}#{row.pk}"  # the fragment tells the rows apart, which all lead to the one list
        detail = f"{row.actor_label}　{row.reason}"
        return self.line(row, url=url, detail=detail, state="submitted", state_words=row.get_status_display())
