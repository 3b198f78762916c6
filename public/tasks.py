"""What was issued for the public and has not reached it."""

from django.db.models import Exists, QuerySet

from organization import modules
from organization.models import Role
from public.models import PublicPolicy
from public.policy_urls import publishing_url
from reports.models import AnnualReport
from web.tasks import Task, TaskSource, register


@register
class ReportsToPublish(TaskSource):
    """A municipality that has a policy has chosen, and may publish elsewhere; only one without is asked."""

    code, title, order = "reports_to_publish", "未公表の運用状況", 123
    verb, button, assumed_days = "運用状況を公表する", "設定", 7
    actions, roles, counted_in = ("edit_reference",), [Role.OFFICE], "annual_report"
    due, counts_down = "issued_on", False

    def is_on(self) -> bool:
        return modules.is_on("annual_report")

    def rows(self) -> QuerySet:
        return AnnualReport.objects.filter(~Exists(PublicPolicy.objects.as_of(self.day)), issued_on__isnull=False)

    def task(self, row: AnnualReport) -> Task:
        return self.line(row, state=("waiting", "未公表"), step_url=publishing_url(row, None))
