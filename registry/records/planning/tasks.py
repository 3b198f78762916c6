"""Home page tasks for records (記録票) whose activity (業務) is not yet registered or numbered."""

from django.db.models import QuerySet

from nerima_core.organization import features
from nerima_core.organization.models import Role
from nerima_core.web.tasks import Priority, Task, register
from nerima_core.web.tasks.sources import RETURNED_FIRST
from registry.activities.models import ActivityVersion
from registry.activities.tasks import Activities
from registry.records.models import Proposal
from registry.records.planning.registrations import awaits_department, awaits_office, unnumbered_activities
from registry.records.proposals.tasks import Proposals


@register
class UnregisteredProposals(Proposals):
    code = "unregistered"
    title = "業務登録が必要な案件"
    order = 67
    verb = "業務を登録する"
    button = "起案"
    form = "start_registration"
    actions = ("start_registration",)
    roles = [Role.CLERK]
    ordering = RETURNED_FIRST

    def rows(self) -> QuerySet:
        return Proposal.objects.filter(awaits_department(self.day), ~awaits_office(self.day))

    def task(self, row: Proposal) -> Task:
        if "file" in row.further_procedures and features.is_on("files"):
            return self.line(row, detail=f"{row.owner.full_name}　個人情報ファイルも、業務と併せて登録します。")
        return self.line(row)


@register
class SheetsToLink(Proposals):
    """The office's task list of proposals whose effective records lack their activity link or number (業務登録番号).

    Once a record has taken effect, only a correction (正誤) by the office can link it.
    """

    code = "sheets_to_link"
    title = "業務登録番号のない記録票"
    order = 68
    priority = Priority.HOUSEKEEPING
    verb = "記録票を業務登録に関連付ける"
    button = "関連付け"
    assumed_days = 14
    actions = ("link_activity",)
    roles = [Role.OFFICE]

    def rows(self) -> QuerySet:
        return Proposal.objects.filter(awaits_office(self.day))


@register
class ActivitiesToNumber(Activities):
    code = "activities_to_number"
    title = "業務登録番号のない業務"
    order = 69
    priority = Priority.HOUSEKEEPING
    verb = "業務登録番号を付ける"
    button = "入力"
    form = "number_activity"
    actions = ("number_activity",)
    memo = kept_with = code

    def rows(self) -> QuerySet:
        return unnumbered_activities(self.day)

    def read(self, rows: QuerySet) -> QuerySet:
        shown: QuerySet = super().read(rows)
        return shown.only("name", "status", "activity", "department")

    def task(self, row: ActivityVersion) -> Task:
        return self.line(row, detail=row.department.full_name)
