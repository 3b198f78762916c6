"""What waits for those who answer for the running system."""

from django.db.models import QuerySet
from django.urls import reverse_lazy
from django.utils import timezone

from operations.health import notifications
from operations.health.problems import Problem, problems
from organization.models import User
from web.tasks import Task, TaskSource, register


@register
class Problems(TaskSource):
    """They are no rows: `read` finds them."""

    code, title, order = "problems", "稼働状況", 5
    verb, button, assumed_days = "稼働上の問題に対処する", "確認", 1
    actions, roles = ("system_state",), notifications.ROLES
    counted_in, list_url = "system_state", reverse_lazy("system_state")
    is_computed = is_live = True
    queryset, has_rows = User.objects.none(), False

    def own_rows(self) -> QuerySet:
        return self.rows()

    def read(self, rows: QuerySet) -> list[Problem]:
        return problems(timezone.now())

    def task(self, row: Problem) -> Task:
        return Task(row.fact.removesuffix("。"), notifications.url_of(row), row.remedy, ("found", row.state))
