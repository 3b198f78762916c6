"""What waits for those who answer for the running system."""

from django.db.models import QuerySet
from django.urls import reverse_lazy
from django.utils import timezone

from operations.health import notifications
from operations.health.problems import CODES, Problem, problems
from organization.models import User
from web.tasks import Task, TaskSource, register
from web.tasks.sources import WEEK


@register
class Problems(TaskSource):
    """They are no rows: `read` finds them."""

    code, title, order = "problems", "稼働状況", 5
    actions, roles = ("system_state",), notifications.ROLES
    counted_in, list_url = "system_state", reverse_lazy("system_state")
    button, is_computed = "確認", True
    assumed_days = WEEK + 1  # after the legal terms that are about to end
    queryset = User.objects.none()

    def own_rows(self) -> QuerySet:
        return self.rows()

    def probe(self) -> None:
        return None

    def read(self, rows: QuerySet) -> list[Problem]:
        return problems(timezone.now())

    def key(self, item: Problem) -> int:
        return CODES.index(item.code)

    def task(self, row: Problem) -> Task:
        return Task(row.fact.removesuffix("。"), notifications.url_of(row), row.remedy, ("found", row.state))
